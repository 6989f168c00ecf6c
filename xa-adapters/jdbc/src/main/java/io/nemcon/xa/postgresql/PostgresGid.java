package io.nemcon.xa.postgresql;

import io.nemcon.core.id.BranchId;
import org.jspecify.annotations.Nullable;

/**
 * The name of a branch in {@code PREPARE TRANSACTION}: {@code nemcon:} and the branch id, some 90 ASCII characters of
 * the 199 that PostgreSQL accepts. If another database may decide the transaction, the prefix is {@code nemcon-d:}. Any
 * other gid is not ours.
 */
final class PostgresGid {

    private static final String PREFIX = "nemcon:";

    /** A prefix of its own, so that agents that don't know of such decisions leave the branch alone. */
    private static final String DECIDED_ELSEWHERE = "nemcon-d:";

    private PostgresGid() {}

    static String of(BranchId branch) {
        return (branch.mayBeDecidedElsewhere() ? DECIDED_ELSEWHERE : PREFIX) + branch;
    }

    /** The branch, or null if this gid is not exactly one that {@link #of} makes. */
    static @Nullable BranchId parse(String gid) {
        BranchId branch = BranchId.parse(gid.substring(gid.indexOf(':') + 1));
        return branch != null && of(branch).equals(gid) ? branch : null;
    }

    /** The gid as an SQL literal, whoever made it. */
    static String quoted(String gid) {
        return "'" + gid.replace("'", "''") + "'";
    }
}
