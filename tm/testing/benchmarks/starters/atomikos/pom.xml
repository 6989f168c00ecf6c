<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>3.3.13</version>
    <relativePath/>
  </parent>
  <groupId>starters</groupId>
  <artifactId>shop-atomikos</artifactId>
  <version>1</version>
  <!-- Atomikos' starter needs Spring Boot 3.3, which cannot read the class files of Java 25. -->
  <properties><java.version>17</java.version></properties>

  <dependencies>
    <dependency><groupId>com.atomikos</groupId><artifactId>transactions-spring-boot3-starter</artifactId><version>6.0.0</version></dependency>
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
      <!-- The same client as the others have. -->
      <properties><artemis.version>2.40.0</artemis.version></properties>
      <dependencies>
        <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-artemis</artifactId></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
