package io.nemcon.seata.systems;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The jars and folders of one JVM. Immutable. */
public record ClassPath(List<Path> entries) {

    private static final Path OF_SEATA_SERVER = Path.of("../seata-server/target/classpath.txt");

    public static ClassPath ofThisProcess() {
        return parse(System.getProperty("java.class.path"));
    }

    /** Reads the file that the build of the neighbouring module has written. */
    public static ClassPath ofSeataServer() throws IOException {
        return parse(Files.readString(OF_SEATA_SERVER).strip());
    }

    /** Services have the same libraries in all systems, except that none has the jars of another system. */
    static ClassPath ofServices(SystemName system) {
        return switch (system) {
            case NEMCON_3NODES, NEMCON_UNDO -> ofThisProcess().without("seata-");
            case SEATA_AT, SEATA_XA, SEATA_AT_HA, SEATA_XA_HA -> ofThisProcess().without("nemcon-");
            case LOCAL -> ofThisProcess().without("seata-").without("nemcon-");
        };
    }

    private static ClassPath parse(String text) {
        return new ClassPath(
                Arrays.stream(text.split(File.pathSeparator)).map(Path::of).toList());
    }

    /** Returns the version in the name of this artifact's jar. */
    public String versionOf(String artifact) {
        Pattern jar = Pattern.compile(Pattern.quote(artifact) + "-(\\d.*)\\.jar");
        return entries.stream()
                .map(entry -> jar.matcher(entry.getFileName().toString()))
                .filter(Matcher::matches)
                .map(name -> name.group(1))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "the class path has no jar of " + artifact + "; run Maven's phase 'package'"));
    }

    ClassPath withFirst(Path entry) {
        return new ClassPath(Stream.concat(Stream.of(entry), entries.stream()).toList());
    }

    private ClassPath without(String prefix) {
        return new ClassPath(entries.stream()
                .filter(entry -> !entry.getFileName().toString().startsWith(prefix))
                .toList());
    }

    @Override
    public String toString() {
        return entries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }
}
