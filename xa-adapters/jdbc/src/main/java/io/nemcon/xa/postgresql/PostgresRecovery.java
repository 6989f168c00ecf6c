package io.nemcon.xa.postgresql;

import io.nemcon.agent.PreparedUse;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.agent.Shipping;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.xa.decision.AgentsDecisions;
import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.recovery.DatabaseModeRecovery;
import io.nemcon.xa.redo.LeftReports;
import io.nemcon.xa.redo.RedoShipping;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A PostgreSQL database as its agent sees it.
 */
final class PostgresRecovery extends DatabaseModeRecovery<PostgresInspection> {

    private final LeftReports reports;
    private final UnknownIdentity unknownIdentity;
    private final DecisionTable decisionTable;
    /** The role whose branches this session could not end; empty if there was none. Agent thread only. */
    private String hinderingRole = "";

    PostgresRecovery(AdapterSettings settings) {
        this(settings, new UnknownIdentity(settings));
    }

    PostgresRecovery(AdapterSettings settings, UnknownIdentity unknownIdentity) {
        super(settings, Mode.TWO_PHASE);
        this.unknownIdentity = unknownIdentity;
        this.reports = new LeftReports(settings.url());
        this.decisionTable = new PostgresDecisionTable(unknownIdentity, settings);
    }

    @Override
    protected PostgresInspection connect() throws SQLException {
        return PostgresInspection.open(settings);
    }

    @Override
    protected String message(SQLException error) {
        return PostgresErrors.message(error);
    }

    @Override
    protected boolean refused(SQLException error) {
        return PostgresErrors.isRefusal(error);
    }

    @Override
    protected void requireSameServer(PostgresInspection open) throws SQLException {
        open.requireSameServer();
    }

    @Override
    public List<Listed> prepared() throws ResourceUnreachableException {
        return ask(PostgresInspection::prepared);
    }

    @Override
    public @Nullable PreparedUse preparedUse() throws ResourceUnreachableException {
        PreparedUse use = ask(PostgresInspection::preparedUse);
        return use.limit() == 0 ? null : use;
    }

    @Override
    public String commit(Listed branch) throws ResourceUnreachableException {
        return finishAsOwner(inspection -> {
            inspection.commitPrepared(branch.text());
            return ACKNOWLEDGED;
        });
    }

    @Override
    public String rollback(Listed branch) throws ResourceUnreachableException {
        return finishAsOwner(inspection -> {
            inspection.rollbackPrepared(branch.text());
            return ACKNOWLEDGED;
        });
    }

    /** Runs a command that ends a branch, and notes the role that this session can't take for it. */
    private String finishAsOwner(Question<PostgresInspection, String> command) throws ResourceUnreachableException {
        return finish(inspection -> {
            try {
                return command.ask(inspection);
            } catch (PostgresOwner.NotTakenException e) {
                hinderingRole = e.role;
                return String.valueOf(e.getMessage());
            }
        });
    }

    @Override
    public Testimony ask(BranchId branch, Witness witness) throws ResourceUnreachableException {
        if (unknownIdentity.isFound()) {
            return Testimony.UNKNOWN;
        }
        return ask(inspection -> {
            Testimony branchStatus = inspection.status(witness.evidence());
            boolean held = branchStatus == Testimony.COMMITTED && inspection.isHeldBack(reports, branch);
            return held ? Testimony.IN_PROGRESS : branchStatus;
        });
    }

    @Override
    protected DecisionTable decisionTable(Connection connection) {
        return decisionTable;
    }

    @Override
    public <T> T withConnection(AgentsDecisions.Task<T> task) throws ResourceUnreachableException {
        return ask(inspection -> task.run(inspection.connection()));
    }

    @Override
    public @Nullable Shipping shipping() {
        return RedoShipping.of(settings);
    }

    /** Removes changes that were kept for a redo log, if there are any. */
    @Override
    public boolean tidy() throws ResourceUnreachableException {
        return ask(PostgresInspection::tidy);
    }

    @Override
    public boolean mayBeSetBack() {
        PostgresInspection open = connection();
        return open == null || !open.positionTold();
    }

    @Override
    public long position() throws ResourceUnreachableException {
        return ask(PostgresInspection::position);
    }

    @Override
    public String lostCommit(long timeline, long position) throws ResourceUnreachableException {
        return ask(inspection -> NewestCommit.lostBy(inspection::text, timeline, position));
    }

    @Override
    public long run() throws ResourceUnreachableException {
        return ask(inspection -> PostgresIdentity.runOf(inspection::text));
    }

    @Override
    public String database() throws ResourceUnreachableException {
        return ask(inspection -> PostgresIdentity.wordsOf(inspection::text));
    }

    @Override
    public boolean succeeds(String before) throws ResourceUnreachableException {
        return ask(inspection -> PostgresIdentity.succeeds(inspection::text, before));
    }

    @Override
    public boolean goesOnAsStranger(String why) {
        return unknownIdentity.accept(why);
    }

    @Override
    public String hindrance() throws ResourceUnreachableException {
        String role = hinderingRole;
        if (role.isEmpty()) {
            return "";
        }
        String why = ask(inspection -> inspection.hindranceBy(role));
        if (why.isEmpty()) {
            hinderingRole = "";
        }
        return why;
    }

    @Override
    public boolean hasWitness() {
        return true;
    }

    @Override
    public boolean commitsDurably(Listed branch) {
        return true;
    }

    @Override
    public String statementToFinish(Listed listed, Decision decision) {
        return (decision == Decision.COMMIT ? "COMMIT" : "ROLLBACK") + " PREPARED " + PostgresGid.quoted(listed.text());
    }
}
