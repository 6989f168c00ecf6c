package io.nemcon.frameworks.contract;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/** An application with a table {@code entry} in each of two databases, which does what its standard input says. */
public interface Integration {

    interface Work {
        void run() throws Exception;
    }

    /** Runs the work in a transaction of its own, with the framework's means, and rolls back if it throws. */
    void inNewTransaction(int timeoutSeconds, Work work) throws Exception;

    /** Writes an entry to the database of orders, through JPA if the integration has that. */
    void order(int id) throws Exception;

    DataSource stock() throws Exception;

    /** Runs a command that only this integration has. */
    default void special(String command, int id) throws Exception {
        throw new IllegalArgumentException(command);
    }

    default void writeBoth(int id) throws Exception {
        order(id);
        insert(stock(), id);
    }

    static void insert(DataSource database, int id) throws SQLException {
        execute(database, "INSERT INTO entry (id) VALUES (" + id + ")");
    }

    static void execute(DataSource database, String sql) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Answers each line, such as {@code commit 7}, with {@code done} and its exceptions. */
    default void serve() throws IOException {
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        System.out.println("ready");
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            try {
                run(line.split(" ")[0], Integer.parseInt(line.split(" ")[1]));
                System.out.println("done ok");
            } catch (Exception failed) {
                System.out.println("done " + describe(failed).replace('\n', ' '));
            }
        }
    }

    private static String describe(Throwable failure) {
        StringBuilder all = new StringBuilder(failure.toString());
        for (Throwable suppressed : failure.getSuppressed()) {
            all.append(" + ").append(describe(suppressed));
        }
        return failure.getCause() == null ? all.toString() : all + " < " + describe(failure.getCause());
    }

    private void run(String command, int id) throws Exception {
        switch (command) {
            case "commit" -> inNewTransaction(30, () -> writeBoth(id));
            case "rollback" ->
                inNewTransaction(30, () -> {
                    writeBoth(id);
                    throw new IllegalStateException("on purpose");
                });
            case "timeout" -> inNewTransaction(1, () -> ignoreTimeout(id));
            case "suspend" ->
                inNewTransaction(30, () -> {
                    writeBoth(id);
                    inNewTransaction(30, () -> writeBoth(id + 1));
                    writeBoth(id + 2);
                    throw new IllegalStateException("on purpose");
                });
            case "resume" ->
                inNewTransaction(30, () -> {
                    writeBoth(id);
                    try {
                        run("rollback", id + 1);
                    } catch (IllegalStateException onPurpose) {
                        writeBoth(id + 2);
                    }
                });
            default -> special(command, id);
        }
    }

    /** Goes on after the timeout, as careless code does. Its second write must not commit by itself. */
    private void ignoreTimeout(int id) throws Exception {
        writeBoth(id);
        try {
            execute(stock(), "SELECT pg_sleep(30)");
        } catch (SQLException timedOut) {
            try {
                insert(stock(), id + 1);
            } catch (SQLException refused) {
                System.err.println(refused);
            }
        }
    }
}
