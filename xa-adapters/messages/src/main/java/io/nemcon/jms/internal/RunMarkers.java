package io.nemcon.jms.internal;

import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.QueueBrowser;
import jakarta.jms.XASession;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/**
 * Tells one run of a broker from the next, by a message that is not persistent and that nobody receives. As long as it is
 * in its queue, the broker has not restarted, and so has lost no prepared branch. A connection that stays open would prove
 * nothing, because some clients reconnect unseen.
 */
public final class RunMarkers {

    public static final String QUEUE = "nemcon.run";

    private static final String PROPERTY = "nemconRun";

    /** Processes that find none at the same time add one each. */
    private static final int MARKERS_MAX = 100;

    private RunMarkers() {}

    /** @param session in no transaction, and of a connection that is started */
    public static List<String> read(XASession session) throws JMSException, XAException {
        List<String> runs = new ArrayList<>();
        inTransaction(session, () -> {
            try (QueueBrowser browser = session.createBrowser(session.createQueue(QUEUE))) {
                Enumeration<?> messages = browser.getEnumeration();
                for (int left = MARKERS_MAX; left > 0 && messages.hasMoreElements(); left--) {
                    if (messages.nextElement() instanceof Message marker && marker.propertyExists(PROPERTY)) {
                        runs.add(marker.getStringProperty(PROPERTY));
                    }
                }
            }
        });
        return runs;
    }

    /** @param session in no transaction */
    public static void add(XASession session) throws JMSException, XAException {
        Message marker = session.createMessage();
        marker.setStringProperty(
                PROPERTY, HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong()));
        try (MessageProducer producer = session.createProducer(session.createQueue(QUEUE))) {
            producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
            inTransaction(session, () -> producer.send(marker));
        }
    }

    private interface Work {
        void run() throws JMSException;
    }

    /** An XA session of ActiveMQ Classic refuses all work outside of a branch. This one is never prepared. */
    private static void inTransaction(XASession session, Work work) throws JMSException, XAException {
        XAResource resource = session.getXAResource();
        Xid xid = new OwnXid(UUID.randomUUID());
        resource.start(xid, XAResource.TMNOFLAGS);
        try {
            work.run();
        } catch (JMSException | RuntimeException failure) {
            try {
                resource.end(xid, XAResource.TMSUCCESS);
                resource.rollback(xid);
            } catch (XAException broken) {
                failure.addSuppressed(broken);
            }
            throw failure;
        }
        resource.end(xid, XAResource.TMSUCCESS);
        resource.commit(xid, true);
    }

    private record OwnXid(UUID id) implements Xid {

        @Override
        public int getFormatId() {
            return 1;
        }

        @Override
        public byte[] getGlobalTransactionId() {
            return id.toString().getBytes(StandardCharsets.US_ASCII);
        }

        @Override
        public byte[] getBranchQualifier() {
            return new byte[] {1};
        }
    }
}
