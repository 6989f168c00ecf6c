package io.nemcon.xa.doctor;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool.PoolInitializationException;
import io.nemcon.xa.decision.DecisionCheck;
import io.nemcon.xa.diagnosis.CommitMode;
import io.nemcon.xa.diagnosis.Diagnosis;
import io.nemcon.xa.diagnosis.Facts;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.diagnosis.Finding.Verdict;
import io.nemcon.xa.failover.CounterTable;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.ConnectionPool;
import io.nemcon.xa.spi.DatabaseAdapter;
import io.nemcon.xa.spi.Examinee;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.timeouts.ServerTimeouts;
import io.nemcon.xa.undo.install.UndoCommandLine;
import io.nemcon.xa.vendor.VendorAdapter;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Examines a database: reads its version and settings, then tries through its adapter what the commit protocol will ask
 * of it. The branches that it prepares hold no row, belong to no group, and are ended again; those of an interrupted
 * examination are cleaned up by the next one. Thread-safe.
 */
public final class Doctor {

    /** Time limit of an examination. Checks that were not reached by then are reported as skipped. */
    public static final Duration LIMIT = Duration.ofSeconds(5);

    /**
     * Timeout of one answer while an application starts: a database that is slow just then should not keep it from
     * starting.
     */
    private static final Duration TIMEOUT_AT_START = Duration.ofSeconds(30);

    private static final Finding LOCAL_MODE = Finding.note(
            "local mode",
            "this database can take part without preparing if last resource commit is enabled: its local commit"
                    + " decides the transaction, and a transaction can have only one such database",
            "NemconConfig.decidedBy(DecidedBy.AUTO)");

    private Doctor() {}

    /**
     * Examines a database over a connection pool of its own. One without an adapter is reached through the class of its
     * driver that the property {@link io.nemcon.agent.ResourceAddress#DRIVER_CLASS} names.
     *
     * @throws IllegalArgumentException if there is no such class, or it refuses a property
     */
    public static Diagnosis examine(AdapterSettings settings) {
        return examine(settings, new TimeLeft(LIMIT));
    }

    static Diagnosis examine(AdapterSettings settings, TimeLeft timeLeft) {
        DatabaseAdapter adapter = VendorAdapter.forSettings(settings);
        if (settings.mode() == Mode.LOCAL && (adapter == null || !adapter.knowsLocalMode(settings))) {
            return LocalExamination.examine(settings, timeLeft);
        }
        if (adapter == null) {
            return UnknownDatabase.diagnose(settings, timeLeft);
        }
        Examinee probe = adapter.examinee(settings);
        Facts facts = probe.facts();
        if (!facts.answered() || hasProblem(facts)) {
            List<Finding> further = new ArrayList<>();
            further.add(Finding.skipped(
                    "trial", facts.answered() ? "fix the problems above first" : "there is no connection"));
            boolean unableToPrepare = facts.findings().stream().anyMatch(Finding::unableToPrepare);
            if (unableToPrepare && adapter.undoSchema() != null) {
                further.add(undoMode(settings));
                further.add(LOCAL_MODE);
            }
            return new Diagnosis(
                    settings.name().toString(),
                    facts,
                    unableToPrepare ? CommitMode.UNDO_REDO : probe.mode(),
                    further,
                    timeLeft.taken());
        }
        List<Finding> further = new ArrayList<>();
        if (facts.findings().stream().noneMatch(one -> one.check().equals(DecisionCheck.DECIDED_BY_CHECK_NAME))) {
            further.add(DecisionCheck.NEVER_LAST_RESOURCE);
        }
        further.addAll(trials(settings, adapter, probe, timeLeft));
        return new Diagnosis(settings.name().toString(), facts, probe.mode(), further, timeLeft.taken());
    }

    /**
     * Tries out a database that is about to be registered, over its own pool.
     *
     * @throws SQLException if something has to be fixed first; the message says what and how
     */
    public static void admit(
            AdapterSettings settings, DatabaseAdapter adapter, AdaptedDatabase database, ConnectionPool pool)
            throws SQLException {
        TimeLeft timeLeft = new TimeLeft(LIMIT);
        AdapterSettings patient =
                settings.withTimeouts(TIMEOUT_AT_START, TIMEOUT_AT_START); // its own may be shorter than a check
        List<Finding> found = new Trial(patient, adapter.examinee(patient), database, pool, timeLeft).runQuietly();
        for (Finding one : found) {
            if (one.verdict() == Verdict.PROBLEM) {
                throw new SQLException("resource " + settings.name() + ": " + one.sentence());
            }
        }
    }

    /** Suggests undo mode for a database that can't prepare and is to stay like that. */
    private static Finding undoMode(AdapterSettings settings) {
        String grant = settings.user() == null ? "" : " --grant-to " + settings.user();
        return Finding.note(
                "undo mode",
                "this database can take part without preparing if you install an undo log",
                UndoCommandLine.addressed(UndoCommandLine.INSTALL, settings.url()) + " --all" + grant
                        + " as the owner of the tables, and set mode(Mode.UNDO) on the builder of its data source");
    }

    private static List<Finding> trials(
            AdapterSettings settings, DatabaseAdapter adapter, Examinee probe, TimeLeft timeLeft) {
        HikariConfig config = new HikariConfig();
        config.setPoolName("nemcon-doctor-" + settings.name());
        config.setMaximumPoolSize(1);
        config.setConnectionTimeout(Math.max(250, timeLeft.millis()));
        try {
            AdaptedDatabase database = adapter.open(settings);
            database.configure(config);
            try (HikariDataSource pool = new HikariDataSource(config)) {
                List<Finding> found =
                        new ArrayList<>(new Trial(settings, probe, database, ConnectionPool.of(pool), timeLeft).run());
                LockWaitsCheck.run(database, settings, timeLeft).ifPresent(found::add);
                try (Connection connection = pool.getConnection()) {
                    ServerTimeouts.check(connection, !(adapter instanceof VendorAdapter))
                            .ifPresent(found::add);
                    CounterTable.check(connection, settings).ifPresent(found::add);
                }
                return found;
            }
        } catch (SQLException | PoolInitializationException e) {
            return List.of(Finding.problem("connection pool", String.valueOf(e.getMessage()), ""));
        }
    }

    private static boolean hasProblem(Facts facts) {
        return facts.findings().stream().anyMatch(one -> one.verdict() == Verdict.PROBLEM);
    }
}
