package io.nemcon.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * The manual's pictures of the console. They are taken anew when the console's files have changed, and only then, so
 * that a test changes nothing in a checkout that is up to date.
 */
final class ManualPictures {

    private static final Path ROOT = Path.of("../../../..").toAbsolutePath().normalize();
    private static final Path CONSOLE = ROOT.resolve("tm/daemon/src/main/resources/io/nemcon/cli/console");
    private static final Path MANUAL = ROOT.resolve("docs/img");
    private static final long SIZE_MAX = 150_000;

    private ManualPictures() {}

    static void take(Path from, List<String> names) throws IOException {
        for (String name : names) {
            assertThat(from.resolve(name))
                    .satisfies(file -> assertThat(Files.size(file)).isBetween(5_000L, SIZE_MAX));
        }
        Path made = MANUAL.resolve("console.txt");
        String now = "ConsoleTest made the pictures of the console from files with the checksum " + checksum() + "\n";
        if (!Files.exists(made) || !Files.readString(made).equals(now)) {
            for (String name : names) {
                Files.copy(from.resolve(name), MANUAL.resolve(name), StandardCopyOption.REPLACE_EXISTING);
            }
            Files.writeString(made, now);
        }
    }

    private static String checksum() throws IOException {
        CRC32 sum = new CRC32();
        try (Stream<Path> files = Files.walk(CONSOLE)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                sum.update(Files.readAllBytes(file));
            }
        }
        return Long.toHexString(sum.getValue());
    }
}
