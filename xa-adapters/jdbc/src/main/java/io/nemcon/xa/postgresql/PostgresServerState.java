package io.nemcon.xa.postgresql;

import io.nemcon.client.risk.RiskKind;
import io.nemcon.xa.decision.ServerState;
import io.nemcon.xa.decision.ServerState.Standbys;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

/**
 * The allow-list for last resource commit: a single PostgreSQL server that is reached directly and forces its commits
 * to disk. Wherever a copy of the server can take over, the decision would depend on that copy, so the group decides.
 * A standby without a slot is invisible while it is not connected, which is when it lags most; its role still shows.
 * Every role may run the queries.
 */
final class PostgresServerState {

    /** The id of the role that every server has, and that may always replicate. */
    private static final int BOOTSTRAP_SUPERUSER = 10;

    /**
     * The roles that hosting providers create in their servers. Their standbys may copy the disk instead of the log, so
     * that nothing else in the server shows them.
     */
    private static final String PROVIDER_ROLES = "'rds_superuser', 'rdsadmin', 'cloudsqlsuperuser', 'cloudsqladmin',"
            + " 'alloydbsuperuser', 'azure_pg_admin', 'azuresu', 'neon_superuser', 'supabase_admin'";

    private static final String QUESTION = "select pg_catalog.pg_postmaster_start_time()::text as run, "
            + PostgresTimelines.TIMELINE + " as timeline, (" + PostgresDecisionTable.OID + ")::text as decisions,"
            + " pg_catalog.pg_backend_pid() as pid,"
            + " pg_catalog.current_setting('synchronous_standby_names') <> '' as synchronous,"
            + " pg_catalog.current_setting('synchronous_standby_names') as standby_names,"
            + " (select count(*) from pg_catalog.pg_replication_slots where slot_type = 'physical') + (select count(*) from"
            + " pg_catalog.pg_stat_replication r where not exists (select from pg_catalog.pg_replication_slots s"
            + " where s.active_pid = r.pid)) as standbys,"
            + " pg_catalog.current_setting('fsync') = 'on' as forced,"
            + " pg_catalog.current_setting('archive_mode') <> 'off' as archived,"
            + " (select min(rolname::text) from pg_catalog.pg_roles where rolreplication and rolcanlogin and oid <> "
            + BOOTSTRAP_SUPERUSER + ") as replicator,"
            + " (select min(rolname::text) from pg_catalog.pg_roles where rolname in (" + PROVIDER_ROLES
            + ")) as provider,"
            + " exists (select from pg_catalog.pg_class c join pg_catalog.pg_namespace n on n.oid = c.relnamespace"
            + " where n.nspname = 'nemcon' and c.relname = 'redo' and pg_catalog.has_schema_privilege(n.oid, 'usage')"
            + " and pg_catalog.has_table_privilege(c.oid, 'select')) as redo_table";

    /** The form of {@code synchronous_standby_names} with a number. A plain list stands for the number 1. */
    private static final Pattern NUMBERED_LIST =
            Pattern.compile("\\s*(?:first|any)?\\s*(\\d{1,9})\\s*\\(.*", Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

    private PostgresServerState() {}

    /**
     * @param byAdapter whether the connection is the PostgreSQL adapter's, and so of a driver that shows a pooler
     * @param listed whether the URL lists further servers
     */
    static ServerState of(Connection connection, boolean byAdapter, boolean listed) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(QUESTION)) {
            row.next();
            boolean redo = row.getBoolean("redo_table") && hasRedoLog(connection);
            return new ServerState(
                    row.getString("run"),
                    Objects.toString(row.getString("timeline"), ""),
                    standbys(row.getString("standby_names"), row.getInt("standbys")),
                    Objects.toString(row.getString("decisions"), ""),
                    unsuitable(row, redo, listed, byAdapter && isPooled(connection, row.getInt("pid"))),
                    weakness(row, redo, listed),
                    riskOf(row, redo, listed));
        } catch (SQLException e) {
            String state = String.valueOf(e.getSQLState());
            if (!state.matches(PostgresErrors.UNAVAILABLE)) {
                throw e;
            }
            // a function is missing or forbidden, as on servers that only speak PostgreSQL's protocol
            return new ServerState("", "", Standbys.NONE_SYNCHRONOUS, "", ServerState.REASON_UNREADABLE, "");
        }
    }

    /**
     * Only privileged roles see which standby is synchronous, so this compares numbers.
     *
     * @param visible the standbys that are connected or have a slot
     */
    static Standbys standbys(String names, int visible) {
        if (names.isEmpty()) {
            return Standbys.NONE_SYNCHRONOUS;
        }
        Matcher numbered = NUMBERED_LIST.matcher(names);
        int awaited = numbered.matches() ? Integer.parseInt(numbered.group(1)) : 1;
        long listed = 1 + names.chars().filter(character -> character == ',').count();
        return Math.max(visible, listed) > awaited ? Standbys.SOME_SYNCHRONOUS : Standbys.ALL_SYNCHRONOUS;
    }

    private static String unsuitable(ResultSet row, boolean redo, boolean listed, boolean pooled) throws SQLException {
        if (row.getBoolean("synchronous")) {
            return "it has a synchronous standby (synchronous_standby_names)";
        } else if (row.getInt("standbys") > 0) {
            return ServerState.REASON_HAS_STANDBY;
        } else if (row.getString("replicator") != null) {
            return ServerState.REASON_MAY_HAVE_STANDBY + ": role " + row.getString("replicator") + " may replicate it";
        } else if (row.getString("provider") != null) {
            return ServerState.REASON_MAY_HAVE_STANDBY + ": role " + row.getString("provider")
                    + " shows that it is a managed service";
        } else if (listed) {
            return ServerState.REASON_MAY_HAVE_STANDBY + ": its URL lists several servers";
        } else if (row.getBoolean("archived")) {
            return "it archives its log (archive_mode), and a recovery from the archive could lose decisions";
        } else if (!row.getBoolean("forced")) {
            return "fsync is off";
        } else if (pooled) {
            return "it is reached through a pooler or proxy";
        }
        return redo ? "it has a redo log, whose replay does not restore commit decisions" : "";
    }

    private static String weakness(ResultSet row, boolean redo, boolean listed) throws SQLException {
        List<String> sentences = new ArrayList<>();
        if (hasAsynchronousCopy(row, listed)) {
            sentences.add(
                    "A failover to an asynchronous standby, or a recovery from the archive, loses the last decisions,"
                            + " and an operator has to resolve those transactions.");
        }
        if (!row.getBoolean("forced")) {
            sentences.add("With fsync off, a power failure may lose commit decisions that other"
                    + " databases have already applied.");
        }
        if (redo) {
            sentences.add("The redo log restores data changes, but not commit decisions: resolve the transactions in"
                    + " doubt before you apply it.");
        }
        return String.join(" ", sentences);
    }

    private static @Nullable RiskKind riskOf(ResultSet row, boolean redo, boolean listed) throws SQLException {
        if (!row.getBoolean("forced")) {
            return RiskKind.UNFORCED_COMMITS;
        }
        return redo || hasAsynchronousCopy(row, listed) ? RiskKind.UNSAFE_LAST_RESOURCE : null;
    }

    private static boolean hasAsynchronousCopy(ResultSet row, boolean listed) throws SQLException {
        boolean copied = listed
                || row.getInt("standbys") > 0
                || row.getString("replicator") != null
                || row.getString("provider") != null
                || row.getBoolean("archived");
        return copied && !row.getBoolean("synchronous");
    }

    private static boolean hasRedoLog(Connection connection) throws SQLException {
        return Queries.finds(connection, "select 1 from nemcon.redo where shipping_until <> 0");
    }

    /** A pooler gives its clients process ids of its own. */
    private static boolean isPooled(Connection connection, int backendPid) throws SQLException {
        return connection.unwrap(PGConnection.class).getBackendPID() != backendPid;
    }
}
