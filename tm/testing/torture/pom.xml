<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.nemcon</groupId>
    <artifactId>nemcon-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>nemcon-torture</artifactId>
  <name>Nemcon: torture</name>
  <description>Tests of the product on real processes that are killed, paused and cut off. Ships nowhere.</description>
  <properties>
    <module.name>io.nemcon.torture</module.name>
    <derby.version>10.17.1.0</derby.version>
    <feign.version>13.20</feign.version>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-harness</artifactId><version>${project.version}</version></dependency>
    <!-- Weaves crash points into the product's classes, for the processes of a run. -->
    <dependency><groupId>net.bytebuddy</groupId><artifactId>byte-buddy</artifactId></dependency>
    <!-- What stands beside the databases in some cells of the crash matrix. -->
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-messages</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-services</artifactId><optional>true</optional></dependency>
    <dependency>
      <groupId>org.apache.artemis</groupId><artifactId>artemis-jakarta-server</artifactId><version>${artemis.version}</version><optional>true</optional>
      <!-- The versions that Nemcon's server needs serve both. -->
      <exclusions>
        <exclusion><groupId>org.jctools</groupId><artifactId>jctools-core</artifactId></exclusion>
        <exclusion><groupId>io.micrometer</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>org.apache.artemis</groupId><artifactId>artemis-jakarta-client</artifactId><version>${artemis.version}</version><optional>true</optional></dependency>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-kafka</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>${kafka.version}</version><optional>true</optional></dependency>
    <dependency><groupId>org.apache.derby</groupId><artifactId>derbynet</artifactId><version>${derby.version}</version><optional>true</optional></dependency>
    <dependency><groupId>org.apache.derby</groupId><artifactId>derbyclient</artifactId><version>${derby.version}</version><optional>true</optional></dependency>
    <dependency><groupId>io.github.openfeign</groupId><artifactId>feign-core</artifactId><version>${feign.version}</version><optional>true</optional></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.mysql</groupId><artifactId>mysql-connector-j</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>nemcon-torture</finalName>
    <plugins>
      <plugin>
        <!-- Derby's jars name others beside them, which are not there in Maven's repository. -->
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration><compilerArgs combine.children="append"><arg>-Xlint:-path</arg></compilerArgs></configuration>
      </plugin>
      <plugin>
        <!-- HostedClient, which opens clients as no application can. Tests, simulation and torture share its source. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>hosted-client</id>
            <phase>generate-sources</phase>
            <goals><goal>add-source</goal></goals>
            <configuration><sources><source>../../client/src/hosted/java</source></sources></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Writes the class path for the launcher, ./nemcon. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <!-- Inside the jar of nemcon-server. In this build, Maven still sees them as dependencies. Netty stays: the
                   message broker needs it. -->
              <excludeGroupIds>com.alipay.sofa,com.google.protobuf,io.dropwizard.metrics,com.google.code.findbugs</excludeGroupIds>
              <outputFile>${project.build.directory}/classpath.txt</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
