package io.nemcon.xa.redo.file;

import java.io.IOException;
import java.nio.file.Path;

/**
 * A file of a redo log is not as it was written. Nothing from there on can be trusted, and later changes may depend on
 * it.
 */
public final class DamagedRedoFileException extends IOException {

    private static final long serialVersionUID = 1;

    DamagedRedoFileException(Path file, long at, String what) {
        super("redo file " + file + " is damaged at byte " + at + ": " + what
                + "; replace it by an intact copy, or remove it and lose the transactions in it");
    }
}
