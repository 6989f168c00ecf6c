package io.nemcon.node;

import io.nemcon.core.protocol.LockAnswer;
import io.nemcon.core.protocol.LockAnswer.Claimant;
import io.nemcon.core.protocol.LockAnswer.LockInfo;
import java.util.List;

/** Adds time to the ages in a list of locks. */
final class LockAges {

    private LockAges() {}

    static LockAnswer.Locks after(LockAnswer.Locks page, long ms) {
        return new LockAnswer.Locks(
                page.locks().stream()
                        .map(lock -> new LockInfo(
                                lock.lock(),
                                lock.capacity(),
                                lock.holderCount(),
                                after(lock.holders(), ms),
                                lock.waiterCount(),
                                after(lock.waiters(), ms)))
                        .toList(),
                page.more());
    }

    private static List<Claimant> after(List<Claimant> claimants, long ms) {
        return claimants.stream()
                .map(one -> new Claimant(
                        one.session(),
                        one.name(),
                        one.ttlMs(),
                        one.claim(),
                        one.sequence(),
                        one.state(),
                        one.permits(),
                        one.token(),
                        one.ageMs() + ms,
                        one.note()))
                .toList();
    }
}
