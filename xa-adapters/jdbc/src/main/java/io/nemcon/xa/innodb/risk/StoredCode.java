package io.nemcon.xa.innodb.risk;

import io.nemcon.xa.text.SqlDialect;
import io.nemcon.xa.text.Tokens;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.Set;

/**
 * A trigger or a routine as {@code information_schema} lists it. That listing drops the escapes of literals, so that
 * {@code 'can''t'} becomes {@code 'can't'} and hides the code behind it. So a body with quotes is read with SHOW CREATE.
 *
 * @param kind TRIGGER, or the type of the routine
 * @param listed the body in the listing; empty if the user may not read it
 * @param sqlMode the mode in which it was created
 */
public record StoredCode(String kind, String database, String name, String listed, String sqlMode) {

    /** The columns of {@code information_schema.TRIGGERS} that {@link #of} reads. */
    public static final String OF_TRIGGER = "'TRIGGER', TRIGGER_SCHEMA, TRIGGER_NAME, ACTION_STATEMENT, SQL_MODE";

    /** The same of {@code information_schema.ROUTINES}. */
    public static final String OF_ROUTINE = "ROUTINE_TYPE, ROUTINE_SCHEMA, ROUTINE_NAME, ROUTINE_DEFINITION, SQL_MODE";

    /** The errors for a routine and for a trigger that does not exist. */
    private static final Set<Integer> MISSING = Set.of(1305, 1360);

    /** Reads the first five columns of the row. */
    public static StoredCode of(ResultSet row) throws SQLException {
        return new StoredCode(
                row.getString(1),
                row.getString(2),
                row.getString(3),
                Objects.requireNonNullElse(row.getString(4), ""),
                Objects.requireNonNullElse(row.getString(5), ""));
    }

    /** Returns the body; it is empty if the user may not read it, or if the object has been dropped meanwhile. */
    public Tokens body(Connection connection) throws SQLException {
        Tokens asListed = Tokens.of(listed, SqlDialect.ofSqlMode(sqlMode));
        if (listed.indexOf('\'') < 0 && listed.indexOf('"') < 0) {
            return asListed;
        }
        Tokens created = Tokens.of(showCreate(connection), asListed.dialect());
        int header = endOfHeader(created);
        int first = created.find(header, asListed.text(0));
        return created.slice(first < created.size() ? first : header, created.size());
    }

    private String showCreate(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            try (ResultSet row =
                    statement.executeQuery("SHOW CREATE " + kind + " " + quoted(database) + "." + quoted(name))) {
                return row.next() ? Objects.requireNonNullElse(row.getString(3), "") : "";
            }
        } catch (SQLException failed) {
            if (MISSING.contains(failed.getErrorCode())) {
                return "";
            }
            throw failed;
        }
    }

    private static String quoted(String name) {
        return "`" + name.replace("`", "``") + "`";
    }

    /** Returns the position behind FOR EACH ROW, or behind the parameters of a routine. */
    private int endOfHeader(Tokens created) {
        if (kind.equals("TRIGGER")) {
            return created.find(0, "each") + 2;
        }
        int afterName = created.skip(created.find(0, "procedure", "function", "package") + 1, "body") + 1;
        return created.is(afterName, "(") ? created.closingBracket(afterName) + 1 : afterName;
    }
}
