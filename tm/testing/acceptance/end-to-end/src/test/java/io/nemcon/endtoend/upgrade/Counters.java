package io.nemcon.endtoend.upgrade;

import static io.nemcon.endtoend.upgrade.CommittingApplication.COMMIT;
import static io.nemcon.endtoend.upgrade.CommittingApplication.CONNECT;
import static io.nemcon.endtoend.upgrade.CommittingApplication.DONE;
import static io.nemcon.endtoend.upgrade.CommittingApplication.INSTALL_UNDO_LOG;
import static io.nemcon.endtoend.upgrade.CommittingApplication.UNDO;
import static io.nemcon.endtoend.upgrade.CommittingApplication.WRITE;
import static io.nemcon.fixtures.database.PostgresServer.SUPERUSER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.endtoend.NemconShell;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.fixtures.proxy.FaultProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;

/**
 * Two databases with a counter each, and the {@link CommittingApplication} that reaches them through a proxy. A test
 * interrupts one of its commits, and checks how another release finishes it.
 */
final class Counters implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final String name;
    private final PostgresServer server;
    private final List<String> options;
    private final FaultProxy proxy;
    private final DataSource first;
    private final DataSource second;
    private ChildProcess application;
    private int committed;

    /** @param options of the application */
    Counters(String name, PostgresServer server, List<String> options) throws IOException, SQLException {
        this.name = name;
        this.server = server;
        this.options = options;
        this.first = create(name + "_first");
        this.second = create(name + "_second");
        this.proxy = FaultProxy.start(server.port());
    }

    private DataSource create(String database) throws SQLException {
        PlainSql.execute(server.admin(), "CREATE DATABASE " + database);
        DataSource created = server.dataSource(SUPERUSER, database);
        PlainSql.execute(
                created, "CREATE TABLE counter (id INT PRIMARY KEY, value INT)", "INSERT INTO counter VALUES (1, 0)");
        return created;
    }

    /** Starts the application on the old release, which also installs the undo log, and has it commit once. */
    void startOld(JvmLaunch release, String nodes, Path folder) throws IOException {
        start("old-" + name, release, nodes, folder);
        if (hasUndoLog()) {
            step(INSTALL_UNDO_LOG);
        }
        step(CONNECT);
        commit();
    }

    /** Starts the application on this build. Its agent finds the databases as the old release has left them. */
    void startNew(String nodes, Path folder) throws IOException {
        proxy.unreachable(false);
        start("new-" + name, JvmLaunch.SMALL, nodes, folder);
        step(CONNECT);
    }

    private void start(String process, JvmLaunch release, String nodes, Path folder) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(nodes, name, url("_first"), url("_second")));
        arguments.addAll(options);
        application = ChildProcess.start(
                process, folder, release, CommittingApplication.class, arguments.toArray(String[]::new));
    }

    private String url(String suffix) {
        return "jdbc:postgresql://127.0.0.1:" + proxy.port() + "/" + name + suffix + "?user=" + SUPERUSER;
    }

    /** Commits a whole transaction, and waits until it is finished in both databases. */
    void commit() throws IOException {
        write();
        step(COMMIT);
        awaitCommit();
    }

    /** Commits until a decision is in the same database transaction as a counter, as in last resource commit. */
    void commitUntilADatabaseDecides() {
        await().atMost(TIMEOUT).ignoreException(SQLException.class).until(() -> {
            commit();
            return holdsDecision(first) || holdsDecision(second);
        });
    }

    private static boolean holdsDecision(DataSource database) throws SQLException {
        String table = PlainSql.text(
                database,
                "SELECT COALESCE(max(oid::regclass::text), '') FROM pg_class WHERE relname = 'nemcon_decision'");
        return !table.isEmpty()
                && PlainSql.number(database, "SELECT count(*) FROM counter c, " + table + " d WHERE c.xmin = d.xmin")
                        > 0;
    }

    /** Begins a transaction that counts up in both databases. */
    void write() throws IOException {
        step(WRITE);
    }

    /** Begins the commit, and waits until both branches have voted. The group must be paused. */
    void vote() {
        application.tell(COMMIT);
        awaitState(2, committed, hasUndoLog() ? committed + 1 : committed);
    }

    /** Begins the commit, and cuts the application off as soon as its last resource has committed. */
    void decideInDatabase() throws InterruptedException, SQLException {
        proxy.strikeAndIsolate("COMMIT PREPARED", 0, FaultProxy.Fault.CUT_BEFORE);
        application.tell(COMMIT);
        proxy.awaitStruck();
        assertThat(List.of(value(first), value(second))).containsExactlyInAnyOrder(committed, committed + 1);
    }

    void cutOffDatabases() {
        proxy.unreachable(true);
        proxy.cutAll();
    }

    /** Waits until the commit that {@link #vote} has begun returns. */
    void awaitAcknowledgement() throws IOException {
        application.awaitLine(DONE + COMMIT);
    }

    /** Returns the number of branches that are prepared, or whose undo log has no outcome yet. */
    int unfinishedBranches() throws SQLException {
        String prepared = "SELECT count(*) FROM pg_prepared_xacts WHERE database = current_database()";
        String undecided = "SELECT count(*) FROM nemcon.branch WHERE state IN ('V', 'U')";
        return PlainSql.number(first, prepared) + PlainSql.number(second, hasUndoLog() ? undecided : prepared);
    }

    /** Waits until the latest transaction is committed in both databases. */
    void awaitCommit() {
        committed++;
        awaitState(0, committed, committed);
    }

    /** Waits until the latest transaction is rolled back in both databases. */
    void awaitRollback() {
        awaitState(0, committed, committed);
    }

    private void awaitState(int unfinished, int firstValue, int secondValue) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(List.of(unfinishedBranches(), value(first), value(second)))
                        .as(() -> "unfinished branches and both counters; " + application.obituary())
                        .containsExactly(unfinished, firstValue, secondValue));
    }

    /** Takes the last step of an upgrade, as docs/operations/upgrading.md describes it. */
    void updateUndoLog() {
        if (hasUndoLog()) {
            NemconShell shell = new NemconShell("--url", url("_second"), "--user", SUPERUSER);
            shell.expect(0, "undo", "install", "--tables", "counter");
            shell.expect(0, "undo", "verify");
        }
    }

    void kill() {
        application.kill();
    }

    private boolean hasUndoLog() {
        return options.contains(UNDO);
    }

    private static int value(DataSource database) throws SQLException {
        return PlainSql.number(database, "SELECT value FROM counter");
    }

    private void step(String line) throws IOException {
        application.tell(line);
        application.awaitLine(DONE + line);
    }

    @Override
    public void close() throws IOException {
        if (application != null) {
            application.kill();
        }
        proxy.close();
    }
}
