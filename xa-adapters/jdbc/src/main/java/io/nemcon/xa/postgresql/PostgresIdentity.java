package io.nemcon.xa.postgresql;

import java.sql.SQLException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a database: by the number that its cluster got when it was created, which backups and standbys keep, and
 * by its own number there.
 *
 * @param major version of the server
 */
record PostgresIdentity(int major, String cluster, String oid, String name) {

    private static final Pattern WORDS =
            Pattern.compile("PostgreSQL (\\d+), cluster (\\d+), database (\\d+) '(.*)'", Pattern.DOTALL);

    /** Any role may run this query, unless that right was revoked. */
    private static final String QUESTION = "select format('PostgreSQL %s, cluster %s, database %s ''%s''',"
            + " current_setting('server_version_num')::int / 10000, system_identifier, oid, datname)"
            + " from pg_control_system(), pg_database where datname = current_database()";

    /** Runs queries over one connection, each in a transaction of its own. */
    interface Answers {
        @Nullable
        String to(String question) throws SQLException;
    }

    /** The identity as text, as the group keeps it and people read it; empty if the server does not tell. */
    static String wordsOf(Answers server) throws SQLException {
        return Objects.requireNonNullElse(PostgresFunctions.ifAvailable(server, QUESTION), "");
    }

    /**
     * See {@link io.nemcon.agent.Position#run}: the timeline, and then the server's start time in milliseconds. The
     * timeline comes first because a standby that takes over may have been started before its primary.
     */
    static long runOf(Answers server) throws SQLException {
        String run = PostgresFunctions.ifAvailable(
                server,
                "select (('x' || " + PostgresTimelines.TIMELINE + ")::bit(32)::int8 << 42)"
                        + " + (extract(epoch from pg_postmaster_start_time()) * 1000)::int8");
        return run == null ? 0 : Long.parseLong(run);
    }

    /**
     * See {@link io.nemcon.agent.Position.ServerQuestion#ask}. A physical copy keeps everything but the time of its start.
     * YugabyteDB and CockroachDB accept writes on each of their servers.
     */
    static String primaryServerOf(Answers server) throws SQLException {
        String id = PostgresFunctions.ifAvailable(
                server,
                "select 'the server on port ' || pg_catalog.current_setting('port') || ' that was started at '"
                        + " || pg_catalog.to_char(pg_catalog.pg_postmaster_start_time() at time zone 'UTC',"
                        + " 'YYYY-MM-DD\"T\"HH24:MI:SS.US\"Z\"') where not pg_catalog.pg_is_in_recovery()"
                        + " and pg_catalog.version() like 'PostgreSQL %' and pg_catalog.version() not like '%-YB-%'");
        return Objects.requireNonNullElse(id, "");
    }

    static @Nullable PostgresIdentity parse(String message) {
        Matcher matcher = WORDS.matcher(message);
        return matcher.matches()
                ? new PostgresIdentity(
                        Integer.parseInt(matcher.group(1)), matcher.group(2), matcher.group(3), matcher.group(4))
                : null;
    }

    /**
     * Whether the database behind the connection is the one that had this identity: renamed, created anew in its own
     * cluster after it was dropped there, or upgraded, which makes another cluster of a later version.
     *
     * @param before the identity as text
     */
    static boolean succeeds(Answers server, String before) throws SQLException {
        PostgresIdentity known = parse(before);
        PostgresIdentity now = parse(wordsOf(server));
        if (known == null || now == null) {
            return false;
        }
        if (!known.cluster.equals(now.cluster)) {
            return now.major > known.major;
        }
        return known.oid.equals(now.oid) || server.to("select 1 from pg_database where oid = " + known.oid) == null;
    }

    /**
     * Whether the database behind the connection was created in place of one with this identity, in its own cluster.
     */
    static boolean isCreatedAnew(Answers server, String before) throws SQLException {
        PostgresIdentity known = parse(before);
        PostgresIdentity now = parse(wordsOf(server));
        return known != null
                && now != null
                && known.cluster.equals(now.cluster)
                && known.name.equals(now.name)
                && succeeds(server, before);
    }
}
