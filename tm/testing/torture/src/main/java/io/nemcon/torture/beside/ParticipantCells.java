package io.nemcon.torture.beside;

import io.nemcon.client.DecidedBy;
import io.nemcon.torture.point.CrashPoint;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Lists the test cases (cells) for transactions with an extra participant: each crash point that they reach, combined
 * with each process that can be killed at that point.
 */
public final class ParticipantCells {

    /** The crash points of a two-phase commit whose decision the coordinator logs. */
    private static final List<CrashPoint> TWO_PHASE_POINTS = List.of(
            CrashPoint.CLIENT_BEFORE_PREPARE,
            CrashPoint.CLIENT_PREPARED,
            CrashPoint.CLIENT_BEFORE_DECIDE,
            CrashPoint.CLIENT_DECIDED,
            CrashPoint.CLIENT_BEFORE_COMMIT,
            CrashPoint.CLIENT_COMMITTED,
            CrashPoint.CLIENT_BEFORE_FINISHED_REPORTED);

    /** The crash points of a commit in which the first database is the last resource. */
    private static final List<CrashPoint> LAST_RESOURCE_POINTS = List.of(
            CrashPoint.CLIENT_BEFORE_PREPARE,
            CrashPoint.CLIENT_PREPARED,
            CrashPoint.CLIENT_BEFORE_ONE_PHASE,
            CrashPoint.CLIENT_ONE_PHASE_COMMITTED,
            CrashPoint.CLIENT_BEFORE_COMMIT,
            CrashPoint.CLIENT_COMMITTED);

    /** The crash points of a service that has joined its caller's transaction. */
    private static final List<CrashPoint> JOINED_SERVICE_POINTS = List.of(
            CrashPoint.CLIENT_BEFORE_JOIN,
            CrashPoint.CLIENT_JOINED,
            CrashPoint.CLIENT_BEFORE_PREPARE,
            CrashPoint.CLIENT_PREPARED,
            CrashPoint.CLIENT_BEFORE_VOTE,
            CrashPoint.CLIENT_VOTED,
            CrashPoint.CLIENT_BEFORE_COMMIT,
            CrashPoint.CLIENT_COMMITTED,
            CrashPoint.CLIENT_BEFORE_FINISHED_REPORTED);

    private ParticipantCells() {}

    /**
     * Returns all cells for this kind of participant.
     *
     * @param decisionModes the modes to test; ignored for services, whose transactions the coordinator always decides
     */
    public static List<ParticipantCell> allCells(ParticipantKind participantKind, Set<DecidedBy> decisionModes) {
        List<ParticipantCell> cells = new ArrayList<>();
        if (participantKind == ParticipantKind.services) {
            addCells(cells, TWO_PHASE_POINTS, KilledRole.CALLER, DecidedBy.GROUP);
            addCells(cells, JOINED_SERVICE_POINTS, KilledRole.CALLED, DecidedBy.GROUP);
            return cells;
        }
        for (DecidedBy decidedBy : decisionModes) {
            List<CrashPoint> steps = decidedBy == DecidedBy.AUTO ? LAST_RESOURCE_POINTS : TWO_PHASE_POINTS;
            for (KilledRole role : KilledRole.killableDuringTransaction(participantKind)) {
                addCells(cells, steps, role, decidedBy);
            }
        }
        for (DeliveryPoint point : DeliveryPoint.values()) {
            if (point.isReachedWith(participantKind)) {
                boolean inReceiver = point.name().startsWith("RECEIVER_");
                KilledRole role = inReceiver ? KilledRole.RECEIVER : KilledRole.DELIVERER;
                cells.add(new ParticipantCell(
                        point, role, cells.get(cells.size() - 1).decidedBy()));
            }
        }
        return cells;
    }

    private static void addCells(
            List<ParticipantCell> cells, List<CrashPoint> points, KilledRole role, DecidedBy decidedBy) {
        points.forEach(point -> cells.add(new ParticipantCell(point, role, decidedBy)));
    }

    /**
     * Selects cells. The same seed always selects the same ones.
     *
     * @param pattern matched anywhere in a cell's name
     * @param sampleOneIn keeps a random sample of one in this many matching cells
     */
    public static List<ParticipantCell> selectCells(
            List<ParticipantCell> all, Pattern pattern, int sampleOneIn, long seed) {
        List<ParticipantCell> matching = new ArrayList<>(
                all.stream().filter(cell -> pattern.matcher(cell.name()).find()).toList());
        if (sampleOneIn > 1) {
            Collections.shuffle(matching, new Random(seed));
        }
        return matching.subList(0, (matching.size() + sampleOneIn - 1) / sampleOneIn);
    }
}
