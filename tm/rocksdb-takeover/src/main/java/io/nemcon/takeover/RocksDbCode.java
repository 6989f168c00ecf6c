package io.nemcon.takeover;

import io.nemcon.node.log.LogException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.NativeLibraryLoader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads RocksDB's native code. The file that it is unpacked to is deleted at once: RocksDB itself leaves that to the
 * end of the process, and a process that is killed leaves 15 MB behind. Netty has native code too, and does without it,
 * a little slower, if programs may not run in the folder for temporary files.
 */
final class RocksDbCode {

    private static final Logger LOG = LoggerFactory.getLogger(RocksDbCode.class);

    private static boolean loaded;

    private RocksDbCode() {}

    /**
     * Loads the code, once in a process.
     *
     * @param instead folder to unpack it to if the one for temporary files is full, or does not let programs run
     */
    static synchronized void load(Path instead) throws LogException {
        if (loaded) {
            return;
        }
        Path temporary = Path.of(System.getProperty("java.io.tmpdir", "."));
        String why = loadFrom(temporary);
        String whyInstead = why.isEmpty() ? "" : loadFrom(instead);
        if (!whyInstead.isEmpty()) {
            throw new LogException(
                    "RocksDB's native code can't be loaded, neither from " + temporary + " (" + why + ") nor from "
                            + instead + " (" + whyInstead
                            + "): choose a temporary folder that has 20 MB free and is not mounted with noexec,"
                            + " as in NEMCON_JAVA_OPTS=-Djava.io.tmpdir=/folder");
        }
        loaded = true;
    }

    /** Loads the code from this folder. Returns why that failed; empty if it did not. */
    private static String loadFrom(Path folder) {
        try {
            Path unpacked = Files.createTempDirectory(folder, "nemcon-");
            unpacked.toFile().deleteOnExit(); // where a file in use can't be deleted
            try {
                NativeLibraryLoader.getInstance().loadLibrary(unpacked.toString());
            } finally {
                delete(unpacked);
            }
            return "";
        } catch (IOException | RuntimeException | UnsatisfiedLinkError e) {
            LOG.debug("RocksDB's native code can't be loaded from {}", folder, e);
            return String.valueOf(e.getCause() == null ? e : e.getCause());
        }
    }

    private static void delete(Path folder) {
        try (var files = Files.list(folder)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
            Files.delete(folder);
        } catch (IOException e) {
            LOG.debug("{} can't be deleted now, and will be deleted when the process ends", folder, e);
        }
    }
}
