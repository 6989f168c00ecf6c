package io.nemcon.xa.postgresql;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/**
 * The role that prepared a branch. Only that role and superusers may end the branch. It is the role that was set at
 * that time, which need not be the one that the session has now, or that another session logs in with.
 *
 * @param taken whether the session may take this role; behind a pooler, whether it has no need to
 * @param session the user that the session logged in with
 * @param before the role that the session has at present; {@code none} if it took none
 * @param pooled whether the session is behind a pooler. It takes no role then: the commands that end a branch can't run
 *     in a transaction, so the role would be set for the backend, which other clients get.
 */
record PostgresOwner(String role, boolean taken, String session, String before, boolean pooled) {

    /**
     * Statements that precede PREPARE behind a pooler, so that the branch belongs to the role that the login begins
     * with on every backend. Deferred triggers run first, in the role that the application has chosen.
     */
    static final String BACK_TO_DEFAULT = "SET CONSTRAINTS ALL IMMEDIATE;SET LOCAL role TO DEFAULT;";

    private static final String INSUFFICIENT_PRIVILEGE = "42501";

    /** The right to SET ROLE has had a name of its own since version 16. */
    private static final String MAY_TAKE = "pg_has_role(session_user, r.oid,"
            + " case when current_setting('server_version_num')::int < 160000 then 'MEMBER' else 'SET' end)";

    private static final String OWNERS =
            "select r.rolname, " + MAY_TAKE + ", session_user, current_setting('role'), " + Pooler.PID
                    + ", r.rolname = current_user or (select rolsuper from pg_roles where rolname = current_user) from pg_roles r";

    /** Returns no row if the present role may end the branch itself. */
    private static final String OF_BRANCH = OWNERS + " join pg_prepared_xacts p on p.owner = r.rolname"
            + " where p.database = current_database() and r.rolname <> current_user"
            + " and not (select rolsuper from pg_roles where rolname = current_user) and p.gid = ";

    /** Thrown if the session can't take a role, and so can't end the branches that the role has prepared. */
    static final class NotTakenException extends SQLException {

        private static final long serialVersionUID = 1L;

        final String role;

        NotTakenException(PostgresOwner owner) {
            super(owner.hindrance(), INSUFFICIENT_PRIVILEGE);
            this.role = owner.role;
        }
    }

    /**
     * Ends a prepared branch in the name of its owner, then takes the session's former role again. Only outside of a
     * transaction.
     */
    static void end(Connection connection, String command, String gid) throws SQLException {
        end(connection, command, gid, first(connection, OF_BRANCH + PostgresGid.quoted(gid)));
    }

    /** @param owner of the branch; null if the present role may end it itself */
    static void end(Connection connection, String command, String gid, @Nullable PostgresOwner owner)
            throws SQLException {
        String whole = command + " " + PostgresGid.quoted(gid);
        if (owner == null) {
            execute(connection, whole);
            return;
        }
        if (!owner.taken) {
            throw new NotTakenException(owner);
        }
        if (owner.pooled) {
            execute(connection, whole);
            return;
        }
        take(connection, owner.role);
        try {
            execute(connection, whole);
        } catch (SQLException e) {
            try {
                take(connection, owner.before);
            } catch (SQLException lost) {
                e.addSuppressed(lost);
            }
            throw e;
        }
        take(connection, owner.before);
    }

    private static void take(Connection connection, String role) throws SQLException {
        execute(connection, "select set_config('role', " + PostgresGid.quoted(role) + ", false)");
    }

    /** The role of this name, as the session sees it; null if it is gone. */
    static @Nullable PostgresOwner named(Connection connection, String role) throws SQLException {
        return first(connection, OWNERS + " where r.rolname = " + PostgresGid.quoted(role));
    }

    private static @Nullable PostgresOwner first(Connection connection, String question) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(question)) {
            if (!rows.next()) {
                return null;
            }
            boolean pooled = Pooler.detect(connection, rows.getInt(5));
            return new PostgresOwner(
                    rows.getString(1), rows.getBoolean(pooled ? 6 : 2), rows.getString(3), rows.getString(4), pooled);
        }
    }

    /** What keeps the session from ending this role's branches, and what to do about it; empty if nothing does. */
    String hindrance() {
        return taken
                ? ""
                : "role " + role
                        + " owns prepared branches, and only that role or a superuser may commit"
                        + " them or roll them back: " + remedy();
    }

    /** What lets an agent end this role's branches. */
    String remedy() {
        return pooled
                ? "SET ROLE can't be used behind a pooler, so let a recovery agent log in as " + quoted(role)
                        + ", or connect it directly to the server"
                : "GRANT " + quoted(role) + " TO " + quoted(session);
    }

    private static String quoted(String role) {
        return '"' + role.replace("\"", "\"\"") + '"';
    }

    private static void execute(Connection connection, String command) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(command);
            SynchronousCommit.requireAcknowledged(statement.getWarnings());
        }
    }
}
