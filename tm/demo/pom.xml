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
  <artifactId>nemcon-demo</artifactId>
  <name>Nemcon: demo</name>
  <description>The commands "nemcon demo" and "nemcon sample", and the launcher that adds them to the command line.</description>
  <properties>
    <module.name>io.nemcon.demo</module.name>
    <maven.deploy.skip>true</maven.deploy.skip>
    <test.forks>1</test.forks>
  </properties>

  <dependencies>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-harness</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>nemcon-demo</finalName>
    <plugins>
      <plugin>
        <!-- Writes the class path for the launcher, ./nemcon: the libraries that the command line runs with. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <!-- Inside the jars of nemcon-wire and nemcon-server. In this build, Maven still sees them as
                   dependencies. -->
              <excludeGroupIds>io.netty,com.alipay.sofa,com.google.protobuf,io.dropwizard.metrics,com.google.code.findbugs</excludeGroupIds>
              <outputFile>${project.build.directory}/classpath.txt</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
