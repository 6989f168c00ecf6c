package io.nemcon.agent.outbox;

import io.nemcon.agent.outbox.WaitingMessage.Line;
import io.nemcon.node.host.Host;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/*
 * Producers of Kafka keep order only among messages that are accepted: if the broker refuses the first of two that are
 * on their way, it takes the second one. So the next message of a topic and key is sent when the one before has
 * arrived.
 *
 * The target is called by one other thread, so that the delivery's own thread never hangs in it. If a call is slow, the
 * batch ends and leaves that thread behind; the next batch gets another one.
 */
/**
 * Sends one batch: messages of different topics and keys at the same time, those of one topic and key one after another
 * until one fails. Used once. Thread-safe.
 */
final class OrderedSending {

    /**
     * Number of failures of a topic without any success after which its other messages are left for later, because the
     * receiver seems to be away.
     */
    static final int FAILURES_MAX = 100;

    /** Time between two checks for a slow call. */
    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Host host;
    private final Host.Workforce threads;
    private final TargetCalls calls;
    private final BooleanSupplier stopping;

    /** Completed when the batch is over. No call begins after that. */
    private final CompletableFuture<Void> over = new CompletableFuture<>();

    private final Queue<Deque<WaitingMessage>> ready = new ArrayDeque<>();
    private final Map<String, Integer> refused = new HashMap<>();
    private final Set<String> accepted = new HashSet<>();
    private int onTheirWay;

    /** Whether a thread is calling the target. */
    private boolean calling;

    /** When that thread was started, or began its latest call. */
    private long calledNanos;

    /** @param stopping whether no further message should be sent */
    OrderedSending(Host host, Host.Workforce threads, TargetCalls calls, BooleanSupplier stopping) {
        this.host = host;
        this.threads = threads;
        this.calls = calls;
        this.stopping = stopping;
    }

    /** Returns when the batch is done, its time is over, or a call is slow. Messages may still be on their way. */
    void send(List<WaitingMessage> batch) throws InterruptedException {
        try {
            start(batch);
            while (!over.isDone()) {
                try {
                    host.await(over, CHECK_NANOS);
                } catch (TimeoutException | ExecutionException notYet) {
                    advance();
                }
            }
        } finally {
            end();
        }
    }

    private synchronized void start(List<WaitingMessage> batch) {
        lines(batch).stream()
                .sorted(Comparator.comparingInt(line -> line.element().failures())) // the others first
                .forEach(ready::add);
        advance();
    }

    private synchronized void end() {
        over.complete(null);
    }

    /** Sorts the messages by topic and key. A line ends before the first message that is undecided. */
    private static Collection<Deque<WaitingMessage>> lines(List<WaitingMessage> batch) {
        Map<Object, Deque<WaitingMessage>> lines = new LinkedHashMap<>();
        Set<Line> closed = new HashSet<>();
        for (WaitingMessage one : batch) {
            Line line = one.line();
            if (!one.decided()) {
                if (line != null) {
                    closed.add(line);
                }
            } else if (line == null || !closed.contains(line)) {
                lines.computeIfAbsent(line == null ? one.seq() : line, key -> new ArrayDeque<>())
                        .add(one);
            }
        }
        return lines.values();
    }

    /** Starts a thread for the messages that are ready, or ends the batch. */
    private synchronized void advance() {
        if (over.isDone()) {
            return;
        }
        if (calling) {
            if (host.nanoTime() - calledNanos > TargetCalls.SLOW_NANOS) {
                end();
            }
        } else if (stopping.getAsBoolean() || (ready.isEmpty() && onTheirWay == 0)) {
            end();
        } else if (!ready.isEmpty()) {
            calledNanos = host.nanoTime();
            calling = threads.execute(this::call);
            if (!calling) {
                end(); // all threads are in slow calls
            }
        }
    }

    private void call() {
        for (Runnable next = next(); next != null; next = next()) {
            next.run();
        }
    }

    private synchronized @Nullable Runnable next() {
        while (!over.isDone() && !ready.isEmpty() && !stopping.getAsBoolean()) {
            Deque<WaitingMessage> line = ready.remove();
            String topic = line.element().message().topic();
            if (accepted.contains(topic) || refused.getOrDefault(topic, 0) < FAILURES_MAX) {
                onTheirWay++;
                calledNanos = host.nanoTime();
                return calls.prepare(line.remove(), delivered -> ended(topic, line, delivered));
            }
        }
        calling = false;
        advance();
        return null;
    }

    private synchronized void ended(String topic, Deque<WaitingMessage> line, boolean delivered) {
        onTheirWay--;
        if (delivered) {
            accepted.add(topic);
            if (!line.isEmpty()) {
                ready.add(line);
            }
        } else {
            refused.merge(topic, 1, Integer::sum);
        }
        advance();
    }
}
