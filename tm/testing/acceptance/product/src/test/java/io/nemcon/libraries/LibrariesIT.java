package io.nemcon.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Projects in other folders, on machines that have never seen this one. Needs the modules' jars, which {@code mvn
 * verify} has made before.
 */
@Tag("release")
class LibrariesIT {

    private static final int JARS_MAX = 12;

    static final List<String> MODULES = List.of(
            ".",
            "tm/bom",
            "tm/core",
            "tm/node",
            "tm/wire",
            "tm/client",
            "tm/server",
            "tm/rocksdb-takeover",
            "participant-agent",
            "xa-adapters/jdbc",
            "xa-adapters/spring-boot-starter");

    /** The driver and what that needs: the application brings them. */
    private static final String DRIVER = "(postgresql|checker-qual)-.*";

    /** A node, and what reads the logs of earlier releases for it. */
    private static final String SERVER = """
            <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-server</artifactId></dependency>
            <dependency><groupId>io.nemcon</groupId><artifactId>nemcon-log-takeover</artifactId></dependency>
            """;

    @TempDir
    static Path folder;

    private static ReadmePage page;

    @BeforeAll
    static void startDatabases() throws Exception {
        page = new ReadmePage();
    }

    @AfterAll
    static void stopDatabases() throws Exception {
        page.close();
    }

    @Test
    void anApplicationGetsFewLibrariesInVersionsThatItsOwnFrameworkKnows() throws Exception {
        MavenFolder machine = new MavenFolder(Files.createDirectory(folder.resolve("other")));
        for (String module : MODULES) {
            install(ReadmePage.CHECKOUT.resolve(module), machine.repository());
        }
        Path all = Files.createDirectory(folder.resolve("projects"));
        project(all, "plain", "", ReadmePage.block("xml"));
        project(
                all,
                "boot3",
                managed("org.springframework.boot", "spring-boot-dependencies", boot("boot-3-parent")),
                page());
        project(
                all,
                "boot4",
                managed("org.springframework.boot", "spring-boot-dependencies", boot("boot-4-parent")),
                page());
        project(all, "server", managed("io.nemcon", "nemcon-bom", version()), SERVER);
        Files.writeString(
                all.resolve("pom.xml"),
                pom(
                        "all",
                        "<packaging>pom</packaging><modules>"
                                + "<module>plain</module><module>boot3</module><module>boot4</module><module>server</module></modules>"));

        build(machine, all);

        for (String application : List.of("plain", "boot3", "boot4")) {
            Path project = all.resolve(application);
            List<Path> jars = jars(project).stream()
                    .filter(jar -> !jar.getFileName().toString().matches(DRIVER))
                    .toList();
            assertThat(jars).as(application).hasSizeLessThanOrEqualTo(JARS_MAX);
            page.run(project, classPath(project));
        }
        String rocksDb = "rocksdbjni-"
                + first(Files.readString(ReadmePage.CHECKOUT.resolve("pom.xml")), "<rocksdb.version>(.*?)<") + ".jar";
        assertThat(names(jars(all.resolve("server"))))
                .contains(rocksDb)
                .filteredOn(name -> !name.equals(rocksDb)) // no other module of this build has it
                .isSubsetOf(namesOfThisBuild())
                .noneMatch(name -> name.matches("(protobuf|metrics|jraft|netty|jackson)-.*"));
    }

    /** As README says it in one line. */
    @Test
    void aCloneInstallsTheLibrariesForOtherProjects() throws Exception {
        MavenFolder machine = new MavenFolder(Files.createDirectory(folder.resolve("cloner")));
        Path clone = folder.resolve("clone");
        MavenFolder.run(
                folder,
                List.of(
                        "git",
                        "clone",
                        "-q",
                        "--depth",
                        "1",
                        ReadmePage.CHECKOUT.toUri().toString(),
                        clone.toString()));
        Matcher line = Pattern.compile("`mvn (install -DskipTests)` in a clone")
                .matcher(Files.readString(ReadmePage.CHECKOUT.resolve("README.md")));
        assertThat(line.find()).isTrue();
        machine.maven(clone, line.group(1).split(" "));
        Path project = project(folder, "cloned", "", ReadmePage.block("xml"));

        build(machine, project);

        page.run(project, classPath(project));
    }

    private static String page() throws IOException {
        return ReadmePage.block("xml");
    }

    /** What {@code mvn install} does with a module that is built. */
    static void install(Path module, Path repository) throws IOException {
        Path reduced = module.resolve("dependency-reduced-pom.xml");
        String pom = Files.readString(Files.exists(reduced) ? reduced : module.resolve("pom.xml"));
        String artifact = first(pom.replaceAll("(?s)<parent>.*?</parent>", ""), "<artifactId>(.*?)</artifactId>");
        Path home = Files.createDirectories(
                repository.resolve("io/nemcon").resolve(artifact).resolve(version()));
        String name = artifact + "-" + version();
        Files.writeString(home.resolve(name + ".pom"), pom);
        if (!pom.contains("<packaging>pom</packaging>")) {
            Path jar = module.resolve("target").resolve(name + ".jar");
            assertThat(jar).as("what mvn package makes").exists();
            Files.copy(jar, home.resolve(name + ".jar"));
        }
    }

    static String version() throws IOException {
        return first(Files.readString(ReadmePage.CHECKOUT.resolve("pom.xml")), "<version>(.*?)</version>");
    }

    /** The version of Spring Boot in this parent of tests. */
    private static String boot(String parent) throws IOException {
        return first(
                Files.readString(ReadmePage.CHECKOUT
                        .resolve("tm/testing/acceptance")
                        .resolve(parent)
                        .resolve("pom.xml")),
                "<parent>.*?<version>(.*?)</version>");
    }

    private static String first(String text, String pattern) {
        Matcher found = Pattern.compile(pattern, Pattern.DOTALL).matcher(text);
        assertThat(found.find()).as(pattern).isTrue();
        return found.group(1);
    }

    private static String managed(String group, String artifact, String version) {
        return "<dependencyManagement><dependencies><dependency><groupId>" + group + "</groupId><artifactId>" + artifact
                + "</artifactId><version>" + version
                + "</version><type>pom</type><scope>import</scope></dependency></dependencies></dependencyManagement>";
    }

    /** A project with README's program, these dependencies and a driver. */
    private static Path project(Path parent, String name, String management, String dependencies) throws IOException {
        Path project = Files.createDirectory(parent.resolve(name));
        String driver = "<dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>"
                + versionOfThisBuild("postgresql") + "</version></dependency>";
        boolean isPage = !dependencies.equals(SERVER);
        Files.writeString(
                project.resolve("pom.xml"),
                pom(name, management + "<dependencies>" + dependencies + (isPage ? driver : "") + "</dependencies>"));
        if (isPage) {
            page.writeInto(project);
        }
        return project;
    }

    /** With versions of plugins that this build has fetched. */
    static String pom(String name, String rest) {
        return """
                <project>
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>org.example</groupId>
                  <artifactId>%s</artifactId>
                  <version>1</version>
                  <properties>
                    <maven.compiler.release>25</maven.compiler.release>
                    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
                  </properties>
                  %s
                  <build><pluginManagement><plugins>
                    <plugin><artifactId>maven-resources-plugin</artifactId><version>3.3.1</version></plugin>
                    <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.14.1</version></plugin>
                    <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.8.1</version></plugin>
                  </plugins></pluginManagement></build>
                </project>
                """.formatted(name, rest);
    }

    static void build(MavenFolder machine, Path project) throws Exception {
        machine.maven(project, "compile", "dependency:build-classpath", "-Dmdep.outputFile=classpath.txt");
    }

    static String classPath(Path project) throws IOException {
        return Files.readString(project.resolve("classpath.txt")).strip();
    }

    private static List<Path> jars(Path project) throws IOException {
        return Arrays.stream(classPath(project).split(File.pathSeparator))
                .map(Path::of)
                .toList();
    }

    private static Set<String> names(List<Path> jars) {
        return jars.stream()
                .map(jar -> jar.getFileName().toString())
                .filter(name -> !name.startsWith("nemcon-"))
                .collect(Collectors.toSet());
    }

    private static Set<String> namesOfThisBuild() {
        return names(Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .toList());
    }

    static String versionOfThisBuild(String artifact) {
        return namesOfThisBuild().stream()
                .filter(name -> name.matches(artifact + "-[0-9].*\\.jar"))
                .map(name -> name.substring(artifact.length() + 1, name.length() - ".jar".length()))
                .findFirst()
                .orElseThrow();
    }
}
