package io.nemcon.torture.beside;

import io.nemcon.client.DecidedBy;
import io.nemcon.torture.point.CrashPoint;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;

/** Knows the cells: the crash points that such transactions pass, with each process that can be killed there. */
public final class BesideCells {

    /** Points of a transaction that the group decides. */
    private static final List<CrashPoint> GROUP_DECIDES = List.of(
            CrashPoint.CLIENT_BEFORE_PREPARE,
            CrashPoint.CLIENT_PREPARED,
            CrashPoint.CLIENT_BEFORE_DECIDE,
            CrashPoint.CLIENT_DECIDED,
            CrashPoint.CLIENT_BEFORE_COMMIT,
            CrashPoint.CLIENT_COMMITTED,
            CrashPoint.CLIENT_BEFORE_FINISHED_REPORTED);

    /** Points of a transaction that the first database decides. */
    private static final List<CrashPoint> DATABASE_DECIDES = List.of(
            CrashPoint.CLIENT_BEFORE_PREPARE,
            CrashPoint.CLIENT_PREPARED,
            CrashPoint.CLIENT_BEFORE_ONE_PHASE,
            CrashPoint.CLIENT_ONE_PHASE_COMMITTED,
            CrashPoint.CLIENT_BEFORE_COMMIT,
            CrashPoint.CLIENT_COMMITTED);

    /** Points of a process that has joined. */
    private static final List<CrashPoint> JOINED = List.of(
            CrashPoint.CLIENT_BEFORE_JOIN,
            CrashPoint.CLIENT_JOINED,
            CrashPoint.CLIENT_BEFORE_PREPARE,
            CrashPoint.CLIENT_PREPARED,
            CrashPoint.CLIENT_BEFORE_VOTE,
            CrashPoint.CLIENT_VOTED,
            CrashPoint.CLIENT_BEFORE_COMMIT,
            CrashPoint.CLIENT_COMMITTED,
            CrashPoint.CLIENT_BEFORE_FINISHED_REPORTED);

    private BesideCells() {}

    /**
     * Returns all cells.
     *
     * @param deciders who may decide the transactions; if services take part, it is always the group
     */
    public static List<BesideCell> of(Beside beside, Set<DecidedBy> deciders) {
        List<BesideCell> cells = new ArrayList<>();
        if (beside == Beside.services) {
            add(cells, GROUP_DECIDES, BesideRole.CALLER, DecidedBy.GROUP);
            add(cells, JOINED, BesideRole.CALLED, DecidedBy.GROUP);
            return cells;
        }
        for (DecidedBy decidedBy : deciders) {
            List<CrashPoint> steps = decidedBy == DecidedBy.AUTO ? DATABASE_DECIDES : GROUP_DECIDES;
            for (BesideRole role : BesideRole.ofTransactions(beside)) {
                add(cells, steps, role, decidedBy);
            }
        }
        if (beside == Beside.outbox) {
            for (DeliveryPoint point : DeliveryPoint.values()) {
                boolean there = point.name().startsWith("RECEIVER_");
                BesideRole role = there ? BesideRole.RECEIVER : BesideRole.DELIVERER;
                cells.add(
                        new BesideCell(point, role, cells.get(cells.size() - 1).decidedBy()));
            }
        }
        return cells;
    }

    private static void add(List<BesideCell> cells, List<CrashPoint> points, BesideRole role, DecidedBy decidedBy) {
        points.forEach(point -> cells.add(new BesideCell(point, role, decidedBy)));
    }

    /**
     * Selects cells. The same seed always selects the same ones.
     *
     * @param pattern matched anywhere in their names
     * @param oneIn selects one in this many of those
     */
    public static List<BesideCell> chosen(List<BesideCell> all, Pattern pattern, int oneIn, long seed) {
        List<BesideCell> matching = new ArrayList<>(
                all.stream().filter(cell -> pattern.matcher(cell.name()).find()).toList());
        if (oneIn > 1) {
            Collections.shuffle(matching, new Random(seed));
        }
        return matching.subList(0, (matching.size() + oneIn - 1) / oneIn);
    }
}
