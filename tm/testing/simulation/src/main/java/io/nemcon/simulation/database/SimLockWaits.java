package io.nemcon.simulation.database;

import io.nemcon.client.internal.LockWaitSource;
import io.nemcon.core.deadlock.ServerWaits;
import io.nemcon.node.host.Host;
import io.nemcon.simulation.machine.Machine;
import java.sql.SQLException;
import java.util.List;

/** Asks a simulated database for its lock waits, over a connection that may fail like any other. */
record SimLockWaits(SimDatabase database, Machine machine, Host host) implements LockWaitSource {

    @Override
    public ServerWaits read(List<Long> connections) throws SQLException {
        try (DatabaseSession session = DatabaseSession.open(database, machine, host)) {
            return session.read(() -> "lock waits", backend -> database.lockWaits());
        }
    }

    @Override
    public void release() {}
}
