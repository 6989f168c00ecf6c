package io.nemcon.simulation.database;

import io.nemcon.node.host.Host;
import io.nemcon.simulation.machine.Machine;
import io.nemcon.xa.engine.DatabaseRecovery;
import java.sql.SQLException;

/** The engine's connection of an agent, to a simulated database. */
abstract class SimRecovery extends DatabaseRecovery<DatabaseSession> {

    final SimDatabase database;
    final Host host;
    private final Machine machine;

    SimRecovery(SimDatabase database, Machine machine, Host host) {
        super(database.name());
        this.database = database;
        this.machine = machine;
        this.host = host;
    }

    @Override
    protected DatabaseSession connect() throws SQLException {
        return DatabaseSession.open(database, machine, host);
    }

    @Override
    protected String message(SQLException error) {
        return String.valueOf(error.getMessage());
    }

    @Override
    protected boolean refused(SQLException error) {
        return DatabaseException.isRefusal(error);
    }

    @Override
    public boolean hasWitness() {
        return true;
    }
}
