package io.nemcon.torture.point;

import io.nemcon.agent.ParticipantAgent;
import io.nemcon.agent.XaRecoverableResource;
import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.NamedXa;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.xa.NemconDataSource;
import jakarta.jms.JMSException;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import javax.transaction.xa.XAResource;
import org.apache.activemq.artemis.jms.client.ActiveMQXAConnectionFactory;

/**
 * An app that writes to a database and sends a message in one transaction, each time it is told {@code send}, and has
 * the agents of both. It can be armed, see {@link Parent}.
 */
public final class QueueingApp {

    public static final String SEND = "send";
    public static final String SENT = "sent";
    public static final String QUEUE = "orders-queue";

    private static final int ARMED_FROM = 4;

    private final Nemcon nemcon;
    private final NemconDataSource database;
    private final ActiveMQXAConnectionFactory broker;

    private QueueingApp(Nemcon nemcon, NemconDataSource database, ActiveMQXAConnectionFactory broker) {
        this.nemcon = nemcon;
        this.database = database;
        this.broker = broker;
    }

    /**
     * @param arguments name, endpoints, the broker's URL, {@code NAME=URL} of the database, and what is armed from the
     * start on
     */
    public static void main(String[] arguments) throws SQLException, InterruptedException {
        Parent.armAll(Arrays.asList(arguments).subList(ARMED_FROM, arguments.length));
        // The broker is to be prepared when the group decides.
        Nemcon nemcon =
                Nemcon.open(NemconConfig.group(arguments[1]).name(arguments[0]).decidedBy(DecidedBy.GROUP));
        ActiveMQXAConnectionFactory broker = new ActiveMQXAConnectionFactory(arguments[2]);
        ParticipantAgent.of(nemcon).register(new XaRecoverableResource(QUEUE, () -> new BrokerSession(broker)));
        String[] address = arguments[3].split("=", 2);
        NemconDataSource database = NemconDataSource.builder(nemcon, address[0])
                .url(address[1])
                .user(DatabaseKind.POSTGRESQL_USER)
                .build();
        QueueingApp app = new QueueingApp(nemcon, database, broker);
        Parent.listen(line -> new Thread(app::send).start());
        Parent.say(Parent.READY);
        Thread.currentThread().join(); // until the parent is gone
    }

    private void send() {
        try (XAConnection connection = broker.createXAConnection();
                XASession session = connection.createXASession()) {
            nemcon.transactionManager().begin();
            nemcon.transactionManager().getTransaction().enlistResource(new NamedXa(QUEUE, session.getXAResource()));
            session.createProducer(session.createQueue(QUEUE)).send(session.createTextMessage("an order"));
            try (Connection orders = database.getConnection();
                    Statement update = orders.createStatement()) {
                update.executeUpdate("UPDATE account SET balance = balance + 1 WHERE id = 1");
            }
            nemcon.transactionManager().commit();
            Parent.say(SENT);
        } catch (Exception failed) {
            Parent.say(SENT + " not: " + failed);
        }
    }

    /** What an agent holds of the broker. */
    private static final class BrokerSession implements XaRecoverableResource.XaSession {

        private final XAConnection connection;
        private final XASession session;

        private BrokerSession(ActiveMQXAConnectionFactory broker) throws SQLException {
            try {
                connection = broker.createXAConnection();
                session = connection.createXASession();
            } catch (JMSException notThere) {
                throw new SQLException(notThere);
            }
        }

        @Override
        public XAResource resource() {
            return session.getXAResource();
        }

        @Override
        public void close() throws SQLException {
            try {
                connection.close();
            } catch (JMSException broken) {
                throw new SQLException(broken);
            }
        }
    }
}
