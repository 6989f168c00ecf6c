package io.nemcon.cli.login;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;

/** Looks at who can read files that hold a secret. */
public final class SecretFiles {

    private SecretFiles() {}

    /** Says that every user of this machine can read a file, and what to do; empty if not, or if nobody can tell. */
    public static String openTo(Path file) {
        try {
            return Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ)
                    ? "every user of this machine can read " + file + ", which holds a secret; fix this with: chmod o= "
                            + file
                    : "";
        } catch (IOException | UnsupportedOperationException unknown) {
            return ""; // who reads the file says what is wrong with it
        }
    }
}
