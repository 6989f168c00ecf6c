package io.nemcon.torture.beside;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.fixtures.process.ChildMain;
import io.nemcon.fixtures.process.ParentPipe;
import io.nemcon.harness.ObservedOutcome;
import io.nemcon.harness.TransactionCalls;
import io.nemcon.torture.point.ControlProtocol;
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
 * A test application whose transactions span a database and one extra participant. On the command {@code order NUMBER}
 * it writes the order number to both. On {@code ship} it receives a message and inserts a row. It responds with {@code
 * told OUTCOME}. Its crash points are armed through {@link ControlProtocol}.
 */
public final class OrderApp {

    public static final String ORDER_COMMAND = "order";
    public static final String SHIP_COMMAND = "ship";
    public static final String OUTCOME_PREFIX = "told";

    /** The table of order numbers. Every database has this table and {@link #SHIPPED_TABLE}. */
    static final String ORDERED_TABLE = "ordered";

    static final String SHIPPED_TABLE = "shipped";

    private static final Duration SESSION_TTL = Duration.ofSeconds(3);
    private static final Duration TRANSACTION_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration CONNECTION_TIMEOUT = Duration.ofSeconds(5);
    private static final Logger LOG = LoggerFactory.getLogger(OrderApp.class);

    private final Nemcon nemcon;
    private final DataSource firstDatabase;
    private final ParticipantWork participantWork;

    private OrderApp(Nemcon nemcon, DataSource firstDatabase, ParticipantWork participantWork) {
        this.nemcon = nemcon;
        this.firstDatabase = firstDatabase;
        this.participantWork = participantWork;
    }

    /**
     * @param arguments the path of the file with the {@link OrderAppConfig}
     */
    public static void main(String[] arguments) {
        ChildMain.run(arguments, OrderAppConfig.class, OrderApp::run);
    }

    private static void run(OrderAppConfig config) throws Exception {
        NemconConfig client = NemconConfig.group(config.nodeAddresses())
                .name(config.name())
                // The peers join by the bare context, so that faults hit the join that the group logs.
                .acceptedRisks("unnumbered-call", "unconfirmed-call")
                .sessionTtl(SESSION_TTL)
                .transactionTimeout(TRANSACTION_TIMEOUT)
                .decidedBy(config.decidedBy());
        try (Nemcon nemcon = Nemcon.open(client);
                NemconDataSource firstDatabase = config.firstDatabase()
                        .dataSource(nemcon)
                        .connectionTimeout(CONNECTION_TIMEOUT)
                        .examine(false)
                        .build();
                ParticipantWork participantWork = ParticipantWork.open(config, nemcon, firstDatabase)) {
            OrderApp app = new OrderApp(nemcon, firstDatabase, participantWork);
            ParentPipe.listen(app::onCommand, () -> Runtime.getRuntime().halt(1));
            ParentPipe.say(ControlProtocol.READY);
            Thread.currentThread().join(); // Runs until it is killed or its parent process exits.
        }
    }

    private void onCommand(String line) {
        if (!ArmedDeliveryPoint.handleCommand(line)) {
            ControlProtocol.handleCommand(
                    line, command -> new Thread(() -> runTransaction(command.split(" ")), "transaction").start());
        }
    }

    private void runTransaction(String[] tokens) {
        UserTransaction transaction = nemcon.userTransaction();
        ObservedOutcome outcome;
        try {
            transaction.begin();
            outcome = (tryWork(tokens) ? TransactionCalls.commit(transaction) : TransactionCalls.rollback(transaction))
                    .told();
        } catch (Exception notBegun) { // The coordinator may be unreachable.
            LOG.warn("no transaction could be begun", notBegun);
            outcome = ObservedOutcome.ROLLED_BACK;
        }
        ParentPipe.say(OUTCOME_PREFIX + " " + outcome);
    }

    private boolean tryWork(String[] tokens) {
        try {
            if (tokens[0].equals(SHIP_COMMAND)) {
                insertOrderNumber(firstDatabase, SHIPPED_TABLE, participantWork.receiveOrder());
            } else {
                insertOrderNumber(firstDatabase, ORDERED_TABLE, tokens[1]);
                participantWork.submitOrder(tokens[1]);
            }
            return true;
        } catch (Exception refused) { // Any failure rolls the transaction back.
            LOG.warn("the transaction is given up", refused);
            return false;
        }
    }

    static void insertOrderNumber(DataSource database, String table, String number) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("INSERT INTO " + table + " VALUES (" + number + ")");
        }
    }
}
