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
            "GRANT SELECT ON sys.dba_pending_transactions, sys.pending_trans$, sys.dba_2pc_pending and GRANT EXECUTE ON"
                    + " sys.dbms_xa to its user, or recovery answers XAER_RMERR",
            "jdbc:sqlserver:",
            "EXEC sp_sqljdbc_xa_install, and the role SqlJDBCXAUser for its user",
            "jdbc:db2:",
            "nothing on the server; list what is left in doubt with LIST INDOUBT TRANSACTIONS WITH PROMPTING");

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
                "name the class of its driver's XADataSource with --class, as on the builder with xaDataSource"
                        + needed);
        return new Diagnosis(
                settings.name().toString(),
                new Facts("", "", true, List.of(none)),
                CommitMode.XA_RESOURCE,
                List.of(),
                timeLeft.taken());
    }
}
