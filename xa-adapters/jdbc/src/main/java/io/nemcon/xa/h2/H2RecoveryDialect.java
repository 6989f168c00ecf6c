package io.nemcon.xa.h2;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.core.recovery.Listed;
import io.nemcon.xa.recovery.RecoveryDialect;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.undo.UndoRecovery;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Finds the traces of each mode in H2. */
public final class H2RecoveryDialect implements RecoveryDialect {

    @Override
    public boolean accepts(Connection connection) throws SQLException {
        return "H2".equals(connection.getMetaData().getDatabaseProductName());
    }

    @Override
    public boolean isReadOnlyServer(Connection connection) throws SQLException {
        return connection.isReadOnly();
    }

    @Override
    public Tables tables(Mode mode, AdapterSettings settings, Connection connection) throws SQLException {
        if (mode != Mode.UNDO) {
            return Tables.NOT_NEEDED;
        }
        String query = "SELECT 1 FROM INFORMATION_SCHEMA.SCHEMATA WHERE UPPER(SCHEMA_NAME) = 'NEMCON'";
        return Queries.text(connection, query) == null ? Tables.MISSING : Tables.PRESENT;
    }

    @Override
    public List<Listed> branches(Mode mode, Tables tables, AdapterSettings settings, Connection connection)
            throws SQLException {
        if (mode == Mode.UNDO) {
            return new H2UndoLog().listUndecided(connection);
        }
        // Version 1 of H2 works only in local mode.
        return connection.getMetaData().getDatabaseMajorVersion() < 2 ? List.of() : H2Recovery.listPrepared(connection);
    }

    @Override
    public RecoverableResource recovery(Mode mode, AdapterSettings settings, Connection connection) {
        return mode == Mode.UNDO
                ? new UndoRecovery(settings, new H2UndoLog())
                : new H2Recovery(settings, settings::connect, new H2PreparedBranches(new H2XaDataSource(settings)));
    }
}
