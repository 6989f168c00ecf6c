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
  <artifactId>nemcon-spring-cloud-zookeeper</artifactId>
  <name>Nemcon: Spring Cloud Zookeeper</name>
  <description>Tests with Spring Cloud Zookeeper as a client of a node. Ships nowhere.</description>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.springframework.cloud</groupId><artifactId>spring-cloud-dependencies</artifactId><version>2025.0.0</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.springframework.cloud</groupId><artifactId>spring-cloud-starter-zookeeper-discovery</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-web</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-harness</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-test</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
