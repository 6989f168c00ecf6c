package io.nemcon.simulation.database;

import io.nemcon.core.id.BranchId;
import io.nemcon.node.host.Host;
import io.nemcon.simulation.machine.Machine;
import org.jspecify.annotations.Nullable;

/** A branch's connection, and its work before its end. */
final class Statements {

    private final SimDatabase database;
    private final DatabaseSession session;
    private boolean readOnly = true;
    private @Nullable String broken;

    private Statements(SimDatabase database, DatabaseSession session) {
        this.database = database;
        this.session = session;
    }

    /** Opens a connection and begins. Blocks. */
    static Statements begin(BranchId id, SimDatabase database, Machine machine, Host host) throws TroubleException {
        DatabaseSession session = null;
        try {
            session = DatabaseSession.open(database, machine, host);
            session.ask(() -> "BEGIN " + Gids.words(id), backend -> {
                database.begin(backend, id);
                return true;
            });
        } catch (DatabaseException failed) {
            if (session != null) {
                session.close();
            }
            throw new TroubleException(database + ": " + failed.getMessage());
        }
        return new Statements(database, session);
    }

    DatabaseSession session() {
        return session;
    }

    /** Whether it has only read. */
    boolean readOnly() {
        return readOnly;
    }

    /** Returns why the work can't be committed; null if it can. */
    @Nullable
    String broken() {
        return broken;
    }

    long add(int account, long delta) throws TroubleException {
        return work(() -> {
            readOnly = false;
            return session.call(
                    () -> "account " + account + (delta < 0 ? " " : " +") + delta,
                    backend -> database.add(backend, account, delta));
        });
    }

    long read(int account) throws TroubleException {
        return work(() -> session.ask(() -> "read account " + account, backend -> database.read(backend, account)));
    }

    private interface Work {
        long run() throws DatabaseException;
    }

    private long work(Work work) throws TroubleException {
        try {
            return work.run();
        } catch (DatabaseException failed) {
            broken = database + ": " + failed.getMessage();
            throw new TroubleException(broken);
        }
    }
}
