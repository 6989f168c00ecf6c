package io.nemcon.client.lock;

import io.nemcon.client.session.Sessions;
import io.nemcon.core.id.LockName;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Topics;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.host.Host;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The {@link Locks} of one client. Thread-safe. */
public final class GroupLocks implements Locks, AutoCloseable {

    private static final String ELECTIONS = Topics.ELECTIONS;

    private final Claiming claiming;
    private final ThreadHolds holds;
    private final Sessions sessions;
    private final Host.Timer timer;
    private final ElectionWatching watching;

    /** @param name of the client, for the names of threads */
    public GroupLocks(Host host, String name, GroupChannel group, Sessions sessions, ThreadHolds holds) {
        this.claiming = new Claiming(host, sessions);
        this.sessions = sessions;
        this.holds = holds;
        this.timer = host.timer("nemcon-election-" + name);
        this.watching = new ElectionWatching(host, name, group, timer);
    }

    @Override
    public DistributedLock lock(String name) {
        return lock(name, Duration.ZERO, "");
    }

    @Override
    public DistributedLock lock(String name, Duration delayAfterDeath, String note) {
        return new ThreadLock(claiming, holds, List.of(LockWant.exclusive(named(name))), delayAfterDeath, note);
    }

    @Override
    public @Nullable TimedLock tryLockFor(String name, Duration atLeast, Duration atMost) throws InterruptedException {
        return TimedHold.tryLock(claiming, holds, timer, LockWant.exclusive(named(name)), atLeast, atMost);
    }

    @Override
    public DistributedLock all(String... names) {
        List<LockWant> wants = Stream.of(names)
                .distinct()
                .sorted()
                .map(name -> LockWant.exclusive(named(name)))
                .toList();
        return new ThreadLock(claiming, holds, wants, Duration.ZERO, "");
    }

    @Override
    public DistributedLock shared(String name) {
        return new ThreadLock(claiming, holds, List.of(LockWant.shared(named(name))), Duration.ZERO, "");
    }

    @Override
    public ReadWriteLock readWriteLock(String name) {
        return new LockPair(shared(name), lock(name));
    }

    private record LockPair(Lock readLock, Lock writeLock) implements ReadWriteLock {}

    @Override
    public DistributedSemaphore semaphore(String name, int permits) {
        return new GroupSemaphore(claiming, holds, named(name), permits);
    }

    @Override
    public Election election(String name) {
        return new GroupElection(claiming, holds, sessions, watching, new LockName(ELECTIONS + name));
    }

    @Override
    public CompletableFuture<Boolean> askBack(String name) {
        return sessions.claims().askBack(new LockName(name));
    }

    @Override
    public void addGrantListener(Runnable listener) {
        holds.addGrantListener(listener);
    }

    /** Ends the watches. Locks that are held end with the session. */
    @Override
    public void close() {
        timer.close();
        watching.close();
    }

    /**
     * Checks a lock's name.
     *
     * @throws IllegalArgumentException if it is not valid, or reserved for elections
     */
    public static LockName named(String name) {
        if (name.startsWith(ELECTIONS)) {
            throw new IllegalArgumentException(
                    "lock " + name + ": names that begin with " + ELECTIONS + " are reserved for leader elections");
        }
        return new LockName(name);
    }
}
