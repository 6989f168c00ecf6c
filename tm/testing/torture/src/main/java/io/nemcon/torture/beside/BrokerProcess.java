package io.nemcon.torture.beside;

import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.fixtures.process.ParentPipe;
import io.nemcon.harness.database.BankDatabase;
import io.nemcon.torture.point.ControlProtocol;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.apache.activemq.artemis.core.config.Configuration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.jms.client.ActiveMQXAConnectionFactory;

/** ActiveMQ Artemis in a process of its own, with its journal on disk. It can be killed and started again. */
public final class BrokerProcess implements ExtraParticipant {

    /** The queue to which {@link OrderApp} sends orders. */
    public static final String QUEUE = "orders";

    private final String url;
    private final RestartableProcess process;

    private BrokerProcess(String url, RestartableProcess process) {
        this.url = url;
        this.process = process;
    }

    /** Starts the broker, and waits until it is ready. */
    public static BrokerProcess start(Path folder) throws IOException, InterruptedException {
        BrokerProcess broker = launch(folder);
        broker.process.awaitReady();
        return broker;
    }

    /** Starts the broker, without waiting until it is ready. */
    static BrokerProcess launch(Path folder) throws IOException {
        String url = "tcp://" + FreePorts.address();
        return new BrokerProcess(
                url,
                new RestartableProcess(incarnation -> ChildProcess.start(
                        "broker",
                        folder,
                        // Otherwise Netty cannot free the buffers with which a restarted broker has read its journal.
                        JvmLaunch.SMALL.with("--sun-misc-unsafe-memory-access=allow"),
                        BrokerProcess.class,
                        url,
                        folder.resolve("broker").toString())));
    }

    /**
     * @param arguments the URL to listen on, and the broker's data folder
     */
    public static void main(String[] arguments) throws Exception {
        Configuration configuration = new ConfigurationImpl()
                .setSecurityEnabled(false)
                .setJMXManagementEnabled(false)
                .setJournalType(JournalType.NIO)
                .setJournalFileSize(1 << 20)
                .addAcceptorConfiguration("tcp", arguments[0]);
        configuration.setBrokerInstance(Path.of(arguments[1]).toFile());
        EmbeddedActiveMQ server = new EmbeddedActiveMQ();
        server.setConfiguration(configuration);
        server.start();
        ParentPipe.listen(line -> {}, () -> Runtime.getRuntime().halt(1));
        ParentPipe.say(ControlProtocol.READY);
        Thread.currentThread().join();
    }

    public String url() {
        return url;
    }

    @Override
    public String address() {
        return url;
    }

    @Override
    public RestartableProcess process() {
        return process;
    }

    /** Sends SIGKILL. */
    public void kill() {
        process.kill();
    }

    /** Kills the broker, starts it again, and waits until it is ready. */
    public void restart() throws IOException, InterruptedException {
        process.kill();
        process.startIfDead();
        process.awaitReady();
    }

    /** Returns the texts of all messages in the queue, without consuming them. */
    public List<String> browseMessages() throws JMSException {
        List<String> texts = new ArrayList<>();
        try (ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(url);
                Connection connection = factory.createConnection();
                Session session = connection.createSession();
                QueueBrowser browser = session.createBrowser(session.createQueue(QUEUE))) {
            connection.start();
            for (Object message : Collections.list(browser.getEnumeration())) {
                texts.add(((Message) message).getBody(String.class));
            }
        }
        return texts;
    }

    public int countPreparedBranches() throws JMSException, XAException {
        try (ActiveMQXAConnectionFactory factory = new ActiveMQXAConnectionFactory(url);
                XAConnection connection = factory.createXAConnection();
                XASession session = connection.createXASession()) {
            return session.getXAResource().recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN).length;
        }
    }

    @Override
    public int countPending() throws JMSException, XAException {
        return countPreparedBranches();
    }

    /** Each order is either a queued message, or a row that was inserted when the message was consumed. */
    @Override
    public Map<String, List<Integer>> orderNumbersByLocation(BankDatabase first, BankDatabase second)
            throws JMSException, SQLException {
        List<Integer> numbers = new ArrayList<>(OrderTables.readOrderNumbers(first.plain(), OrderApp.SHIPPED_TABLE));
        browseMessages().forEach(text -> numbers.add(Integer.valueOf(text)));
        return Map.of("sent or received", numbers);
    }

    @Override
    public void close() {
        process.close();
    }
}
