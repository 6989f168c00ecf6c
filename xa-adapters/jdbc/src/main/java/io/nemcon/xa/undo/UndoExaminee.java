package io.nemcon.xa.undo;

import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.id.BranchId;
import io.nemcon.xa.decision.AgentsDecisions.Task;
import io.nemcon.xa.diagnosis.CommitMode;
import io.nemcon.xa.diagnosis.Facts;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Examinee;
import io.nemcon.xa.spi.Trials;
import io.nemcon.xa.undo.install.UndoCommandLine;
import io.nemcon.xa.undo.install.UndoSchema;
import io.nemcon.xa.undo.install.UndoSchema.Difference;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The diagnostic probe for a database in undo mode. It runs the checks of two-phase mode, except that the database need
 * not support prepare, and also checks that the undo log is intact.
 *
 * @param twoPhaseProbe the probe for the same database in two-phase mode, to which most calls are delegated
 */
public record UndoExaminee(AdapterSettings settings, Examinee twoPhaseProbe, UndoSchema schema, UndoLog undoLog)
        implements Examinee {

    private static final Logger LOG = LoggerFactory.getLogger(UndoExaminee.class);

    static final String UNDO_LOG_CHECK_NAME = "undo log";

    @Override
    public CommitMode mode() {
        return CommitMode.UNDO_REDO;
    }

    @Override
    public Facts facts() {
        Facts base = twoPhaseProbe.facts();
        List<Finding> findings = new ArrayList<>();
        base.findings().stream().filter(one -> !one.unableToPrepare()).forEach(findings::add);
        if (base.answered()) {
            findings.addAll(checkInstallation());
        }
        return new Facts(base.server(), base.driver(), base.answered(), findings);
    }

    /** Checks the undo log with the application's rights. Details are available only to the tables' owner. */
    private List<Finding> checkInstallation() {
        try {
            String damage = withNewConnection(undoLog::describeDamage);
            if (!damage.isEmpty()) {
                return diagnoseDamage(damage);
            }
            List<String> missing = withNewConnection(undoLog::missingSafeguards);
            return List.of(
                    missing.isEmpty()
                            ? Finding.ok(UNDO_LOG_CHECK_NAME, "unchanged since it was installed")
                            : Finding.risk(
                                    RiskKind.OUTDATED_TABLES,
                                    UNDO_LOG_CHECK_NAME,
                                    String.join("; also, ", missing),
                                    UndoCommandLine.addressed(UndoCommandLine.INSTALL, settings.url()) + " --grant-to "
                                            + settings.userInWords()));
        } catch (SQLException e) {
            return List.of(
                    Finding.problem(UNDO_LOG_CHECK_NAME, "could not be checked: " + undoLog.errorMessage(e), ""));
        }
    }

    private List<Finding> diagnoseDamage(String damage) {
        try {
            List<Finding> findings = withNewConnection(schema::verify).stream()
                    .map(this::toFinding)
                    .toList();
            if (!findings.isEmpty()) {
                return findings;
            }
        } catch (SQLException noRight) {
            LOG.debug("resource {}: could not verify its undo log in detail", settings.name(), noRight);
        }
        return List.of(Finding.problem(UNDO_LOG_CHECK_NAME, UndoCommandLine.addressed(damage, settings.url()), ""));
    }

    private Finding toFinding(Difference one) {
        return Finding.problem(
                UNDO_LOG_CHECK_NAME,
                (one.table().isEmpty() ? "" : "table " + one.table() + ": ") + one.words(),
                UndoCommandLine.addressed(one.mend(), settings.url()));
    }

    private <T> T withNewConnection(Task<T> call) throws SQLException {
        try (Connection connection = settings.connect(settings.verifyTimeout().toMillis())) {
            return call.run(connection);
        }
    }

    @Override
    public void write(Connection handle) throws SQLException {
        twoPhaseProbe.write(handle);
    }

    @Override
    public void fail(Connection handle) throws SQLException {
        twoPhaseProbe.fail(handle);
    }

    @Override
    public String session(Connection handle) throws SQLException {
        return twoPhaseProbe.session(handle);
    }

    @Override
    public void endSession(String session) throws SQLException {
        twoPhaseProbe.endSession(session);
    }

    /** Returns true, because a prepare leaves a row in the undo log even if the branch wrote nothing. */
    @Override
    public boolean listsBranchesOfTrials() {
        return true;
    }

    @Override
    public boolean preparesAfterRefusedStatements() {
        return twoPhaseProbe.preparesAfterRefusedStatements();
    }

    @Override
    public void cleanUp(BranchId branch) throws SQLException {
        withNewConnection(connection -> {
            undoLog.deleteFinished(connection, Trials.GROUP, List.of(branch));
            return branch;
        });
    }
}
