package io.nemcon.xa.innodb.inspection;

import io.nemcon.xa.innodb.connection.Owner;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Remembers since when connections are known to be gone. InnoDB lets go of a branch a moment after its connection is
 * gone. Before that, {@code XA COMMIT} from elsewhere is answered as done, does nothing, and leaves the branch in no
 * list until the server is restarted. The moment can't be observed safely: a server that was asked for INNODB_TRX just
 * then crashed. So a branch is left alone for a while. Should that be too short, the branch's row shows it, so no wrong
 * outcome is reported. Thread-safe.
 */
public final class Departures {

    private static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final int REMEMBERED_MAX = 10_000;

    private final LongSupplier nanoTime;
    private final Map<Owner, Long> goneSinceNanos = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Owner, Long> eldest) {
            return size() > REMEMBERED_MAX;
        }
    };

    public Departures() {
        this(System::nanoTime);
    }

    /** @param nanoTime a clock like {@link System#nanoTime} */
    Departures(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    synchronized void seenAlive(Owner owner) {
        goneSinceNanos.remove(owner);
    }

    /** Records that a connection was just seen to be gone. Returns whether it has been for long enough. */
    synchronized boolean seenGone(Owner owner) {
        long nowNanos = nanoTime.getAsLong();
        Long since = goneSinceNanos.putIfAbsent(owner, nowNanos);
        return since != null && nowNanos - since >= QUIET_NANOS;
    }
}
