package io.nemcon.xa.conformance;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Witness;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.FakeRegistrar;
import io.nemcon.xa.testkit.FakeTransactions;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.testkit.TestDerby;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A JVM of its own that takes ten from account 1 and prepares that, takes ten from account 2 and does not, tells so,
 * and waits to be killed.
 */
final class DoomedProcess {

    private static final String DONE = "prepared ";

    private final ChildProcess process;
    private final BranchId prepared;
    private final Witness witness;

    private DoomedProcess(ChildProcess process, BranchId prepared, Witness witness) {
        this.process = process;
        this.prepared = prepared;
        this.witness = witness;
    }

    static DoomedProcess start(ConformanceDatabase database) throws IOException, SQLException {
        database.install();
        List<String> arguments = new ArrayList<>(List.of(
                database.properties().isEmpty() ? database.url() : "", // or the driver's class has no such thing
                orEmpty(database.user()),
                orEmpty(database.password()),
                database.mode().label()));
        database.properties().forEach((key, value) -> arguments.add(key + "=" + value));
        JvmLaunch launch = JvmLaunch.SMALL.with("-D" + TestDerby.LOG + "=" + TestDerby.log());
        Path log = Files.createTempFile(Path.of("target"), "doomed-", ".log");
        ChildProcess process = ChildProcess.start("doomed", log, launch, DoomedProcess.class.getName(), arguments);
        String[] words = process.awaitRestOfLine(DONE).split(" ", -1);
        return new DoomedProcess(process, Objects.requireNonNull(BranchId.parse(words[0])), new Witness(words[1]));
    }

    private static String orEmpty(@Nullable String text) {
        return text == null ? "" : text;
    }

    BranchId prepared() {
        return prepared;
    }

    Witness witness() {
        return witness;
    }

    /** As SIGKILL does. */
    void kill() throws InterruptedException {
        process.kill();
    }

    public static void main(String[] args) throws SQLException, InterruptedException {
        FakeTransactions transactions = new FakeTransactions();
        NemconDataSourceBuilder builder = NemconDataSource.builder(transactions, new FakeRegistrar(), "orders");
        for (String property : List.of(args).subList(4, args.length)) {
            builder.property(property.split("=", 2)[0], property.split("=", 2)[1]);
        }
        NemconDataSource orders = builder.url(args[0])
                .user(args[1].isEmpty() ? null : args[1])
                .password(args[1].isEmpty() ? null : args[2])
                .property(Mode.PROPERTY, args[3])
                .examine(false)
                .build();
        transactions.begin();
        take(orders, 2);
        transactions.suspend();
        Transaction transaction = transactions.begin();
        take(orders, 1);
        transactions.suspend();
        Witness witness = transaction.branch("orders").prepare().witness();
        System.out.println(DONE + transaction.id("orders") + " " + witness.evidence());
        Thread.sleep(Long.MAX_VALUE);
    }

    private static void take(NemconDataSource source, int account) throws SQLException {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("update account set balance = balance - 10 where id = " + account);
        }
    }
}
