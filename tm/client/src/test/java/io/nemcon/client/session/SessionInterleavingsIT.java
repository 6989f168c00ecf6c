package io.nemcon.client.session;

import static io.nemcon.client.session.Interleavings.SCHEDULES;
import static io.nemcon.client.session.Interleavings.require;
import static io.nemcon.client.session.Interleavings.together;

import io.nemcon.core.calls.JoinSecret;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Result;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jetbrains.lincheck.Lincheck;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A session's classes under the interleavings of threads that Lincheck's model checker goes through. */
@Tag("release")
class SessionInterleavingsIT {

    private static ModelCheckingOptions small() {
        return new ModelCheckingOptions()
                .iterations(10)
                .invocationsPerIteration(SCHEDULES)
                .threads(2)
                .actorsPerThread(3);
    }

    /** Its operations, each as if it happened at one moment. */
    public static final class Window {
        private final NumberWindow<Slot> window = new NumberWindow<>(2);
        private final Slot first = new Slot();
        private final Slot second = new Slot();
        private final Slot third = new Slot();

        private static final class Slot extends NumberWindow.Slot {}

        private long open(Slot slot) {
            return window.open(slot) ? slot.number() : 0;
        }

        @Operation(runOnce = true)
        public long openFirst() {
            return open(first);
        }

        @Operation(runOnce = true)
        public long openSecond() {
            return open(second);
        }

        @Operation(runOnce = true)
        public long openThird() {
            return open(third);
        }

        @Operation
        public boolean closeFirst() {
            return window.close(first);
        }

        @Operation
        public boolean closeSecond() {
            return window.close(second);
        }

        @Operation
        public long lowest() {
            return window.lowest();
        }

        @Operation
        public int size() {
            return window.size();
        }
    }

    @Test
    void numbersAreOpenedAndClosedAsIfOneAfterAnother() {
        small().check(Window.class);
    }

    /** Likewise. */
    public static final class Renewals {
        private final Lease lease = new Lease(1_000, 0);

        @Operation
        public void renewedEarly() {
            lease.renewed(100);
        }

        @Operation
        public void renewedLate() {
            lease.renewed(200);
        }

        @Operation
        public long left() {
            return lease.leftNanos(0);
        }
    }

    @Test
    void aLeaseIsRenewedAsIfByOneAcknowledgementAfterAnother() {
        small().check(Renewals.class);
    }

    private static LockClaim claim() {
        ClientSession session =
                new ClientSession(new SessionId(1), new GroupId(1), 1, new JoinSecret(1, 2), new Lease(1_000, 0), 10);
        LockCommand.Acquire acquire =
                new LockCommand.Acquire(1, 0, List.of(LockWant.exclusive(new LockName("report"))), true, 0, "");
        return new LockClaim(new LockClaims(null), session, acquire, acquire);
    }

    /** News of the loss may overtake the grant's: whoever was told that it has the lock is told that it lost it. */
    @Test
    void whoeverIsGrantedALockHearsOnceThatItIsLost() {
        Lincheck.runConcurrentTest(SCHEDULES, () -> {
            LockClaim claim = claim();
            AtomicInteger granted = new AtomicInteger();
            AtomicInteger lost = new AtomicInteger();
            claim.answer().thenAccept(result -> {
                if (result instanceof Result.LockGranted) {
                    granted.incrementAndGet();
                    claim.onLost(lost::incrementAndGet);
                }
            });
            together(() -> claim.granted(7), () -> claim.lost(new Result.NotApplicable()));
            require(!claim.isHeld(), "it is lost and still held");
            require(lost.get() == granted.get(), "whoever was granted it did not hear once that it is lost");
        });
    }

    /** An operator takes it away while the session ends. */
    @Test
    void aLockThatIsLostForTwoReasonsIsToldToBeLostOnce() {
        Lincheck.runConcurrentTest(SCHEDULES, () -> {
            LockClaim claim = claim();
            AtomicInteger lost = new AtomicInteger();
            claim.granted(7);
            together(
                    () -> claim.lost(new Result.NotApplicable()),
                    () -> claim.lost(new Result.SessionEnded(new SessionId(1))),
                    () -> claim.onLost(lost::incrementAndGet));
            require(lost.get() == 1, "its loss was not told once");
        });
    }
}
