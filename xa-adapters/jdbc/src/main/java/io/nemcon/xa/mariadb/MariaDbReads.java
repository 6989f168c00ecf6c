package io.nemcon.xa.mariadb;

import io.nemcon.xa.handle.PlainReads;

/** The former name of {@link PlainReads}. */
public final class MariaDbReads {
    private MariaDbReads() {}

    /** See {@link PlainReads#onlyReads}. */
    public static boolean onlyReads(String sql) {
        return PlainReads.onlyReads(sql);
    }
}
