package io.nemcon.harness.database;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The common part of the servers that this process starts: their pool for queries, and their undo log. Thread-safe. */
abstract class StartedServer implements BankServer {

    private static final int OWN_CONNECTIONS = 3;

    private final BankDatabase bank;
    private final String undoTable;
    private volatile @Nullable UndoTables undo;

    /**
     * @param pool settings of the pool for the run's own queries: some run every few milliseconds, and a connection
     *     costs a process
     * @param undoTable name of the undo log's table of branches
     */
    StartedServer(String name, HikariConfig pool, String undoTable) {
        pool.setPoolName("demo-" + name);
        pool.setMinimumIdle(0); // or the pool retries ever more slowly while the server is down
        pool.setMaximumPoolSize(OWN_CONNECTIONS);
        this.bank = new BankDatabase(name, new HikariDataSource(pool));
        this.undoTable = undoTable;
    }

    /** Makes sure that the server forces writes to disk, and ends it if not. */
    final void requireDurable() throws IOException {
        try {
            checkDurable();
        } catch (IOException | SQLException e) {
            close();
            throw new IOException(e.getMessage(), e);
        }
    }

    abstract void checkDurable() throws IOException, SQLException;

    /** Returns the names of branches that the database has prepared by itself. */
    abstract List<String> preparedByItself() throws SQLException;

    /** Returns the URL of a database at this port, by which an app's connections can be told apart. */
    abstract String url(String app, int port);

    abstract String user();

    @Override
    public final BankDatabase bank() {
        return bank;
    }

    /** Drops the pooled connections, which a restart has broken. */
    final void evictConnections() {
        ((HikariDataSource) bank.plain()).getHikariPoolMXBean().softEvictConnections();
    }

    /** Takes over the mode of the server that this one is a copy of. */
    final void useModeOf(StartedServer original) {
        undo = original.undo == null ? null : new UndoTables(bank, undoTable);
    }

    @Override
    public final BankLogin login(String app, int port) {
        BankLogin login = new BankLogin(bank.name(), url(app, port), user(), "");
        return undo == null ? login : login.inUndoMode();
    }

    @Override
    public final void useUndoLog(String... tables) throws SQLException {
        UndoTables there = new UndoTables(bank, undoTable);
        there.install(tables);
        undo = there;
    }

    @Override
    public final List<String> prepared() throws SQLException {
        UndoTables there = undo;
        List<String> prepared = new ArrayList<>(there == null ? List.of() : there.undecided());
        prepared.addAll(preparedByItself());
        return prepared;
    }

    @Override
    public void close() {
        closePool();
    }

    final void closePool() {
        ((HikariDataSource) bank.plain()).close();
    }
}
