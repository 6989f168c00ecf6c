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
import org.jspecify.annotations.Nullable;

/** A branch in undo mode: its local commit is its vote. */
public final class UndoBranch implements WorkingBranch {

    private final BranchId id;
    private final SimDatabase database;
    private final Statements statements;
    private final DatabaseSession session;
    private final SimUndoVerifier verifier;
    private final Runnable beforeVote;
    private boolean voted;
    private @Nullable BranchEnd end;

    private UndoBranch(
            BranchId id, SimDatabase database, Statements statements, SimUndoVerifier verifier, Runnable beforeVote) {
        this.id = id;
        this.database = database;
        this.statements = statements;
        this.session = statements.session();
        this.verifier = verifier;
        this.beforeVote = beforeVote;
    }

    /**
     * Opens a connection and begins. Blocks.
     *
     * @param beforeVote may pause the process when the branch is about to be prepared
     */
    public static UndoBranch open(BranchId id, SimDatabase database, Machine machine, Host host, Runnable beforeVote)
            throws TroubleException {
        Statements statements = Statements.begin(id, database, machine, host);
        return new UndoBranch(id, database, statements, new SimUndoVerifier(database, machine, host), beforeVote);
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
        return true;
    }

    @Override
    public boolean visibleOncePrepared() {
        return true;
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
            end = BranchEnd.ROLLED_BACK;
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
        beforeVote.run();
        try {
            long xid = vote(false);
            if (xid == 0) {
                end = BranchEnd.ROLLED_BACK;
                return PrepareAnswer.READ_ONLY;
            }
            voted = true;
            return PrepareAnswer.yes(Witness.UNDO);
        } catch (DatabaseException failed) {
            return refuse(failed.getMessage());
        }
    }

    private long vote(boolean decided) throws DatabaseException {
        return session.ask(
                () -> "VOTE " + Gids.words(id), backend -> database.undoLog().vote(backend, decided));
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
        try {
            vote(true);
            return OnePhaseEnd.COMMITTED;
        } catch (DatabaseException failed) {
            if (failed.kind() == Kind.REFUSED) {
                rollback();
                return OnePhaseEnd.rolledBack(String.valueOf(failed.getMessage()));
            }
            return verifier.onePhase(id);
        }
    }

    @Override
    public BranchEnd commit() {
        return voted ? verifier.commit(id) : BranchEnd.unsettled("it never voted YES");
    }

    @Override
    public BranchEnd rollback() {
        if (end != null) {
            return end;
        }
        BranchEnd found = voted ? verifier.undo(id) : rollbackWork();
        if (found.ended() != Ended.UNSETTLED) {
            end = found;
        }
        return found;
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
        return verifier.undo(id); // its vote may be on its way
    }

    @Override
    public void cancel() {
        // statements here are bounded by the server
    }

    @Override
    public void release() {
        session.close();
    }

    @Override
    public String describe() {
        return "branch " + Gids.words(id) + " of " + database + " in undo mode";
    }
}
