package io.nemcon.torture.beside;

import io.nemcon.harness.ObservedOutcome;
import io.nemcon.node.NodeStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Looks at both sides after each cell. Used by one thread. */
final class BesideJudge {

    private static final Duration QUIET_TIMEOUT = Duration.ofSeconds(45);
    private static final long LOOK_EVERY_MS = 50;

    private final BesideWorld world;

    private int incidentsBefore;
    private int unfinishedBefore;

    BesideJudge(BesideWorld world) {
        this.world = world;
    }

    /**
     * Waits until agents have finished everything, and no message waits. Returns what is left if that takes too long.
     */
    List<String> awaitQuiet() throws InterruptedException {
        return awaitQuiet(0, 0);
    }

    /** Like {@link #awaitQuiet()}, but expects transactions that wait for an operator, with an incident each. */
    List<String> awaitQuiet(int unprovedMin, int unprovedMax) throws InterruptedException {
        long deadline = System.nanoTime() + QUIET_TIMEOUT.toNanos();
        while (true) {
            String left = left(unprovedMin, unprovedMax);
            if (left.isEmpty()) {
                return List.of();
            }
            if (System.nanoTime() > deadline) {
                world.ledger().ifPresent(this::takeAsKnown);
                return List.of("expected nothing under way, and " + unprovedMin + " to " + unprovedMax
                        + " incidents, within " + QUIET_TIMEOUT.toSeconds() + " s: " + left);
            }
            Thread.sleep(LOOK_EVERY_MS);
        }
    }

    private String left(int unprovedMin, int unprovedMax) {
        try {
            int underWay = world.underWay();
            Optional<NodeStatus> ledger = world.ledger();
            if (ledger.isEmpty()) {
                return "the node does not answer";
            }
            int unfinished = ledger.get().unfinished() - unfinishedBefore;
            int incidents = ledger.get().incidentsOpen() - incidentsBefore;
            if (underWay == 0 && unfinished == incidents && incidents >= unprovedMin && incidents <= unprovedMax) {
                takeAsKnown(ledger.get());
                return "";
            }
            return underWay + " prepared or not delivered, " + unfinished + " unfinished, " + incidents + " incidents";
        } catch (Exception notThere) { // it was killed, and starts again
            return notThere.toString();
        }
    }

    /** What waits for a person is still there in the next cells. */
    private void takeAsKnown(NodeStatus ledger) {
        unfinishedBefore = ledger.unfinished();
        incidentsBefore = ledger.incidentsOpen();
    }

    /**
     * Returns the violations, each with what was expected.
     *
     * @param number of the order that the cell is about; null if it is about another transaction
     * @param told what its application was told; null if it died before that
     */
    List<String> judge(BesideCell cell, @Nullable Integer number, @Nullable ObservedOutcome told) throws Exception {
        List<String> faults = new ArrayList<>();
        List<Integer> ordered = Rows.of(world.first().plain(), BesideApp.ORDERED);
        world.other().numbers(world.first(), world.second()).forEach((where, numbers) -> {
            List<Integer> found = world.other().isInOrder()
                    ? numbers
                    : numbers.stream().sorted().toList();
            if (!found.equals(ordered)) {
                faults.add("expected each order once " + where + difference(ordered, found));
            }
        });
        if (number != null) {
            faults.addAll(faultsOf(cell, ordered.contains(number), told));
        }
        return faults;
    }

    private static String difference(List<Integer> ordered, List<Integer> found) {
        TreeSet<Integer> missing = new TreeSet<>(ordered);
        found.forEach(missing::remove);
        TreeSet<Integer> tooMany = new TreeSet<>(found);
        ordered.forEach(tooMany::remove);
        return "; missing: " + missing + ", not ordered: " + tooMany + ", in all " + found.size() + " instead of "
                + ordered.size();
    }

    static List<String> faultsOf(BesideCell cell, boolean there, @Nullable ObservedOutcome told) {
        List<String> faults = new ArrayList<>();
        String seen = there ? "; it is there" : "; it is not there";
        if (told == ObservedOutcome.COMMITTED && !there || told == ObservedOutcome.ROLLED_BACK && there) {
            faults.add("expected what the application was told, " + told + seen);
        }
        if (cell.isDecided() && !there) {
            faults.add("expected the order, which was decided" + seen);
        }
        if (!cell.isDecided() && told == null && there) {
            faults.add("expected nothing of an order that was not decided" + seen);
        }
        return faults;
    }
}
