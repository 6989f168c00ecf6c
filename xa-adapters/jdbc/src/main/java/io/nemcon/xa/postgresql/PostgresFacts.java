package io.nemcon.xa.postgresql;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.text.Durations;
import io.nemcon.xa.decision.DecisionCheck;
import io.nemcon.xa.diagnosis.Facts;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.diagnosis.Finding.Verdict;
import io.nemcon.xa.internal.WritableServers;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.postgresql.core.QueryExecutor;
import org.postgresql.jdbc.PreferQueryMode;
import org.postgresql.util.DriverInfo;
import org.postgresql.util.PSQLException;

/** Checks whether a PostgreSQL server can take part in transactions. Used once, by one thread. */
final class PostgresFacts {

    /** The first server version with {@code pg_current_xact_id} and {@code xid8}. */
    private static final int VERSION_MIN = 130000;

    private static final boolean SWITCHES_MODE = hasMethod();

    /** Share of the limit above which an operator should know. */
    private static final int IN_USE_PERCENT_MAX = 80;

    static final String PREPARED = "max_prepared_transactions";

    /** Name of the check that is made only behind a pooler. */
    static final String POOLER = "pooler";

    private static final String WITHOUT_FUNCTIONS =
            "use local mode, or grant the user EXECUTE on that function if the server has it";

    private static final int OLD_SECONDS = 300;

    /** SQLSTATE of a server that starts, stops or recovers; {@link PostgresInspection} uses it for a standby too. */
    private static final String CANNOT_CONNECT_NOW = "57P03";

    /** A standby stops if its limit is below that of its primary. */
    private static final String STANDBYS_FIRST = "; if it has standbys, do this on each of them first";

    private final PostgresInspection server;
    private final List<Finding> findings = new ArrayList<>();

    private PostgresFacts(PostgresInspection server) {
        this.server = server;
    }

    /** Runs the checks. Never throws: a server that does not answer is a finding. */
    static Facts of(AdapterSettings settings) {
        return of(settings, false);
    }

    /** Also checks whether this user could do for others what a standalone agent does. */
    static Facts examined(AdapterSettings settings) {
        return of(settings, true);
    }

    private static Facts of(AdapterSettings settings, boolean forOthers) {
        try (PostgresInspection server = PostgresInspection.open(settings)) {
            return of(server, settings, forOthers);
        } catch (SQLException e) {
            boolean refused = PostgresErrors.isRefusal(e);
            boolean silent = !refused && !PostgresErrors.is(e, CANNOT_CONNECT_NOW);
            Finding trouble = Finding.problem(
                    "connection",
                    JdbcPasswords.masked(settings.url())
                            + (silent ? " does not answer: " : " cannot be used: ")
                            + JdbcPasswords.masked(PostgresErrors.message(e), settings.url()),
                    fixFor(e));
            return new Facts("", DriverInfo.DRIVER_NAME, false, List.of(trouble));
        }
    }

    private static Facts of(PostgresInspection server, AdapterSettings settings, boolean forOthers)
            throws SQLException {
        PostgresFacts facts = new PostgresFacts(server);
        facts.version();
        String driver =
                DriverInfo.DRIVER_NAME + " " + server.connection().getMetaData().getDriverVersion();
        facts.findings.add(
                canSwitchMode()
                        ? Finding.ok("driver version", driver)
                        : Finding.note(
                                "driver version",
                                driver + " needs one extra round trip for each commit",
                                "use org.postgresql:postgresql 42.7.2 or newer"));
        facts.pooler(settings);
        facts.preparedTransactions(settings.maySkipPrepare(), settings.mode() == Mode.LOCAL, forOthers);
        if (forOthers) {
            facts.findings.add(new PostgresRights(server).finding());
            String user =
                    '"' + String.valueOf(server.text("select session_user")).replace("\"", "\"\"") + '"';
            PostgresDecisionTable table = new PostgresDecisionTable(new UnknownIdentity(settings), settings);
            facts.findings.add(DecisionCheck.checkTableAccess(table, server.connection(), user));
            boolean mustDecide = settings.mode() == Mode.LOCAL
                    || settings.mode() == Mode.TWO_PHASE && "0".equals(server.text("show " + PREPARED));
            facts.findings.add(DecisionCheck.checkLastResourceUse(table, server.connection(), mustDecide));
        }
        facts.standby(forOthers);
        facts.durability();
        facts.findings.addAll(WritableServers.check(settings));
        return new Facts("PostgreSQL " + server.text("show server_version"), driver, true, facts.findings);
    }

    /** Checks only for the risks that an operator or a failover can bring about at any time. */
    static List<Finding> ofChangingRisks(AdapterSettings settings) throws SQLException {
        try (PostgresInspection server = PostgresInspection.open(settings)) {
            PostgresFacts facts = new PostgresFacts(server);
            facts.durability();
            facts.findings.addAll(WritableServers.check(settings));
            return facts.findings;
        }
    }

    private static String fixFor(SQLException e) {
        String state = String.valueOf(e.getSQLState());
        return switch (state) {
            case "28P01", "28000" -> "check user and password, and the server's pg_hba.conf";
            case "3D000" -> "CREATE DATABASE, or correct the name in the URL";
            case CANNOT_CONNECT_NOW ->
                e instanceof PSQLException
                        ? "wait, because the server is starting, stopping or recovering; if this persists, it is a"
                                + " standby, so name the primary in the URL"
                        : "name the primary in the URL, or add targetServerType=primary";
            case "42883", PostgresErrors.NOT_SUPPORTED -> WITHOUT_FUNCTIONS;
            default -> "";
        };
    }

    /** Whether the driver can change its query mode on an open connection: 42.7.2 and later do. */
    static boolean canSwitchMode() {
        return SWITCHES_MODE;
    }

    private static boolean hasMethod() {
        try {
            QueryExecutor.class.getMethod("setPreferQueryMode", PreferQueryMode.class);
            return true;
        } catch (NoSuchMethodException old) {
            return false;
        }
    }

    private void version() throws SQLException {
        String message = "PostgreSQL " + server.text("show server_version");
        if (number("select current_setting('server_version_num')") < VERSION_MIN) {
            findings.add(Finding.unableToPrepare(
                    "server version",
                    message + " is too old; Nemcon needs version 13 or newer to look up the outcome of a transaction",
                    "upgrade the server, or use local mode"));
            return;
        }
        String lacking = PostgresFunctions.lacking(server.connection());
        findings.add(
                lacking.isEmpty()
                        ? Finding.ok("server version", message)
                        : Finding.problem("server functions", lacking, WITHOUT_FUNCTIONS));
    }

    private void pooler(AdapterSettings settings) throws SQLException {
        if (!server.isPooled()) {
            return;
        }
        findings.add(
                Pooler.showsBackend(server.connection(), settings.verifyTimeout())
                        ? Finding.ok(
                                POOLER,
                                "the server is reached through a connection pooler, so Nemcon uses"
                                        + " no session-level settings")
                        : Finding.problem(
                                POOLER,
                                "the server is reached through a pooler or proxy and does not show which backend runs a"
                                        + " transaction, so Nemcon could not distinguish a lost connection from a slow one",
                                "set track_activities = on and use org.postgresql:postgresql 42.7.2 or newer, or"
                                        + " connect directly to the server"));
    }

    private void preparedTransactions(boolean maySkip, boolean local, boolean examined) throws SQLException {
        long limit = number("select current_setting('max_prepared_transactions')");
        if (limit == 0 && maySkip) {
            findings.add(new Finding(
                    PREPARED,
                    Verdict.NOTE,
                    "max_prepared_transactions is 0, so this database can't prepare and is always the last"
                            + " resource; a transaction can include only one such database, and all its other"
                            + " resources must be able to prepare. Such a transaction cannot span services,"
                            + " and cannot use locks if it includes a database in undo mode",
                    PostgresErrors.RAISE_PREPARED,
                    true));
            return;
        }
        if (limit == 0) {
            findings.add(Finding.unableToPrepare(
                    PREPARED,
                    "max_prepared_transactions is 0, so it cannot take part in two-phase commit",
                    PostgresErrors.RAISE_PREPARED));
            return;
        }
        if (local) {
            return;
        }
        long used = number("select count(*) from pg_prepared_xacts");
        long old = number("select count(*) from pg_prepared_xacts where prepared < clock_timestamp() - interval '"
                + OLD_SECONDS + " s'");
        String message = used + " of " + limit + " prepared transaction slots are in use on the server"
                + (old == 0 ? "" : ", " + old + " of them for more than " + Durations.exact(OLD_SECONDS * 1000L));
        if (used * 100 >= limit * IN_USE_PERCENT_MAX) {
            findings.add(Finding.note("max_prepared_transactions", message, PostgresErrors.RAISE_PREPARED));
        } else if (old > 0) {
            findings.add(Finding.note(
                    "max_prepared_transactions",
                    message + "; they hold their locks and keep VACUUM from removing dead rows",
                    "SELECT gid, prepared, owner, database FROM pg_prepared_xacts ORDER BY prepared, and have whoever"
                            + " prepared them commit them or roll them back"));
        } else {
            findings.add(Finding.ok("max_prepared_transactions", message));
        }
        long connections = number("select current_setting('max_connections')");
        if (examined && limit < connections) { // An application's pools are usually much smaller.
            findings.add(Finding.note(
                    "max_prepared_transactions",
                    "is " + limit + " while max_connections is " + connections
                            + ": more transactions can run at once than can be prepared, and a"
                            + " prepare beyond the limit fails",
                    "ALTER SYSTEM SET max_prepared_transactions = " + connections + " and restart the server"
                            + STANDBYS_FIRST));
        }
    }

    /** For the doctor it is a problem, because its trial would hang and stay prepared. An application may start. */
    private void standby(boolean examined) throws SQLException {
        if ("t".equals(server.text(SynchronousCommit.STANDBY_AWAY))) {
            findings.add(new Finding(
                    "synchronous standby",
                    examined ? Verdict.PROBLEM : Verdict.NOTE,
                    "no standby is connected, so every prepare and commit waits",
                    "start the standby, or ALTER SYSTEM RESET synchronous_standby_names and SELECT pg_reload_conf()"));
        }
    }

    /** The setting synchronous_commit does not matter, because votes and decisions are forced regardless of it. */
    private void durability() throws SQLException {
        if ("off".equals(server.text("show fsync"))) {
            findings.add(Finding.risk(
                    RiskKind.UNFORCED_COMMITS,
                    "durability",
                    "fsync is off; a crash of the server's machine may lose what it has committed or prepared, and leave a"
                            + " transaction committed in only some of its databases",
                    "ALTER SYSTEM SET fsync = on and SELECT pg_reload_conf()"));
        }
    }

    private long number(String query) throws SQLException {
        String text = server.text(query);
        return text == null ? 0 : Long.parseLong(text);
    }
}
