package io.nemcon.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.architecture.TrackedFiles.Content;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The arrows to modules that only test or show the product: nothing that users link depends on them. */
class TestEquipmentIT {

    /** By artifact: the poms that may name it as a dependency. */
    private static final Map<String, Set<String>> USERS = Map.of(
            "nemcon-harness",
                    Set.of(
                            "tm/demo/pom.xml",
                            "tm/testing/torture/pom.xml",
                            "tm/distribution/pom.xml",
                            "tm/testing/acceptance/discovery/pom.xml",
                            "tm/testing/acceptance/discovery-boot-4/pom.xml",
                            "tm/testing/acceptance/dubbo/pom.xml",
                            "tm/testing/acceptance/frameworks/pom.xml",
                            "tm/testing/acceptance/seata/pom.xml",
                            "tm/testing/acceptance/spring-cloud-zookeeper/pom.xml",
                            "tm/testing/acceptance/zookeeper/pom.xml"),
            "nemcon-demo",
                    Set.of(
                            "tm/testing/acceptance/product/pom.xml",
                            "tm/testing/acceptance/end-to-end/pom.xml",
                            "tm/testing/acceptance/services/pom.xml",
                            "tm/testing/acceptance/services-boot-4/pom.xml",
                            "tm/distribution/pom.xml"),
            "nemcon-torture",
                    Set.of(
                            "tm/testing/benchmarks/pom.xml",
                            "tm/testing/acceptance/end-to-end/pom.xml",
                            "tm/testing/acceptance/services/pom.xml",
                            "tm/testing/acceptance/services-boot-4/pom.xml"),
            "nemcon-benchmarks", Set.of(),
            "nemcon-simulation", Set.of());

    @Test
    void onlyTestEquipmentDependsOnTestEquipment() throws Exception {
        for (Map.Entry<String, Set<String>> one : USERS.entrySet()) {
            Pattern dependency = Pattern.compile(
                    "<dependency>\\s*<groupId>io\\.nemcon</groupId>\\s*<artifactId>" + one.getKey() + "</artifactId>");
            Set<String> found = new TreeSet<>();
            for (Content file : TrackedFiles.ofThisProject().contents()) {
                if (file.path().endsWith("pom.xml")
                        && dependency.matcher(String.join("\n", file.lines())).find()) {
                    found.add(file.path().toString());
                }
            }
            assertThat(found).as("who depends on " + one.getKey()).isEqualTo(one.getValue());
        }
    }

    /** By their sources: their classes are not built when this test runs. */
    @Test
    void everyPackageOfTortureAndBenchmarksIsExplainedAndNullMarked() throws Exception {
        Set<Path> packages = new TreeSet<>();
        Set<Path> marked = new TreeSet<>();
        for (Content file : TrackedFiles.ofThisProject().contents()) {
            Path folder = file.path().getParent();
            if (folder != null && folder.toString().matches("tm/testing/(torture|benchmarks)/src/main/java/.*")) {
                packages.add(folder);
                if (file.path().endsWith("package-info.java") && file.lines().contains("@NullMarked")) {
                    marked.add(folder);
                }
            }
        }

        assertThat(packages).hasSizeGreaterThan(10).isEqualTo(marked);
    }
}
