package io.nemcon.simulation.database;

import io.nemcon.client.internal.WaitingBranch;
import io.nemcon.core.id.BranchId;
import io.nemcon.node.host.Host;
import io.nemcon.simulation.fault.Trigger;
import io.nemcon.simulation.machine.Machine;
import io.nemcon.xa.engine.ConnectionLease;
import io.nemcon.xa.engine.LocalTransaction;
import io.nemcon.xa.engine.ObservedWork;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The engine's view of a transaction on a simulated connection, as far as it is the same in every mode. Blocks. */
abstract class SimTransaction implements LocalTransaction, ObservedWork, ConnectionLease {

    final BranchId id;
    final SimDatabase database;
    final Host host;
    final DatabaseSession session;
    private final Machine machine;

    private boolean worked;
    private boolean working;
    private boolean readOnly = true;
    private @Nullable SQLException failure;

    /** Opens a connection and begins. */
    SimTransaction(BranchId id, SimDatabase database, Machine machine, Host host) throws SQLException {
        this.id = id;
        this.database = database;
        this.machine = machine;
        this.host = host;
        this.session = DatabaseSession.open(database, machine, host);
        try {
            session.read(() -> "BEGIN " + Gids.message(id), backend -> {
                database.begin(backend, id);
                return true;
            });
        } catch (DatabaseException failed) {
            session.close();
            throw failed;
        }
    }

    /** Opens another connection. */
    final DatabaseSession connect() throws DatabaseException {
        return DatabaseSession.open(database, machine, host);
    }

    // ---- work

    final long add(int account, long delta) throws SQLException {
        readOnly = false;
        return work(
                () -> "account " + account + (delta < 0 ? " " : " +") + delta,
                backend -> database.add(backend, account, delta));
    }

    final long read(int account) throws SQLException {
        return work(
                () -> "read account " + account,
                backend -> CompletableFuture.completedFuture(database.read(backend, account)));
    }

    private long work(Supplier<String> what, DatabaseSession.Command<Long> command) throws SQLException {
        worked = true;
        working = true;
        try {
            return session.call(what, command);
        } catch (DatabaseException failed) {
            failure = failed;
            throw failed;
        } finally {
            working = false;
        }
    }

    final boolean isWorking() {
        return working;
    }

    final WaitingBranch.ServerConnection serverConnection() {
        return new WaitingBranch.ServerConnection(new SimLockWaits(database, machine, host), session.backendId(), 0);
    }

    @Override
    public ObservedWork work() {
        return this;
    }

    @Override
    public boolean any() {
        return worked;
    }

    @Override
    public boolean mayHaveWritten() {
        return !readOnly;
    }

    @Override
    public @Nullable String trouble() {
        return failure == null ? null : message(failure);
    }

    @Override
    public @Nullable SQLException failure() {
        return failure;
    }

    // ---- commands

    /** Starts the faults that wait for this point. If one pauses the process, the command is sent after the pause. */
    final void reach(Trigger.Point point) throws DatabaseException {
        database.reached(point, machine);
        if (machine.isPaused()) {
            DatabaseSession.sleep(host, 1);
        }
    }

    /** Returns the transaction's number; 0 if it has written nothing. */
    final long xid() throws DatabaseException {
        return session.read(() -> "xid of " + Gids.message(id), database::xid);
    }

    final void commitLocally() throws DatabaseException {
        session.ask(() -> "COMMIT " + Gids.message(id), backend -> {
            database.commit(backend);
            return true;
        });
    }

    @Override
    public boolean endIfReadOnly() throws SQLException {
        if (xid() != 0) {
            return false;
        }
        commitLocally();
        return true;
    }

    @Override
    public void rollback() throws SQLException {
        session.ask(() -> "ROLLBACK " + Gids.message(id), backend -> {
            database.rollback(backend);
            return true;
        });
    }

    @Override
    public boolean refused(SQLException error) {
        return DatabaseException.isRefusal(error);
    }

    @Override
    public String message(SQLException error) {
        return database + ": " + error.getMessage();
    }

    @Override
    public String describe() {
        return "branch " + Gids.message(id) + " of " + database;
    }

    // ---- the connection. Statements run on the transaction's own thread, and the server bounds their time

    @Override
    public boolean isUsable() {
        return session.usable();
    }

    @Override
    public void lose() {
        session.close();
    }

    @Override
    public void seal() {}

    @Override
    public boolean isIdle() {
        return true;
    }

    @Override
    public void stopWork() {}

    @Override
    public void cancel() {}

    @Override
    public boolean reliesOnLocks() {
        return false;
    }

    @Override
    public void release(boolean free) {
        session.close();
    }
}
