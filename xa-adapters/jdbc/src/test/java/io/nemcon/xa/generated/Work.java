package io.nemcon.xa.generated;

import java.io.IOException;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.List;
import org.postgresql.PGConnection;

/** Carries out steps on a connection of the application, and records which writes were confirmed. */
record Work(Connection connection, Writes writes, Product product, Database database, Cutter cutter) {
    private static final String INSERT = "insert into item (id) values (?)";
    private static final String DUPLICATE = withId(INSERT, Schema.DUPLICATE_ID);
    private static final String BLOCKED = "update item set quantity = 1 where id = " + Schema.LOCKED_ID;
    private static final String READ = "select id from item where id = " + Schema.DUPLICATE_ID;

    void run(Step step) throws SQLException, IOException {
        switch (step) {
            case INSERT -> write(INSERT);
            case PREPARED_INSERT -> insertPrepared();
            case INSERT_AND_DELETE -> insertAndDelete();
            case BATCH -> insertBatch();
            case READ -> execute(READ);
            case IS_VALID -> connection.isValid(30);
            case COPY -> copy();
            case PROCEDURE -> write("call store_item(?)");
            case WRITING_FUNCTION -> write("select add_item(?)");
            case WRITING_VIEW -> write("select id from ticket where n = ?");
            case SAVEPOINT -> rollBackToSavepoint(false);
            case SESSION_SETTING ->
                execute(product.isPostgres() ? "set local client_min_messages = error" : "set @clerk = 1");
            case RESET_ALL -> execute("reset all");
            case DEALLOCATE_ALL -> execute("deallocate all");
            case SET_READ_ONLY -> setTransaction("read only");
            case SET_ISOLATION -> setTransaction("isolation level repeatable read");
            case JDBC_READ_ONLY -> connection.setReadOnly(true);
            case JDBC_ISOLATION -> connection.setTransactionIsolation(Connection.TRANSACTION_READ_UNCOMMITTED);
            case JDBC_NETWORK_TIMEOUT -> connection.setNetworkTimeout(Runnable::run, 123_000);
            case DUPLICATE_KEY -> insertDuplicate();
            case ERROR_IN_SAVEPOINT -> rollBackToSavepoint(true);
            case FAILING_BATCH -> batchAround(DUPLICATE);
            case LOCK_TIMEOUT -> waitForLock(false);
            case LOCK_TIMEOUT_IN_BATCH -> waitForLock(true);
            case FAILING_DEFERRED_TRIGGER -> write("insert into item (id, quantity) values (?, -1)");
            case COMMITTING_PROCEDURE -> execute("call commit_work()");
            case DISCARDING_PROCEDURE -> execute("call discard_work()");
            case KILL_SESSION -> killSession();
        }
    }

    private static String withId(String sql, int id) {
        return sql.replace("?", Integer.toString(id));
    }

    private void execute(String... statements) throws SQLException {
        for (String sql : statements) {
            cutter.expect(sql);
            try (Statement statement = connection.createStatement()) {
                statement.execute(sql);
            }
        }
    }

    private void write(String sql) throws SQLException {
        int id = writes.attempt();
        execute(withId(sql, id));
        writes.confirmWritten(id);
    }

    /** InnoDB keeps the setting for the next transaction, unless a statement begins this one. */
    private void setTransaction(String characteristic) throws SQLException {
        execute("set transaction " + characteristic);
        if (product.isInnoDb()) {
            execute(READ);
        }
    }

    /** Reads first, because nobody notices the end of a session in which no transaction has begun. */
    private void killSession() throws SQLException {
        execute(READ);
        database.kill(connection);
    }

    private void insertDuplicate() throws SQLException {
        try {
            execute(DUPLICATE);
        } catch (SQLException e) {
            if (!String.valueOf(e.getSQLState()).startsWith("23")) {
                throw e;
            }
        }
    }

    private void insertPrepared() throws SQLException {
        int id = writes.attempt();
        try (PreparedStatement insert = prepareInsert()) {
            insert.setInt(1, id);
            insert.executeUpdate();
            writes.confirmWritten(id);
        }
    }

    private void insertBatch() throws SQLException {
        List<Integer> ids = List.of(writes.attempt(), writes.attempt(), writes.attempt());
        try (PreparedStatement insert = prepareInsert()) {
            for (int id : ids) {
                insert.setInt(1, id);
                insert.addBatch();
            }
            insert.executeBatch();
            ids.forEach(writes::confirmWritten);
        }
    }

    private PreparedStatement prepareInsert() throws SQLException {
        cutter.expect("insert into item");
        return connection.prepareStatement(INSERT);
    }

    private void insertAndDelete() throws SQLException {
        int id = writes.attempt();
        execute(withId(INSERT, id), "delete from item where id = " + id);
        writes.confirmRemoved(id);
    }

    private void batchAround(String failing) throws SQLException {
        cutter.expect(failing);
        try (Statement batch = connection.createStatement()) {
            batch.addBatch(withId(INSERT, writes.attempt()));
            batch.addBatch(failing);
            batch.addBatch(withId(INSERT, writes.attempt()));
            batch.executeBatch();
        }
    }

    private void copy() throws SQLException, IOException {
        int id = writes.attempt();
        String sql = "copy item (id) from stdin";
        cutter.expect(sql);
        connection.unwrap(PGConnection.class).getCopyAPI().copyIn(sql, new StringReader(id + "\n"));
        writes.confirmWritten(id);
    }

    private void rollBackToSavepoint(boolean afterError) throws SQLException {
        Savepoint savepoint = connection.setSavepoint();
        int id = writes.attempt();
        execute(withId(INSERT, id));
        if (afterError) {
            insertDuplicate();
        }
        connection.rollback(savepoint);
        writes.confirmRemoved(id);
    }

    /** The InnoDB servers roll back the whole transaction at the timeout. */
    private void waitForLock(boolean inBatch) throws SQLException {
        execute(product.isPostgres() ? "set local lock_timeout = 50" : "set innodb_lock_wait_timeout = 1");
        try {
            database.lockRow();
            if (inBatch) {
                batchAround(BLOCKED);
            } else {
                execute(BLOCKED);
            }
        } finally {
            database.unlockRow();
        }
    }
}
