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
  <artifactId>nemcon-node</artifactId>
  <name>Nemcon: node</name>
  <description>Runs the ledger on one thread over a log: batching, leases, reads; the log port and its local, one-node form.</description>
  <properties>
    <module.name>io.nemcon.node</module.name>
    <!-- The types that applications use. Javadoc covers these, and they go on linking from release to release. -->
    <api>
      io/nemcon/node/package-info.java,
      io/nemcon/node/GroupException.java,
      io/nemcon/node/ReadLevel.java,
      io/nemcon/node/log/package-info.java,
      io/nemcon/node/log/LogException.java,
      io/nemcon/node/log/LogState.java,
      io/nemcon/node/log/RestartNeededException.java,
      io/nemcon/node/log/Role.java,
      io/nemcon/node/watch/package-info.java,
      io/nemcon/node/watch/Watch.java
    </api>
  </properties>

  <dependencies>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-core</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-fixtures</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><groupId>org.moditect</groupId><artifactId>moditect-maven-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
