package io.nemcon.xa.doctor;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.xa.diagnosis.CommitMode;
import io.nemcon.xa.diagnosis.Diagnosis;
import io.nemcon.xa.diagnosis.Facts;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.failover.CounterTable;
import io.nemcon.xa.local.LocalDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.timeouts.ServerTimeouts;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Examines a database in local mode with plain JDBC. */
final class LocalExamination {

    private LocalExamination() {}

    static Diagnosis examine(AdapterSettings settings, TimeLeft timeLeft) {
        Facts facts = facts(settings);
        boolean usable = facts.findings().stream().noneMatch(one -> one.verdict() == Finding.Verdict.PROBLEM);
        List<Finding> further = usable ? checkLockWaits(settings, timeLeft) : List.of();
        return new Diagnosis(settings.name().toString(), facts, CommitMode.LOCAL, further, timeLeft.taken());
    }

    private static List<Finding> checkLockWaits(AdapterSettings settings, TimeLeft timeLeft) {
        try {
            LocalDatabase database = LocalDatabase.open(settings);
            try {
                return LockWaitsCheck.run(database, settings, timeLeft).stream().toList();
            } finally {
                database.close();
            }
        } catch (SQLException e) {
            return List.of(Finding.skipped(LockWaitsCheck.NAME, String.valueOf(e.getMessage())));
        }
    }

    private static Facts facts(AdapterSettings settings) {
        try (Connection connection = settings.connect(settings.verifyTimeout().toMillis())) {
            DatabaseMetaData facts = connection.getMetaData();
            List<Finding> findings = new ArrayList<>(LocalDatabase.findings(connection, settings));
            ServerTimeouts.check(connection, false).ifPresent(findings::add);
            CounterTable.check(connection, settings).ifPresent(findings::add);
            return new Facts(
                    facts.getDatabaseProductName() + " " + facts.getDatabaseProductVersion(),
                    facts.getDriverName() + " " + facts.getDriverVersion(),
                    true,
                    findings);
        } catch (SQLException e) {
            return new Facts(
                    "",
                    "",
                    false,
                    List.of(Finding.problem(
                            "connection",
                            JdbcPasswords.masked(settings.url()) + " does not answer: "
                                    + JdbcPasswords.masked(String.valueOf(e.getMessage()), settings.url()),
                            "")));
        }
    }
}
