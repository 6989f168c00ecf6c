package io.nemcon.simulation.database;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Witness;
import io.nemcon.node.host.Host;
import io.nemcon.simulation.machine.Machine;
import org.jspecify.annotations.Nullable;

/**
 * Finds out over other connections what has happened after an ambiguous answer: looks at the prepared branches first,
 * then at the witness. Blocks.
 */
final class SqlVerifier {

    private final SimDatabase database;
    private final Machine machine;
    private final Looks looks;

    SqlVerifier(SimDatabase database, Machine machine, Host host) {
        this.database = database;
        this.machine = machine;
        this.looks = new Looks(database, machine, host);
    }

    /** Rolls back a branch of an undecided transaction. Ends its backend first, so that no late command can arrive. */
    BranchEnd undo(BranchId id, long backend) {
        return looks.until(
                session -> {
                    if (!end(session, backend)) {
                        return null;
                    }
                    if (!isPrepared(session, id)) {
                        return BranchEnd.ROLLED_BACK;
                    }
                    rollbackPrepared(session, id);
                    return null;
                },
                BranchEnd::unsettled);
    }

    BranchEnd commit(BranchId id, Witness witness) {
        return looks.until(
                session -> {
                    if (isPrepared(session, id)) {
                        commitPrepared(session, id);
                        return null;
                    }
                    return ended(status(session, Long.parseLong(witness.evidence())));
                },
                BranchEnd::unsettled);
    }

    BranchEnd rollback(BranchId id, Witness witness) {
        return looks.until(
                session -> {
                    if (isPrepared(session, id)) {
                        rollbackPrepared(session, id);
                        return null;
                    }
                    return ended(status(session, Long.parseLong(witness.evidence())));
                },
                BranchEnd::unsettled);
    }

    private static @Nullable BranchEnd ended(Witnessed witnessed) {
        return switch (witnessed) {
            case COMMITTED -> BranchEnd.COMMITTED;
            case ROLLED_BACK -> BranchEnd.ROLLED_BACK;
            case IN_PROGRESS -> null;
            case UNKNOWN -> BranchEnd.unsettled("the server does not know its witness");
        };
    }

    /** @param life the server's life when it gave out the number: after a restart it may have given it out again */
    OnePhaseEnd onePhase(long backend, long xid, int life) {
        return looks.until(
                session -> {
                    if (!end(session, backend)) {
                        return null;
                    }
                    if (xid == 0) {
                        return OnePhaseEnd.COMMITTED;
                    }
                    return switch (status(session, xid)) {
                        case COMMITTED ->
                            database.life() == life
                                    ? OnePhaseEnd.COMMITTED
                                    : OnePhaseEnd.unknown("the server has died since");
                        case ROLLED_BACK -> OnePhaseEnd.rolledBack("its witness says so");
                        case IN_PROGRESS -> null;
                        case UNKNOWN -> OnePhaseEnd.unknown("the server does not know its witness");
                    };
                },
                OnePhaseEnd::unknown);
    }

    /** Finds out the outcome of a commit that was to decide the transaction, and was not answered. */
    OnePhaseEnd decision(BranchId id) {
        return looks.until(
                session -> session.ask(() -> "is " + Gids.words(id) + " decided here?", at -> database.decisions()
                                .ask(id.gtrid()))
                        ? OnePhaseEnd.COMMITTED
                        : OnePhaseEnd.rolledBack("its row was refused, or never came"),
                OnePhaseEnd::unknown);
    }

    private boolean end(DatabaseSession session, long backend) throws DatabaseException {
        return session.ask(() -> "terminate backend " + backend, at -> {
            database.end(backend);
            return !database.isConnected(backend);
        });
    }

    private boolean isPrepared(DatabaseSession session, BranchId id) throws DatabaseException {
        return session.ask(() -> "is " + Gids.words(id) + " prepared?", at -> database.prepared().stream()
                .anyMatch(row -> row.branch().equals(id)));
    }

    private void commitPrepared(DatabaseSession session, BranchId id) throws DatabaseException {
        session.ask(() -> "COMMIT PREPARED " + Gids.words(id), at -> {
            database.commitPrepared(Gids.of(id), machine.name());
            return true;
        });
    }

    private void rollbackPrepared(DatabaseSession session, BranchId id) throws DatabaseException {
        session.ask(() -> "ROLLBACK PREPARED " + Gids.words(id), at -> {
            database.rollbackPrepared(Gids.of(id), machine.name());
            return true;
        });
    }

    private Witnessed status(DatabaseSession session, long xid) throws DatabaseException {
        return session.ask(() -> "status of " + xid, at -> database.status(xid));
    }
}
