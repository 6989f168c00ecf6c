package io.nemcon.torture.app;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers since when each thread has been asking for a lock without getting it. A request that timed out keeps its
 * place in the queue until its release arrives, and the thread's next request is granted on the strength of it.
 * Thread-safe.
 */
final class OpenRequests {

    private record Key(Thread thread, String lock) {}

    private final Map<Key, Long> askedNs = new ConcurrentHashMap<>();

    /** Returns when the calling thread first asked for the lock since it last got it. */
    long ask(String lock, long nowNs) {
        return askedNs.computeIfAbsent(new Key(Thread.currentThread(), lock), first -> nowNs);
    }

    void granted(String lock) {
        askedNs.remove(new Key(Thread.currentThread(), lock));
    }
}
