package io.nemcon.wire.config;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the paths in a configuration: from the folder of the file that names them, else from the working folder;
 * {@code ~} is the user's home. A file or folder that is there only under the name as it is written, or only from the
 * working folder, is found too, with a warning.
 */
final class ConfiguredPaths {

    private static final String HOME = "~";

    /** A path, and a warning about it; empty if there is none. */
    record Place(Path path, String doubt) {}

    private ConfiguredPaths() {}

    /**
     * Finds the file or folder that is meant. If there is none, returns the path where it should be.
     *
     * @param file the configuration file that names it; null if another source does
     * @param isThere whether a path is the one that is meant
     * @throws InvalidPathException if it is no path
     */
    static Place find(String text, @Nullable Path file, Predicate<Path> isThere) {
        Path working = Path.of("").toAbsolutePath();
        Path base = file == null ? working : file.toAbsolutePath().getParent();
        Path meant = from(base, working, home(Spelling.plain(text)));
        if (isThere.test(meant)) {
            return new Place(meant, "");
        }
        for (String spelling : new String[] {text, Spelling.plain(text)}) {
            Path there = pathOrNull(spelling);
            if (there != null && isThere.test(there)) {
                return new Place(
                        there,
                        "found relative to the working folder " + working + ", and not at " + meant
                                + ": use an absolute path, or one relative to the configuration file's folder");
            }
        }
        return new Place(meant, "");
    }

    /** On Windows, no path has quotes in it. */
    private static @Nullable Path pathOrNull(String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException noPath) {
            return null;
        }
    }

    /** Whether this is a folder with something in it. */
    static boolean holdsFiles(Path folder) {
        if (!Files.isDirectory(folder)) {
            return false;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
            return files.iterator().hasNext();
        } catch (IOException notOurs) {
            return true; // opening it will tell why it can't be read
        }
    }

    /** Resolves the path. It stays as it is written if that leads to the same place, which keeps messages short. */
    private static Path from(@Nullable Path base, Path working, Path path) {
        return base == null || base.equals(working) ? path : base.resolve(path);
    }

    private static Path home(String text) {
        boolean inHome = text.equals(HOME) || text.startsWith("~/") || text.startsWith("~\\");
        return inHome ? Path.of(System.getProperty("user.home"), text.substring(1)) : Path.of(text);
    }
}
