<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.nemcon</groupId>
    <artifactId>nemcon-boot-3-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../boot-3-parent/pom.xml</relativePath>
  </parent>
  <artifactId>nemcon-seata</artifactId>
  <name>Nemcon: comparison with Seata</name>
  <description>Measures a transaction over three Spring Boot services with Nemcon and with Apache Seata. Ships nowhere.</description>
  <properties>
    <seata-client.version>2.5.0</seata-client.version>
    <argLine>-XX:+UseSerialGC</argLine>
    <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
  </properties>

  <dependencies>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-web</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-jdbc</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.httpcomponents.client5</groupId><artifactId>httpclient5</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-spring-boot-starter</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.apache.seata</groupId><artifactId>seata-spring-boot-starter</artifactId><version>${seata-client.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-harness</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>net.bytebuddy</groupId><artifactId>byte-buddy</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <!-- Only orders the build. The server's libraries are excluded, because it runs on a class path of its own. -->
    <dependency>
      <groupId>io.nemcon</groupId><artifactId>nemcon-seata-server</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>
</project>
