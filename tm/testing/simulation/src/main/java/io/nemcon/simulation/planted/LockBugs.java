package io.nemcon.simulation.planted;

import java.util.List;
import java.util.Set;
import net.bytebuddy.asm.Advice;

/** Bugs of locks. */
final class LockBugs {

    private static final String PACKAGE = "io.nemcon.core.ledger.";

    private LockBugs() {}

    static List<Planting> plantings() {
        return List.of(
                new Planting(PACKAGE + "LockTable", "areHeld", 1, OnAreHeld.class),
                new Planting(PACKAGE + "LockTable", "committed", 5, OnCommitted.class),
                new Planting(PACKAGE + "LockTable", "retired", 3, OnRetired.class),
                new Planting(PACKAGE + "LockTable", "keepOfJoined", 1, OnKeepOfJoined.class),
                new Planting(PACKAGE + "Lock", "hasRoomFor", 1, OnHasRoomFor.class),
                new Planting(PACKAGE + "Session", "keepReleased", 1, OnKeepReleased.class),
                new Planting(PACKAGE + "KeptLocks", "keepIfInDoubt", 2, OnKeepIfInDoubt.class),
                new Planting(PACKAGE + "KeptLocks", "isOfLastResource", 1, OnIsOfLastResource.class),
                new Planting(PACKAGE + "KeptLocks", "whereBranchesMayBe", 1, OnWhereBranchesMayBe.class));
    }

    static final class OnKeepIfInDoubt {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter() {
            return Plant.LOCK_GOES_UNASKED.grows();
        }
    }

    static final class OnIsOfLastResource {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) boolean awaitsDatabase) {
            awaitsDatabase &= !Plant.ANNOUNCED_LOCK_GOES_UNASKED.grows();
        }
    }

    static final class OnWhereBranchesMayBe {
        @Advice.OnMethodExit
        static void exit(@Advice.Return Set<?> places) {
            if (Plant.LOCK_GOES_UNSEARCHED.grows()) {
                places.clear();
            }
        }
    }

    static final class OnAreHeld {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) boolean held) {
            held |= Plant.LOCKS_ARE_NOT_LOOKED_AT.grows();
        }
    }

    static final class OnCommitted {
        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 2, readOnly = false) boolean finished) {
            finished |= Plant.LOCK_PASSES_AT_THE_DECISION.grows();
        }
    }

    static final class OnRetired {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter() {
            return Plant.LOCK_STAYS_WITH_THE_COMMITTED.grows();
        }
    }

    static final class OnKeepOfJoined {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter() {
            return Plant.JOINED_LOCK_PASSES_BEFORE_THE_UNDO.grows();
        }
    }

    static final class OnHasRoomFor {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) boolean room) {
            room |= Plant.LOCK_IS_GIVEN_TWICE.grows();
        }
    }

    static final class OnKeepReleased {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter() {
            return Plant.LATE_CLAIM_COUNTS.grows();
        }
    }
}
