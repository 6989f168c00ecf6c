package io.nemcon.torture.beside;

import io.nemcon.core.text.Plurals;
import io.nemcon.harness.ObservedOutcome;
import io.nemcon.node.NodeStatus;
import io.nemcon.torture.point.CrashPoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Checks after each cell that the database and the extra participant contain the same orders. Used by one thread. */
final class ParticipantChecker {

    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(45);
    private static final long POLL_INTERVAL_MS = 50;

    private final ParticipantWorld world;

    private int earlierIncidentCount;
    private int earlierUnfinishedCount;

    ParticipantChecker(ParticipantWorld world) {
        this.world = world;
    }

    /**
     * Waits until recovery has finished all transactions and all messages are delivered. Returns a violation on
     * timeout, and otherwise an empty list.
     */
    List<String> awaitAllFinished() throws InterruptedException {
        long deadline = System.nanoTime() + RECOVERY_TIMEOUT.toNanos();
        while (true) {
            String remaining = describeUnfinished();
            if (remaining.isEmpty()) {
                return List.of();
            }
            if (System.nanoTime() > deadline) {
                world.ledgerStatus().ifPresent(this::recordBaseline);
                return List.of("expected nothing under way, and no incident, within " + RECOVERY_TIMEOUT.toSeconds()
                        + " s: " + remaining);
            }
            Thread.sleep(POLL_INTERVAL_MS);
        }
    }

    private String describeUnfinished() {
        try {
            int pending = world.countPending();
            Optional<NodeStatus> ledger = world.ledgerStatus();
            if (ledger.isEmpty()) {
                return "the node does not answer";
            }
            int unfinished = ledger.get().unfinished() - earlierUnfinishedCount;
            int incidents = ledger.get().incidentsOpen() - earlierIncidentCount;
            if (pending == 0 && unfinished == 0 && incidents == 0) {
                recordBaseline(ledger.get());
                return "";
            }
            return pending + " prepared or not delivered, " + unfinished + " unfinished, "
                    + Plurals.count(incidents, "incident");
        } catch (Exception unreachable) { // The killed process is still restarting.
            return unreachable.toString();
        }
    }

    /**
     * Remembers the counts of unfinished transactions and open incidents, so that later cells are not blamed for them.
     */
    private void recordBaseline(NodeStatus ledger) {
        earlierUnfinishedCount = ledger.unfinished();
        earlierIncidentCount = ledger.incidentsOpen();
    }

    /**
     * Compares the database with the extra participant, and returns a description of each violation.
     *
     * @param orderNumber the order that reached the crash point, or null to check no particular order
     * @param outcome the outcome that the application saw for that order, or null if it died first
     */
    List<String> findViolations(ParticipantCell cell, @Nullable Integer orderNumber, @Nullable ObservedOutcome outcome)
            throws Exception {
        List<String> violations = new ArrayList<>();
        List<Integer> ordered =
                OrderTables.readOrderNumbers(world.firstDatabase().plain(), OrderApp.ORDERED_TABLE);
        world.participant()
                .orderNumbersByLocation(world.firstDatabase(), world.secondDatabase())
                .forEach((location, numbers) -> {
                    List<Integer> found = world.participant().mustPreserveSendOrder()
                            ? numbers
                            : numbers.stream().sorted().toList();
                    if (!found.equals(ordered)) {
                        violations.add("expected each order once " + location + describeDifference(ordered, found));
                    }
                });
        if (orderNumber != null) {
            violations.addAll(findTransactionViolations(cell, ordered.contains(orderNumber), outcome));
        }
        return violations;
    }

    private static String describeDifference(List<Integer> ordered, List<Integer> found) {
        TreeSet<Integer> missing = new TreeSet<>(ordered);
        found.forEach(missing::remove);
        TreeSet<Integer> tooMany = new TreeSet<>(found);
        ordered.forEach(tooMany::remove);
        return "; missing: " + missing + ", not ordered: " + tooMany + ", in all " + found.size() + " instead of "
                + ordered.size();
    }

    static List<String> findTransactionViolations(
            ParticipantCell cell, boolean orderExists, @Nullable ObservedOutcome outcome) {
        List<String> violations = new ArrayList<>();
        String seen = orderExists ? "; it is there" : "; it is not there";
        if (outcome == ObservedOutcome.COMMITTED && !orderExists
                || outcome == ObservedOutcome.ROLLED_BACK && orderExists) {
            violations.add("expected what the application was told, " + outcome + seen);
        }
        if (cell.isDecidedAtCrashPoint() && !orderExists) {
            violations.add("expected the order, which was decided" + seen);
        }
        if (!cell.isDecidedAtCrashPoint()
                && cell.point() != CrashPoint.CLIENT_VOTED
                && outcome == null
                && orderExists) {
            violations.add("expected nothing of an order that was not decided" + seen);
        }
        return violations;
    }
}
