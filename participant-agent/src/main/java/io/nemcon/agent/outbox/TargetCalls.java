package io.nemcon.agent.outbox;

import io.nemcon.agent.outbox.WaitingMessages.FailedDelivery;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the in-flight calls to an outbox target, and the results of completed ones. A call may outlast the batch that
 * started it. After the target's timeout it counts as failed. Thread-safe.
 *
 * <p>A call's thread is interrupted only if the target allows that, and may ignore the interrupt. The number of threads
 * that one message or one topic can occupy is therefore limited, so that threads remain for other topics.
 */
final class TargetCalls {

    /** Time after which a call that has not returned no longer holds up the next one. */
    static final long SLOW_CALL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Time after which a call without an answer makes the outbox unhealthy. */
    private static final long STUCK_CALL_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The maximum number of threads in calls for one topic that have not timed out, unless the concurrency is higher. */
    private static final int SLOW_CALLS_PER_TOPIC_MAX = 8;

    /** The maximum number of threads in calls for one topic, including calls that ignore their timeout. It grows with the limit above. */
    private static final int TOPIC_THREADS_MAX = 32;

    /** The maximum number of threads that may be blocked in attempts to deliver the same message. */
    private static final int THREADS_PER_MESSAGE_MAX = 3;

    /** The maximum number of batches in flight in total. A single topic may have only one. */
    private static final int IN_FLIGHT_BATCHES_MAX = 8;

    /** Number of causes of a failure that are searched for the root cause. */
    private static final int CAUSE_DEPTH_MAX = 20;

    /** The results of calls, in the order in which they ended. */
    record Results(List<WaitingMessage> delivered, List<FailedDelivery> failed) {}

    /** One attempt to deliver a message. Its fields are guarded by the enclosing object. */
    private static final class Call {

        private final WaitingMessage message;
        private final long startNanos;
        private final Consumer<Boolean> resultCallback;

        /** Null once the target's method has returned. */
        private @Nullable Thread thread = Thread.currentThread();

        private boolean completed;

        Call(WaitingMessage message, long startNanos, Consumer<Boolean> resultCallback) {
            this.message = message;
            this.startNanos = startNanos;
            this.resultCallback = resultCallback;
        }

        String topic() {
            return message.message().topic();
        }

        boolean isRunning() {
            return !completed && thread != null;
        }

        boolean isSlow(long nowNanos) {
            return isRunning() && nowNanos - startNanos > SLOW_CALL_NANOS;
        }

        long bodySizeBytes() {
            byte[] body = message.message().body();
            return body == null ? 0 : body.length;
        }
    }

    private final Host host;
    private final OutboxTarget target;
    private final Duration timeout;
    private final boolean interruptible;
    private final int runningPerTopicMax;
    private final int threadsPerTopicMax;

    /** The calls that have not ended, or still occupy a thread; the oldest first. */
    private final Set<Call> calls = new LinkedHashSet<>();

    private Results results = new Results(new ArrayList<>(), new ArrayList<>());

    /** Completed while there are results that have not been taken. */
    private CompletableFuture<Void> hasResults = new CompletableFuture<>();

    /** The number of calls that occupy a thread. */
    private int threadsInCalls;

    TargetCalls(Host host, OutboxTarget target, int concurrency) {
        this.runningPerTopicMax = Math.max(SLOW_CALLS_PER_TOPIC_MAX, concurrency);
        this.threadsPerTopicMax = TOPIC_THREADS_MAX + runningPerTopicMax - SLOW_CALLS_PER_TOPIC_MAX;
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
     * Registers a message as in flight, and returns the call to the target, which the current thread has to run.
     *
     * @param resultCallback receives whether the message was delivered; called once, on any thread and without a lock
     */
    synchronized Runnable registerCall(WaitingMessage message, Consumer<Boolean> resultCallback) {
        String id = message.message().id();
        long hungCalls =
                count(calls, one -> one.completed && one.message.message().id().equals(id));
        Call call = new Call(message, host.nanoTime(), resultCallback);
        calls.add(call);
        threadsInCalls++;
        return () -> invokeTarget(call, hungCalls < THREADS_PER_MESSAGE_MAX);
    }

    private void invokeTarget(Call call, boolean allowed) {
        try {
            if (allowed) {
                target.begin(call.message.message())
                        .whenComplete(
                                (done, failure) -> completeCall(call, failure == null ? null : describe(failure)));
            } else {
                completeCall(
                        call,
                        THREADS_PER_MESSAGE_MAX + " earlier calls of the target for this message have never returned");
            }
            // Catch everything that the target throws, or the delivery would stop.
        } catch (Exception | Error thrown) {
            completeCall(call, describe(thrown));
        } finally {
            onTargetReturned(call);
        }
    }

    private synchronized void onTargetReturned(Call call) {
        call.thread = null;
        threadsInCalls--;
        Thread.interrupted(); // Clear any interrupt, which was meant for this call and not for the next one.
        if (call.completed) {
            calls.remove(call);
        }
    }

    private void completeCall(Call call, @Nullable String failure) {
        synchronized (this) {
            if (call.completed) {
                return;
            }
            call.completed = true;
            if (call.thread == null) {
                calls.remove(call);
            }
            if (failure == null) {
                results.delivered().add(call.message);
            } else {
                results.failed().add(new FailedDelivery(call.message, failure));
            }
            hasResults.complete(null);
        }
        call.resultCallback.accept(failure == null);
    }

    /** Fails the calls that have exceeded the target's timeout. */
    void failTimedOutCalls() {
        long nowNanos = host.nanoTime();
        for (Call call : inFlightCalls()) {
            if (Duration.ofNanos(nowNanos - call.startNanos).compareTo(timeout) > 0) {
                completeCall(
                        call, "the target did not answer within its timeout of " + Durations.exact(timeout.toMillis()));
                interrupt(call);
            }
        }
    }

    void interruptAll() {
        inFlightCalls().forEach(this::interrupt);
    }

    private synchronized void interrupt(Call call) {
        if (interruptible && call.thread != null) {
            call.thread.interrupt();
        }
    }

    private synchronized List<Call> inFlightCalls() {
        return calls.stream().filter(call -> !call.completed).toList();
    }

    /** Returns and clears the results that were collected since the previous call. */
    synchronized Results takeResults() {
        Results taken = results;
        results = new Results(new ArrayList<>(), new ArrayList<>());
        hasResults = new CompletableFuture<>();
        return taken;
    }

    synchronized boolean hasResults() {
        return hasResults.isDone();
    }

    /** Ends the current or next {@link #awaitResult}, because the table has new messages. */
    synchronized void wake() {
        hasResults.complete(null);
    }

    /** Waits until there is a result to take, at most for the given time. */
    void awaitResult(long nanos) throws InterruptedException {
        CompletableFuture<Void> awaited;
        synchronized (this) {
            awaited = hasResults;
        }
        try {
            host.await(awaited, nanos);
        } catch (TimeoutException | ExecutionException none) {
            // The caller polls the table in either case.
        }
    }

    /** Returns the messages that are in flight, or whose results have not been taken. */
    synchronized List<WaitingMessage> outstandingMessages() {
        List<WaitingMessage> all = new ArrayList<>(results.delivered());
        results.failed().forEach(one -> all.add(one.message()));
        inFlightCalls().forEach(call -> all.add(call.message));
        return all;
    }

    boolean isIdle() {
        return inFlightCalls().isEmpty();
    }

    /** Returns whether so many messages or bytes are in flight that no further batch may be read. */
    boolean isFull() {
        return reachesBatchLimit(inFlightCalls(), IN_FLIGHT_BATCHES_MAX);
    }

    private static boolean reachesBatchLimit(List<Call> inFlight, int batches) {
        return inFlight.size() >= batches * WaitingMessages.BATCH_MAX
                || inFlight.stream().mapToLong(Call::bodySizeBytes).sum() >= batches * WaitingMessages.BATCH_BYTES_MAX;
    }

    /** Returns the topics for which a thread has waited for an answer for longer than {@link #SLOW_CALL_NANOS}. */
    synchronized Set<String> slowTopics() {
        long nowNanos = host.nanoTime();
        return calls.stream()
                .filter(call -> call.isSlow(nowNanos))
                .map(Call::topic)
                .collect(Collectors.toSet());
    }

    /** Returns the topics that have reached one of their limits, and are not expected to fall below it soon. */
    synchronized Set<String> topicsAtLimit() {
        long nowNanos = host.nanoTime();
        return topicsWhere(subset -> count(subset, call -> call.thread != null) >= threadsPerTopicMax
                || count(subset, call -> call.isSlow(nowNanos)) >= runningPerTopicMax
                || reachesBatchLimit(
                        subset.stream().filter(call -> !call.completed).toList(), 1));
    }

    /** Returns the topics that may not occupy another thread at this moment. */
    synchronized Set<String> topicsWithoutFreeThread() {
        if (threadsInCalls < runningPerTopicMax) {
            return Set.of();
        }
        return topicsWhere(subset -> count(subset, call -> call.thread != null) >= threadsPerTopicMax
                || count(subset, Call::isRunning) >= runningPerTopicMax);
    }

    private Set<String> topicsWhere(Predicate<List<Call>> condition) {
        Set<String> found = new HashSet<>();
        callsByTopic().forEach((topic, subset) -> {
            if (condition.test(subset)) {
                found.add(topic);
            }
        });
        return found;
    }

    private Map<String, List<Call>> callsByTopic() {
        return calls.stream().collect(Collectors.groupingBy(Call::topic));
    }

    private static long count(Collection<Call> subset, Predicate<Call> condition) {
        return subset.stream().filter(condition).count();
    }

    /** Describes the target's problem and its remedy; empty if there is none. */
    synchronized String describeFault() {
        for (Map.Entry<String, List<Call>> topic : callsByTopic().entrySet()) {
            if (count(topic.getValue(), call -> call.thread != null) >= threadsPerTopicMax) {
                return "topic " + topic.getKey() + " is not delivered, because " + threadsPerTopicMax + " calls of the"
                        + " target have never returned: give the target's client a timeout, and restart this process";
            }
        }
        List<Call> inFlight = inFlightCalls();
        long waitedNanos = inFlight.isEmpty() ? 0 : host.nanoTime() - inFlight.get(0).startNanos;
        return waitedNanos < STUCK_CALL_NANOS
                ? ""
                : "the target has not answered for " + Durations.rounded(TimeUnit.NANOSECONDS.toMillis(waitedNanos))
                        + " about "
                        + inFlight.get(0).message.message()
                        + ", and later messages with the same key are blocked: check the receiver";
    }

    /** Returns the message of a failure, followed by that of its root cause, which clients tend to hide. */
    static String describe(Throwable failure) {
        Throwable outer = failure;
        while ((outer instanceof CompletionException || outer instanceof ExecutionException)
                && outer.getCause() != null) {
            outer = outer.getCause();
        }
        Throwable root = outer;
        for (int i = 0; i < CAUSE_DEPTH_MAX && root.getCause() != null; i++) {
            root = root.getCause();
        }
        String text = outer.getMessage() == null ? outer.getClass().getSimpleName() : outer.getMessage();
        boolean shown = outer.getCause() == null || (root.getMessage() != null && text.contains(root.getMessage()));
        return shown ? text : text + ": " + root;
    }
}
