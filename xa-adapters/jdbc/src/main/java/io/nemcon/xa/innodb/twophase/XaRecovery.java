package io.nemcon.xa.innodb.twophase;

import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.agent.Shipping;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.xa.decision.AgentsDecisions;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.innodb.connection.ServerRole;
import io.nemcon.xa.innodb.inspection.InnoDbInspection;
import io.nemcon.xa.recovery.DatabaseModeRecovery;
import io.nemcon.xa.redo.RedoShipping;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.DriverCalls;
import io.nemcon.xa.spi.Mode;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the agents of MariaDB and MySQL have in common in two-phase mode.
 *
 * <p>The server lists the prepared branches of all its databases. Their bqual tells which of them are this resource's;
 * the others are reported and not touched.
 */
public abstract class XaRecovery extends DatabaseModeRecovery<InnoDbInspection> {

    private final InnoDbKeeping keeping;

    /** When each branch was seen first, because the server does not tell its age. */
    private final Map<String, Long> seenSinceNanos = new HashMap<>();

    protected XaRecovery(AdapterSettings settings) {
        super(settings, Mode.TWO_PHASE);
        this.keeping = new InnoDbKeeping(settings);
    }

    /** Returns the branch's XID as the XA statements take it. */
    protected abstract String xid(BranchId branch);

    /** Returns what the commit marker says of a branch that is not prepared. */
    protected abstract Testimony marker(InnoDbInspection server, BranchId branch, Witness witness) throws SQLException;

    @Override
    protected final InnoDbInspection connect() throws SQLException {
        return InnoDbInspection.open(settings);
    }

    @Override
    protected final String message(SQLException error) {
        return InnoDbErrors.message(error);
    }

    /** Like {@link #ask(Question)}, but gives the connection up if its server is no longer the primary. */
    public final <T> T askPrimary(Question<InnoDbInspection, T> question) throws ResourceUnreachableException {
        return ask(server -> {
            ServerRole.requirePrimary(server.connection());
            return question.ask(server);
        });
    }

    /** Lists the prepared branches, each with the time since this agent first saw it. */
    public final List<Listed> preparedWithAges(InnoDbInspection server) throws SQLException {
        List<Listed> listed = server.prepared();
        long nowNanos = System.nanoTime();
        seenSinceNanos.keySet().retainAll(listed.stream().map(Listed::text).collect(Collectors.toSet()));
        List<Listed> aged = new ArrayList<>();
        for (Listed one : listed) {
            long since = seenSinceNanos.computeIfAbsent(one.text(), text -> nowNanos);
            aged.add(new Listed(one.branch(), one.text(), TimeUnit.NANOSECONDS.toMillis(nowNanos - since)));
        }
        return aged;
    }

    /** Runs a command that ends a branch. A refusal is returned as text, and not thrown. */
    public static String answerTo(DriverCalls.Command command) throws SQLException {
        try {
            command.run();
            return ACKNOWLEDGED;
        } catch (SQLException e) {
            if (InnoDbErrors.isRefusal(e)) {
                return InnoDbErrors.message(e);
            }
            throw e;
        }
    }

    /** Reads the prepared list once more, so that the order is always the same: list first, then commit marker. */
    @Override
    public final Testimony ask(BranchId branch, Witness witness) throws ResourceUnreachableException {
        return askPrimary(server -> {
            Testimony status = server.isPrepared(branch) ? Testimony.IN_PROGRESS : marker(server, branch, witness);
            boolean held = status == Testimony.COMMITTED
                    && capturesChanges(server)
                    && keeping.reports().isAwaitingRedoCopy(server.connection(), branch);
            return held ? Testimony.IN_PROGRESS : status;
        });
    }

    /** Whether a committed branch may have to wait until an agent has copied its changes to a redo log. */
    public final boolean capturesChanges(InnoDbInspection server) throws SQLException {
        return keeping.isInstalled(server.connection());
    }

    @Override
    public final @Nullable Shipping shipping() {
        return RedoShipping.of(settings);
    }

    /** Removes changes that were kept for a redo log, if there are any. */
    @Override
    public boolean tidy() throws ResourceUnreachableException {
        return ask(server -> keeping.tidy(server.connection()));
    }

    @Override
    public <T> T withConnection(AgentsDecisions.Task<T> task) throws ResourceUnreachableException {
        return ask(server -> task.run(server.connection()));
    }

    @Override
    public final boolean isNumbered() {
        return false;
    }

    @Override
    public final boolean mayBeMistaken() {
        return true;
    }

    @Override
    public final boolean hasWitness() {
        return true;
    }

    @Override
    public final boolean commitsDurably(Listed branch) {
        return true;
    }

    @Override
    public final String statementToFinish(Listed listed, Decision decision) {
        BranchId branch = listed.branch();
        return branch == null ? "" : (decision == Decision.COMMIT ? "XA COMMIT " : "XA ROLLBACK ") + xid(branch);
    }
}
