package io.nemcon.simulation.planted;

import java.util.List;
import net.bytebuddy.asm.Advice;

/** Bugs of services, watches and reads. */
final class RegistryBugs {

    private RegistryBugs() {}

    static List<Planting> plantings() {
        return List.of(
                new Planting("io.nemcon.core.ledger.Expiry", "sessionEnded", 2, OnSessionEnded.class),
                new Planting("io.nemcon.node.watch.ChangeHistory", "after", 1, OnAfter.class),
                new Planting("io.nemcon.node.LedgerReads", "readFrom", 3, OnReadFrom.class),
                new Planting("io.nemcon.node.LedgerReads", "isWithin", 1, OnIsWithin.class),
                new Planting("io.nemcon.node.ReadAnswer", "ageMs", 1, OnAgeMs.class));
    }

    static final class OnSessionEnded {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter() {
            return Plant.INSTANCES_OUTLIVE_THEIR_SESSION.grows();
        }
    }

    /** Skips everything that happened while the watcher was away. */
    static final class OnAfter {
        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) long index) {
            index = Plant.WATCH_GOES_ON_FROM_NOW.grows() ? Long.MAX_VALUE : index;
        }
    }

    static final class OnReadFrom {
        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) long atLeast) {
            atLeast = Plant.SESSION_READS_GO_BACK.grows() ? 0 : atLeast;
        }
    }

    static final class OnIsWithin {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) boolean within) {
            within |= Plant.AGE_IS_NOT_LOOKED_AT.grows();
        }
    }

    static final class OnAgeMs {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) long ageMs) {
            ageMs = Plant.AGE_IS_NOT_LOOKED_AT.grows() ? 0 : ageMs;
        }
    }
}
