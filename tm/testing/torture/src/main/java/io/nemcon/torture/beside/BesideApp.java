package io.nemcon.torture.beside;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.fixtures.process.ChildMain;
import io.nemcon.fixtures.process.ParentPipe;
import io.nemcon.harness.ObservedOutcome;
import io.nemcon.harness.TransactionCalls;
import io.nemcon.torture.point.Parent;
import io.nemcon.xa.NemconDataSource;
import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An application that writes an order's number into its database and, in the same transaction, has it done beside that,
 * each time it is told {@code order NUMBER}. Told {@code ship}, it receives a message and writes a row. It answers
 * {@code told OUTCOME}. It can be armed, see {@link Parent}.
 */
public final class BesideApp {

    public static final String ORDER = "order";
    public static final String SHIP = "ship";
    public static final String TOLD = "told";

    /** Tables that both databases have. */
    static final String ORDERED = "ordered";

    static final String SHIPPED = "shipped";

    private static final Duration SESSION_TTL = Duration.ofSeconds(3);
    private static final Duration TRANSACTION_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration CONNECTION_TIMEOUT = Duration.ofSeconds(5);
    private static final Logger LOG = LoggerFactory.getLogger(BesideApp.class);

    private final Nemcon nemcon;
    private final DataSource first;
    private final BesideWork beside;

    private BesideApp(Nemcon nemcon, DataSource first, BesideWork beside) {
        this.nemcon = nemcon;
        this.first = first;
        this.beside = beside;
    }

    /** @param arguments the file of the {@link BesideConfig} */
    public static void main(String[] arguments) {
        ChildMain.run(arguments, BesideConfig.class, BesideApp::run);
    }

    private static void run(BesideConfig config) throws Exception {
        NemconConfig client = NemconConfig.group(config.nodes())
                .name(config.name())
                .sessionTtl(SESSION_TTL)
                .transactionTimeout(TRANSACTION_TIMEOUT)
                .decidedBy(config.decidedBy());
        try (Nemcon nemcon = Nemcon.open(client);
                NemconDataSource first = config.first()
                        .dataSource(nemcon)
                        .connectionTimeout(CONNECTION_TIMEOUT)
                        .examine(false)
                        .build();
                BesideWork beside = BesideWork.open(config, nemcon, first)) {
            BesideApp app = new BesideApp(nemcon, first, beside);
            ParentPipe.listen(app::hear, () -> Runtime.getRuntime().halt(1));
            ParentPipe.say(Parent.READY);
            Thread.currentThread().join(); // until it is killed, or its parent is gone
        }
    }

    private void hear(String line) {
        if (!StandStill.hear(line)) {
            Parent.hear(line, order -> new Thread(() -> carryOut(order.split(" ")), "transaction").start());
        }
    }

    private void carryOut(String[] words) {
        UserTransaction transaction = nemcon.userTransaction();
        ObservedOutcome told;
        try {
            transaction.begin();
            told = (worked(words) ? TransactionCalls.commit(transaction) : TransactionCalls.rollback(transaction))
                    .told();
        } catch (Exception notBegun) { // the group may be out of reach
            LOG.warn("no transaction could be begun", notBegun);
            told = ObservedOutcome.ROLLED_BACK;
        }
        ParentPipe.say(TOLD + " " + told);
    }

    private boolean worked(String[] words) {
        try {
            if (words[0].equals(SHIP)) {
                insert(first, SHIPPED, beside.receive());
            } else {
                insert(first, ORDERED, words[1]);
                beside.order(words[1]);
            }
            return true;
        } catch (Exception refused) { // whatever it is, the transaction is given up
            LOG.warn("the transaction is given up", refused);
            return false;
        }
    }

    static void insert(DataSource database, String table, String number) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("INSERT INTO " + table + " VALUES (" + number + ")");
        }
    }
}
