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
  <artifactId>nemcon-core</artifactId>
  <name>Nemcon: core</name>
  <description>The pure part: ids, ledger, branch protocol, decisions. No clock, thread, I/O, randomness or logging.</description>
  <properties>
    <module.name>io.nemcon.core</module.name>
    <!-- The types that applications use. Javadoc covers these, and they go on linking from release to release. -->
    <api>
      io/nemcon/core/commit/package-info.java,
      io/nemcon/core/commit/Told.java,
      io/nemcon/core/id/package-info.java,
      io/nemcon/core/id/DeciderTag.java,
      io/nemcon/core/id/GroupId.java,
      io/nemcon/core/id/Gtrid.java,
      io/nemcon/core/id/ResourceName.java,
      io/nemcon/core/id/ServiceName.java,
      io/nemcon/core/id/SessionId.java,
      io/nemcon/core/protocol/package-info.java,
      io/nemcon/core/protocol/Health.java,
      io/nemcon/core/protocol/Instance.java,
      io/nemcon/core/protocol/InstanceKey.java,
      io/nemcon/core/protocol/Life.java,
      io/nemcon/core/protocol/Reason.java,
      io/nemcon/core/protocol/RegisteredInstance.java,
      io/nemcon/core/protocol/Removal.java,
      io/nemcon/core/protocol/SessionKind.java
    </api>
    <!-- The types that adapters for other databases use. They go on linking too. -->
    <spi>
      io/nemcon/core/commit/Ended.java,
      io/nemcon/core/id/BranchId.java,
      io/nemcon/core/protocol/Vote.java,
      io/nemcon/core/protocol/Witness.java,
      io/nemcon/core/recovery/Heuristic.java,
      io/nemcon/core/recovery/Listed.java,
      io/nemcon/core/recovery/Testimony.java
    </spi>
  </properties>

  <dependencies>
    <dependency><groupId>org.roaringbitmap</groupId><artifactId>RoaringBitmap</artifactId></dependency>
    <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-fixtures</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><groupId>org.moditect</groupId><artifactId>moditect-maven-plugin</artifactId></plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Mutation tests: changes these classes, one change at a time, and checks whether this module's tests
           notice. The report is target/pit-reports/index.html. One package:
             mvn -Pmutation -pl tm/core process-test-classes -Dmutation.classes='io.nemcon.core.commit.*'
           What no test notices can also be judged by the simulation, see WorldsAsJudge. -->
      <id>mutation</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <executions>
              <execution>
                <phase>process-test-classes</phase>
                <goals><goal>mutationCoverage</goal></goals>
                <configuration>
                  <targetTests>${mutation.tests}</targetTests>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
