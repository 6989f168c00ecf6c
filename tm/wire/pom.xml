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
  <artifactId>nemcon-wire</artifactId>
  <name>Nemcon: wire</name>
  <description>Messages, frames, TLS and authentication over Netty.</description>
  <properties>
    <module.name>io.nemcon.wire</module.name>
    <!-- The types that applications use. Javadoc covers these, and they go on linking from release to release. -->
    <api>
      io/nemcon/wire/package-info.java,
      io/nemcon/wire/WireEndpoint.java,
      io/nemcon/wire/WireException.java,
      io/nemcon/wire/WireSecurity.java,
      io/nemcon/wire/config/package-info.java,
      io/nemcon/wire/config/ConfigException.java
    </api>
  </properties>

  <dependencies>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-core</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-classes-epoll</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-fixtures</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- Generates code from the description of the messages. Tests compare our own encoding with it. -->
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <version>${protobuf-maven-plugin.version}</version>
        <configuration>
          <protoc>${protobuf.version}</protoc>
          <sourceDirectories>
            <sourceDirectory>src/main/proto</sourceDirectory>
          </sourceDirectories>
          <registerAsCompilationRoot>false</registerAsCompilationRoot>
          <skip>${maven.test.skip}</skip>
        </configuration>
        <executions>
          <execution><goals><goal>generate-test</goal></goals></execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Compiles the generated code first and by itself, without our checks. -->
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>generated</id>
            <phase>process-test-sources</phase>
            <goals><goal>testCompile</goal></goals>
            <configuration>
              <compileSourceRoots>
                <compileSourceRoot>${project.build.directory}/generated-test-sources/protobuf</compileSourceRoot>
              </compileSourceRoots>
              <compilerArgs combine.self="override"/>
              <annotationProcessorPaths combine.self="override"/>
              <proc>none</proc>
              <showWarnings>false</showWarnings>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The classes that are used of Netty go into this jar, under names of our own: an application can bring
             any version of Netty, or none. The names can only get a prefix, because Netty's native code looks for them
             there. Names of Netty's settings, such as io.netty.transport.noNative, are not packages and stay as they
             are. -->
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <minimizeJar>true</minimizeJar>
              <artifactSet><includes><include>io.netty:*</include></includes></artifactSet>
              <relocations>
                <relocation>
                  <pattern>io.netty</pattern>
                  <shadedPattern>io.nemcon.wire.shaded.io.netty</shadedPattern>
                  <includes>
                    <include>io.netty.bootstrap.**</include>
                    <include>io.netty.buffer.**</include>
                    <include>io.netty.channel.**</include>
                    <include>io.netty.handler.**</include>
                    <include>io.netty.jfr.**</include>
                    <include>io.netty.resolver.**</include>
                    <include>io.netty.util.**</include>
                  </includes>
                </relocation>
              </relocations>
              <filters>
                <filter>
                  <artifact>io.netty:*</artifact>
                  <excludes><exclude>META-INF/**</exclude></excludes>
                </filter>
                <!-- Native code looks up some of these classes by name. -->
                <filter>
                  <artifact>io.netty:netty-transport-classes-epoll</artifact>
                  <includes><include>io/netty/**</include></includes>
                </filter>
                <filter>
                  <artifact>io.netty:netty-transport-native-unix-common</artifact>
                  <includes><include>io/netty/**</include></includes>
                </filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><groupId>org.moditect</groupId><artifactId>moditect-maven-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
