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
  <artifactId>nemcon-benchmarks</artifactId>
  <name>Nemcon: benchmarks</name>
  <description>What transactions, locks and the registry cost, and what a crash costs, beside others. Ships nowhere.</description>
  <properties>
    <module.name>io.nemcon.benchmarks</module.name>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <narayana.version>7.3.4.Final</narayana.version>
    <!-- The version that Narayana asks for. The benchmarks compare with its journal store. -->
    <artemis-journal.version>2.44.0</artemis-journal.version>
    <jboss-logging.version>3.6.3.Final</jboss-logging.version>
    <jboss-transaction-spi.version>8.0.0.Final</jboss-transaction-spi.version>
    <agroal.version>3.3</agroal.version>
    <atomikos.version>6.0.0</atomikos.version>
    <!-- The version that the starter asks for. -->
    <spring.version>6.2.19</spring.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jetcd.version>0.8.7</jetcd.version>
    <!-- The version that jetcd asks for. -->
    <grpc.version>1.76.0</grpc.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- The newest version that a library here asks for. -->
      <dependency><groupId>org.jctools</groupId><artifactId>jctools-core</artifactId><version>4.0.7</version></dependency>
      <dependency><groupId>org.jboss.logging</groupId><artifactId>jboss-logging</artifactId><version>${jboss-logging.version}</version></dependency>
      <dependency><groupId>jakarta.activation</groupId><artifactId>jakarta.activation-api</artifactId><version>2.1.4</version></dependency>
      <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>${zookeeper.version}</version></dependency>
      <dependency><groupId>io.grpc</groupId><artifactId>grpc-bom</artifactId><version>${grpc.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId><version>2.23</version></dependency>
      <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>33.8.0-jre</version></dependency>
      <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>2.54.0</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-torture</artifactId><version>${project.version}</version></dependency>
    <dependency>
      <groupId>io.nemcon</groupId><artifactId>nemcon-spring-boot-starter</artifactId>
      <!-- A newer version comes with Nemcon's server. -->
      <exclusions><exclusion><groupId>io.micrometer</groupId><artifactId>micrometer-observation</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-orm</artifactId><version>${spring.version}</version></dependency>
    <dependency><groupId>org.hibernate.orm</groupId><artifactId>hibernate-core</artifactId><version>${hibernate.oldest.version}</version></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson.version}</version></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
    <dependency>
      <groupId>org.jboss.narayana.jta</groupId><artifactId>narayana-jta</artifactId><version>${narayana.version}</version>
      <!-- Its jar has all that is needed here. Its dependencies are for an application server, a store in an
           Infinispan cluster and CDI, in versions that do not agree with each other. -->
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.jboss.logging</groupId><artifactId>jboss-logging</artifactId></dependency>
    <dependency><groupId>org.jboss</groupId><artifactId>jboss-transaction-spi</artifactId><version>${jboss-transaction-spi.version}</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.agroal</groupId><artifactId>agroal-pool</artifactId><version>${agroal.version}</version></dependency>
    <dependency><groupId>io.agroal</groupId><artifactId>agroal-narayana</artifactId><version>${agroal.version}</version>
      <exclusions><exclusion><groupId>org.jboss</groupId><artifactId>jboss-transaction-spi</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.apache.activemq</groupId><artifactId>artemis-journal</artifactId><version>${artemis-journal.version}</version></dependency>
    <dependency><groupId>com.atomikos</groupId><artifactId>transactions-jta</artifactId><version>${atomikos.version}</version><classifier>jakarta</classifier></dependency>
    <dependency><groupId>com.atomikos</groupId><artifactId>transactions-jdbc</artifactId><version>${atomikos.version}</version><classifier>jakarta</classifier></dependency>
    <dependency><groupId>org.apache.curator</groupId><artifactId>curator-recipes</artifactId><version>${curator.version}</version></dependency>
    <dependency>
      <groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId>
      <!-- Needed for TLS over Netty, which is not used here. -->
      <exclusions>
        <exclusion><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId></exclusion>
        <exclusion><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- Libraries that a ZooKeeper server needs and does not declare. It needs metrics-core too, which comes with
         Nemcon's server. -->
    <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>1.1.10.13</version><scope>runtime</scope></dependency>
    <dependency><groupId>io.etcd</groupId><artifactId>jetcd-core</artifactId><version>${jetcd.version}</version></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.mysql</groupId><artifactId>mysql-connector-j</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>nemcon-benchmarks</finalName>
    <plugins>
      <plugin>
        <!-- Writes the class path for the launcher, ./nemcon. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputFile>${project.build.directory}/classpath.txt</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
