package io.nemcon.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.zonky.test.db.postgres.embedded.DefaultPostgresBinaryResolver;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tukaani.xz.XZInputStream;

/** The library chooses among the binaries on the class path, by the operating system and by {@code os.arch}. */
class PostgresBinariesIT {

    private static final int HEADER_BYTES = 1024;

    /** The last column has the format, and the number that this format has for the processor. */
    @ParameterizedTest
    @CsvSource({
        "Linux,   amd64,   ELF 3e",
        "Linux,   aarch64, ELF b7",
        "Darwin,  x86_64,  Mach-O 1000007",
        "Darwin,  aarch64, Mach-O 100000c",
        "Windows, amd64,   PE 8664",
        "Windows, aarch64, PE 8664" // Windows emulates x86-64.
    })
    @Tag("release")
    void everyCommonPlatformGetsAServerThatItCanRun(String system, String architecture, String machine)
            throws IOException {
        try (InputStream chosen = DefaultPostgresBinaryResolver.INSTANCE.getPgBinary(system, architecture)) {
            assertThat(machines(headerOfServer(chosen))).contains(machine);
        }
    }

    private static ByteBuffer headerOfServer(InputStream archive) throws IOException {
        TarArchiveInputStream tar = new TarArchiveInputStream(new XZInputStream(archive));
        for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
            if (entry.getName().matches("(\\./)?bin/postgres(\\.exe)?")) {
                return ByteBuffer.wrap(tar.readNBytes(HEADER_BYTES));
            }
        }
        throw new AssertionError("the archive has no bin/postgres");
    }

    private static List<String> machines(ByteBuffer header) {
        int magic = header.getInt(0);
        if (magic == 0xcafebabe) { // a universal binary, with 20 bytes for each processor
            return IntStream.range(0, header.getInt(4))
                    .mapToObj(i -> "Mach-O " + Integer.toHexString(header.getInt(8 + 20 * i)))
                    .toList();
        }
        header.order(ByteOrder.LITTLE_ENDIAN);
        return List.of(
                magic == 0x7f454c46
                        ? "ELF " + Integer.toHexString(header.getChar(18))
                        : "PE " + Integer.toHexString(header.getChar(header.getInt(0x3c) + 4)));
    }
}
