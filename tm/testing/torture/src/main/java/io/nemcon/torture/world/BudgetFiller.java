package io.nemcon.torture.world;

import io.nemcon.core.calls.JoinSecret;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.node.GroupChannel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An application that takes locks until the memory budget refuses it. It has the credential of the working apps, so
 * they get no locks either. Used by one thread.
 */
final class BudgetFiller {

    /** Time after which it gives up, because other faults keep the group from working. */
    private static final Duration FILL_TIMEOUT = Duration.ofSeconds(15);

    /** It sends no heartbeats, so its locks end after this time even if the group never gets its last request. */
    private static final int TTL_MS = 30_000;

    private static final int REQUESTS_AT_ONCE = 32;

    /** It sorts after the locks of the apps. A short name fills the budget with the fewest bytes in the log. */
    private static final String PREFIX = "z";

    private final GroupChannel group;
    private final Runnable onFull;
    private @Nullable SessionId session;
    private long number;

    /** @param onFull is run when even a single lock has been refused */
    BudgetFiller(GroupChannel group, Runnable onFull) {
        this.group = group;
        this.onFull = onFull;
    }

    void fill() throws InterruptedException {
        long deadline = System.nanoTime() + FILL_TIMEOUT.toNanos();
        Command opening = new JoinSecret(ThreadLocalRandom.current().nextLong(), 0)
                .openSession(SessionKind.CLIENT, "budget-filler", TTL_MS);
        if (!(answer(group.propose(opening)) instanceof Result.SessionOpened opened)) {
            return;
        }
        session = opened.session();
        int locks = LockCommand.Acquire.LOCKS_MAX;
        while (locks > 0 && System.nanoTime() < deadline) {
            locks /= isRefused(opened.session(), locks) ? 8 : 1;
        }
        if (locks == 0) {
            onFull.run();
        }
    }

    private boolean isRefused(SessionId holder, int locks) throws InterruptedException {
        List<CompletableFuture<Result>> asked = IntStream.range(0, REQUESTS_AT_ONCE)
                .mapToObj(i -> group.propose(request(holder, ++number, locks)))
                .toList();
        boolean refused = false;
        for (CompletableFuture<Result> one : asked) {
            refused |= answer(one) instanceof Result.Refused;
        }
        return refused;
    }

    private static Command request(SessionId holder, long number, int locks) {
        List<LockWant> wants = IntStream.range(0, locks)
                .mapToObj(i -> LockWant.exclusive(new LockName(PREFIX + number + "-" + i)))
                .toList();
        return new Command.FromSession(
                new RequestHeader(holder, number, 0, 0), new LockCommand.Acquire(1, 0, wants, false, 0, ""));
    }

    /** Ends the session, and with it the locks. */
    void release() throws InterruptedException {
        long deadline = System.nanoTime() + Duration.ofMillis(TTL_MS).toNanos();
        while (session != null && System.nanoTime() < deadline) {
            if (answer(group.propose(new Command.EndSession(session, EndReason.CLOSED, 0))) != null) {
                session = null;
            }
        }
    }

    /** Returns null if the group has not answered in time. */
    private static @Nullable Result answer(CompletableFuture<Result> asked) throws InterruptedException {
        try {
            return asked.get();
        } catch (ExecutionException noLeader) {
            return null;
        }
    }
}
