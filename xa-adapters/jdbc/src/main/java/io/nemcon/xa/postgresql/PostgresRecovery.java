package io.nemcon.xa.postgresql;

import io.nemcon.agent.DecisionRecords;
import io.nemcon.agent.PreparedUse;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.agent.Shipping;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.xa.decision.AgentsDecisions;
import io.nemcon.xa.redo.LeftReports;
import io.nemcon.xa.redo.RedoShipping;
import io.nemcon.xa.spi.AdapterSettings;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A PostgreSQL database as its agent sees it, over one connection of its own, which is opened when needed and again
 * after any error. One thread at a time; {@link #close} may come from another.
 */
final class PostgresRecovery implements RecoverableResource {

    private static final Logger LOG = LoggerFactory.getLogger(PostgresRecovery.class);

    private static final String ACKNOWLEDGED = "";

    private final AdapterSettings settings;
    private final LeftReports reports;
    private final AgentsDecisions decisions;
    private volatile @Nullable PostgresInspection inspection;

    /** The role whose branches this session could not end; empty if there was none. Agent thread only. */
    private String hinderingRole = "";

    PostgresRecovery(AdapterSettings settings) {
        this.settings = settings;
        this.reports = new LeftReports(settings.url());
        this.decisions = new AgentsDecisions(new PostgresDecisionTable(), this::onConnection, settings.verifyTimeout());
    }

    private interface Question<T> {
        T ask(PostgresInspection inspection) throws SQLException;
    }

    @Override
    public ResourceName name() {
        return settings.name();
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
        return finish(inspection -> {
            inspection.commitPrepared(branch.text());
            return ACKNOWLEDGED;
        });
    }

    @Override
    public String rollback(Listed branch) throws ResourceUnreachableException {
        return finish(inspection -> {
            inspection.rollbackPrepared(branch.text());
            return ACKNOWLEDGED;
        });
    }

    /** Runs a command that ends a branch. A refusal is returned as text, and not thrown. */
    private String finish(Question<String> command) throws ResourceUnreachableException {
        return ask(inspection -> {
            try {
                return command.ask(inspection);
            } catch (PostgresOwner.NotTakenException e) {
                hinderingRole = e.role;
                return String.valueOf(e.getMessage());
            } catch (SQLException e) {
                if (PostgresErrors.isRefusal(e)) {
                    return PostgresErrors.words(e);
                }
                throw e;
            }
        });
    }

    @Override
    public Testimony ask(BranchId branch, Witness witness) throws ResourceUnreachableException {
        return ask(inspection -> {
            Testimony testimony = inspection.status(witness.evidence());
            boolean held = testimony == Testimony.COMMITTED && inspection.isHeldBack(reports, branch);
            return held ? Testimony.IN_PROGRESS : testimony;
        });
    }

    @Override
    public DecisionRecords decisions() {
        return decisions;
    }

    private <T> T onConnection(AgentsDecisions.Task<T> task) throws ResourceUnreachableException {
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
        PostgresInspection open = inspection;
        return open == null || !open.positionTold();
    }

    @Override
    public long position() throws ResourceUnreachableException {
        return ask(PostgresInspection::position);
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

    private <T> T ask(Question<T> question) throws ResourceUnreachableException {
        try {
            PostgresInspection open = inspection;
            if (open == null) {
                open = PostgresInspection.open(
                        settings, settings.verifyTimeout().toMillis());
                inspection = open;
            }
            open.requireSameServer();
            T answer = question.ask(open);
            open.requireSameServer();
            return answer;
        } catch (SQLException e) {
            close();
            throw new ResourceUnreachableException(
                    "resource " + settings.name() + " did not answer its agent: " + PostgresErrors.words(e), e);
        }
    }

    @Override
    public void close() {
        PostgresInspection open = inspection;
        inspection = null;
        if (open == null) {
            return;
        }
        try {
            open.close();
        } catch (SQLException e) {
            LOG.debug("resource {}: the agent's connection was broken already", settings.name(), e);
        }
    }
}
