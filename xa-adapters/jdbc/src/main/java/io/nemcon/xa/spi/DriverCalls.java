package io.nemcon.xa.spi;

import java.sql.SQLException;

/**
 * Calls into a JDBC driver, some of which throw unchecked exceptions for errors of the database. Errors of the JVM,
 * such as a stack that is used up, may come in the midst of an answer: nobody must use that connection any more.
 */
public final class DriverCalls {

    private DriverCalls() {}

    /** A call with a result. */
    public interface Call<T> {
        T run() throws SQLException;
    }

    /** A call without a result. */
    public interface Command {
        void run() throws SQLException;
    }

    /** Runs the call. An unchecked exception or error becomes an SQLException: see {@link #failed}. */
    public static <T> T answer(Call<T> call) throws SQLException {
        try {
            return call.run();
        } catch (RuntimeException fault) {
            throw failed(fault);
        } catch (Error fault) {
            throw new SQLException("the driver failed: " + fault, fault);
        }
    }

    /** Like {@link #answer}, without a result. */
    public static void run(Command command) throws SQLException {
        answer(() -> {
            command.run();
            return true;
        });
    }

    /** Wraps an unchecked exception, without SQLState and error code: nothing is known of what the database did. */
    public static SQLException failed(RuntimeException fault) {
        return new SQLException("the driver failed: " + fault, fault);
    }
}
