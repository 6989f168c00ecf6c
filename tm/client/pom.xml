<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.nemcon</groupId>
    <artifactId>nemcon-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>nemcon-client</artifactId>
  <name>Nemcon: client</name>
  <description>Session, leader discovery, JTA: all that an app links.</description>
  <properties>
    <module.name>io.nemcon.client</module.name>
    <!-- Its tests mostly wait, and most other modules wait for it. -->
    <test.forks>3</test.forks>
    <!-- The types that applications use. Javadoc covers these, and they go on linking from release to release. -->
    <api>
      io/nemcon/client/package-info.java,
      io/nemcon/client/DecidedBy.java,
      io/nemcon/client/Nemcon.java,
      io/nemcon/client/NemconConfig.java,
      io/nemcon/client/branch/package-info.java,
      io/nemcon/client/branch/BranchSettings.java,
      io/nemcon/client/branch/NamedXa.java,
      io/nemcon/client/branch/NamedXaResource.java,
      io/nemcon/client/branch/OnePhaseOnly.java,
      io/nemcon/client/context/package-info.java,
      io/nemcon/client/context/JoinRefusedException.java,
      io/nemcon/client/context/JoinedScope.java,
      io/nemcon/client/context/NumberedCall.java,
      io/nemcon/client/context/Propagation.java,
      io/nemcon/client/context/TransactionContext.java,
      io/nemcon/client/http/package-info.java,
      io/nemcon/client/http/PropagatingHttpClient.java,
      io/nemcon/client/jta/package-info.java,
      io/nemcon/client/jta/OutcomeUnknownException.java,
      io/nemcon/client/jta/RolledBackException.java,
      io/nemcon/client/jta/TransactionControl.java,
      io/nemcon/client/lock/package-info.java,
      io/nemcon/client/lock/DistributedLock.java,
      io/nemcon/client/lock/DistributedSemaphore.java,
      io/nemcon/client/lock/Election.java,
      io/nemcon/client/lock/Held.java,
      io/nemcon/client/lock/LockException.java,
      io/nemcon/client/lock/LockLostException.java,
      io/nemcon/client/lock/LockingTransaction.java,
      io/nemcon/client/lock/Locks.java,
      io/nemcon/client/lock/TimedLock.java,
      io/nemcon/client/metrics/package-info.java,
      io/nemcon/client/metrics/Answered.java,
      io/nemcon/client/metrics/ClientState.java,
      io/nemcon/client/metrics/MetricSink.java,
      io/nemcon/client/metrics/TransactionMetrics.java,
      io/nemcon/client/outbox/package-info.java,
      io/nemcon/client/outbox/Outbox.java,
      io/nemcon/client/registry/package-info.java,
      io/nemcon/client/registry/NoInstanceException.java,
      io/nemcon/client/registry/OwnInstance.java,
      io/nemcon/client/registry/Registration.java,
      io/nemcon/client/registry/Registry.java,
      io/nemcon/client/registry/ServiceDirectory.java,
      io/nemcon/client/registry/ServiceListener.java
    </api>
    <!-- The types that adapters for other databases use. They go on linking too. -->
    <spi>
      io/nemcon/client/AgentPort.java,
      io/nemcon/client/branch/Branch.java,
      io/nemcon/client/branch/BranchEnd.java,
      io/nemcon/client/branch/Enlister.java,
      io/nemcon/client/branch/JdbcBranch.java,
      io/nemcon/client/branch/OnePhaseEnd.java,
      io/nemcon/client/branch/PrepareAnswer.java
    </spi>
  </properties>

  <dependencies>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-core</artifactId></dependency>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-node</artifactId></dependency>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-wire</artifactId></dependency>
    <dependency><groupId>jakarta.transaction</groupId><artifactId>jakarta.transaction-api</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.jetbrains.lincheck</groupId><artifactId>lincheck</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-fixtures</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.mockito</groupId><artifactId>mockito-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- HostedClient, which opens clients as no application can. Tests, simulation and torture share its source. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>hosted-client</id>
            <phase>generate-sources</phase>
            <goals><goal>add-test-source</goal></goals>
            <configuration><sources><source>src/hosted/java</source></sources></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><groupId>org.moditect</groupId><artifactId>moditect-maven-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
