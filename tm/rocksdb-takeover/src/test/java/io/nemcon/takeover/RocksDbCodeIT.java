package io.nemcon.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.node.log.LogException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;

/** In processes of their own, for a process loads it once. */
final class RocksDbCodeIT {

    @TempDir
    static Path output;

    @TempDir
    Path folder;

    /** Argument: the folder in place of the one for temporary files. Prints a line, and waits to be killed. */
    public static void main(String[] arguments) throws Exception {
        try {
            RocksDbCode.load(Path.of(arguments[0]));
            RocksDB.loadLibrary();
            System.out.println("loaded " + RocksDB.rocksdbVersion());
        } catch (LogException refused) {
            System.out.println(refused.getMessage());
        }
        System.in.read();
    }

    private String saidWith(Path temporary, Path instead) throws Exception {
        JvmLaunch launch = JvmLaunch.SMALL.with("-Djava.io.tmpdir=" + temporary);
        ChildProcess process = ChildProcess.start("loader", output, launch, RocksDbCodeIT.class, instead.toString());
        try {
            return process.awaitRestOfLine("");
        } finally {
            process.kill();
        }
    }

    @Test
    void aKilledProcessLeavesNothingBehind() throws Exception {
        Path temporary = Files.createDirectory(folder.resolve("tmp"));

        assertThat(saidWith(temporary, folder)).startsWith("loaded");

        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void whereTheFolderForTemporaryFilesIsOfNoUseTheDataFolderServes() throws Exception {
        assertThat(saidWith(folder.resolve("none"), folder)).startsWith("loaded");

        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void ifNeitherServesTheWayOutIsNamed() throws Exception {
        assertThat(saidWith(folder.resolve("none"), folder.resolve("neither")))
                .contains("none", "neither", "noexec", "NEMCON_JAVA_OPTS=-Djava.io.tmpdir=");
    }
}
