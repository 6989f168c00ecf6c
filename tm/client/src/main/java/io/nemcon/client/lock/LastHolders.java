package io.nemcon.client.lock;

import io.nemcon.client.session.LockClaim;
import io.nemcon.core.protocol.LockWant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Knows which thread of this process holds each lock, so that a failed unlock can name it. Thread-safe. */
final class LastHolders {

    private final Map<List<LockWant>, String> names = new ConcurrentHashMap<>();

    void has(String thread, List<LockWant> wants) {
        names.put(wants, thread);
    }

    void gaveBack(String thread, List<LockWant> wants) {
        names.remove(wants, thread);
    }

    /**
     * Explains why the thread can't unlock, and what to do.
     *
     * @param own claims that the thread holds
     */
    String notHeldBy(String thread, List<LockWant> wants, List<LockClaim> own) {
        String start = "this thread, " + thread + ", does not hold " + Claiming.names(wants) + ": ";
        for (LockClaim claim : own) {
            if (haveOneInCommon(claim.acquire().wants(), wants)) {
                return start + "it holds " + Claiming.names(claim.acquire().wants())
                        + ", locked in another way; unlock with the same method of Locks and the same names";
            }
        }
        String holder = names.get(wants);
        if (holder == null) {
            return start + "no thread of this process does. Call unlock() as often as lock(), on the same thread";
        }
        return start + "thread " + holder
                + " does, and only that thread can unlock it. To release on another thread, use a semaphore with one"
                + " permit: locks().semaphore(name, 1)";
    }

    private static boolean haveOneInCommon(List<LockWant> some, List<LockWant> others) {
        return some.stream()
                .anyMatch(one -> others.stream().anyMatch(other -> one.lock().equals(other.lock())));
    }
}
