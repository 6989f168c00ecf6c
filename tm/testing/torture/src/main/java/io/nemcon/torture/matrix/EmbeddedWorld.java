package io.nemcon.torture.matrix;

import io.nemcon.client.DecidedBy;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.fixtures.process.RecordFile;
import io.nemcon.harness.ObservedOutcome;
import io.nemcon.harness.database.BankDatabase;
import io.nemcon.harness.database.BankDatabases;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.torture.ledger.Backlog;
import io.nemcon.torture.ledger.LedgerProbe;
import io.nemcon.torture.point.PointApp;
import io.nemcon.torture.point.PointConfig;
import io.nemcon.torture.point.WorkKind;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Two databases and one app, whose incarnations all open the same embedded ledger. Used by one thread. */
final class EmbeddedWorld implements JudgedWorld, AutoCloseable {

    private final BankDatabases databases;
    private final Path folder;
    private final JvmLaunch launch;
    private final Book book = new Book();
    private final Orderer orders = new Orderer();
    private final MatrixProcess app;
    private DecidedBy decidedBy;

    /**
     * Starts the app, without waiting until it is ready.
     *
     * @param launch of a JVM with {@link CrashPoints}
     */
    EmbeddedWorld(BankDatabases databases, Path folder, JvmLaunch launch, DecidedBy decidedBy) throws IOException {
        this.databases = databases;
        this.folder = folder;
        this.launch = launch;
        this.decidedBy = decidedBy;
        this.app = new MatrixProcess("app", this::start, book::hear);
    }

    private ChildProcess start(String incarnation, List<String> armed) throws IOException {
        List<BankLogin> logins = databases.logins(incarnation);
        PointConfig config = new PointConfig(
                incarnation,
                /* endpoints= */ "",
                folder.resolve("ledger"),
                logins.get(0),
                logins.get(1),
                /* hasAgent= */ true,
                /* joins= */ false,
                /* joinsAt= */ 0,
                decidedBy,
                folder.resolve("redo"));
        Path file = folder.resolve(incarnation + ".properties");
        RecordFile.write(file, config);
        List<String> arguments = new ArrayList<>(List.of(file.toString()));
        arguments.addAll(armed);
        return ChildProcess.start(incarnation, folder.resolve("app.log"), launch, PointApp.class.getName(), arguments);
    }

    /** Restarts the app if somebody else is to decide its transactions. */
    void decideBy(DecidedBy who) throws IOException {
        if (who != decidedBy) {
            decidedBy = who;
            app.start();
        }
    }

    MatrixProcess app() {
        return app;
    }

    /** Orders a transaction, and returns the order's id. */
    String order(WorkKind kind) {
        return orders.order(app, kind);
    }

    /** See {@link Orderer#orderUntilCommitted}. */
    @Nullable
    ObservedOutcome orderUntilCommitted(WorkKind kind, long timeoutMs) throws InterruptedException {
        return orders.orderUntilCommitted(app, kind, book, timeoutMs);
    }

    @Override
    public Book book() {
        return book;
    }

    @Override
    public List<BankDatabase> banks() {
        return databases.both();
    }

    @Override
    public long money() throws SQLException {
        return databases.money();
    }

    @Override
    public int prepared() throws SQLException {
        return databases.prepared();
    }

    @Override
    public Optional<Backlog> ledger() throws IOException, InterruptedException {
        return LedgerProbe.ask(app.child().process(), folder).map(LedgerProbe.Report::backlog);
    }

    @Override
    public boolean lives(MatrixTransaction entry) {
        return app.isAlive() && app.child().process().name().equals(entry.process());
    }

    @Override
    public List<String> obituaries() {
        ChildProcess process = app.child().process();
        return process.endedByItself() ? List.of(process.obituary()) : List.of();
    }

    @Override
    public void close() {
        app.close();
    }
}
