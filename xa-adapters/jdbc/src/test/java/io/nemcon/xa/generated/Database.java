package io.nemcon.xa.generated;

import io.nemcon.xa.undo.Undo;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;

/** A database as the test sees it, over one connection that goes through neither Nemcon nor the proxy. */
final class Database implements AutoCloseable {
    final String name;
    final String url;
    final int port;
    private final Product product;
    private final Connection connection;
    private boolean hasUndoLog;

    Database(Product product, String name, String url, int port) throws SQLException {
        this.product = product;
        this.name = name;
        this.url = url;
        this.port = port;
        connection = DriverManager.getConnection(url);
    }

    void installUndoLog() throws SQLException {
        Undo.in(url, new Properties()).install("item");
        hasUndoLog = true;
    }

    void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Returns the ids of the committed rows. */
    Set<Integer> ids() throws SQLException {
        return numbers("select id from item");
    }

    private Set<Integer> numbers(String query) throws SQLException {
        Set<Integer> numbers = new TreeSet<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                numbers.add(rows.getInt(1));
            }
        }
        return numbers;
    }

    /** Returns whether no row is uncommitted, prepared or undecided. May also fail on the lock of such a row. */
    boolean isSettled() throws SQLException {
        String holders = switch (product) {
            case POSTGRESQL ->
                "select 1 from pg_locks join pg_database d on d.oid = database"
                        + " where datname = current_database() and relation = 'item'::regclass";
            case MYSQL, MARIADB -> "select 1 from item where quantity = -2 for update nowait";
            case H2, UNKNOWN ->
                "select 1 from information_schema.sessions where contains_uncommitted"
                        + " union select 1 from information_schema.in_doubt";
            case FIREBIRD -> "select 1 from rdb$transactions where rdb$transaction_state = 1";
            case DERBY -> "select 1 from syscs_diag.lock_table where tablename = 'ITEM'";
        };
        String decided = "select id from " + (product.isInnoDb() ? "nemcon_settled_item" : "nemcon_settled.item");
        return numbers(holders).isEmpty() && (!hasUndoLog || numbers(decided).equals(ids()));
    }

    /** Ends the session behind a connection of the application, as an administrator would. */
    void kill(Connection victim) throws SQLException {
        String function =
                product.isPostgres() ? "pg_backend_pid()" : product.isInnoDb() ? "connection_id()" : "session_id()";
        try (Statement statement = victim.createStatement();
                ResultSet row = statement.executeQuery("select " + function)) {
            row.next();
            long id = row.getLong(1);
            execute(
                    product.isPostgres()
                            ? "select pg_terminate_backend(" + id + ", 30000)"
                            : product.isInnoDb() ? "kill " + id : "call abort_session(" + id + ")");
        }
    }

    void lockRow() throws SQLException {
        execute("begin");
        execute("select id from item where id = " + Schema.LOCKED_ID + " for update");
    }

    void unlockRow() throws SQLException {
        execute("rollback");
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
