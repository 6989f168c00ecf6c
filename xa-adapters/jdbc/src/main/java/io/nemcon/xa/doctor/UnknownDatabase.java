package io.nemcon.xa.doctor;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.xa.diagnosis.CommitMode;
import io.nemcon.xa.diagnosis.Diagnosis;
import io.nemcon.xa.diagnosis.Facts;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.spi.AdapterSettings;
import java.util.List;
import java.util.Map;

/** Diagnosis of a database that has no adapter. */
final class UnknownDatabase {

    /** Requirements of XA on the server, by the beginning of the URL. */
    private static final Map<String, String> NEEDED = Map.of(
            "jdbc:oracle:",
            "GRANT SELECT ON sys.dba_pending_transactions, sys.pending_trans$, sys.dba_2pc_pending and GRANT EXECUTE"
                    + " ON sys.dbms_xa to its user, otherwise recovery fails with XAER_RMERR",
            "jdbc:sqlserver:",
            "EXEC sp_sqljdbc_xa_install, and the role SqlJDBCXAUser for its user",
            "jdbc:db2:",
            "no setup; you can list in-doubt transactions with LIST INDOUBT TRANSACTIONS WITH PROMPTING");

    private UnknownDatabase() {}

    static Diagnosis diagnose(AdapterSettings settings, TimeLeft timeLeft) {
        String needed = NEEDED.entrySet().stream()
                .filter(one -> settings.url().startsWith(one.getKey()))
                .map(one -> "; on the server it needs: " + one.getValue())
                .findFirst()
                .orElse("");
        Finding none = Finding.problem(
                "adapter",
                "no adapter for " + JdbcPasswords.masked(settings.url())
                        + " is on the class path, so nothing was tried",
                "pass the driver's XADataSource class with --class (in an application, use xaDataSource on the builder)"
                        + needed);
        return new Diagnosis(
                settings.name().toString(),
                new Facts("", "", true, List.of(none)),
                CommitMode.XA_RESOURCE,
                List.of(),
                timeLeft.taken());
    }
}
