package io.nemcon.client.session;

import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.node.host.NeededTimer;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports to the group what was carried out: in batches, without haste, one message at a time. A lost report costs an
 * agent a look into its database, nothing more. Thread-safe.
 */
final class CompletionReportBatcher<T> {

    /**
     * When reports are sent. Each message is an entry that all nodes force to their disks, whatever it holds.
     *
     * @param everyMs longest wait of a report
     * @param batch number of waiting reports from which on they are sent at once
     */
    record Pace(long everyMs, int batch) {

        /** For reports on which agents wait: they look into the database for branches that are late. */
        static final Pace SOON = new Pace(200, 256);

        /** For reports on which nobody waits. */
        static final Pace SELDOM = new Pace(1_000, CommandCodec.FINISHED_MAX);
    }

    /** A caller that waits until this many reports have been answered. */
    private record Drain(long upTo, CompletableFuture<Void> done) {}

    private static final Logger LOG = LoggerFactory.getLogger(CompletionReportBatcher.class);

    private final Sessions sessions;
    private final Pace pace;
    private final int waitingMax;
    private final Function<List<T>, SessionCommand> inWords;
    private final Consumer<Result> answered;
    private final BiConsumer<T, Boolean> over;
    private final Queue<T> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger count = new AtomicInteger();
    private final AtomicBoolean sending = new AtomicBoolean();

    private final Queue<Drain> drains = new ConcurrentLinkedQueue<>();

    /** How many reports were ever queued. One whose message failed is queued, and counted, again. */
    private final AtomicLong enqueued = new AtomicLong();

    /** How many of those were in a message that was answered or has failed. */
    private volatile long answeredUpTo;

    /** Whether what waits is to be sent as soon as the message under way is answered. */
    private volatile boolean again;

    private final AtomicBoolean warned = new AtomicBoolean();
    private final NeededTimer timer;

    /**
     * @param inWords makes one command of at most {@link CommandCodec#FINISHED_MAX} reports
     * @param answered receives the group's answer to it
     * @param over receives each report with whether the group knows it; if not, it never will. Must not block
     */
    CompletionReportBatcher(
            Sessions sessions,
            Pace pace,
            int waitingMax,
            Function<List<T>, SessionCommand> inWords,
            Consumer<Result> answered,
            BiConsumer<T, Boolean> over) {
        this.sessions = sessions;
        this.pace = pace;
        this.waitingMax = waitingMax;
        this.inWords = inWords;
        this.answered = answered;
        this.over = over;
        this.timer = sessions.whileNeeded(pace.everyMs, () -> size() > 0, this::flush);
    }

    void add(List<T> reports) {
        for (T report : reports) {
            enqueue(report);
        }
        if (count.get() >= pace.batch) {
            flush();
        }
    }

    private void enqueue(T report) {
        if (count.incrementAndGet() > waitingMax) {
            count.decrementAndGet();
            if (warned.compareAndSet(false, true)) {
                LOG.warn(
                        "limit finishedMax of {} reached: too many reports of finished branches are waiting to be sent"
                                + " to the group, so further ones are dropped; recovery scans will establish that those"
                                + " branches are finished",
                        waitingMax);
            }
            over.accept(report, false);
            return;
        }
        enqueued.incrementAndGet();
        waiting.add(report);
        timer.wake();
    }

    int size() {
        return count.get();
    }

    /** Sends what waits: at once, or when the message under way is answered. */
    void flush() {
        again = true;
        if (count.get() == 0 || !sending.compareAndSet(false, true)) {
            return;
        }
        send();
    }

    /**
     * Sends all that waits now. Completes when that is acknowledged, or when a message has failed. It does not wait for
     * later reports, because under load there always are some.
     */
    CompletableFuture<Void> drain() {
        Drain drain = new Drain(enqueued.get(), new CompletableFuture<>());
        drains.add(drain);
        completeDrains(answeredUpTo);
        if (!drain.done.isDone()) {
            flush();
        }
        return drain.done;
    }

    private void completeDrains(long upTo) {
        for (Drain drain : drains) {
            if (drain.upTo <= upTo && drains.remove(drain)) {
                drain.done.complete(null);
            }
        }
    }

    /** Sends one batch. */
    private void send() {
        again = false;
        List<T> batch = new ArrayList<>();
        T report;
        while (batch.size() < CommandCodec.FINISHED_MAX && (report = waiting.poll()) != null) {
            batch.add(report);
        }
        count.addAndGet(-batch.size());
        long upTo = answeredUpTo + batch.size();
        report(List.copyOf(batch)).whenComplete((result, failure) -> {
            if (failure != null) {
                batch.forEach(this::enqueue);
            } else {
                warned.set(false);
                answered.accept(result);
                batch.forEach(one -> over.accept(one, !(result instanceof Result.Refused)));
            }
            answeredUpTo = upTo;
            sending.set(false);
            completeDrains(failure == null ? upTo : Long.MAX_VALUE);
            if (failure == null && (again || !drains.isEmpty() || count.get() >= pace.batch)) {
                flush();
            }
        });
    }

    /** Any session may report, ended or not: what was verified in a database stays true. */
    private CompletableFuture<Result> report(List<T> batch) {
        return sessions.group()
                .propose(new Command.FromSession(sessions.succession().current().header(), inWords.apply(batch)));
    }
}
