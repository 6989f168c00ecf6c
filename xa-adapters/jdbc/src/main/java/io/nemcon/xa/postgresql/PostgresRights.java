package io.nemcon.xa.postgresql;

import io.nemcon.xa.diagnosis.Finding;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks whether a user could end branches that other roles prepared, the way an agent does. A standalone agent has to;
 * an application with an agent of its own need not, so only an examination reports it.
 */
final class PostgresRights {

    private static final String CHECK = "rights";

    /** Maximum number of roles that are named. Once those are granted, the next ones are. */
    private static final int ROLES_MAX = 10;

    private static final String OWNERS = "select distinct owner::text as role from pg_prepared_xacts"
            + " where database = current_database() and gid like 'nemcon%:%'";

    /**
     * Roles that log in and may change rows of some table. Superusers are left out: they end their own branches. So are
     * members of this user's role, such as its standalone agent, because the server refuses a GRANT in both directions.
     */
    private static final String WRITERS =
            "select r.rolname::text as role from pg_roles r where r.rolcanlogin and not r.rolsuper and"
                    + " not pg_has_role(r.oid, session_user, 'MEMBER') and"
                    + " has_database_privilege(r.oid, current_database(), 'CONNECT') and exists (select from (select"
                    + " c.relowner as writer, c.relnamespace from pg_class c where c.relkind in ('r', 'p') union select"
                    + " a.grantee, c.relnamespace from pg_class c, aclexplode(c.relacl) a where c.relkind in ('r', 'p')"
                    + " and a.grantee <> 0 and a.privilege_type in ('INSERT', 'UPDATE', 'DELETE')) w join pg_namespace n"
                    + " on n.oid = w.relnamespace where n.nspname not in ('pg_catalog', 'information_schema', 'pg_toast')"
                    + " and pg_has_role(r.oid, w.writer, 'USAGE'))";

    private final PostgresInspection server;
    private final String user;

    PostgresRights(PostgresInspection server) throws SQLException {
        this.server = server;
        this.user = String.valueOf(server.text("select session_user"));
    }

    Finding finding() throws SQLException {
        List<String> owners = outOfReach(OWNERS);
        if (!owners.isEmpty()) {
            return Finding.problem(
                    CHECK,
                    "there are prepared branches of " + named(owners)
                            + ", and " + user
                            + " can't commit them or roll them back: only their owner or a superuser may",
                    grants(owners));
        }
        List<String> writers = outOfReach(WRITERS);
        if (!writers.isEmpty()) {
            return Finding.note(
                    CHECK,
                    user + " could not commit or roll back branches prepared by " + named(writers)
                            + ": these privileges are enough for an application, but not for a standalone agent",
                    grants(writers));
        }
        return Finding.ok(
                CHECK,
                user + " may commit or roll back the prepared branches of every role that writes to this database");
    }

    /** The roles of this query that the user cannot take. */
    private List<String> outOfReach(String roles) throws SQLException {
        String lines = server.text(
                "select string_agg(role, e'\\n' order by role) from (" + roles + ") r where role <> session_user");
        List<String> found = new ArrayList<>();
        for (String role : lines == null ? List.<String>of() : lines.lines().toList()) {
            if (found.size() < ROLES_MAX && !server.hindranceBy(role).isEmpty()) {
                found.add(role);
            }
        }
        return found;
    }

    private static String named(List<String> roles) {
        return (roles.size() == 1 ? "role " : "roles ") + String.join(", ", roles);
    }

    private String grants(List<String> roles) throws SQLException {
        List<String> remedies = new ArrayList<>();
        for (String role : roles) {
            PostgresOwner owner = PostgresOwner.named(server.connection(), role);
            if (owner != null) {
                remedies.add(owner.remedy());
            }
        }
        return String.join("; ", remedies);
    }
}
