package io.nemcon.node;

import io.nemcon.core.codec.ByteChunks;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.ledger.LedgerSnapshot;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.LockAnswer;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.text.Durations;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.ReplicatedLog;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers queries from this node's ledger, in any role, at the read level that each one asks for.
 *
 * <p>The state's age is counted from the start of the newest confirmed ReadIndex: the state holds everything that was
 * acknowledged before. It is checked after all waiting, so a node that was paused or is cut off notices that its state
 * is old. What passes after the check is counted by the caller ({@link ReadAnswer#ageMs}).
 *
 * <p>Apply thread only, except {@link #read}, {@link #readShared}, {@link #confirm} and {@link #index}.
 */
final class LedgerReads {

    /** Queries that may wait for an entry. */
    private static final int WAITING_MAX = 10_000;

    /** Timeout of a query that waits for an entry: another node may have it already. */
    private static final long TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final String NOT_FORMED = "this node has not received the group's first log entry yet";

    private record Waiting(Query query, long sinceNs, CompletableFuture<ReadAnswer> answer) {}

    private final Host host;
    private final GuardedLog log;
    private final Supplier<Ledger> ledger;

    /** The waiting queries, by the entry that they need. */
    private final NavigableMap<Long, List<Waiting>> waiting = new TreeMap<>();

    private int waitingCount;

    /** Start of the newest confirmed ReadIndex; null before the first one. */
    private @Nullable Long asOfNs;

    /** Whether a ReadIndex is under way that no query waits for. Any thread. */
    private volatile boolean refreshing;

    private volatile long index;

    /** The newest entry at the last tick, and when a tick first saw it. */
    private long tickedIndex = -1;

    private long tickedNs;

    LedgerReads(Host host, GuardedLog log, Supplier<Ledger> ledger) {
        this.host = host;
        this.log = log;
        this.ledger = ledger;
    }

    /** Index of the newest entry that is applied here. Any thread. */
    long index() {
        return index;
    }

    CompletableFuture<ReadAnswer> read(Query query, ReadLevel level) {
        CompletableFuture<ReadAnswer> answer = new CompletableFuture<>();
        if (level.kind() == ReadLevel.Kind.LINEARIZABLE) {
            confirm(answer, () -> complete(query, answer));
        } else if (!log.execute(() -> readHere(query, level, answer))) {
            fail(answer, "this node has stopped or is overloaded");
        }
        return answer;
    }

    /** Answers a linearizable query that may wait for a confirmation which it shares with others. */
    CompletableFuture<ReadAnswer> readShared(Query query, SharedConfirmation shared) {
        CompletableFuture<ReadAnswer> answer = new CompletableFuture<>();
        shared.confirm(answer, () -> complete(query, answer));
        return answer;
    }

    /** Returns a snapshot of the ledger that holds all that was acknowledged before this call. */
    CompletableFuture<ByteChunks> copy(Function<ByteChunks, CompletableFuture<ByteChunks>> complete) {
        CompletableFuture<CompletableFuture<ByteChunks>> copy = new CompletableFuture<>();
        confirm(copy, () -> {
            if (ledger.get().group() == null) {
                fail(copy, NOT_FORMED);
            } else {
                copy.complete(complete.apply(LedgerSnapshot.capture(ledger.get())));
            }
        });
        return copy.thenCompose(Function.identity());
    }

    private void readHere(Query query, ReadLevel level, CompletableFuture<ReadAnswer> answer) {
        if (level.kind() == ReadLevel.Kind.SESSION) {
            readFrom(level.value(), query, answer);
        } else if (level.kind() == ReadLevel.Kind.BOUNDED) {
            readWithin(TimeUnit.MILLISECONDS.toNanos(level.value()), query, answer);
        } else {
            complete(query, answer);
        }
    }

    /** Runs the action on the apply thread once the ledger holds all that was acknowledged before this call. */
    void confirm(CompletableFuture<?> answer, Runnable action) {
        long beganNs = host.nanoTime();
        log.readIndex(new ReplicatedLog.ReadCallback() {
            @Override
            public void ready() {
                if (asOfNs == null || beganNs - asOfNs > 0) {
                    asOfNs = beganNs;
                }
                log.asked().run(answer, GroupException.Knowledge.UNKNOWN, action);
            }

            @Override
            public void failed(String why) {
                fail(answer, why);
            }
        });
    }

    private void readWithin(long boundNs, Query query, CompletableFuture<ReadAnswer> answer) {
        if (!isWithin(boundNs)) {
            confirm(answer, () -> {
                if (isWithin(boundNs)) {
                    complete(query, answer);
                } else {
                    fail(
                            answer,
                            "the leader took longer to confirm this node's state than the read's staleness"
                                    + " bound of " + Durations.exact(boundNs / 1_000_000));
                }
            });
            return;
        }
        if (!isWithin(boundNs / 2)) {
            refresh();
        }
        complete(query, answer);
    }

    private boolean isWithin(long boundNs) {
        return asOfNs != null && host.nanoTime() - asOfNs <= boundNs;
    }

    /** Confirms the state ahead of time, so that no query has to wait for that. */
    private void refresh() {
        if (!refreshing) {
            refreshing = true;
            CompletableFuture<Void> refreshed = new CompletableFuture<>();
            confirm(refreshed, () -> refreshed.complete(null));
            refreshed.whenComplete((done, failure) -> refreshing = false);
        }
    }

    private void readFrom(long atLeast, Query query, CompletableFuture<ReadAnswer> answer) {
        if (ledger.get().index() >= atLeast) {
            complete(query, answer);
        } else if (waitingCount >= WAITING_MAX) {
            fail(
                    answer,
                    "limit readsWaitingMax of " + WAITING_MAX + " reached: too many reads are waiting for"
                            + " this node to catch up with the leader");
        } else {
            waitingCount++;
            waiting.computeIfAbsent(atLeast, entry -> new ArrayList<>())
                    .add(new Waiting(query, host.nanoTime(), answer));
            refresh(); // asks the leader, whose next message also says how far entries are committed
        }
    }

    /** Answers queries that waited for the newest entry. Called after each entry, and after a snapshot was restored. */
    void applied() {
        index = ledger.get().index();
        while (!waiting.isEmpty() && waiting.firstKey() <= index) {
            List<Waiting> ready = waiting.pollFirstEntry().getValue();
            waitingCount -= ready.size();
            ready.forEach(one -> complete(one.query(), one.answer()));
        }
    }

    boolean isIdle() {
        return waiting.isEmpty();
    }

    void tick(long nowNs) {
        if (tickedIndex != index) {
            tickedIndex = index;
            tickedNs = nowNs;
        }
        giveUp(
                nowNs - TIMEOUT_NS,
                atLeast -> "the read needs log entry " + atLeast + ", but this node has applied only up to"
                        + " entry " + index + " and did not catch up within "
                        + Durations.exact(TIMEOUT_NS / 1_000_000));
    }

    void stop() {
        giveUp(host.nanoTime(), atLeast -> "this node has stopped");
    }

    private interface Words {
        String of(long atLeast);
    }

    private void giveUp(long sinceNs, Words why) {
        if (waiting.isEmpty()) {
            return;
        }
        List<Runnable> failures = new ArrayList<>();
        waiting.forEach((atLeast, reads) -> reads.removeIf(one -> {
            boolean late = one.sinceNs() - sinceNs <= 0;
            if (late) {
                waitingCount--;
                failures.add(() -> fail(one.answer(), why.of(atLeast)));
            }
            return late;
        }));
        waiting.values().removeIf(List::isEmpty);
        failures.forEach(Runnable::run);
    }

    private void complete(Query query, CompletableFuture<ReadAnswer> answer) {
        Ledger now = ledger.get();
        if (now.group() == null) {
            fail(answer, NOT_FORMED);
            return;
        }
        String refusal = now.refusalOf(query);
        if (!refusal.isEmpty()) {
            answer.completeExceptionally(new GroupException(GroupException.Knowledge.REFUSED, refusal));
            return;
        }
        log.asked()
                .run(
                        answer,
                        GroupException.Knowledge.REFUSED,
                        () -> answer.complete(new ReadAnswer(withPresentAges(now.answer(query)), now.index(), asOfNs)));
    }

    /** The ledger's time passes only with entries, so in an idle group a long wait for a lock would look short. */
    private Answer withPresentAges(Answer answer) {
        return answer instanceof LockAnswer.Locks locks && tickedIndex == index
                ? LockAges.after(locks, TimeUnit.NANOSECONDS.toMillis(host.nanoTime() - tickedNs))
                : answer;
    }

    private static void fail(CompletableFuture<?> answer, String why) {
        answer.completeExceptionally(new GroupException(GroupException.Knowledge.NOT_DONE, why));
    }
}
