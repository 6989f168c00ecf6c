package io.nemcon.daemon.http;

import io.nemcon.core.text.Durations;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts wrong passwords by the address that sent them, so that nobody can try many. Thread-safe. */
final class WrongPasswords {

    private static final Logger LOG = LoggerFactory.getLogger(WrongPasswords.class);

    static final int MAX = 10;
    static final long WINDOW_SECONDS = 60;

    private static final int ADDRESSES_MAX = 1_000;

    /** One who has an address of IPv6 has all that begin with the same eight bytes. */
    private static final int OF_ONE_OWNER = 8;

    private record Count(long sinceNs, int wrong) {}

    private final LongSupplier nanoTime;

    private final Map<String, Count> counts = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Count> eldest) {
            return size() > ADDRESSES_MAX;
        }
    };

    WrongPasswords(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Whether passwords from there are not even looked at for now. */
    synchronized boolean isLimitReached(InetAddress from) {
        return current(owner(from)).wrong() >= MAX;
    }

    synchronized void add(InetAddress from) {
        Count before = current(owner(from));
        Count now = new Count(before.sinceNs(), before.wrong() + 1);
        counts.put(owner(from), now);
        if (now.wrong() == MAX) {
            LOG.warn(
                    "{} wrong passwords from {}: refusing its logins for up to {}",
                    MAX,
                    from.getHostAddress(),
                    Durations.exact(TimeUnit.SECONDS.toMillis(WINDOW_SECONDS)));
        }
    }

    private Count current(String owner) {
        long nowNs = nanoTime.getAsLong();
        Count count = counts.get(owner);
        return count == null || nowNs - count.sinceNs() >= TimeUnit.SECONDS.toNanos(WINDOW_SECONDS)
                ? new Count(nowNs, 0)
                : count;
    }

    private static String owner(InetAddress address) {
        byte[] bytes = address.getAddress();
        return HexFormat.of().formatHex(address instanceof Inet6Address ? Arrays.copyOf(bytes, OF_ONE_OWNER) : bytes);
    }
}
