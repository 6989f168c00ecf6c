package io.nemcon.simulation.planted;

import io.nemcon.core.codec.ByteChunks;
import io.nemcon.node.log.Role;
import io.nemcon.server.tree.Code;
import io.nemcon.server.tree.TreeCommand;
import io.nemcon.server.tree.TreeSnapshot;
import io.nemcon.server.tree.service.TreeService;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireStatus;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import net.bytebuddy.asm.Advice;

/** Bugs of the tree of ZooKeeper's clients, and of the service that runs it. */
final class TreeBugs {

    private static final String TREE = "io.nemcon.server.tree.";
    private static final String SERVICE = TREE + "service.";

    private TreeBugs() {}

    static List<Planting> plantings() {
        return List.of(
                new Planting(SERVICE + "TreeLeader", "causeOf", 1, OnCauseOf.class),
                new Planting(SERVICE + "CommandForwarder", "flush", 0, OnFlush.class),
                new Planting(TREE + "Tree", "check", 2, OnCheck.class),
                new Planting(SERVICE + "TreeService", "sync", 0, OnSync.class),
                new Planting(SERVICE + "Housekeeper", "applied", 3, OnApplied.class),
                new Planting(SERVICE + "TreeService$LocalLeader", "renew", 1, OnRenew.class),
                new Planting(TREE + "Nodes", "ephemeralOf", 1, OnEphemeralOf.class),
                new Planting(TREE + "Node", "removeChild", 1, OnRemoveChild.class),
                new Planting(TREE + "Tree", "edit", 0, OnEdit.class),
                new Planting(TREE + "Nodes", "released", 0, OnReleased.class),
                new Planting(SERVICE + "TreeService$Input", "restore", 2, OnRestore.class),
                new Planting(SERVICE + "TreeService$Input", "snapshot", 0, OnSnapshot.class),
                new Planting(SERVICE + "TreeLog", "withTree", 1, OnWithTree.class),
                new Planting(SERVICE + "TreeThread", "feed", 2, OnFeed.class));
    }

    static final class OnCauseOf {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) WireException cause) {
            if (Plant.UNANSWERED_WRITES_ARE_SENT_AGAIN.grows() && cause.status() == WireStatus.UNKNOWN_OUTCOME) {
                cause = new WireException(WireStatus.UNAVAILABLE, "there was no answer");
            }
        }
    }

    static final class OnFlush {
        @Advice.OnMethodEnter
        static void enter(
                @Advice.FieldValue(value = "busy", readOnly = false) boolean busy,
                @Advice.FieldValue("toRetry") Object toRetry) {
            busy &= !(Plant.FORWARDED_WRITES_OVERTAKE.grows() && toRetry != null);
        }
    }

    static final class OnCheck {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) Code code) {
            code = Plant.FORMER_CONNECTION_COUNTS.grows() && code == Code.SESSION_MOVED ? Code.OK : code;
        }
    }

    static final class OnSync {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) CompletableFuture<Void> synced) {
            synced = Plant.SYNC_ASKS_NOBODY.grows() ? CompletableFuture.completedFuture(null) : synced;
        }
    }

    static final class OnApplied {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.Argument(0) TreeCommand command) {
            return Plant.ATTACH_RENEWS_NOTHING.grows() && command instanceof TreeCommand.AttachSession;
        }
    }

    static final class OnRenew {
        @Advice.OnMethodExit
        static void exit(
                @Advice.FieldValue("this$0") TreeService service,
                @Advice.Return(readOnly = false) CompletableFuture<List<Long>> tooLate) {
            if (Plant.RENEWAL_WITHOUT_MAJORITY.grows() && service.role() == Role.LEADER) {
                tooLate = CompletableFuture.completedFuture(List.of());
            }
        }
    }

    static final class OnEphemeralOf {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) SortedSet<String> paths) {
            paths = Plant.EPHEMERALS_OUTLIVE_THEIR_SESSION.grows() ? new TreeSet<>() : paths;
        }
    }

    static final class OnRemoveChild {
        @Advice.OnMethodExit
        static void exit(@Advice.FieldValue(value = "creates", readOnly = false) int creates) {
            creates = Plant.SEQUENCE_COUNTS_CHILDREN.grows() ? Math.max(0, creates - 1) : creates;
        }
    }

    /** Hides the pins from the edit only, so that clients are still told that their node is pinned. */
    static final class OnEdit {
        @Advice.OnMethodEnter
        static Set<String> enter(@Advice.FieldValue(value = "pins", readOnly = false) Set<String> pins) {
            Set<String> real = pins;
            pins = Plant.PINNED_NODE_IS_REMOVED.grows() ? Set.of() : pins;
            return real;
        }

        @Advice.OnMethodExit
        @SuppressWarnings("UnusedVariable") // the assignment writes the tree's field
        static void exit(
                @Advice.Enter Set<String> real, @Advice.FieldValue(value = "pins", readOnly = false) Set<String> pins) {
            pins = real;
        }
    }

    static final class OnReleased {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) SortedSet<String> paths) {
            paths = Plant.NODE_OUTLIVES_ITS_PIN.grows() ? new TreeSet<>() : paths;
        }
    }

    static final class OnRestore {
        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 1, readOnly = false) List<String> lockNames) {
            lockNames = Plant.RESTORED_TREE_HAS_NO_PINS.grows() ? List.of() : lockNames;
        }
    }

    static final class OnSnapshot {
        @Advice.OnMethodExit
        static void exit(
                @Advice.FieldValue("this$0") TreeService service,
                @Advice.Return(readOnly = false) CompletableFuture<ByteChunks> snapshot) {
            if (Plant.TREE_SNAPSHOT_JUMPS_THE_QUEUE.grows() && !service.hasFailed()) {
                snapshot = CompletableFuture.completedFuture(TreeSnapshot.capture(service.tree()));
            }
        }
    }

    static final class OnWithTree {
        @Advice.OnMethodExit
        static void exit(
                @Advice.Argument(0) ByteChunks ledger,
                @Advice.Return(readOnly = false) CompletableFuture<ByteChunks> both) {
            if (Plant.FAILED_TREE_IS_LEFT_OUT.grows() && both.isCompletedExceptionally()) {
                both = CompletableFuture.completedFuture(ledger);
            }
        }
    }

    static final class OnFeed {
        @Advice.OnMethodEnter
        static void enter(@Advice.FieldValue("stopped") CompletableFuture<Throwable> stopped) {
            if (Plant.FAILED_TREE_STOPS_THE_LEDGER.grows() && stopped.isDone()) {
                throw new IllegalStateException("the tree takes no more entries");
            }
        }
    }
}
