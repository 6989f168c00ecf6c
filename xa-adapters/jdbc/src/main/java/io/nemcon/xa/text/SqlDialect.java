package io.nemcon.xa.text;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** How a database, in one mode of a session, writes quotes and comments. */
public enum SqlDialect {
    /** Standard SQL, for the databases that have no constant of their own. */
    STANDARD(Rule.NESTED_COMMENTS),
    H2(Rule.NESTED_COMMENTS, Rule.SLASH_COMMENTS, Rule.DOLLAR_QUOTES, Rule.BACKTICKS),
    POSTGRESQL(Rule.NESTED_COMMENTS, Rule.DOLLAR_QUOTES, Rule.ESCAPE_STRINGS),
    /** With {@code standard_conforming_strings} off. */
    POSTGRESQL_WITH_BACKSLASHES(Rule.NESTED_COMMENTS, Rule.DOLLAR_QUOTES, Rule.BACKSLASH_IN_SINGLE_QUOTES),
    /** MySQL and MariaDB. */
    MYSQL(Rule.MYSQL_COMMENTS, Rule.BACKTICKS, Rule.BACKSLASH_IN_SINGLE_QUOTES, Rule.BACKSLASH_IN_DOUBLE_QUOTES),
    MYSQL_WITH_ANSI_QUOTES(Rule.MYSQL_COMMENTS, Rule.BACKTICKS, Rule.BACKSLASH_IN_SINGLE_QUOTES),
    MYSQL_WITHOUT_BACKSLASHES(Rule.MYSQL_COMMENTS, Rule.BACKTICKS),
    SQL_SERVER(Rule.NESTED_COMMENTS, Rule.BRACKETS, Rule.OPTIONAL_SEMICOLONS),
    /** Oracle and Firebird. */
    ORACLE(Rule.Q_QUOTES),
    HSQLDB(Rule.BACKTICKS),
    SQLITE(Rule.BRACKETS, Rule.BACKTICKS);

    enum Rule {
        NESTED_COMMENTS,
        /** Two slashes begin a comment. */
        SLASH_COMMENTS,
        /** A hash sign begins a comment, two hyphens only before white space, and some comments are executed. */
        MYSQL_COMMENTS,
        /** {@code $tag$ text $tag$} is a literal. */
        DOLLAR_QUOTES,
        /** {@code q'[text]'} is a literal. */
        Q_QUOTES,
        /** A backslash is an escape in {@code E'text'}. */
        ESCAPE_STRINGS,
        BACKSLASH_IN_SINGLE_QUOTES,
        BACKSLASH_IN_DOUBLE_QUOTES,
        /** {@code `name`} is a name. */
        BACKTICKS,
        /** {@code [name]} is a name. */
        BRACKETS,
        /** A statement may follow another one without a semicolon. */
        OPTIONAL_SEMICOLONS
    }

    @SuppressWarnings("ImmutableEnumChecker") // never changed after the constructor
    private final Set<Rule> rules;

    SqlDialect(Rule first, Rule... others) {
        this.rules = EnumSet.of(first, others);
    }

    /** Returns the dialect of a session with default settings, by the name that the driver gives its database. */
    public static SqlDialect of(Connection connection) throws SQLException {
        String product = String.valueOf(connection.getMetaData().getDatabaseProductName());
        return switch (product) {
            case "H2" -> H2;
            case "PostgreSQL" -> POSTGRESQL;
            case "MySQL", "MariaDB" -> MYSQL;
            case "Microsoft SQL Server" -> SQL_SERVER;
            case "Oracle" -> ORACLE;
            case "HSQL Database Engine" -> HSQLDB;
            case "SQLite" -> SQLITE;
            default -> product.startsWith("Firebird") ? ORACLE : STANDARD;
        };
    }

    /** Returns the dialect of MySQL or MariaDB with this {@code sql_mode}. */
    public static SqlDialect ofSqlMode(String sqlMode) {
        if (sqlMode.contains("NO_BACKSLASH_ESCAPES")) {
            return MYSQL_WITHOUT_BACKSLASHES;
        }
        return sqlMode.contains("ANSI_QUOTES") ? MYSQL_WITH_ANSI_QUOTES : MYSQL;
    }

    /**
     * Reads a text that is going to run in a session of this database.
     *
     * <p>A setting of the session decides whether a backslash escapes a quote. For nearly every text that makes no
     * difference, or only one setting closes all quotes, so that the server rejects the text with the others. Only for
     * the remaining texts is the server asked for the setting.
     */
    public SqlText read(String sql, Connection session) throws SQLException {
        SqlText text = SqlText.of(sql, this);
        if (!text.mayDependOnSession()) {
            return text;
        }
        SqlText reading = text;
        for (SqlDialect mode : otherModes()) {
            SqlText other = SqlText.of(sql, mode);
            if (!reading.tokens().isComplete()) {
                reading = other;
            } else if (other.tokens().isComplete() && !other.tokens().hasSameBoundsAs(reading.tokens())) {
                return SqlText.of(sql, modeOf(session));
            }
        }
        return reading;
    }

    private List<SqlDialect> otherModes() {
        return switch (this) {
            case MYSQL -> List.of(MYSQL_WITH_ANSI_QUOTES, MYSQL_WITHOUT_BACKSLASHES);
            case POSTGRESQL -> List.of(POSTGRESQL_WITH_BACKSLASHES);
            default -> List.of();
        };
    }

    /** Neither question takes a snapshot. */
    private SqlDialect modeOf(Connection session) throws SQLException {
        if (this == MYSQL) {
            return ofSqlMode(ask(session, "SELECT @@SESSION.sql_mode"));
        }
        return ask(session, "SHOW standard_conforming_strings").equals("on") ? this : POSTGRESQL_WITH_BACKSLASHES;
    }

    private static String ask(Connection session, String query) throws SQLException {
        try (Statement statement = session.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getString(1);
        }
    }

    boolean has(Rule rule) {
        return rules.contains(rule);
    }
}
