package io.nemcon.xa.recovery;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.core.recovery.Listed;
import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/**
 * Finds the traces of each mode in one kind of database. Loaded by {@link ServiceLoader}, so it loads no class of its
 * driver before it has accepted a connection. An instance serves one agent. Connections are in auto-commit mode, and
 * modes are two-phase or undo.
 */
public interface RecoveryDialect {

    /** The state of the tables in which a mode keeps its commit markers. */
    enum Tables {
        NOT_NEEDED,
        /** They do not exist, or this user cannot see them. */
        MISSING,
        PRESENT
    }

    /** Whether the connection leads to this kind of database. Sends no query. */
    boolean accepts(Connection connection) throws SQLException;

    /** Whether the server is a replica or refuses writes for another reason. The connection may be in any mode. */
    boolean isReadOnlyServer(Connection connection) throws SQLException;

    /** Reads only the catalog, and is cheap enough for each recovery scan. */
    Tables tables(Mode mode, AdapterSettings settings, Connection connection) throws SQLException;

    /**
     * Lists the mode's undecided branches, of which only the ids are used.
     *
     * @throws SQLException if there may be some that cannot be listed
     */
    List<Listed> branches(Mode mode, Tables tables, AdapterSettings settings, Connection connection)
            throws SQLException;

    /** Returns the recovery of a mode. It opens a connection of its own when it is used. */
    RecoverableResource recovery(Mode mode, AdapterSettings settings, Connection connection) throws SQLException;

    /** Returns the table that applications in local mode use; null if it is the same in every mode. */
    default @Nullable DecisionTable decisionTable(Connection connection) throws SQLException {
        return null;
    }

    /** Returns null for an unknown database. */
    static @Nullable RecoveryDialect of(Connection connection) throws SQLException {
        for (RecoveryDialect dialect :
                ServiceLoader.load(RecoveryDialect.class, RecoveryDialect.class.getClassLoader())) {
            if (dialect.accepts(connection)) {
                return dialect;
            }
        }
        return null;
    }

    /** Returns null if the database has no session locks that other sessions can see. */
    default @Nullable LedgerLocks ledgerLocks() {
        return null;
    }
}
