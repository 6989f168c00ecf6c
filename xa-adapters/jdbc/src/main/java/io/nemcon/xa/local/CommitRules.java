package io.nemcon.xa.local;

import io.nemcon.xa.handle.MySqlStatements;
import io.nemcon.xa.handle.PlainReads;
import io.nemcon.xa.handle.SqlText;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.Locale;
import java.util.Set;

/**
 * What is known about the statements that end a local transaction in one database, and how its savepoints work.
 *
 * @param definitionsCommit whether the driver says that schema changes commit
 */
record CommitRules(Family family, boolean definitionsCommit, Savepoints savepoints) {

    enum Family {
        MYSQL,
        POSTGRESQL,
        H2,
        UNKNOWN
    }

    enum Savepoints {
        NONE,
        /** Only a rollback to a savepoint shows whether it exists. */
        ROLLBACK,
        /** The release of a savepoint fails if it does not exist. */
        RELEASE,
        /** Like {@link #RELEASE}, but the statement SAVEPOINT fails while another savepoint exists. */
        RELEASE_UNNESTED
    }

    private static final Set<String> ORDINARY = Set.of("""
            select with values table insert update delete merge upsert replace show explain savepoint release
            rollback""".split("\\s"));

    /** @param connection in auto-commit mode, and left so */
    static CommitRules of(Connection connection) throws SQLException {
        DatabaseMetaData facts = connection.getMetaData();
        boolean definitions = facts.dataDefinitionCausesTransactionCommit();
        return switch (String.valueOf(facts.getDatabaseProductName())) {
            case "MySQL", "MariaDB" -> new CommitRules(Family.MYSQL, definitions, Savepoints.RELEASE);
            case "PostgreSQL" -> new CommitRules(Family.POSTGRESQL, definitions, Savepoints.RELEASE);
            case "H2" -> new CommitRules(Family.H2, definitions, Savepoints.ROLLBACK);
            default ->
                new CommitRules(
                        Family.UNKNOWN, definitions, facts.supportsSavepoints() ? probe(connection) : Savepoints.NONE);
        };
    }

    /** Some drivers refuse to release a savepoint, and others only pretend to. */
    private static Savepoints probe(Connection connection) throws SQLException {
        Savepoints proven = Savepoints.NONE;
        boolean stale = false;
        connection.setAutoCommit(false);
        try {
            connection.rollback(connection.setSavepoint());
            proven = Savepoints.ROLLBACK;
            connection.releaseSavepoint(connection.setSavepoint());
            Savepoint ended = connection.setSavepoint();
            connection.rollback();
            stale = true;
            connection.releaseSavepoint(ended);
            return proven;
        } catch (SQLException refused) {
            if (!stale) {
                return proven;
            }
            boolean derby = "Apache Derby".equals(connection.getMetaData().getDatabaseProductName());
            return derby ? Savepoints.RELEASE_UNNESTED : Savepoints.RELEASE;
        } finally {
            connection.rollback();
            connection.setAutoCommit(true);
        }
    }

    /** Returns the command by which this statement is known to end the transaction; empty if there is none. */
    String endingCommand(String firstWord, String sql) {
        if (family == Family.MYSQL) {
            return MySqlStatements.endingCommand(firstWord, sql);
        }
        return definitionsCommit && LocalWork.DEFINITIONS.contains(firstWord) ? firstWord.toUpperCase(Locale.ROOT) : "";
    }

    /** Whether statements of this kind can end a transaction, as the call of a procedure can. */
    boolean isSuspect(String sql) {
        return switch (family) {
            case MYSQL -> !MySqlStatements.cannotEnd(sql);
            case POSTGRESQL -> SqlText.of(sql).mayEnd();
            case H2, UNKNOWN -> !isOrdinary(SqlText.of(sql));
        };
    }

    private boolean isOrdinary(SqlText text) {
        String word = text.firstWord();
        return !text.isSeveral()
                && !text.mayEnd()
                && (ORDINARY.contains(word)
                        || !definitionsCommit && LocalWork.DEFINITIONS.contains(word)
                        || word.equals("set")
                                && !text.sql().toLowerCase(Locale.ROOT).contains("autocommit"));
    }

    /** Whether a statement that is not suspect could end the transaction through a function or trigger. */
    boolean mayRunCodeThatEnds(String sql) {
        if (family == Family.MYSQL || family == Family.POSTGRESQL) {
            return false;
        }
        SqlText text = SqlText.of(sql);
        // SET TRANSACTION has to come before any savepoint.
        return !text.firstWord().equals("set") && !PlainReads.onlyReads(sql);
    }
}
