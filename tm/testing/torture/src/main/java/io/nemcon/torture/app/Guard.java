package io.nemcon.torture.app;

import io.nemcon.client.lock.DistributedLock;
import io.nemcon.client.lock.LockException;
import io.nemcon.client.lock.LockingTransaction;
import io.nemcon.client.lock.Locks;
import io.nemcon.core.id.Gtrid;
import io.nemcon.torture.history.HistoryFile;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the locks of guarded lists, for threads and for transactions, and writes each grant into the history.
 * Thread-safe.
 */
final class Guard {

    private static final Logger LOG = LoggerFactory.getLogger(Guard.class);

    private final Locks locks;
    private final Claims claims;
    private final FencedStore store;
    private final HistoryFile history;
    private final OpenRequests requests = new OpenRequests();

    /** @param claims records claims made with {@code locks} */
    Guard(Locks locks, Claims claims, FencedStore store, HistoryFile history) {
        this.locks = locks;
        this.claims = claims;
        this.store = store;
        this.history = history;
    }

    private static String lockOf(int number) {
        return "list-" + number;
    }

    /** A lock that is held. */
    interface Grant {

        /**
         * Records that a transaction that relied on the lock was reported committed. Its commit was called after this
         * time.
         */
        void committed(long beforeNs) throws IOException;
    }

    /** The lock of a thread, while it is held. */
    final class Section implements Grant, AutoCloseable {

        private final DistributedLock lock;
        private final String name;
        private final long token;

        private Section(DistributedLock lock, String name, long askedNs) throws IOException {
            this.lock = lock;
            this.name = name;
            this.token = lock.token();
            history.granted(name, token, askedNs, claims.withToken(token).queuedNs(), System.nanoTime());
        }

        @Override
        public void committed(long beforeNs) throws IOException {
            history.relied(name, token, beforeNs);
        }

        private void store(int number) throws IOException {
            try {
                long stored = store.next(number, token);
                if (stored != FencedStore.REFUSED) {
                    history.stored(name, token, stored);
                }
            } catch (SQLException e) {
                LOG.debug("nothing is known of what {} was to store", name, e);
            }
        }

        @Override
        public void close() throws IOException {
            long nowNs = System.nanoTime();
            if (lock.isValid(Duration.ZERO)) {
                history.released(name, token, nowNs);
            }
            try {
                lock.unlock();
            } catch (LockException lost) {
                LOG.debug("{} was lost", name, lost);
            }
        }
    }

    /**
     * Takes the lock of a guarded list for the calling thread, and writes to the {@link FencedStore} under it.
     *
     * @throws LockException if the lock is not free in time
     */
    Section enter(int number, Duration timeout) throws IOException, InterruptedException {
        String name = lockOf(number);
        DistributedLock lock = locks.lock(name);
        long askedNs = requests.ask(name, System.nanoTime());
        if (!lock.tryLock(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new LockException(LockException.Kind.UNREACHABLE, name + " is not free in time");
        }
        requests.granted(name);
        Section section = new Section(lock, name, askedNs);
        section.store(number);
        return section;
    }

    /** Takes the lock for the thread's transaction. Returns null if it is not free in time. */
    @Nullable
    Grant enter(int number, Duration timeout, LockingTransaction transaction, Gtrid gtrid)
            throws IOException, InterruptedException {
        String name = lockOf(number);
        long askedNs = requests.ask(name, System.nanoTime());
        if (!tryLock(transaction, timeout, name)) {
            return null;
        }
        long heardNs = System.nanoTime();
        requests.granted(name);
        Claims.Grant grant = claims.of(gtrid);
        if (grant == null) {
            throw new IllegalStateException("tx " + gtrid + " has " + name + ", and no grant was heard of");
        }
        history.granted(name, grant.token(), askedNs, grant.queuedNs(), heardNs);
        return beforeNs -> history.relied(name, grant.token(), beforeNs);
    }

    /** Returns false also if the transaction has timed out, as it does while its process is paused. */
    static boolean tryLock(LockingTransaction transaction, Duration timeout, String name) throws InterruptedException {
        try {
            return transaction.tryLock(timeout, name);
        } catch (IllegalStateException refused) {
            try {
                int status = transaction.getStatus();
                if (status != Status.STATUS_ACTIVE && status != Status.STATUS_NO_TRANSACTION) {
                    return false;
                }
            } catch (SystemException unknown) {
                refused.addSuppressed(unknown);
            }
            throw refused;
        }
    }
}
