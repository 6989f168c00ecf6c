package io.nemcon.xa.innodb.connection;

import io.nemcon.core.text.Durations;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.timeouts.TimeoutDialect;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The timeouts of MariaDB and MySQL for lost clients. A session can't change those of TCP, so the server is told to
 * close any connection that stays silent: in MariaDB only during a transaction, and in MySQL at any time. Immutable.
 */
public final class InnoDbTimeouts implements TimeoutDialect {

    private static final String IN_TRANSACTION = "idle_transaction_timeout";
    private static final String AT_ANY_TIME = "wait_timeout";
    private static final String SAVED = "@nemcon_saved_";

    /** MariaDB goes by these instead of {@link #IN_TRANSACTION}, unless they are 0. */
    private static final List<String> OVERRIDES =
            List.of("idle_write_transaction_timeout", "idle_readonly_transaction_timeout");

    private final String variable;

    /** The limit that a session has unless Nemcon sets one; 0 if the server does not tell. */
    private final long ownLimitSeconds;

    private final boolean settable;

    private InnoDbTimeouts(String variable, long ownLimitSeconds, boolean settable) {
        this.variable = variable;
        this.ownLimitSeconds = ownLimitSeconds;
        this.settable = settable;
    }

    public static InnoDbTimeouts of(Connection connection) throws SQLException {
        String variable = ServerKind.isMySql(connection) ? AT_ANY_TIME : IN_TRANSACTION;
        long ownLimitSeconds = 0;
        try {
            ownLimitSeconds = Long.parseLong(String.valueOf(Queries.text(
                    connection,
                    "SELECT IF(@@session." + variable + " > 0, @@session." + variable + ", @@session." + AT_ANY_TIME
                            + ")")));
            InnoDbTimeouts timeouts = new InnoDbTimeouts(variable, ownLimitSeconds, true);
            Statements tried = timeouts.statements(ACCEPTABLE_SECONDS);
            try (Statement statement = connection.createStatement()) {
                statement.execute(tried.set());
                statement.execute(tried.reset());
            }
            return timeouts;
        } catch (SQLException refused) {
            if (connection.isClosed()) {
                throw refused;
            }
            return new InnoDbTimeouts(AT_ANY_TIME, ownLimitSeconds, false);
        }
    }

    @Override
    public @Nullable Statements statements(Connection connection, int limitSeconds, Reach reach) {
        return settable && reach != Reach.UNREACHABLE_CLIENTS ? statements(limitSeconds) : null;
    }

    @Override
    public boolean limitsStatements() {
        return false;
    }

    /** Where the variable is 0, the server goes by {@code wait_timeout}, which may be stricter too. */
    private Statements statements(int limitSeconds) {
        String current = "@@session." + variable;
        String inForce = "IF(" + current + " > 0, " + current + ", @@session." + AT_ANY_TIME + ")";
        String lowered = "IF(" + inForce + " > " + limitSeconds + ", " + limitSeconds + ", " + current + ")";
        StringJoiner set = new StringJoiner(", ", "SET ", "").add(saveAndAssign(variable, lowered));
        StringJoiner reset = new StringJoiner(", ", "SET ", "").add(restore(variable, limitSeconds));
        if (variable.equals(IN_TRANSACTION)) {
            for (String override : OVERRIDES) {
                set.add(saveAndAssign(override, "LEAST(@@session." + override + ", " + limitSeconds + ")"));
                reset.add(restore(override, limitSeconds));
            }
        }
        return new Statements(set.toString(), reset.toString(), false);
    }

    private static String saveAndAssign(String name, String value) {
        return SAVED + name + " = @@session." + name + ", " + assign(name, value);
    }

    private static String restore(String name, int limitSeconds) {
        String current = "@@session." + name;
        String saved = "COALESCE(" + SAVED + name + ", " + current + ")";
        return assign(name, "IF(" + current + " = " + limitSeconds + ", " + saved + ", " + current + ")");
    }

    /** MySQL takes a mix of signed and unsigned numbers for a decimal, which it refuses as the value. */
    private static String assign(String name, String value) {
        return "SESSION " + name + " = CAST(" + value + " AS SIGNED)";
    }

    @Override
    public boolean closesIdleConnections() {
        return variable.equals(AT_ANY_TIME);
    }

    private boolean isOwnLimitAcceptable() {
        return ownLimitSeconds > 0 && ownLimitSeconds <= ACCEPTABLE_SECONDS;
    }

    private String ownLimit() {
        return ownLimitSeconds == 0 ? "hours" : Durations.exact(TimeUnit.SECONDS.toMillis(ownLimitSeconds));
    }

    private String remedy() {
        return "set " + variable + " in the server to a little more than the longest transaction takes";
    }

    @Override
    public Finding describe() {
        if (settable) {
            return Finding.ok(
                    CHECK,
                    "the server releases the rows of a vanished machine after the transaction's timeout; those of a"
                            + " transaction with this database alone, on a pool of the application, after up to "
                            + ownLimit());
        }
        String words = "Nemcon cannot set the server's timeouts, so a vanished machine keeps its rows locked for up to "
                + ownLimit();
        return isOwnLimitAcceptable() ? Finding.ok(CHECK, words) : Finding.note(CHECK, words, remedy());
    }

    @Override
    public Optional<String> gap() {
        return isOwnLimitAcceptable() || settable
                ? Optional.empty()
                : Optional.of("If this machine vanishes, its rows stay locked for up to " + ownLimit() + "; " + remedy()
                        + ".");
    }
}
