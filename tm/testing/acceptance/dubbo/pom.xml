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
  <artifactId>nemcon-dubbo-sample</artifactId>
  <name>Nemcon: Dubbo sample</name>
  <description>Tests of samples/dubbo, on real processes. Ships nowhere.</description>
  <properties>
    <dubbo.version>3.3.6</dubbo.version>
    <sample>${project.basedir}/../../../../samples/dubbo</sample>
  </properties>

  <dependencies>
    <!-- The dependencies of the sample, which is a project of its own. -->
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-spring-boot-starter</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.apache.dubbo</groupId><artifactId>dubbo-spring-boot-starter</artifactId><version>${dubbo.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.apache.dubbo</groupId><artifactId>dubbo-zookeeper-curator5-spring-boot-starter</artifactId><version>${dubbo.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-web</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-jdbc</artifactId><scope>test</scope></dependency>

    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-harness</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-test</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <testResources><testResource><directory>${sample}/src/main/resources</directory></testResource></testResources>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <goals><goal>add-test-source</goal></goals>
            <configuration><sources><source>${sample}/src/main/java</source><source>${sample}/src/test/java</source></sources></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
