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
  <artifactId>nemcon-log-takeover</artifactId>
  <name>Nemcon: log takeover</name>
  <description>Reads the logs that nodes of earlier releases have kept in RocksDB.</description>
  <properties>
    <module.name>io.nemcon.takeover</module.name>
    <!-- Nothing for applications: nemcon-server finds it by itself. -->
    <api>io/nemcon/takeover/package-info.java</api>
  </properties>

  <dependencies>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-node</artifactId></dependency>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-server</artifactId></dependency>
    <!-- For the compiler: the JRaft that runs is inside nemcon-server. -->
    <dependency><groupId>com.alipay.sofa</groupId><artifactId>jraft-core</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-fixtures</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><groupId>org.moditect</groupId><artifactId>moditect-maven-plugin</artifactId></plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <!-- Maven Central wants Javadoc of each library, and Javadoc wants a type. -->
            <artifactId>maven-javadoc-plugin</artifactId>
            <configuration><sourceFileIncludes>io/nemcon/takeover/package-info.java,io/nemcon/takeover/RocksDbLog.java</sourceFileIncludes></configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
