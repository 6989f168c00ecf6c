package io.nemcon.torture.app;

import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.torture.history.ListOp;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.random.RandomGenerator;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The append-only lists of a database: rows with a number and elements. Immutable.
 *
 * <p>A few are used at a time, so that transactions meet on them, and others after some seconds, so that none grows too
 * long to be read repeatedly. All rows exist from the beginning, because a missing row can't be locked.
 *
 * @param sinceMs when the first lists' turn began, on the clock that all processes share
 * @param count number of lists in each database
 */
public record Lists(long sinceMs, int count) {

    private static final int AT_A_TIME = 10;
    private static final Duration TURN = Duration.ofSeconds(4);

    /** Few, so that threads that want a lock meet. */
    private static final int GUARDED_AT_A_TIME = 1;

    /** Creates enough lists for this long. After that the last ones go on growing. */
    public static Lists lasting(Duration length) {
        return new Lists(System.currentTimeMillis(), AT_A_TIME * (int) (length.toMillis() / TURN.toMillis() + 1));
    }

    /** Creates the rows. */
    public void create(DataSource database) throws SQLException {
        PlainSql.execute(database, "CREATE TABLE list (id INT PRIMARY KEY, elements TEXT NOT NULL)");
        PlainSql.insertEach(database, "INSERT INTO list (id, elements) VALUES (?, '')", count + guarded());
    }

    /** Returns the number of additional lists, which are protected by a lock only. */
    public int guarded() {
        return count / AT_A_TIME * GUARDED_AT_A_TIME;
    }

    /** Returns the final elements of all lists. The key is the database's name, a slash, and the list's number. */
    public static Map<String, List<Long>> readAll(String database, Connection connection) throws SQLException {
        Map<String, List<Long>> all = new HashMap<>();
        try (PreparedStatement query = connection.prepareStatement("SELECT id, elements FROM list");
                ResultSet rows = query.executeQuery()) {
            while (rows.next()) {
                all.put(database + "/" + rows.getInt(1), ListOp.elements(rows.getString(2)));
            }
        }
        return all;
    }

    /** Returns a list whose turn it is. */
    int any(RandomGenerator random) {
        long turn = (System.currentTimeMillis() - sinceMs) / TURN.toMillis();
        int first = (int) Math.min(turn * AT_A_TIME, count - AT_A_TIME);
        return 1 + Math.max(0, first) + random.nextInt(AT_A_TIME);
    }

    /** Returns a guarded list whose turn it is, by its number among the guarded ones, from 1. */
    int anyGuarded(RandomGenerator random) {
        long turn = Math.min((System.currentTimeMillis() - sinceMs) / TURN.toMillis(), count / AT_A_TIME - 1);
        return 1 + (int) turn * GUARDED_AT_A_TIME + random.nextInt(GUARDED_AT_A_TIME);
    }

    /** Returns the number of a guarded list among all lists. */
    int ofGuarded(int number) {
        return count + number;
    }

    /**
     * Appends by a plain read, and a write of everything that was read. Returns what was read. Without a lock,
     * concurrent appends would be lost.
     */
    static List<Long> appendToRead(Connection connection, int list, long element) throws SQLException {
        List<Long> seen;
        try (PreparedStatement query = connection.prepareStatement("SELECT elements FROM list WHERE id = ?")) {
            query.setInt(1, list);
            seen = one(query);
        }
        List<Long> all = new ArrayList<>(seen);
        all.add(element);
        try (PreparedStatement update = connection.prepareStatement("UPDATE list SET elements = ? WHERE id = ?")) {
            update.setString(1, ListOp.elementsText(all));
            update.setInt(2, list);
            update.executeUpdate();
        }
        return seen;
    }

    /** Appends, and returns the elements before that. The row stays locked until the transaction ends. */
    static List<Long> append(Connection connection, int list, long element) throws SQLException {
        try (PreparedStatement update = connection.prepareStatement(
                "UPDATE list SET elements = CASE elements WHEN '' THEN ? ELSE CONCAT(elements, ',', ?) END WHERE id = ?")) {
            update.setString(1, Long.toString(element));
            update.setString(2, Long.toString(element));
            update.setInt(3, list);
            if (update.executeUpdate() != 1) {
                throw new SQLException("list " + list + " is not there");
            }
        }
        List<Long> all = new ArrayList<>(read(connection, list));
        all.remove(all.size() - 1);
        return all;
    }

    /** Writes the value that is there already. */
    static void touch(Connection connection, int list) throws SQLException {
        try (PreparedStatement update =
                connection.prepareStatement("UPDATE list SET elements = elements WHERE id = ?")) {
            update.setInt(1, list);
            update.executeUpdate();
        }
    }

    /** Reads a list. The row stays locked until the transaction ends. */
    static List<Long> read(Connection connection, int list) throws SQLException {
        try (PreparedStatement query =
                connection.prepareStatement("SELECT elements FROM list WHERE id = ? FOR UPDATE")) {
            query.setInt(1, list);
            return one(query);
        }
    }

    private static List<Long> one(PreparedStatement statement) throws SQLException {
        try (ResultSet row = statement.executeQuery()) {
            if (!row.next()) {
                throw new SQLException("a list that is not there");
            }
            @Nullable String elements = row.getString(1);
            return ListOp.elements(Objects.requireNonNull(elements));
        }
    }
}
