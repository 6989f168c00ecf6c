package io.nemcon.xa.timeouts;

import io.nemcon.xa.diagnosis.Finding;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The session settings by which one kind of server ends the transaction of a silent client. Thread-safe. */
public interface TimeoutDialect {

    /** The name of the doctor's check. */
    String CHECK = "lost clients";

    /** A server that ends silent transactions by itself within this time needs no warning. */
    int ACCEPTABLE_SECONDS = 600;

    /** What the timeouts end. Each constant includes the ones before it. */
    enum Reach {
        /** The session of a client whose machine answers no keepalive probes. That leaves the other users of a pool alone. */
        UNREACHABLE_CLIENTS,
        /** A transaction whose client sends nothing. That leaves statements in auto-commit mode alone. */
        IDLE_TRANSACTIONS,
        /** Any statement that takes too long, such as one of a frozen client that waits for a row. */
        STATEMENTS
    }

    /** Implemented by the adapters of servers that have such settings. */
    interface Provider {
        /**
         * @param connection in auto-commit mode, and left so, with the settings that it had
         * @param byAdapter whether this adapter begins the branches, and not plain JDBC or an XA data source
         */
        TimeoutDialect timeoutDialect(Connection connection, boolean byAdapter) throws SQLException;

        /** Whether {@link TimeoutDialect#closesIdleConnections} may be true of a server of this adapter. */
        boolean needsKeepalive();
    }

    /** Implemented by a dialect whose settings can end with the transaction. */
    interface OfTransaction {
        /**
         * Limits the open transaction without taking its snapshot, and keeps settings that are stricter. If it is
         * read-only, its client may stop reading for any time.
         */
        void setForTransaction(Connection connection, int limitSeconds) throws SQLException;

        /** Whether the server refuses the transaction's writes and row locks. Sends nothing. */
        boolean isReadOnly(Connection connection);

        /** Returns sentences that name the setting which ends a client that stops reading; empty if there is none. */
        String pausedReaderHint();
    }

    /**
     * @param set applies the timeouts, and keeps settings that are stricter
     * @param reset restores the former values, except those that the application has changed since
     * @param transactional whether a rollback would undo them, so that they have to run in auto-commit mode. Several
     *     of those can share a message
     */
    record Statements(String set, String reset, boolean transactional) {}

    /**
     * Returns null if there is nothing to set.
     *
     * @param limitSeconds for how long a healthy client may be silent
     */
    @Nullable
    Statements statements(Connection connection, int limitSeconds, Reach reach) throws SQLException;

    /** Whether {@link Reach#STATEMENTS} sets more than {@link Reach#IDLE_TRANSACTIONS} does. */
    boolean limitsStatements();

    /** Whether the timeout also closes a connection that has no transaction, such as an idle one in a pool. */
    boolean closesIdleConnections();

    /** Returns the doctor's finding: what limits a lost client's transaction, and what Nemcon cannot set. */
    Finding describe();

    /** Returns a sentence with its remedy if a vanished client keeps its row locks for long despite the statements. */
    Optional<String> gap();
}
