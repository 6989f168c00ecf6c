package io.nemcon.benchmarks.bank;

import io.nemcon.fixtures.proxy.ProxyLink;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Makes a server behind a proxy seem farther away: what arrives is passed on half of the delay later, in both
 * directions. Meant for requests and answers that each fit a packet or two; it is no model of a slow line.
 *
 * @param delay of a round trip
 */
record Distance(Duration delay) implements ProxyLink.Passing {

    @Override
    public void piece(boolean toCaller) {
        long arrivedNs = System.nanoTime();
        long halfNs = delay.toNanos() / 2;
        for (long left = halfNs; left > 0; left = arrivedNs + halfNs - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }
}
