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
  <artifactId>nemcon-protocols</artifactId>
  <name>Nemcon: protocols</name>
  <description>The ports on which a node serves the clients of ZooKeeper, Eureka and Consul.</description>
  <properties>
    <module.name>io.nemcon.protocols</module.name>
  </properties>

  <dependencies>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-server</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <!-- These three go into this module's jar, so no other module gets them. -->
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId><optional>true</optional></dependency>
    <dependency>
      <groupId>org.apache.zookeeper</groupId><artifactId>zookeeper-jute</artifactId><version>${zookeeper.version}</version>
      <optional>true</optional>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>

    <!-- The real clients, and the real server for the differential test, with the libraries that it does not declare. -->
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-curator</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>org.apache.curator</groupId><artifactId>curator-recipes</artifactId><version>${curator.version}</version>
      <scope>test</scope>
      <exclusions><exclusion><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>${zookeeper.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>1.1.10.5</version><scope>test</scope></dependency>
    <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId><version>4.0.2</version><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-fixtures</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.mockito</groupId><artifactId>mockito-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- Netty and ZooKeeper's records get names of our own, because the benchmarks and the samples have other
             versions of them on the same class path. -->
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <minimizeJar>true</minimizeJar>
              <artifactSet>
                <includes><include>io.netty:*</include><include>org.apache.zookeeper:zookeeper-jute</include></includes>
              </artifactSet>
              <relocations>
                <relocation>
                  <pattern>io.netty</pattern>
                  <shadedPattern>io.nemcon.protocols.shaded.io.netty</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.apache.jute</pattern>
                  <shadedPattern>io.nemcon.protocols.shaded.org.apache.jute</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.apache.zookeeper</pattern>
                  <shadedPattern>io.nemcon.protocols.shaded.org.apache.zookeeper</shadedPattern>
                </relocation>
              </relocations>
              <filters>
                <filter>
                  <artifact>io.netty:*</artifact>
                  <excludes><exclude>META-INF/**</exclude></excludes>
                </filter>
                <filter>
                  <artifact>org.apache.zookeeper:*</artifact>
                  <excludes><exclude>META-INF/**</exclude></excludes>
                </filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Runs ZooKeeper's own tests of its client against a Nemcon group, in place of this module's tests.
           src/suite/excluded.txt names the tests that are left out, and why. -->
      <id>zookeeper-suite</id>
      <dependencies>
        <dependency>
          <groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>${zookeeper.version}</version>
          <classifier>tests</classifier><scope>test</scope>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency><groupId>org.hamcrest</groupId><artifactId>hamcrest</artifactId><version>2.2</version><scope>test</scope></dependency>
        <dependency><groupId>commons-cli</groupId><artifactId>commons-cli</artifactId><version>1.5.0</version><scope>test</scope></dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <phase>generate-test-sources</phase>
                <goals><goal>add-test-source</goal></goals>
                <configuration><sources><source>src/suite/java</source></sources></configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <!-- So -Dmaven.test.skip.exec=true skips only the tests of the other modules. -->
              <skipExec>false</skipExec>
              <dependenciesToScan><dependency>org.apache.zookeeper:zookeeper:jar:tests</dependency></dependenciesToScan>
              <includesFile>src/suite/included.txt</includesFile>
              <excludesFile>src/suite/excluded.txt</excludesFile>
              <systemPropertyVariables>
                <zookeeper.serverCnxnFactory>io.nemcon.protocols.zookeeper.NemconInPlaceOfZooKeeper</zookeeper.serverCnxnFactory>
                <zookeeper.forceSync>no</zookeeper.forceSync>
                <build.test.dir>${project.build.directory}</build.test.dir>
                <zookeeper.junit.threadid>0${surefire.forkNumber}</zookeeper.junit.threadid>
                <test.junit.threads>${test.forks}</test.junit.threads>
              </systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
