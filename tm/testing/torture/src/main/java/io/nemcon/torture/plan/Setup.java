package io.nemcon.torture.plan;

import java.util.Locale;

/** How a round is run. Most set-ups differ in one database, the round's subject. */
public enum Setup {
    /** Two single servers that apps reach directly. */
    PLAIN,
    THREE_DATABASES,
    /** Apps give Nemcon a HikariCP pool of their own for the subject. */
    OWN_DATA_SOURCE,
    /** The subject has a synchronous standby, which is away at times and is promoted. */
    SYNC_STANDBY,
    /** The subject has an asynchronous standby, which is promoted while it lags. Commits are lost for good. */
    ASYNC_STANDBY,
    /** The subject is restored from a backup, until an operator brings the newest state back. */
    RESTORE,
    PGBOUNCER_SESSION,
    PGBOUNCER_TRANSACTION,
    /** One app with an embedded ledger, and no node or agent. After a kill, the app restarts on its ledger folder. */
    EMBEDDED,
    /** Both databases have a replica, and take turns in planned switchovers. No commit is lost. */
    SWITCHOVER,
    /** One node after another loses its disk, and an operator replaces it. */
    LOST_DISKS,
    /** The network is partitioned in part, so that clients reach the leader only through other nodes. */
    PARTIAL_PARTITIONS,
    /** The machines of apps vanish or freeze, and the databases have to release their rows without being told. */
    LOST_MACHINES;

    public boolean hasPooler() {
        return this == PGBOUNCER_SESSION || this == PGBOUNCER_TRANSACTION;
    }

    /** Whether the subject has to be a PostgreSQL server. */
    public boolean needsPostgres() {
        return hasPooler() || this == SYNC_STANDBY;
    }

    /** Whether a server is replaced by its standby or by a backup. */
    public boolean replacesServers() {
        return this == SYNC_STANDBY || this == ASYNC_STANDBY || this == RESTORE || this == SWITCHOVER;
    }

    /** Returns the name as it is typed on the command line, such as {@code sync-standby}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
