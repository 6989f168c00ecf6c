package io.nemcon.xa.undo;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.diagnosis.CommitMode;
import io.nemcon.xa.diagnosis.Facts;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Connecting;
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
 * Examines a database in undo mode: like two-phase mode, but it need not be able to prepare, and its undo log has to be
 * intact.
 */
public final class UndoExaminee implements Examinee {

    private static final Logger LOG = LoggerFactory.getLogger(UndoExaminee.class);

    static final String UNDO_LOG = "undo log";

    private final AdapterSettings settings;
    private final Examinee database;
    private final UndoSchema schema;
    private final UndoLog log;

    /** @param database examines the same database in two-phase mode; supplies facts, sessions and statements */
    public UndoExaminee(AdapterSettings settings, Examinee database, UndoSchema schema, UndoLog log) {
        this.settings = settings;
        this.database = database;
        this.schema = schema;
        this.log = log;
    }

    /** A query over a connection that is opened for it. */
    private interface Question<T> {
        T ask(Connection connection) throws SQLException;
    }

    @Override
    public CommitMode mode() {
        return CommitMode.UNDO_REDO;
    }

    @Override
    public Facts facts() {
        Facts own = database.facts();
        List<Finding> findings = new ArrayList<>();
        own.findings().stream().filter(one -> !one.unableToPrepare()).forEach(findings::add);
        if (own.answered()) {
            findings.addAll(installation());
        }
        return new Facts(own.server(), own.driver(), own.answered(), findings);
    }

    /** Checks the undo log with the application's rights. Details are available only to the tables' owner. */
    private List<Finding> installation() {
        try {
            String damage = ask(log::damage);
            return damage.isEmpty()
                    ? List.of(Finding.ok(UNDO_LOG, "unchanged since it was" + " installed"))
                    : closer(damage);
        } catch (SQLException e) {
            return List.of(Finding.problem(UNDO_LOG, "could not be checked: " + log.words(e), ""));
        }
    }

    private List<Finding> closer(String damage) {
        try {
            List<Finding> findings =
                    ask(schema::verify).stream().map(this::finding).toList();
            if (!findings.isEmpty()) {
                return findings;
            }
        } catch (SQLException noRight) {
            LOG.debug("resource {}: could not verify its undo log in detail", settings.name(), noRight);
        }
        return List.of(Finding.problem(UNDO_LOG, UndoCommandLine.addressed(damage, settings.url()), ""));
    }

    private Finding finding(Difference one) {
        return Finding.problem(
                UNDO_LOG,
                (one.table().isEmpty() ? "" : "table " + one.table() + ": ") + one.words(),
                UndoCommandLine.addressed(one.mend(), settings.url()));
    }

    private <T> T ask(Question<T> question) throws SQLException {
        try (Connection connection = Connecting.connect(
                settings.url(),
                settings.driverProperties(),
                settings.verifyTimeout().toMillis())) {
            return question.ask(connection);
        }
    }

    @Override
    public void write(Connection handle) throws SQLException {
        database.write(handle);
    }

    @Override
    public void fail(Connection handle) throws SQLException {
        database.fail(handle);
    }

    @Override
    public String session(Connection handle) throws SQLException {
        return database.session(handle);
    }

    @Override
    public void endSession(String session) throws SQLException {
        database.endSession(session);
    }

    /** True: a vote leaves a row even if the branch wrote nothing. */
    @Override
    public boolean listsBranchesOfTrials() {
        return true;
    }

    @Override
    public boolean preparesAfterRefusedStatements() {
        return database.preparesAfterRefusedStatements();
    }

    @Override
    public void cleanUp(BranchId branch) throws SQLException {
        ask(connection -> {
            log.forget(connection, Trials.GROUP, List.of(branch));
            return branch;
        });
    }
}
