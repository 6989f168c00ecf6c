package io.nemcon.node.log.local;

import io.nemcon.node.log.DamagedLogException;

/**
 * Creates the exceptions for a log that was damaged after it had reached the disk. Such a log is not opened, and
 * nothing is written.
 */
final class Damage {

    private static final String WAY_OUT = "; nothing was changed: restore the folder from a backup, or move it"
            + " away to begin a new log and resolve the old log's in-doubt transactions by hand";

    private Damage() {}

    static DamagedLogException at(String file, long offset, String what) {
        return of("file " + file + " at offset " + offset + " " + what);
    }

    static DamagedLogException of(String what) {
        return new DamagedLogException(what, WAY_OUT);
    }
}
