package io.nemcon.simulation.planted;

import io.nemcon.core.id.Gtrid;
import java.util.List;
import net.bytebuddy.asm.Advice;

/** Planted bugs that let a message overtake its rows. */
final class BrokerBugs {

    private static final String COMMIT_ORDER_CLASS = "io.nemcon.client.commit.CommitOrder";

    private BrokerBugs() {}

    static List<WeavePoint> weavePoints() {
        return List.of(
                new WeavePoint(COMMIT_ORDER_CLASS, "hasBroker", 1, HideBrokersAdvice.class),
                new WeavePoint(COMMIT_ORDER_CLASS, "awaitOtherProcesses", 2, SkipWaitAdvice.class),
                new WeavePoint(
                        "io.nemcon.core.recovery.BranchesAwaitingDatabases",
                        "transactionsOf",
                        1,
                        HideTransactionsAdvice.class));
    }

    static final class HideBrokersAdvice {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) boolean hasBroker) {
            hasBroker &= !PlantedBug.BROKERS_COMMIT_BESIDE_DATABASES.isActive();
        }
    }

    static final class SkipWaitAdvice {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter() {
            return PlantedBug.BROKERS_IGNORE_DATABASES_OF_SERVICES.isActive();
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Enter boolean skipped, @Advice.Return(readOnly = false) boolean committed) {
            committed |= skipped;
        }
    }

    static final class HideTransactionsAdvice {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) List<Gtrid> gtrids) {
            if (PlantedBug.AGENT_COMMITS_BROKERS_AT_ONCE.isActive()) {
                gtrids = List.of();
            }
        }
    }
}
