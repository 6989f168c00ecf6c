<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- Has no parent, so that importing it sets the versions of Nemcon's own modules and of nothing else. -->
  <groupId>io.nemcon</groupId>
  <artifactId>nemcon-bom</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Nemcon: versions</name>
  <description>Import it, and name Nemcon's modules without a version.</description>
  <!-- tm/distribution/release adds the address, the SCM and the developers after the licences. -->
  <licenses>
    <license>
      <name>Apache License, Version 2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-node</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-wire</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-log-takeover</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-participant-agent</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-xa-adapters</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-messages</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-spring-boot-starter</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-servlet</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-quarkus</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-cdi</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-jndi</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-spring</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-services</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-kafka</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-curator</artifactId><version>${project.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
