package io.nemcon.client.jta;

import io.nemcon.client.context.JoinRefusedException;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.context.Propagation;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.session.LockClaim;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Hands out the transactions of threads, and joins those of other processes. Thread-safe. */
final class ThreadPropagation implements Propagation {

    private final ThreadTransactions threads;
    private final JoinedTransactions parts;
    private final CallClaims calls;

    /** What each thread has joined for; null outside of all scopes. Not static: each client has its own. */
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable Served> served = new ThreadLocal<>();

    /** @param call the lock of the numbered call; null if the thread serves none */
    private record Served(@Nullable LockName call) {}

    /** Transactions that began here and were handed out: a call may come back to this process. */
    private final Map<Gtrid, NemconTransaction> propagated = new ConcurrentHashMap<>();

    ThreadPropagation(ThreadTransactions threads, JoinedTransactions parts, CallClaims calls) {
        this.threads = threads;
        this.parts = parts;
        this.calls = calls;
    }

    @Override
    public @Nullable TransactionContext current() {
        NemconTransaction own = threads.current();
        if (own == null) {
            return null;
        }
        TransactionContext context = own.propagate();
        if (!(own instanceof JoinedTransaction)) {
            propagated.put(own.gtrid(), own);
        }
        return context;
    }

    @Override
    public JoinedScope join(TransactionContext context) {
        Served before = served.get();
        return enter(context, before == null ? new Served(null) : before);
    }

    @Override
    public JoinedScope joinOnce(NumberedCall call, String target) {
        LockName lock = CallClaims.lockOf(call, target);
        Served now = new Served(lock);
        if (now.equals(served.get())) {
            return enter(call.context(), now); // the same request passes a second filter
        }
        LockClaim claim = calls.claim(lock, target);
        ThreadScope scope = null;
        boolean first = false;
        try {
            scope = enter(call.context(), now);
            calls.requireFirst(claim, scope.transaction(), call, target);
            first = true;
            return scope;
        } finally {
            if (!first) {
                claim.release();
                if (scope != null) {
                    scope.close();
                }
            }
        }
    }

    @Override
    public boolean isJoined() {
        return served.get() != null;
    }

    private ThreadScope enter(TransactionContext context, Served now) {
        NemconTransaction there = threads.current();
        if (there != null && !there.gtrid().equals(context.gtrid())) {
            throw new IllegalStateException(
                    "the thread has " + there + ", so it can't join tx " + context.gtrid() + ": suspend it first");
        }
        NemconTransaction begunHere = propagated.get(context.gtrid());
        if (begunHere == null) {
            JoinedCommitDriver part = parts.enter(context);
            return scope(context, part.transaction(), now, part::leave);
        }
        if (begunHere.isOver()) {
            throw new JoinRefusedException(JoinRefusedException.Kind.OVER, begunHere + " has already ended");
        }
        return scope(context, begunHere, now, () -> {});
    }

    private ThreadScope scope(TransactionContext context, NemconTransaction transaction, Served now, Runnable onLeft) {
        Served before = served.get();
        ThreadScope scope = new ThreadScope(threads, context, transaction, () -> {
            served.set(before);
            onLeft.run();
        });
        served.set(now);
        return scope;
    }

    boolean hasHandedOut() {
        return !propagated.isEmpty();
    }

    /** Forgets transactions that are over, so that none can be joined again. Called by a timer. */
    void tick() {
        propagated.values().removeIf(NemconTransaction::isOver);
    }
}
