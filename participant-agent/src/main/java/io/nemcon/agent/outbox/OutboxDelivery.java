package io.nemcon.agent.outbox;

import io.nemcon.agent.ParticipantAgent;
import io.nemcon.agent.internal.SoleGroupCheck;
import io.nemcon.agent.outbox.WaitingMessages.Selection;
import io.nemcon.client.AgentPort;
import io.nemcon.client.Nemcon;
import io.nemcon.client.outbox.internal.OutboxTable;
import io.nemcon.client.outbox.internal.OwnerTag;
import io.nemcon.core.id.ForeignText;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.text.Durations;
import io.nemcon.core.text.Plurals;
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
 * Delivers the messages of one owner from a database's transactional outbox. Start it in several processes, so that another takes
 * over when one dies; the coordinator elects the process that delivers. Close it before the data source. Thread-safe.
 *
 * <pre>{@code
 * OutboxDelivery delivery = OutboxDelivery.start(nemcon, "orders", orders, KafkaTarget.of("kafka1:9092"));
 * }</pre>
 */
public final class OutboxDelivery implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OutboxDelivery.class);

    /** The number of waiting messages at which the outbox becomes unhealthy. */
    public static final long WAITING_WARNING = 10_000;

    /** The pause between two polls of an empty outbox table. */
    private static final long IDLE_POLL_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** How many times as long as a poll has taken the next pause lasts at least, in case the poll skips many rows. */
    private static final int PAUSE_PER_POLL_TIME = 4;

    /** The pause between two checks for the outbox table, which is created with the first message. */
    private static final long MISSING_TABLE_POLL_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long RETRY_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * The time after which a batch sends no further message, so that the rows of the delivered ones can be removed. If
     * this process dies before their removal, they are all delivered again.
     */
    private static final long BATCH_DURATION_MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The least time between two batches of a transactional target, because each costs about as much as a full one. */
    private static final long MARKED_BATCH_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long HEALTH_REFRESH_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long WARNING_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** How long {@link #close} waits for in-flight messages before it interrupts the delivery thread. */
    private static final long CLOSE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long WAIT_AFTER_INTERRUPT_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The maximum number of threads that call the target. Only slow calls need more than the concurrency. */
    private static final int THREADS_MAX = 256;

    private final Host host;
    private final String resource;
    private final WaitingMessages messages;
    private final OutboxTarget target;
    private final TargetCalls targetCalls;
    private final Host.Workforce threads;
    private final OrderedBatchSender sender;

    /** Null unless the target is transactional. Then it takes the place of the other sender. */
    private final @Nullable MarkedBatchSender markedSender;

    private final Runnable stopWaking;
    private final OwnedRows owned;
    private final OtherDeliveries otherDeliveries;
    private final SoleGroupCheck soleGroup;
    private final DeliveryElection election;
    private final OutboxReporter reporter;
    private volatile boolean closed;
    private volatile OutboxHealth health;

    /** Only the delivery thread uses this field and the mutable state below. */
    private @Nullable OutboxTable table;

    private boolean mayHaveUndecidedRows;
    private long lastHealthRefreshNanos;
    private long lastWarningNanos;
    private long deliveredCount;
    private long lastPollNanos;

    /** The latest reading of the database's clock, and when it had arrived. */
    private long databaseTimeMs;

    private long databaseTimeReadNanos;

    /** Delivered messages whose rows are not removed yet. */
    private final List<WaitingMessage> deliveredAwaitingRemoval = new ArrayList<>();

    private final PausedTopics pausedTopics = new PausedTopics();

    /** The failing or slow topic that was served last. Such topics are served round-robin. */
    private String lastServedProblemTopic = "";

    private final Host.Worker worker;

    private OutboxDelivery(
            Nemcon nemcon, ResourceName resource, DataSource database, OutboxTarget target, OutboxSettings settings) {
        this.host = nemcon.agentPort().host();
        this.resource = resource.value();
        this.messages = new WaitingMessages(database);
        this.target = target;
        this.targetCalls = new TargetCalls(host, target, settings.threads());
        this.threads = host.workforce("nemcon-outbox-" + resource + "-target", THREADS_MAX, 0);
        this.sender = new OrderedBatchSender(host, threads, targetCalls, settings.threads());
        AgentPort port = nemcon.agentPort();
        String owner = settings.ownerOr(
                port.isStandalone() ? this.resource : OwnerTag.defaultName(port.clientName(), this.resource));
        port.assignOutbox(resource, database, owner);
        this.markedSender = target instanceof TransactionalTarget transactional
                ? new MarkedBatchSender(transactional, this.resource + "." + owner, messages)
                : null;
        this.stopWaking = port.onOutboxCommit(resource, targetCalls::wake);
        this.owned = new OwnedRows(owner, settings.otherOwnerNames(), settings.adopts());
        this.otherDeliveries = new OtherDeliveries(host, nemcon.locks(), this.resource, owner);
        ParticipantAgent agent = ParticipantAgent.of(nemcon);
        this.soleGroup = SoleGroupCheck.ofOutbox(port, resource, owner, () -> agent.otherLedgers(resource));
        this.election = new DeliveryElection(
                host, nemcon.locks().election(OtherDeliveries.election(this.resource, owner)), owner);
        this.reporter = new OutboxReporter(port, resource);
        this.health = new OutboxHealth(this.resource, false, 0, 0, 0, 0, "");
        this.lastWarningNanos = host.nanoTime() - WARNING_INTERVAL_NANOS;
        this.worker = host.start("nemcon-outbox-" + resource, this::run);
    }

    /**
     * Starts the delivery in the background. The database and the receiver may be unreachable at this moment.
     *
     * @param resource the database's resource name in the coordinator group. With the client's name it makes the
     *     default owner of the messages
     * @param database supplies connections outside of transactions. Its user must be able to read, update and delete
     *     rows of the outbox table
     * @param target receives the messages, and is closed with the delivery
     * @throws IllegalArgumentException if {@code resource} is not a valid resource name
     */
    public static OutboxDelivery start(Nemcon nemcon, String resource, DataSource database, OutboxTarget target) {
        return start(nemcon, resource, database, target, OutboxSettings.defaults());
    }

    /** Like {@link #start(Nemcon, String, DataSource, OutboxTarget)}, with another concurrency or other owners. */
    public static OutboxDelivery start(
            Nemcon nemcon, String resource, DataSource database, OutboxTarget target, OutboxSettings settings) {
        return new OutboxDelivery(nemcon, new ResourceName(resource), database, target, settings);
    }

    /** Returns the health of the outbox, as determined within the last few seconds. Never blocks. */
    public OutboxHealth health() {
        return health;
    }

    private void run() {
        try {
            while (!closed) {
                long pauseNanos = deliverIfLeader();
                reporter.report(health);
                if (table == null || pauseNanos == 0 || pauseNanos >= RETRY_DELAY_NANOS) {
                    host.sleep(pauseNanos);
                } else {
                    targetCalls.awaitResult(pauseNanos); // The next message of its key may be waiting.
                }
            }
            drainInFlightMessages();
        } catch (InterruptedException closing) {
            LOG.debug("the delivery of outbox {} was interrupted", resource);
        } finally {
            stopWaking.run();
            closeSession();
            targetCalls.interruptAll();
            threads.close();
            election.resign();
            soleGroup.close();
            target.close();
        }
    }

    private void closeSession() {
        if (markedSender != null) {
            markedSender.close();
        }
    }

    /** Waits for the in-flight messages and removes their rows, until {@link #close} interrupts the thread. */
    private void drainInFlightMessages() throws InterruptedException {
        OutboxTable outbox = table;
        try {
            while (outbox != null && !targetCalls.outstandingMessages().isEmpty()) {
                targetCalls.failTimedOutCalls();
                storeDeliveryResults(outbox);
                host.sleep(targetCalls.isIdle() ? 0 : IDLE_POLL_INTERVAL_NANOS);
            }
        } catch (SQLException | RuntimeException failure) {
            LOG.debug("the last messages of outbox {} will be delivered again", resource, failure);
        }
    }

    /**
     * Delivers the next batches if this process is the elected leader. Returns the nanoseconds to wait before the next
     * call.
     */
    private long deliverIfLeader() throws InterruptedException {
        try {
            targetCalls.failTimedOutCalls();
            if (!election.awaitLeadership()) {
                becomeStandby();
                return 0;
            }
            if (otherDeliveries.doesEarlierReleaseDeliver()) {
                becomeStandby();
                return RETRY_DELAY_NANOS;
            }
            soleGroup.require();
            OutboxTable outbox = table == null ? findTable() : table;
            if (outbox == null) {
                return MISSING_TABLE_POLL_INTERVAL_NANOS;
            }
            long pauseNanos = deliverNextBatches(outbox);
            refreshHealthIfDue(outbox);
            return pauseNanos;
        } catch (ExecutionException electionFailure) {
            recordFailure("the group did not answer: "
                    + describeFailure(
                            electionFailure.getCause() == null ? electionFailure : electionFailure.getCause()));
        } catch (SQLException failure) {
            table = null;
            recordFailure(describeFailure(failure));
        } catch (RuntimeException fault) { // A later message or connection may succeed.
            recordFailure(describeFailure(fault));
        }
        return RETRY_DELAY_NANOS;
    }

    private @Nullable OutboxTable findTable() throws SQLException {
        OutboxTable found = messages.findTable();
        if (found == null) {
            health = new OutboxHealth(resource, true, 0, 0, 0, deliveredCount, "");
        } else {
            mayHaveUndecidedRows = messages.mayHaveUndecidedRows(found);
            readDatabaseClock(found);
            LOG.info("this process now delivers the messages of outbox {}", resource);
        }
        table = found;
        return found;
    }

    private void readDatabaseClock(OutboxTable outbox) throws SQLException {
        databaseTimeMs = messages.currentTimeMillis(outbox);
        databaseTimeReadNanos = host.nanoTime();
    }

    /** Returns the time by the database's clock, or a little less, so that no message is delivered early. */
    private long databaseNowMs() {
        return databaseTimeMs + TimeUnit.NANOSECONDS.toMillis(host.nanoTime() - databaseTimeReadNanos);
    }

    private void becomeStandby() {
        if (table != null) {
            LOG.info("the messages of outbox {} are delivered by another process", resource);
            table = null;
        }
        closeSession();
        targetCalls.takeResults();
        deliveredAwaitingRemoval.clear(); // The new leader removes their rows.
        if (health.active() || !health.fault().isEmpty()) {
            health = new OutboxHealth(resource, false, 0, 0, 0, deliveredCount, "");
        }
    }

    /**
     * Delivers one batch for the healthy topics, and one for a single failing or slow topic. The latter are served
     * round-robin, so that no topic waits behind another one's failures. Returns the nanoseconds to wait before the
     * next batch.
     */
    private long deliverNextBatches(OutboxTable outbox) throws SQLException, InterruptedException {
        long before = deliveredCount;
        long startNanos = host.nanoTime();
        storeDeliveryResults(outbox);
        NavigableSet<String> problemTopics = new TreeSet<>(pausedTopics.currentTopics(host.currentTimeMillis()));
        problemTopics.addAll(targetCalls.slowTopics());
        problemTopics.addAll(targetCalls.topicsAtLimit());
        sendBatch(outbox, new Selection(false, Set.copyOf(problemTopics), true, targetCalls.outstandingMessages()));

        long nowMs = host.currentTimeMillis();
        problemTopics.removeAll(targetCalls.topicsAtLimit());
        problemTopics.removeIf(topic -> !pausedTopics.canSendNewMessages(topic, nowMs));
        if (!problemTopics.isEmpty()) {
            String topic =
                    Objects.requireNonNullElse(problemTopics.higher(lastServedProblemTopic), problemTopics.first());
            lastServedProblemTopic = topic;
            sendBatch(
                    outbox,
                    new Selection(
                            true,
                            Set.of(topic),
                            pausedTopics.canRetryFailedMessages(topic, nowMs),
                            targetCalls.outstandingMessages()));
        }
        if (markedSender != null && markedSender.takeHasLeftSome()) {
            return 0;
        }
        if (deliveredCount > before) {
            if (markedSender != null) {
                host.sleep(Math.max(0, startNanos + MARKED_BATCH_INTERVAL_NANOS - host.nanoTime()));
            }
            return 0; // After a delivery, more may be waiting.
        }
        return Math.min(RETRY_DELAY_NANOS, Math.max(IDLE_POLL_INTERVAL_NANOS, PAUSE_PER_POLL_TIME * lastPollNanos));
    }

    private void sendBatch(OutboxTable outbox, Selection selection) throws SQLException, InterruptedException {
        if (closed || targetCalls.isFull()) {
            return;
        }
        TransactionalTarget.Session session = markedSender == null ? null : markedSender.recover(outbox);
        long pollStartNanos = host.nanoTime();
        List<WaitingMessage> batch =
                messages.readBatch(outbox, owned, mayHaveUndecidedRows, selection, databaseNowMs());
        lastPollNanos = batch.isEmpty() ? host.nanoTime() - pollStartNanos : 0;
        if (batch.isEmpty()) {
            return;
        }
        // The table is now in undo mode, so the batch may have undecided messages.
        if (!mayHaveUndecidedRows && messages.mayHaveUndecidedRows(outbox)) {
            mayHaveUndecidedRows = true;
            return;
        }
        if (markedSender != null && session != null) {
            storeResults(outbox, markedSender.send(session, batch));
            return;
        }
        long untilNanos = host.nanoTime() + BATCH_DURATION_MAX_NANOS;
        sender.send(batch, () -> closed || election.isLeadershipLost() || host.nanoTime() - untilNanos > 0);
        storeDeliveryResults(outbox);
    }

    /** Writes the results of the calls that have ended into the table. */
    private void storeDeliveryResults(OutboxTable outbox) throws SQLException {
        storeResults(outbox, targetCalls.takeResults());
    }

    private void storeResults(OutboxTable outbox, TargetCalls.Results results) throws SQLException {
        deliveredAwaitingRemoval.addAll(results.delivered());
        deliveredCount += results.delivered().size();
        removeDelivered(outbox);
        long nowMs = host.currentTimeMillis();
        results.failed()
                .forEach(one ->
                        pausedTopics.onDeliveryFailed(one.message().message().topic(), nowMs));
        results.delivered()
                .forEach(one -> pausedTopics.onDeliverySucceeded(one.message().topic()));
        messages.recordFailures(outbox, results.failed(), pausedTopics, databaseNowMs());
        for (WaitingMessages.FailedDelivery one : results.failed()) {
            warnRateLimited(one.message().message() + " could not be delivered, and will be retried: " + one.reason());
        }
    }

    /** Must run before the next batch is read, or the messages would be delivered again. */
    private void removeDelivered(OutboxTable outbox) throws SQLException {
        messages.remove(outbox, deliveredAwaitingRemoval);
        deliveredAwaitingRemoval.clear();
    }

    private void refreshHealthIfDue(OutboxTable outbox) throws SQLException, InterruptedException {
        long nowNanos = host.nanoTime();
        if (health.active() && nowNanos - lastHealthRefreshNanos < HEALTH_REFRESH_INTERVAL_NANOS) {
            return;
        }
        lastHealthRefreshNanos = nowNanos;
        mayHaveUndecidedRows = messages.mayHaveUndecidedRows(outbox);
        readDatabaseClock(outbox);
        WaitingMessages.Count count = messages.count(outbox, owned, databaseNowMs());
        // Ages count from the senders' clocks, or from the database's for scheduled messages. Either may be ahead.
        long nowMs = Math.min(host.currentTimeMillis(), databaseNowMs());
        long oldestMs = count.waiting() == 0 ? 0 : Math.max(0, nowMs - count.oldestWrittenAtMs());
        String fault = describeFault(outbox, count, oldestMs);
        if (fault.isEmpty()) {
            fault = otherDeliveries.describeStranded(messages.countOthers(outbox, owned, databaseNowMs()), nowMs);
        }
        health = new OutboxHealth(resource, true, count.waiting(), oldestMs, count.failing(), deliveredCount, fault);
        if (!health.isHealthy()) {
            warnRateLimited(health.fault());
        }
    }

    private String describeFault(OutboxTable outbox, WaitingMessages.Count count, long oldestMs) {
        String stuck = targetCalls.describeFault();
        if (!stuck.isEmpty()) {
            return stuck;
        }
        if (count.failing() > 0) {
            return Plurals.count(count.failing(), "message") + " in " + outbox.table()
                    + " could not be delivered, which blocks later messages"
                    + " with the same keys: nemcon outbox list shows why";
        }
        if (oldestMs > OutboxRules.MESSAGE_AGE_MAX_MS) {
            return "a message in " + outbox.table() + " has waited for " + Durations.rounded(oldestMs)
                    + ": nemcon outbox list shows it";
        }
        return count.waiting() < WAITING_WARNING
                ? ""
                : count.waiting() + " messages wait in " + outbox.table()
                        + " for delivery, and the warning threshold is " + WAITING_WARNING;
    }

    private void recordFailure(String reason) {
        OutboxHealth last = health;
        health = new OutboxHealth(
                resource, last.active(), last.waiting(), last.oldestMs(), last.failing(), deliveredCount, reason);
        warnRateLimited(reason);
    }

    /** Logs at most once a minute, because the same thing may go wrong many times a second. */
    private void warnRateLimited(String message) {
        long nowNanos = host.nanoTime();
        if (nowNanos - lastWarningNanos >= WARNING_INTERVAL_NANOS) {
            lastWarningNanos = nowNanos;
            LOG.warn("outbox {}: {}", resource, message);
        }
    }

    private static String describeFailure(Throwable failure) {
        return ForeignText.shown(String.valueOf(failure.getMessage()).replace('\n', ' '));
    }

    /** Waits for the in-flight messages, and lets another process deliver the rest. Idempotent. */
    @Override
    public void close() {
        closed = true;
        try {
            if (!worker.awaitEnd(CLOSE_TIMEOUT_NANOS)) {
                worker.interrupt();
                worker.awaitEnd(WAIT_AFTER_INTERRUPT_NANOS);
            }
        } catch (InterruptedException interrupted) {
            worker.interrupt();
            Thread.currentThread().interrupt();
        }
    }
}
