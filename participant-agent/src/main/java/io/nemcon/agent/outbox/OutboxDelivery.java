package io.nemcon.agent.outbox;

import io.nemcon.agent.outbox.WaitingMessages.Selection;
import io.nemcon.client.Nemcon;
import io.nemcon.client.outbox.internal.OutboxTable;
import io.nemcon.core.id.ForeignText;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.text.Durations;
import io.nemcon.node.health.OutboxRules;
import io.nemcon.node.host.Host;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers the messages of one database's outbox. Start one in several processes, so that another goes on when one
 * dies: the group elects who delivers. Close it before the data source. Thread-safe.
 *
 * <pre>{@code
 * OutboxDelivery delivery = OutboxDelivery.start(nemcon, "orders", orders, KafkaTarget.of("kafka1:9092"));
 * }</pre>
 */
public final class OutboxDelivery implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OutboxDelivery.class);

    /** Number of waiting messages from which on the outbox is unhealthy. */
    public static final long WAITING_WARNING = 10_000;

    /** Pause between two looks at an empty table. */
    private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** Pause before the next look for the table, which the first message creates. */
    private static final long UNUSED_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long FAILED_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * Time after which no further message of a batch is sent, so that the rows of those that have arrived are removed:
     * if this process dies before that, all of them are delivered again.
     */
    private static final long BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long COUNT_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long TOLD_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Time for messages that are on their way to arrive, before the thread stops waiting for them. */
    private static final long CLOSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long INTERRUPTED_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Maximum number of threads that are in calls of the target. There is one unless calls are slow. */
    private static final int THREADS_MAX = 256;

    private final Host host;
    private final String resource;
    private final WaitingMessages messages;
    private final OutboxTarget target;
    private final TargetCalls calls;
    private final Host.Workforce threads;
    private final DeliveryTurn turn;
    private final OutboxReporter reporter;
    private volatile boolean closed;
    private volatile OutboxHealth health;

    /** All of these are of the delivery's thread. */
    private @Nullable OutboxTable table;

    private boolean guarded;
    private long countedNanos;
    private long toldNanos;
    private long deliveredCount;

    /** Delivered messages whose rows are not removed yet. */
    private final List<WaitingMessage> delivered = new ArrayList<>();

    private final PausedTopics paused = new PausedTopics();

    /** The failing or slow topic whose turn it was last. */
    private String troubledLast = "";

    private final Host.Worker worker;

    private OutboxDelivery(Nemcon nemcon, ResourceName resource, DataSource database, OutboxTarget target) {
        this.host = nemcon.agentPort().host();
        this.resource = resource.value();
        this.messages = new WaitingMessages(database);
        this.target = target;
        this.calls = new TargetCalls(host, target);
        this.threads = host.workforce("nemcon-outbox-" + resource + "-target", THREADS_MAX, 0);
        this.turn = new DeliveryTurn(host, nemcon.locks().election("outbox/" + resource), "");
        this.reporter = new OutboxReporter(nemcon.agentPort(), resource);
        this.health = new OutboxHealth(this.resource, false, 0, 0, 0, 0, "");
        this.toldNanos = host.nanoTime() - TOLD_NANOS;
        this.worker = host.start("nemcon-outbox-" + resource, this::run);
    }

    /**
     * Starts the delivery in the background. The database and the receiver may be unreachable at this moment.
     *
     * @param resource the database's name in the group
     * @param database is asked for connections outside of transactions. Its user reads, changes and deletes rows of the
     *     outbox's table
     * @param target is closed with the delivery
     * @throws IllegalArgumentException if the name has another length or other characters than a resource's
     */
    public static OutboxDelivery start(Nemcon nemcon, String resource, DataSource database, OutboxTarget target) {
        return new OutboxDelivery(nemcon, new ResourceName(resource), database, target);
    }

    /** Returns what the last seconds have shown. Never blocks. */
    public OutboxHealth health() {
        return health;
    }

    private void run() {
        try {
            while (!closed) {
                long pauseNanos = step();
                reporter.report(health);
                host.sleep(pauseNanos);
            }
            finish();
        } catch (InterruptedException closing) {
            LOG.debug("the delivery of outbox {} was interrupted", resource);
        } finally {
            calls.interruptAll();
            threads.close();
            turn.end();
            target.close();
        }
    }

    /** Waits for the messages that are on their way and removes their rows, until {@link #close} interrupts. */
    private void finish() throws InterruptedException {
        OutboxTable from = table;
        try {
            while (from != null && !calls.unsettled().isEmpty()) {
                calls.expire();
                settle(from);
                host.sleep(calls.isIdle() ? 0 : IDLE_NANOS);
            }
        } catch (SQLException | RuntimeException away) {
            LOG.debug("the last messages of outbox {} will be delivered again", resource, away);
        }
    }

    /** Delivers once if it is this process's turn. Returns the nanoseconds to wait before the next step. */
    private long step() throws InterruptedException {
        try {
            calls.expire();
            if (!turn.has()) {
                rest();
                return 0;
            }
            OutboxTable from = table == null ? find() : table;
            if (from == null) {
                return UNUSED_NANOS;
            }
            long pauseNanos = deliver(from);
            countNowAndThen(from);
            return pauseNanos;
        } catch (ExecutionException noTurn) {
            failed("the group did not answer: " + text(noTurn.getCause() == null ? noTurn : noTurn.getCause()));
        } catch (SQLException away) {
            table = null;
            failed(text(away));
        } catch (RuntimeException fault) { // a later message or connection may do
            failed(text(fault));
        }
        return FAILED_NANOS;
    }

    private @Nullable OutboxTable find() throws SQLException {
        OutboxTable found = messages.find();
        if (found == null) {
            health = new OutboxHealth(resource, true, 0, 0, 0, deliveredCount, "");
        } else {
            guarded = messages.isGuarded(found);
            LOG.info("this process now delivers the messages of outbox {}", resource);
        }
        table = found;
        return found;
    }

    private void rest() {
        if (table != null) {
            LOG.info("the messages of outbox {} are delivered by another process", resource);
            table = null;
        }
        calls.takeResults();
        delivered.clear(); // the other process removes them
        if (health.active() || !health.fault().isEmpty()) {
            health = new OutboxHealth(resource, false, 0, 0, 0, deliveredCount, "");
        }
    }

    /**
     * Delivers one batch of the topics that are accepted promptly, and one of a single topic that fails or is slow. The
     * latter take turns, so that no topic waits behind another one's failures. Returns the nanoseconds to wait before
     * the next batch.
     */
    private long deliver(OutboxTable from) throws SQLException, InterruptedException {
        long before = deliveredCount;
        settle(from);
        NavigableSet<String> troubled = new TreeSet<>(paused.all(host.currentTimeMillis()));
        troubled.addAll(calls.slowTopics());
        troubled.addAll(calls.fullTopics());
        send(from, new Selection(false, Set.copyOf(troubled), true, calls.unsettled()));

        long nowMs = host.currentTimeMillis();
        troubled.removeAll(calls.fullTopics());
        troubled.removeIf(topic -> !paused.sends(topic, nowMs));
        if (!troubled.isEmpty()) {
            String topic = Objects.requireNonNullElse(troubled.higher(troubledLast), troubled.first());
            troubledLast = topic;
            send(from, new Selection(true, Set.of(topic), paused.retries(topic, nowMs), calls.unsettled()));
        }
        return deliveredCount == before ? IDLE_NANOS : 0; // there may be more
    }

    private void send(OutboxTable from, Selection wanted) throws SQLException, InterruptedException {
        if (closed || calls.isFull()) {
            return;
        }
        List<WaitingMessage> batch = messages.read(from, guarded, wanted, host.currentTimeMillis());
        if (batch.isEmpty()) {
            return;
        }
        if (!guarded && messages.isGuarded(from)) { // since the last look, so some of these may be undecided
            guarded = true;
            return;
        }
        long untilNanos = host.nanoTime() + BATCH_NANOS;
        new OrderedSending(host, threads, calls, () -> closed || turn.isOver() || host.nanoTime() - untilNanos > 0)
                .send(batch);
        settle(from);
    }

    /** Writes the results of the calls that have ended into the table. */
    private void settle(OutboxTable from) throws SQLException {
        TargetCalls.Results results = calls.takeResults();
        delivered.addAll(results.delivered());
        deliveredCount += results.delivered().size();
        removeDelivered(from);
        long nowMs = host.currentTimeMillis();
        results.failed().forEach(one -> paused.refused(one.message().message().topic(), nowMs));
        results.delivered().forEach(one -> paused.accepted(one.message().topic()));
        messages.failed(from, results.failed(), paused, nowMs);
        for (WaitingMessages.Failed one : results.failed()) {
            tellNowAndThen(one.message().message() + " could not be delivered, and will be retried: " + one.why());
        }
    }

    /** Before anything else is read: else it would be delivered again. */
    private void removeDelivered(OutboxTable from) throws SQLException {
        messages.remove(from, delivered);
        delivered.clear();
    }

    private void countNowAndThen(OutboxTable in) throws SQLException {
        long nowNanos = host.nanoTime();
        if (health.active() && nowNanos - countedNanos < COUNT_NANOS) {
            return;
        }
        countedNanos = nowNanos;
        guarded = messages.isGuarded(in);
        WaitingMessages.Count count = messages.count(in);
        long oldestMs = count.waiting() == 0 ? 0 : Math.max(0, host.currentTimeMillis() - count.oldestMs());
        health = new OutboxHealth(
                resource, true, count.waiting(), oldestMs, count.failing(), deliveredCount, fault(in, count, oldestMs));
        if (!health.isHealthy()) {
            tellNowAndThen(health.fault());
        }
    }

    private String fault(OutboxTable in, WaitingMessages.Count count, long oldestMs) {
        String stuck = calls.fault();
        if (!stuck.isEmpty()) {
            return stuck;
        }
        if (count.failing() > 0) {
            return count.failing() + " messages in " + in.table() + " could not be delivered, and block later messages"
                    + " with the same keys: nemcon outbox list shows why";
        }
        if (oldestMs > OutboxRules.MESSAGE_AGE_MAX_MS) {
            return "a message in " + in.table() + " has waited for " + Durations.rounded(oldestMs)
                    + ": nemcon outbox list shows it";
        }
        return count.waiting() < WAITING_WARNING
                ? ""
                : count.waiting() + " messages wait in " + in.table() + " for delivery, and the warning threshold is "
                        + WAITING_WARNING;
    }

    private void failed(String why) {
        OutboxHealth last = health;
        health = new OutboxHealth(
                resource, last.active(), last.waiting(), last.oldestMs(), last.failing(), deliveredCount, why);
        tellNowAndThen(why);
    }

    /** Logs at most once a minute, because the same thing may go wrong many times a second. */
    private void tellNowAndThen(String what) {
        long nowNanos = host.nanoTime();
        if (nowNanos - toldNanos >= TOLD_NANOS) {
            toldNanos = nowNanos;
            LOG.warn("outbox {}: {}", resource, what);
        }
    }

    private static String text(Throwable failure) {
        return ForeignText.shown(String.valueOf(failure.getMessage()).replace('\n', ' '));
    }

    /** Waits for the messages that are on their way, and lets another process deliver the rest. Idempotent. */
    @Override
    public void close() {
        closed = true;
        try {
            if (!worker.awaitEnd(CLOSE_NANOS)) {
                worker.interrupt();
                worker.awaitEnd(INTERRUPTED_NANOS);
            }
        } catch (InterruptedException hurry) {
            worker.interrupt();
            Thread.currentThread().interrupt();
        }
    }
}
