package io.nemcon.agent.outbox;

import io.nemcon.agent.outbox.WaitingMessages.Failed;
import io.nemcon.core.text.Durations;
import io.nemcon.node.host.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The calls of a target that are under way, and the results of those that have ended. A call may outlast the batch that
 * began it. After the target's timeout it counts as failed. Thread-safe.
 *
 * <p>Its thread is interrupted only if the target allows that, and may ignore the interrupt. So the threads that one
 * message, and one topic, can occupy are limited, and the others remain for other topics.
 */
final class TargetCalls {

    /** Time after which a call that has not returned no longer holds up the next one. */
    static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Time after which a call without an answer makes the outbox unhealthy. */
    private static final long STUCK_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Number of threads in calls for one topic that have not timed out. */
    private static final int TOPIC_SLOW_MAX = 8;

    /** Number of threads in calls for one topic, including those that ignore their timeout. */
    private static final int TOPIC_THREADS_MAX = 32;

    /** Number of threads in calls for one message. */
    private static final int MESSAGE_THREADS_MAX = 3;

    /** Number of batches that may be under way in all. One topic may have one. */
    private static final int BATCHES_MAX = 8;

    /** Number of causes of a failure that are searched for the root cause. */
    private static final int CAUSES_MAX = 20;

    /** The results of calls, in the order in which they ended. */
    record Results(List<WaitingMessage> delivered, List<Failed> failed) {}

    /** One attempt to deliver a message. Its fields are guarded by the enclosing object. */
    private static final class Call {

        private final WaitingMessage message;
        private final long sinceNanos;
        private final Consumer<Boolean> ending;

        /** Null once the target's method has returned. */
        private @Nullable Thread thread = Thread.currentThread();

        private boolean ended;

        Call(WaitingMessage message, long sinceNanos, Consumer<Boolean> ending) {
            this.message = message;
            this.sinceNanos = sinceNanos;
            this.ending = ending;
        }

        String topic() {
            return message.message().topic();
        }

        long bytes() {
            byte[] body = message.message().body();
            return body == null ? 0 : body.length;
        }
    }

    private final Host host;
    private final OutboxTarget target;
    private final Duration timeout;
    private final boolean interruptible;

    /** The calls that have not ended, or still occupy a thread; the oldest first. */
    private final Set<Call> calls = new LinkedHashSet<>();

    private Results results = new Results(new ArrayList<>(), new ArrayList<>());

    TargetCalls(Host host, OutboxTarget target) {
        this.host = host;
        this.target = target;
        this.timeout = target.timeout();
        this.interruptible = target.isInterruptible();
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("the timeout of an outbox's target must be positive, but is "
                    + Durations.exact(timeout.toMillis()));
        }
    }

    /**
     * Counts a message as under way, and returns the call of the target, which this thread has to run.
     *
     * @param ending is told once, on any thread and without a lock, whether the message was delivered
     */
    synchronized Runnable prepare(WaitingMessage message, Consumer<Boolean> ending) {
        String id = message.message().id();
        long earlier =
                count(calls, one -> one.ended && one.message.message().id().equals(id));
        Call call = new Call(message, host.nanoTime(), ending);
        calls.add(call);
        return () -> run(call, earlier < MESSAGE_THREADS_MAX);
    }

    private void run(Call call, boolean allowed) {
        try {
            if (allowed) {
                target.begin(call.message.message())
                        .whenComplete((done, failure) -> end(call, failure == null ? null : describe(failure)));
            } else {
                end(call, MESSAGE_THREADS_MAX + " earlier calls of the target for this message have never returned");
            }
        } catch (Exception | Error refused) { // whatever a receiver's own code throws: else no message would go on
            end(call, describe(refused));
        } finally {
            returned(call);
        }
    }

    private synchronized void returned(Call call) {
        call.thread = null;
        Thread.interrupted(); // an interrupt was meant for this call, and not for the thread's next one
        if (call.ended) {
            calls.remove(call);
        }
    }

    private void end(Call call, @Nullable String failure) {
        synchronized (this) {
            if (call.ended) {
                return;
            }
            call.ended = true;
            if (call.thread == null) {
                calls.remove(call);
            }
            if (failure == null) {
                results.delivered().add(call.message);
            } else {
                results.failed().add(new Failed(call.message, failure));
            }
        }
        call.ending.accept(failure == null);
    }

    /** Ends the calls whose time is over. */
    void expire() {
        long nowNanos = host.nanoTime();
        for (Call call : open()) {
            if (Duration.ofNanos(nowNanos - call.sinceNanos).compareTo(timeout) > 0) {
                end(call, "the target did not answer within its timeout of " + Durations.exact(timeout.toMillis()));
                interrupt(call);
            }
        }
    }

    void interruptAll() {
        open().forEach(this::interrupt);
    }

    private synchronized void interrupt(Call call) {
        if (interruptible && call.thread != null) {
            call.thread.interrupt();
        }
    }

    private synchronized List<Call> open() {
        return calls.stream().filter(call -> !call.ended).toList();
    }

    /** Returns the results since the last time. */
    synchronized Results takeResults() {
        Results taken = results;
        results = new Results(new ArrayList<>(), new ArrayList<>());
        return taken;
    }

    /** Returns the messages that are under way, or whose results have not been taken. */
    synchronized List<WaitingMessage> unsettled() {
        List<WaitingMessage> all = new ArrayList<>(results.delivered());
        results.failed().forEach(one -> all.add(one.message()));
        open().forEach(call -> all.add(call.message));
        return all;
    }

    boolean isIdle() {
        return open().isEmpty();
    }

    /** Whether so much is under way that no further batch may be read. */
    boolean isFull() {
        return fills(open(), BATCHES_MAX);
    }

    private static boolean fills(List<Call> open, int batches) {
        return open.size() >= batches * WaitingMessages.BATCH_MAX
                || open.stream().mapToLong(Call::bytes).sum() >= batches * WaitingMessages.BATCH_BYTES_MAX;
    }

    /** Returns the topics for which a thread is still waiting for an answer. */
    synchronized Set<String> slowTopics() {
        return calls.stream()
                .filter(call -> !call.ended && call.thread != null)
                .map(Call::topic)
                .collect(Collectors.toSet());
    }

    /** Returns the topics that have reached one of their limits. */
    synchronized Set<String> fullTopics() {
        Set<String> full = new HashSet<>();
        byTopic().forEach((topic, some) -> {
            if (count(some, call -> call.thread != null) >= TOPIC_THREADS_MAX
                    || count(some, call -> call.thread != null && !call.ended) >= TOPIC_SLOW_MAX
                    || fills(some.stream().filter(call -> !call.ended).toList(), 1)) {
                full.add(topic);
            }
        });
        return full;
    }

    private Map<String, List<Call>> byTopic() {
        return calls.stream().collect(Collectors.groupingBy(Call::topic));
    }

    private static long count(Collection<Call> some, Predicate<Call> which) {
        return some.stream().filter(which).count();
    }

    /** Returns what is wrong with the target, with the remedy; empty if nothing is. */
    synchronized String fault() {
        for (Map.Entry<String, List<Call>> topic : byTopic().entrySet()) {
            if (count(topic.getValue(), call -> call.thread != null) >= TOPIC_THREADS_MAX) {
                return "topic " + topic.getKey() + " is not delivered, because " + TOPIC_THREADS_MAX + " calls of the"
                        + " target have never returned: give the target's client a timeout, and restart this process";
            }
        }
        List<Call> open = open();
        long waitedNanos = open.isEmpty() ? 0 : host.nanoTime() - open.get(0).sinceNanos;
        return waitedNanos < STUCK_NANOS
                ? ""
                : "the target has not answered for " + Durations.rounded(TimeUnit.NANOSECONDS.toMillis(waitedNanos))
                        + " about "
                        + open.get(0).message.message()
                        + ", and later messages with the same key are blocked: check the receiver";
    }

    /** Returns the message of a failure, followed by that of its root cause, which clients tend to hide. */
    private static String describe(Throwable failure) {
        Throwable outer = failure;
        while ((outer instanceof CompletionException || outer instanceof ExecutionException)
                && outer.getCause() != null) {
            outer = outer.getCause();
        }
        Throwable root = outer;
        for (int i = 0; i < CAUSES_MAX && root.getCause() != null; i++) {
            root = root.getCause();
        }
        String text = outer.getMessage() == null ? outer.getClass().getSimpleName() : outer.getMessage();
        boolean shown = outer.getCause() == null || (root.getMessage() != null && text.contains(root.getMessage()));
        return shown ? text : text + ": " + root;
    }
}
