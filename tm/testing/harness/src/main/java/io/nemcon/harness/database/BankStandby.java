package io.nemcon.harness.database;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/**
 * The standby of a {@link BankServer}, which MariaDB and MySQL call a replica. Once it is promoted, the bank server and
 * its port stand for it. Used by one thread at a time.
 */
public interface BankStandby extends AutoCloseable {

    /** The former primary after a failover. */
    interface FormerPrimary {
        /** Starts it at a port that apps do not know. The caller closes it. */
        BankServer open() throws IOException;
    }

    /** @param prepared names of the branches that were prepared on the standby before any app could reach it */
    record Promotion(List<String> prepared, FormerPrimary formerPrimary) {}

    /** Ends replication. The standby receives nothing that the primary writes after this returns. */
    void cutOff() throws IOException, SQLException;

    /** Resumes replication, and returns when the standby has caught up. */
    void reconnect() throws IOException, SQLException;

    /** Waits until the standby has all that the primary has written by now, and fails if replication is broken. */
    void awaitCaughtUp() throws IOException, SQLException;

    /** Kills the primary, and promotes the standby with what it has. The bank has no standby afterwards. */
    Promotion failOver() throws IOException, SQLException;

    /** Makes the primary read-only, and leaves its connections open. Only MariaDB and MySQL can do that. */
    default void beginSwitchover() throws IOException {
        throw new UnsupportedOperationException("a switchover needs MariaDB or MySQL");
    }

    /** Promotes the standby once it has caught up. The former primary becomes the standby. */
    default void completeSwitchover() throws IOException, SQLException {
        throw new UnsupportedOperationException("a switchover needs MariaDB or MySQL");
    }

    @Override
    void close();
}
