package io.nemcon.simulation.database;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Witness;
import io.nemcon.node.host.Host;
import io.nemcon.simulation.database.DatabaseException.Kind;
import io.nemcon.simulation.machine.Machine;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** A branch by two-phase SQL, with the transaction's number as witness, like those of the PostgreSQL adapter. */
public final class SqlBranch implements WorkingBranch {

    private static final int SELDOM = 60;
    private static final int OFTEN = 3;

    private final BranchId id;
    private final SimDatabase database;
    private final Statements statements;
    private final DatabaseSession session;
    private final SqlVerifier verifier;
    private final boolean preparable;
    private final IntConsumer standStill;
    private boolean prepared;
    private boolean carriedOut;
    private boolean lookedUp;
    private Witness witness = Witness.NONE;
    private @Nullable BranchEnd end;

    private SqlBranch(
            BranchId id,
            SimDatabase database,
            Statements statements,
            SqlVerifier verifier,
            boolean preparable,
            IntConsumer standStill) {
        this.preparable = preparable;
        this.standStill = standStill;
        this.id = id;
        this.database = database;
        this.statements = statements;
        this.session = statements.session();
        this.verifier = verifier;
    }

    /**
     * Opens a connection and begins. Blocks.
     *
     * @param preparable whether the database has PREPARE
     * @param standStill pauses the process around its decision, once in this many times
     */
    public static SqlBranch open(
            BranchId id, SimDatabase database, Machine machine, Host host, boolean preparable, IntConsumer standStill)
            throws TroubleException {
        Statements statements = Statements.begin(id, database, machine, host);
        return new SqlBranch(
                id, database, statements, new SqlVerifier(database, machine, host), preparable, standStill);
    }

    @Override
    public long add(int account, long delta) throws TroubleException {
        return statements.add(account, delta);
    }

    @Override
    public long read(int account) throws TroubleException {
        return statements.read(account);
    }

    @Override
    public boolean twoPhase() {
        return preparable;
    }

    @Override
    public boolean canDecide() {
        return id.mayBeDecidedElsewhere();
    }

    @Override
    public String readyToDecide() {
        try {
            session.ask(() -> "ready to decide", backend -> database.decisions().getReady(id.gtrid()));
            return "";
        } catch (DatabaseException failed) {
            return String.valueOf(failed.getMessage());
        }
    }

    @Override
    public OnePhaseEnd decide() {
        String broken = statements.broken();
        if (broken != null) {
            rollback();
            return OnePhaseEnd.rolledBack(broken);
        }
        standStill.accept(SELDOM);
        try {
            long xid = session.ask(() -> "DECIDE " + Gids.words(id), backend -> database.decisions()
                    .decide(backend));
            witness = xid == 0 ? Witness.NONE : new Witness(Long.toString(xid));
            standStill.accept(SELDOM);
            return OnePhaseEnd.COMMITTED;
        } catch (DatabaseException failed) {
            if (failed.kind() == Kind.REFUSED) {
                rollback();
                return OnePhaseEnd.rolledBack(String.valueOf(failed.getMessage()));
            }
            session.close();
            lookedUp = true;
            standStill.accept(OFTEN);
            return verifier.decision(id);
        }
    }

    @Override
    public boolean decisionLookedUp() {
        return lookedUp;
    }

    /** Half of the age at which agents look for old ones, for the clocks of a world differ. */
    @Override
    public long decisionKeptMs() {
        return SqlRecovery.OLD_MS / 2;
    }

    @Override
    public Witness decisionWitness() {
        return witness;
    }

    @Override
    public void decisionCarriedOut() {
        carriedOut = true;
    }

    @Override
    public boolean looksReadOnly() {
        return statements.readOnly();
    }

    @Override
    public PrepareAnswer endReadOnly() {
        String broken = statements.broken();
        if (broken != null) {
            return refuse(broken);
        }
        try {
            long xid = session.ask(() -> "xid of " + Gids.words(id), database::xid);
            if (xid != 0) {
                return PrepareAnswer.yes(Witness.NONE);
            }
            session.ask(() -> "COMMIT " + Gids.words(id), backend -> {
                database.commit(backend);
                return true;
            });
            end = BranchEnd.ROLLED_BACK; // nothing was written: whoever misses this answer and rolls back has done so
            return PrepareAnswer.READ_ONLY;
        } catch (DatabaseException failed) {
            return refuse(failed.getMessage());
        }
    }

    @Override
    public PrepareAnswer prepare() {
        String broken = statements.broken();
        if (broken != null) {
            return refuse(broken);
        }
        try {
            long xid =
                    session.ask(() -> "PREPARE " + Gids.words(id), backend -> database.prepare(backend, Gids.of(id)));
            if (xid == 0) {
                end = BranchEnd.ROLLED_BACK;
                return PrepareAnswer.READ_ONLY;
            }
            prepared = true;
            witness = new Witness(Long.toString(xid));
            return PrepareAnswer.yes(witness);
        } catch (DatabaseException failed) {
            return refuse(failed.getMessage());
        }
    }

    private PrepareAnswer refuse(@Nullable String why) {
        BranchEnd undone = rollback();
        return undone.ended() == Ended.ROLLED_BACK
                ? PrepareAnswer.no(String.valueOf(why))
                : PrepareAnswer.unanswered(why + "; " + undone.why());
    }

    @Override
    public OnePhaseEnd commitOnePhase() {
        String broken = statements.broken();
        if (broken != null) {
            rollback();
            return OnePhaseEnd.rolledBack(broken);
        }
        int life = database.life();
        long xid = 0;
        try {
            xid = session.ask(() -> "xid of " + Gids.words(id), database::xid);
        } catch (DatabaseException failed) {
            rollback();
            return OnePhaseEnd.rolledBack(String.valueOf(failed.getMessage())); // COMMIT was not sent
        }
        try {
            session.ask(() -> "COMMIT " + Gids.words(id), backend -> {
                database.commit(backend);
                return true;
            });
            return OnePhaseEnd.COMMITTED;
        } catch (DatabaseException failed) {
            if (failed.kind() == Kind.REFUSED) {
                rollback();
                return OnePhaseEnd.rolledBack(String.valueOf(failed.getMessage()));
            }
            return verifier.onePhase(session.backendId(), xid, life);
        }
    }

    @Override
    public BranchEnd commit() {
        if (!prepared) {
            return BranchEnd.unsettled("it never voted YES");
        }
        if (session.usable()) {
            try {
                return session.ask(() -> "COMMIT PREPARED " + Gids.words(id), backend -> {
                    database.commitPrepared(Gids.of(id), backend.client.name());
                    return BranchEnd.COMMITTED;
                });
            } catch (DatabaseException failed) {
                session.close();
            }
        }
        return verifier.commit(id, witness);
    }

    @Override
    public BranchEnd rollback() {
        if (end != null) {
            return end;
        }
        BranchEnd found = prepared ? rollbackPrepared() : rollbackWork();
        if (found.ended() != Ended.UNSETTLED) {
            end = found;
        }
        return found;
    }

    private BranchEnd rollbackPrepared() {
        if (session.usable()) {
            try {
                return session.ask(() -> "ROLLBACK PREPARED " + Gids.words(id), backend -> {
                    database.rollbackPrepared(Gids.of(id), backend.client.name());
                    return BranchEnd.ROLLED_BACK;
                });
            } catch (DatabaseException failed) {
                session.close();
            }
        }
        return verifier.rollback(id, witness);
    }

    private BranchEnd rollbackWork() {
        if (session.usable()) {
            try {
                return session.ask(() -> "ROLLBACK " + Gids.words(id), backend -> {
                    database.rollback(backend);
                    return BranchEnd.ROLLED_BACK;
                });
            } catch (DatabaseException failed) {
                session.close();
            }
        }
        return verifier.undo(id, session.backendId());
    }

    @Override
    public void cancel() {
        // statements here are bounded by the server
    }

    @Override
    public void release() {
        if (carriedOut && session.usable()) {
            removeRow();
        }
        session.close();
    }

    private void removeRow() {
        try {
            session.ask(() -> "remove the row of " + Gids.words(id), backend -> database.decisions()
                    .remove(List.of(id.gtrid())));
        } catch (DatabaseException failed) {
            session.close(); // an agent removes it, in its time
        }
    }

    @Override
    public String describe() {
        return "branch " + Gids.words(id) + " of " + database;
    }
}
