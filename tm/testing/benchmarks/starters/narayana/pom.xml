<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>3.5.16</version>
    <relativePath/>
  </parent>
  <groupId>starters</groupId>
  <artifactId>shop-narayana</artifactId>
  <version>1</version>
  <properties><java.version>25</java.version></properties>

  <dependencies>
    <dependency><groupId>dev.snowdrop</groupId><artifactId>narayana-spring-boot-starter</artifactId><version>3.4.2.2</version></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-jdbc</artifactId></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId></dependency>
  </dependencies>
  <build>
    <sourceDirectory>../shop</sourceDirectory>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <goals><goal>add-source</goal></goals>
            <configuration><sources><source>shop</source></sources></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <!-- What ../messages/measure.sh needs in addition. -->
      <id>messages</id>
      <dependencies>
        <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-artemis</artifactId></dependency>
        <dependency><groupId>io.agroal</groupId><artifactId>agroal-spring-boot-starter</artifactId><version>2.7.1</version></dependency>
        <dependency><groupId>org.messaginghub</groupId><artifactId>pooled-jms</artifactId></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
