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
  <artifactId>nemcon-services</artifactId>
  <name>Nemcon: services</name>
  <description>Makes calls by Spring's HTTP clients, Feign, gRPC and Dubbo part of their caller's transaction.</description>
  <properties>
    <module.name>io.nemcon.services</module.name>
    <!-- The types that applications use. Javadoc covers these, and they go on linking from release to release. -->
    <api>
      io/nemcon/services/package-info.java,
      io/nemcon/services/CalledServices.java,
      io/nemcon/services/CarriedTransaction.java,
      io/nemcon/services/InstanceAffinity.java,
      io/nemcon/services/JoinedCalls.java,
      io/nemcon/services/ThreadHandOff.java,
      io/nemcon/services/dubbo/package-info.java,
      io/nemcon/services/dubbo/AffinityLoadBalance.java,
      io/nemcon/services/dubbo/AffinityRouting.java,
      io/nemcon/services/dubbo/JoiningDubboFilter.java,
      io/nemcon/services/dubbo/PropagatingDubboFilter.java,
      io/nemcon/services/feign/package-info.java,
      io/nemcon/services/feign/PropagatingFeign.java,
      io/nemcon/services/grpc/package-info.java,
      io/nemcon/services/grpc/AffinityLoadBalancerProvider.java,
      io/nemcon/services/grpc/JoiningGrpcCalls.java,
      io/nemcon/services/grpc/PropagatingGrpcCalls.java,
      io/nemcon/services/spring/package-info.java,
      io/nemcon/services/spring/PropagatingRequests.java,
      io/nemcon/services/webflux/package-info.java,
      io/nemcon/services/webflux/PropagatingWebClient.java
    </api>
    <!-- An application has the frameworks that it uses, in its own versions. These are the oldest generations that
         are supported. -->
    <spring.version>6.2.19</spring.version>
    <feign.version>13.20</feign.version>
    <grpc.version>1.86.0</grpc.version>
    <dubbo.version>3.3.8</dubbo.version>
  </properties>

  <dependencies>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-client</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-web</artifactId><version>${spring.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-webflux</artifactId><version>${spring.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>io.github.openfeign</groupId><artifactId>feign-core</artifactId><version>${feign.version}</version><scope>provided</scope></dependency>
    <dependency>
      <groupId>io.grpc</groupId><artifactId>grpc-api</artifactId><version>${grpc.version}</version><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.dubbo</groupId><artifactId>dubbo</artifactId><version>${dubbo.version}</version><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-inprocess</artifactId><version>${grpc.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-stub</artifactId><version>${grpc.version}</version><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-fixtures</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.mockito</groupId><artifactId>mockito-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><groupId>org.moditect</groupId><artifactId>moditect-maven-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
