package io.nemcon.jms;

import io.nemcon.core.id.ResourceName;
import io.nemcon.jms.internal.RunMarkers;
import jakarta.jms.JMSException;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.transaction.xa.XAException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Knows a {@linkplain RunMarkers marker} of the broker to which one connection leads. It is read in the background, because
 * a broker may block senders, and over another connection, because a browser needs one that is started. A marker of an
 * earlier run does no harm: it only proves nothing. Thread-safe.
 */
final class BrokerRun {

    private static final Logger LOG = LoggerFactory.getLogger(BrokerRun.class);

    /** Matches no marker. */
    private static final String UNKNOWN = "-";

    private static final long READ_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Long, because each attempt may leave an error in the broker's log. */
    private static final long RETRY_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(10);

    private static final long FIRST_WAIT_SECONDS = 2;

    interface Connector {
        XAConnection connect() throws JMSException;
    }

    private final ResourceName name;
    private final XAConnection used;
    private final Connector connector;
    private final AtomicBoolean reading = new AtomicBoolean();
    private final CompletableFuture<Boolean> first = new CompletableFuture<>();
    private volatile long dueNanos = System.nanoTime();
    private volatile String run = UNKNOWN;
    private volatile boolean closed;

    BrokerRun(ResourceName name, XAConnection used, Connector connector) {
        this.name = name;
        this.used = used;
        this.connector = connector;
    }

    /** Returns the last marker that was read, and has it read again now and then. Waits a moment for the first one. */
    String current() {
        if (System.nanoTime() - dueNanos >= 0 && reading.compareAndSet(false, true)) {
            Thread.ofPlatform().name("nemcon-broker-" + name).daemon().start(this::refresh);
        }
        first.completeOnTimeout(true, FIRST_WAIT_SECONDS, TimeUnit.SECONDS).join();
        return run;
    }

    private void refresh() {
        long intervalNanos = READ_INTERVAL_NANOS;
        try {
            run = read();
        } catch (JMSException | XAException | RuntimeException failed) {
            boolean neverWorked = run.equals(UNKNOWN) && !closed;
            intervalNanos = neverWorked ? RETRY_INTERVAL_NANOS : READ_INTERVAL_NANOS;
            LOG.atLevel(neverWorked ? Level.INFO : Level.DEBUG)
                    .log(
                            "resource {}: if this application is killed while it commits, an operator may have to check its"
                                    + " messages, because it can't keep a message in the queue {}: {}. Create that queue,"
                                    + " and let applications and agents send to it and browse it",
                            name,
                            RunMarkers.QUEUE,
                            failed.toString());
        } finally {
            dueNanos = System.nanoTime() + intervalNanos;
            reading.set(false);
            first.complete(true);
        }
    }

    private String read() throws JMSException, XAException {
        try (XAConnection own = connector.connect();
                XASession session = own.createXASession();
                XASession ofApplication = used.createXASession()) {
            if (!session.getXAResource().isSameRM(ofApplication.getXAResource())) {
                throw new JMSException("its connections lead to different brokers");
            }
            own.start();
            List<String> runs = RunMarkers.read(session);
            if (runs.isEmpty()) {
                RunMarkers.add(session);
                runs = RunMarkers.read(session);
            }
            return runs.stream().findFirst().orElseThrow(() -> new JMSException("the message has not stayed there"));
        }
    }

    void onClose() {
        closed = true;
    }
}
