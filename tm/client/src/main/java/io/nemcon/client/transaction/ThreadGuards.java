package io.nemcon.client.transaction;

import io.nemcon.client.lock.LockLostException;
import io.nemcon.client.lock.LockingTransaction.Guard;
import io.nemcon.core.protocol.Reason;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The guards that each thread applies to its new transactions. Thread-safe: a thread sees only its own. */
public final class ThreadGuards {

    /** Not static, because each client has its own. Null without guards, so that nothing stays on a pooled thread. */
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable List<Guard>> guards = new ThreadLocal<>();

    /** Returns what removes the guard again. */
    public Runnable add(Guard guard) {
        List<Guard> own = guards.get();
        if (own == null) {
            own = new ArrayList<>();
            guards.set(own);
        }
        own.add(guard);
        return () -> remove(guard);
    }

    private void remove(Guard guard) {
        List<Guard> own = guards.get();
        if (own != null && own.remove(guard) && own.isEmpty()) {
            guards.remove();
        }
    }

    /** @param transaction the calling thread's, which has just begun */
    public void applyTo(GlobalTransaction transaction) {
        List<Guard> own = guards.get();
        if (own == null) {
            return;
        }
        try {
            for (Guard guard : List.copyOf(own)) {
                guard.apply();
            }
        } catch (Exception failed) { // declared by lock libraries
            if (failed instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            transaction.markForRollback(new RollbackCause(
                    failed instanceof LockLostException ? Reason.LOCK_LOST : Reason.APPLICATION,
                    "a lock that its thread holds can't guard it: " + failed.getMessage(),
                    failed));
        }
    }
}
