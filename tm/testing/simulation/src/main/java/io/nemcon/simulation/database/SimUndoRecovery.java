package io.nemcon.simulation.database;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.node.host.Host;
import io.nemcon.simulation.database.DatabaseException.Kind;
import io.nemcon.simulation.database.UndoRows.State;
import io.nemcon.simulation.machine.Machine;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An agent's access to a database in undo mode, where branches that have voted appear as prepared. */
public final class SimUndoRecovery implements RecoverableResource {

    private final SimDatabase database;
    private final Machine machine;
    private final Host host;
    private final SimUndoVerifier verifier;
    private @Nullable DatabaseSession session;

    public SimUndoRecovery(SimDatabase database, Machine machine, Host host) {
        this.database = database;
        this.machine = machine;
        this.host = host;
        this.verifier = new SimUndoVerifier(database, machine, host);
    }

    @Override
    public ResourceName name() {
        return database.name();
    }

    private interface Question<T> {
        T ask(DatabaseSession session) throws DatabaseException;
    }

    private <T> T ask(Question<T> question) throws ResourceUnreachableException {
        try {
            DatabaseSession open = session;
            if (open == null || !open.usable()) {
                open = DatabaseSession.open(database, machine, host);
                session = open;
            }
            return question.ask(open);
        } catch (DatabaseException failed) {
            close();
            throw new ResourceUnreachableException(database + " did not answer", failed);
        }
    }

    @Override
    public List<Listed> prepared() throws ResourceUnreachableException {
        return ask(open ->
                open
                        .ask(() -> "list of branches that voted", reader -> database.undoLog()
                                .list(reader))
                        .stream()
                        .map(branch -> new Listed(branch, branch.toString(), 0))
                        .toList());
    }

    @Override
    public String commit(Listed branch) throws ResourceUnreachableException {
        return end(open -> told(verifier.commit(open, idOf(branch)), State.COMMITTED));
    }

    @Override
    public String rollback(Listed branch) throws ResourceUnreachableException {
        return end(open -> told(verifier.undo(open, idOf(branch)), State.UNDONE));
    }

    private static BranchId idOf(Listed listed) {
        BranchId branch = listed.branch();
        if (branch == null) {
            throw new IllegalArgumentException(listed.text() + " is no branch of this database");
        }
        return branch;
    }

    private static String told(State is, State wanted) {
        return is == wanted ? "" : "the branch is " + is;
    }

    private String end(Question<String> command) throws ResourceUnreachableException {
        return ask(open -> {
            try {
                return command.ask(open);
            } catch (DatabaseException failed) {
                if (failed.kind() == Kind.LOST || failed.kind() == Kind.UNREACHABLE) {
                    throw failed;
                }
                return String.valueOf(failed.getMessage());
            }
        });
    }

    @Override
    public Testimony ask(BranchId branch, Witness witness) throws ResourceUnreachableException {
        State state = ask(open -> open.ask(
                () -> "row of " + Gids.words(branch), at -> database.undoLog().stateOf(branch)));
        return switch (state) {
            case COMMITTED -> Testimony.COMMITTED;
            case UNDONE -> Testimony.ROLLED_BACK;
            case VOTED, UNDOING -> Testimony.IN_PROGRESS;
            case ABSENT -> Testimony.UNKNOWN;
        };
    }

    @Override
    public boolean hasWitness() {
        return true;
    }

    @Override
    public void close() {
        DatabaseSession open = session;
        session = null;
        if (open != null) {
            open.close();
        }
    }
}
