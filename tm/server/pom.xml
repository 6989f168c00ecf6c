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
  <artifactId>nemcon-server</artifactId>
  <name>Nemcon: server</name>
  <description>One TM node: replicated log, leases, configuration.</description>
  <properties>
    <module.name>io.nemcon.server</module.name>
    <!-- The types that applications use. Javadoc covers these, and they go on linking from release to release. -->
    <api>
      io/nemcon/server/package-info.java,
      io/nemcon/server/TmServer.java,
      io/nemcon/server/config/package-info.java,
      io/nemcon/server/config/DiscoveryConfig.java,
      io/nemcon/server/config/FoundingConfig.java,
      io/nemcon/server/config/HttpConfig.java,
      io/nemcon/server/config/NodeConfig.java,
      io/nemcon/server/config/ZooKeeperConfig.java
    </api>
  </properties>

  <dependencies>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-core</artifactId></dependency>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-node</artifactId></dependency>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-wire</artifactId></dependency>
    <dependency><groupId>com.alipay.sofa</groupId><artifactId>jraft-core</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <!-- Needed by JRaft, which is inside this library's jar. The compiler asks for them too where an application is a
         Java module. -->
    <dependency><groupId>com.lmax</groupId><artifactId>disruptor</artifactId></dependency>
    <dependency><groupId>org.jctools</groupId><artifactId>jctools-core</artifactId></dependency>
    <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-lang3</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-fixtures</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.mockito</groupId><artifactId>mockito-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- Native code of Netty's epoll transport. The Netty in nemcon-wire finds it by this name, and works
             without it on other systems. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>native</id>
            <phase>generate-resources</phase>
            <goals><goal>unpack</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><version>${netty.version}</version><classifier>linux-x86_64</classifier>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                      <pattern>libnetty</pattern>
                      <replacement>libio_nemcon_wire_shaded_netty</replacement>
                    </org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                  </fileMappers>
                </artifactItem>
                <artifactItem>
                  <groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><version>${netty.version}</version><classifier>linux-aarch_64</classifier>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                      <pattern>libnetty</pattern>
                      <replacement>libio_nemcon_wire_shaded_netty</replacement>
                    </org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                  </fileMappers>
                </artifactItem>
              </artifactItems>
              <includes>META-INF/native/*</includes>
              <outputDirectory>${project.build.outputDirectory}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- JRaft goes into this jar, with protobuf and metrics-core under names of our own: JRaft's jar has a class in
             protobuf's package, which Java refuses in two modules, and an application can bring any version of both, or
             none. JRaft keeps its names, because it finds its messages and services by them, and people set the levels
             of its loggers. jackson-core goes in under a name of our own too. -->
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <artifactSet>
                <includes>
                  <include>com.alipay.sofa:jraft-core</include>
                  <include>com.google.protobuf:protobuf-java</include>
                  <include>io.dropwizard.metrics:metrics-core</include>
                  <include>com.fasterxml.jackson.core:jackson-core</include>
                  <include>com.google.code.findbugs:jsr305</include>
                </includes>
              </artifactSet>
              <relocations>
                <relocation>
                  <pattern>com.google.protobuf</pattern>
                  <shadedPattern>io.nemcon.server.shaded.com.google.protobuf</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>com.codahale.metrics</pattern>
                  <shadedPattern>io.nemcon.server.shaded.com.codahale.metrics</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>com.fasterxml.jackson.core</pattern>
                  <shadedPattern>io.nemcon.server.shaded.com.fasterxml.jackson.core</shadedPattern>
                </relocation>
              </relocations>
              <filters>
                <filter>
                  <artifact>com.alipay.sofa:jraft-core</artifact>
                  <includes>
                    <include>com/**</include>
                    <include>raft.desc</include>
                    <include>META-INF/services/*</include>
                  </includes>
                  <!-- Name JRaft's default transport and timers; this library has files of these names with its own. -->
                  <excludes>
                    <exclude>META-INF/services/com.alipay.sofa.jraft.rpc.RaftRpcFactory</exclude>
                    <exclude>META-INF/services/com.alipay.sofa.jraft.util.timer.RaftTimerFactory</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>com.google.protobuf:protobuf-java</artifact>
                  <includes><include>com/**</include></includes>
                </filter>
                <filter>
                  <artifact>io.dropwizard.metrics:metrics-core</artifact>
                  <includes><include>com/**</include></includes>
                </filter>
                <filter>
                  <artifact>com.fasterxml.jackson.core:jackson-core</artifact>
                  <includes>
                    <include>com/**</include>
                    <include>META-INF/*-LICENSE</include>
                  </includes>
                </filter>
                <!-- Annotations, which nothing needs at run time. -->
                <filter>
                  <artifact>com.google.code.findbugs:jsr305</artifact>
                  <excludes><exclude>**</exclude></excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/BSD.txt</resource>
                  <file>../distribution/src/archive/licenses/BSD.txt</file>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><groupId>org.moditect</groupId><artifactId>moditect-maven-plugin</artifactId></plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The native code that is unpacked into this jar. The SBOM lists only what is declared as a dependency. -->
      <id>sbom</id>
      <dependencies>
        <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-x86_64</classifier></dependency>
        <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-aarch_64</classifier></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
