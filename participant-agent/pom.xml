<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.nemcon</groupId>
    <artifactId>nemcon-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>
  <artifactId>nemcon-participant-agent</artifactId>
  <name>Nemcon: participant agent</name>
  <description>Recovery and decision executor beside the databases.</description>
  <properties>
    <module.name>io.nemcon.agent</module.name>
    <!-- Its tests mostly wait, and most other modules wait for it. -->
    <test.forks>3</test.forks>
    <!-- The types that applications use. Javadoc covers these, and they go on linking from release to release. -->
    <api>
      io/nemcon/agent/package-info.java,
      io/nemcon/agent/ParticipantAgent.java,
      io/nemcon/agent/RecoveryWork.java,
      io/nemcon/agent/VitalSigns.java,
      io/nemcon/agent/Watching.java,
      io/nemcon/agent/XaRecoverableResource.java,
      io/nemcon/agent/outbox/package-info.java,
      io/nemcon/agent/outbox/OutboxDelivery.java,
      io/nemcon/agent/outbox/OutboxHealth.java,
      io/nemcon/agent/outbox/OutboxMessage.java,
      io/nemcon/agent/outbox/OutboxSettings.java,
      io/nemcon/agent/outbox/OutboxTarget.java,
      io/nemcon/agent/outbox/TargetProvider.java,
      io/nemcon/agent/outbox/TransactionalTarget.java
    </api>
    <!-- The types that adapters for other databases use. They go on linking too. -->
    <spi>
      io/nemcon/agent/BatchedMarkers.java,
      io/nemcon/agent/DecisionRecords.java,
      io/nemcon/agent/NumberedPlace.java,
      io/nemcon/agent/OtherModes.java,
      io/nemcon/agent/PlacePosition.java,
      io/nemcon/agent/RecoverableResource.java,
      io/nemcon/agent/ResourceAdapter.java,
      io/nemcon/agent/ResourceAddress.java,
      io/nemcon/agent/ResourceUnreachableException.java,
      io/nemcon/agent/WitnessedBranch.java
    </spi>
  </properties>

  <dependencies>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-client</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-fixtures</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.mockito</groupId><artifactId>mockito-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><groupId>org.moditect</groupId><artifactId>moditect-maven-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
