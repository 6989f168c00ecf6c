package io.nemcon.torture.matrix;

import io.nemcon.client.DecidedBy;
import io.nemcon.torture.point.Action;
import io.nemcon.torture.point.CrashPoint;
import io.nemcon.xa.spi.Mode;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The cells of a single app with an embedded ledger. The app also passes the points of the ledger, in the role of the
 * leader, and those of its agent, mostly when it restarts after a crash.
 *
 * <p>There are no pauses, because the ledger would stand still together with its only client.
 */
public final class EmbeddedCells {

    /** The ways that need no second process. */
    private static final Set<Way> WAYS = EnumSet.of(
            Way.TRANSFER,
            Way.SEVERAL,
            Way.NEW_SESSION,
            Way.ONE_PHASE,
            Way.READ_BESIDE,
            Way.GIVEN_UP,
            Way.REFUSED,
            Way.LOCKED,
            Way.UNDER_LOCK,
            Way.SERVED,
            Way.TRAFFIC,
            Way.START,
            Way.START_ALONE,
            Way.STOP,
            Way.ORPHANS_PREPARED,
            Way.ORPHANS_DECIDED,
            Way.ORPHANS_DECIDED_THERE,
            Way.ORPHANS_COMMITTED);

    /** The points of a node that are in the ledger, and not in the server or in Raft. */
    private static final Set<CrashPoint> OF_LEDGER = EnumSet.of(
            CrashPoint.NODE_BEFORE_PROPOSE,
            CrashPoint.NODE_PROPOSED,
            CrashPoint.NODE_BEFORE_APPLY,
            CrashPoint.NODE_APPLIED,
            CrashPoint.NODE_BEFORE_READ_INDEX,
            CrashPoint.NODE_READ_CONFIRMED,
            CrashPoint.NODE_BEFORE_LEADER_STARTED);

    /** The points of a client's connection to a node. */
    private static final Set<CrashPoint> OF_CONNECTION =
            EnumSet.of(CrashPoint.CLIENT_BEFORE_CALL, CrashPoint.CLIENT_CALL_ANSWERED);

    private EmbeddedCells() {}

    /** Returns those of {@link Ways#cells} that such an app has. */
    public static List<Cell> cells(Mode mode, Set<DecidedBy> decidedBy) {
        return Ways.cells(mode, decidedBy).stream()
                .filter(cell -> cell.action() != Action.PAUSE && isPassed(cell))
                .toList();
    }

    private static boolean isPassed(Cell cell) {
        return switch (cell.role()) {
            case LEADER -> OF_LEDGER.contains(cell.point());
            case APP, HOLDER, DECIDER -> WAYS.contains(Ways.of(cell)) && !OF_CONNECTION.contains(cell.point());
            case FOLLOWER, AGENT, OWNER, JOINED -> false;
        };
    }
}
