package io.nemcon.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.cmp.JarArchiveComparatorOptions.ClassPathMode;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChange;
import japicmp.model.JApiField;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import javassist.ClassPool;
import javassist.NotFoundException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Programs that were compiled with a release go on linking. README.md in {@code src/test/api} says how to add one. */
class ApiTest {

    private static final Path RELEASES = Path.of("src", "test", "api");

    private static final Path CHECKOUT = Path.of("..", "..");
    private static final Pattern MODULE = Pattern.compile("<module>([\\w/-]+)</module>");
    private static final Pattern API = Pattern.compile("<[as]pi>(.*?)</[as]pi>", Pattern.DOTALL);
    private static final Pattern TYPE = Pattern.compile("([\\w/]+/[A-Z]\\w*)\\.java");

    /** The signatures of each release's API. */
    static List<Path> releases() throws IOException {
        String name = System.getProperty("api.release");
        if (name != null) {
            Files.write(RELEASES.resolve(name + ".jar"), Signatures.of(classes(), api()));
        }
        try (Stream<Path> files = Files.list(RELEASES)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void whatWasCompiledWithAReleaseGoesOnLinking(Path release) throws Exception {
        List<String> types;
        try (ZipFile jar = new ZipFile(release.toFile())) {
            types = jar.stream()
                    .map(entry -> entry.getName().replace(".class", "").replace('/', '.'))
                    .filter(type -> !type.contains("$")) // comes with the type that it is in
                    .toList();
        }
        assertThat(types).hasSizeGreaterThan(30);
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.setClassPathMode(ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
        options.setNoAnnotations(true);

        List<JApiClass> compared = new JarArchiveComparator(options)
                .compare(
                        new JApiCmpArchive(release.toFile(), "released"),
                        new JApiCmpArchive(Signatures.of(classes(), types), "now", "now"));

        assertThat(compared.stream().flatMap(ApiTest::breaks)).isEmpty();
    }

    /** What other programs can't link to any more, each with the reason. */
    private static Stream<String> breaks(JApiClass type) {
        List<JApiCompatibility> parts = new ArrayList<>(List.of(type, type.getSuperclass()));
        parts.addAll(type.getInterfaces());
        parts.addAll(type.getConstructors());
        parts.addAll(type.getMethods());
        parts.addAll(type.getFields());
        return parts.stream()
                .flatMap(part -> part.getCompatibilityChanges().stream()
                        .filter(change -> !change.isBinaryCompatible())
                        .map(JApiCompatibilityChange::getType)
                        .map(change -> type.getFullyQualifiedName() + ": " + change + nameOf(part)));
    }

    private static String nameOf(JApiCompatibility part) {
        if (part instanceof JApiBehavior method) {
            return " " + method.getName();
        }
        return part instanceof JApiField field ? " " + field.getName() : "";
    }

    /** The classes of this build's libraries. */
    private static ClassPool classes() throws IOException {
        ClassPool classes = new ClassPool(true);
        for (Path library : libraries()) {
            try {
                classes.insertClassPath(library.resolve("target/classes").toString());
            } catch (NotFoundException notBuilt) {
                throw new IOException(library + " is not built: run mvn verify for the whole project", notBuilt);
            }
        }
        return classes;
    }

    private static List<Path> libraries() throws IOException {
        return MODULE.matcher(Files.readString(CHECKOUT.resolve("pom.xml")))
                .results()
                .map(module -> CHECKOUT.resolve(module.group(1)))
                .filter(folder -> Files.isDirectory(folder.resolve("src/main/java")))
                .filter(folder -> !folder.startsWith(CHECKOUT.resolve("samples")))
                .filter(folder -> !folder.startsWith(CHECKOUT.resolve("tm/demo")))
                .filter(folder -> !folder.startsWith(CHECKOUT.resolve("tm/testing")))
                .toList();
    }

    /** The names of the types that the libraries' POMs call their API, and of those for adapters. */
    private static List<String> api() throws IOException {
        List<String> types = new ArrayList<>();
        for (Path library : libraries()) {
            String pom = Files.readString(library.resolve("pom.xml"));
            List<MatchResult> api = API.matcher(pom).results().toList();
            api.forEach(list -> TYPE.matcher(list.group(1))
                    .results()
                    .forEach(type -> types.add(type.group(1).replace('/', '.'))));
        }
        return types;
    }
}
