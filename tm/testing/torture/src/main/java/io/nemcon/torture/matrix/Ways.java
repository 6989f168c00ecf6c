package io.nemcon.torture.matrix;

import io.nemcon.client.DecidedBy;
import io.nemcon.torture.point.Action;
import io.nemcon.torture.point.CrashPoint;
import io.nemcon.xa.spi.Mode;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Knows in which way each role passes each crash point, or why it never does, and so which cells exist. */
public final class Ways {

    /** A way, or the reason why there is none. */
    private record Found(@Nullable Way way, String whyNot) {}

    private static final String NO_NODE = "it is no coordinator node";
    private static final String NO_CLIENT = "a coordinator node has no client in it";
    private static final String FOLLOWS = "a node that follows proposes nothing and has no clients to tell news";

    /** Reason at a point that is no different for this role, or that is listed under another role. */
    private static final String OTHER_ROLE = "it is a cell of another role";

    private static final Set<String> SELF_EVIDENT = Set.of(NO_NODE, NO_CLIENT, OTHER_ROLE);

    private static final String UNSERVED = "which node serves a watch is its watcher's choice";

    /** Points of commits that come after the application was told. */
    private static final Set<CrashPoint> LATE = EnumSet.of(
            CrashPoint.CLIENT_BEFORE_LATE_COMMIT,
            CrashPoint.CLIENT_LATE_COMMITTED,
            CrashPoint.CLIENT_BEFORE_TAKEN_ALONG,
            CrashPoint.CLIENT_TAKEN_ALONG);

    /** Points that are passed only if databases have undo logs, beside those above. */
    private static final Set<CrashPoint> OF_UNDO_MODE = EnumSet.of(
            CrashPoint.CLIENT_BEFORE_ANNOUNCED,
            CrashPoint.CLIENT_ANNOUNCED,
            CrashPoint.AGENT_BEFORE_TIDIED,
            CrashPoint.AGENT_BEFORE_COPIED,
            CrashPoint.AGENT_COPIED);

    /** Points that are passed only if databases decide. */
    private static final Set<CrashPoint> OF_DECIDERS = EnumSet.of(
            CrashPoint.CLIENT_BEFORE_DECIDER_TOLD,
            CrashPoint.CLIENT_DECIDER_TOLD,
            CrashPoint.CLIENT_BEFORE_DECISION_DOUBTED,
            CrashPoint.AGENT_BEFORE_DECISIONS_ASKED,
            CrashPoint.AGENT_BEFORE_DECISIONS_REPORTED,
            CrashPoint.AGENT_DECISIONS_REPORTED,
            CrashPoint.AGENT_BEFORE_OLD_DECISIONS_ASKED);

    /** Points that a process that has joined does not pass in undo mode: its database has a redo log there. */
    private static final Set<CrashPoint> NOT_WITH_REDO_LOG =
            EnumSet.of(CrashPoint.CLIENT_BEFORE_FINISHED_REPORTED, CrashPoint.CLIENT_FINISHED_REPORTED);

    private static final String COPIED =
            "with --mode undo, the agent that copies the branch's changes reports it finished";

    private static final String PREPARE_THEMSELVES =
            "databases that prepare by themselves show nothing before the decision, and leave nothing to clean up; there are cells with --mode undo";

    private static final String AWAITED =
            "applications wait for the commits of databases that prepare by themselves; there are cells with --mode undo";

    private Ways() {}

    /**
     * Returns all cells for databases that take part in this way, in the order of the points. Where databases decide,
     * only those that are about that.
     *
     * @param decidedBy who may decide the apps' transactions
     */
    public static List<Cell> cells(Mode mode, Set<DecidedBy> decidedBy) {
        List<Cell> cells = new ArrayList<>();
        for (CrashPoint point : CrashPoint.values()) {
            if (mode != Mode.UNDO && (OF_UNDO_MODE.contains(point) || LATE.contains(point))) {
                continue;
            }
            for (MatrixRole role : MatrixRole.values()) {
                boolean copied = mode == Mode.UNDO && role == MatrixRole.JOINED && NOT_WITH_REDO_LOG.contains(point);
                if (copied || !decidedBy.contains(role.decidedBy())) {
                    continue;
                }
                for (Action action : Action.values()) {
                    boolean canBe = action != Action.ERROR || point.canFail();
                    if (canBe && find(point, role).way() != null) {
                        cells.add(new Cell(point, action, role));
                    }
                }
            }
        }
        return cells;
    }

    /**
     * Returns the points that a role never passes, with the reason. Leaves out the obvious ones: points of another kind
     * of process, or of another role.
     */
    public static Map<String, String> unreachable() {
        Map<String, String> reasons = new TreeMap<>();
        for (CrashPoint point : CrashPoint.values()) {
            for (MatrixRole role : MatrixRole.values()) {
                Found found = find(point, role);
                if (found.way() == null && !SELF_EVIDENT.contains(found.whyNot())) {
                    reasons.put(point + "/" + role.word(), found.whyNot());
                }
            }
            if (OF_UNDO_MODE.contains(point)) {
                reasons.put(point + "/two-phase", PREPARE_THEMSELVES);
            } else if (LATE.contains(point)) {
                reasons.put(point + "/two-phase", AWAITED);
            }
            if (NOT_WITH_REDO_LOG.contains(point)) {
                reasons.put(point + "/joined/undo", COPIED);
            }
            if (!point.canFail()) {
                reasons.put(point + "/" + Action.ERROR.word(), "there is nothing that could fail");
            }
        }
        return reasons;
    }

    /** @throws IllegalArgumentException if the cell does not exist */
    static Way of(Cell cell) {
        Found found = find(cell.point(), cell.role());
        if (found.way() == null) {
            throw new IllegalArgumentException(cell + " is no cell: " + found.whyNot());
        }
        return found.way();
    }

    private static Found find(CrashPoint point, MatrixRole role) {
        boolean ofNode = point.name().startsWith("NODE_");
        if (ofNode != role.isNode()) {
            return never(ofNode ? NO_NODE : NO_CLIENT);
        }
        if (OF_DECIDERS.contains(point) && role != MatrixRole.DECIDER) {
            return never(OTHER_ROLE);
        }
        return switch (role) {
            case LEADER -> ofLeader(point);
            case FOLLOWER -> ofFollower(point);
            case AGENT -> point.name().startsWith("CLIENT_") ? ofAgentsClient(point) : ofAgent(point);
            case APP -> point.name().startsWith("CLIENT_") ? ofApp(point) : ofAgent(point);
            case HOLDER -> ofHolder(point);
            case DECIDER -> ofDecider(point);
            case OWNER -> ofOwner(point);
            case JOINED -> ofJoined(point);
        };
    }

    private static Found by(Way way) {
        return new Found(way, "");
    }

    private static Found never(String why) {
        return new Found(null, why);
    }

    private static Found ofLeader(CrashPoint point) {
        return switch (point) {
            case NODE_BEFORE_LEADER_STARTED -> by(Way.NEW_LEADER);
            case NODE_BEFORE_EXPIRY_PROPOSED, NODE_BEFORE_AGENT_WANTED -> by(Way.ORPHANS_PREPARED);
            case NODE_BEFORE_OWNER_ASKED -> by(Way.LATE_PREPARE);
            case NODE_BEFORE_LOCK_NEWS -> by(Way.LOCK_PASSED_ON);
            case NODE_BEFORE_SESSION_END_TOLD -> by(Way.APP_STOP);
            case NODE_BEFORE_VOTES_ASKED, NODE_BEFORE_OUTCOME_TOLD -> by(Way.JOINED);
            case NODE_BEFORE_WATCHER_TOLD -> never(UNSERVED);
            case NODE_BEFORE_SNAPSHOT_SAVED, NODE_SNAPSHOT_SAVED -> by(Way.SNAPSHOT);
            case NODE_BEFORE_SNAPSHOT_LOADED ->
                never("a node that starts follows first, and who leads needs no snapshot");
            case NODE_RAFT_REQUEST_RECEIVED, NODE_BEFORE_RAFT_REPLY -> by(Way.FOLLOWER_ASKED);
            default -> by(Way.TRAFFIC);
        };
    }

    private static Found ofFollower(CrashPoint point) {
        return switch (point) {
            case NODE_BEFORE_PROPOSE,
                    NODE_PROPOSED,
                    NODE_BEFORE_LEADER_STARTED,
                    NODE_BEFORE_EXPIRY_PROPOSED,
                    NODE_BEFORE_AGENT_WANTED,
                    NODE_BEFORE_OWNER_ASKED,
                    NODE_BEFORE_VOTES_ASKED,
                    NODE_BEFORE_OUTCOME_TOLD,
                    NODE_BEFORE_LOCK_NEWS,
                    NODE_BEFORE_SESSION_END_TOLD -> never(FOLLOWS);
            case NODE_BEFORE_WATCHER_TOLD -> never(UNSERVED);
            case NODE_BEFORE_READ_INDEX, NODE_READ_CONFIRMED, NODE_BEFORE_RAFT_REQUEST -> by(Way.FOLLOWER_ASKED);
            case NODE_BEFORE_SNAPSHOT_SAVED, NODE_SNAPSHOT_SAVED -> by(Way.SNAPSHOT);
            case NODE_BEFORE_SNAPSHOT_LOADED -> by(Way.START_FROM_SNAPSHOT);
            default -> by(Way.TRAFFIC);
        };
    }

    private static Found ofApp(CrashPoint point) {
        return switch (point) {
            case CLIENT_BEFORE_SESSION_OPENED, CLIENT_SESSION_OPENED, CLIENT_BEFORE_GROUP_ASKED -> by(Way.START);
            case CLIENT_NEWS_RECEIVED, CLIENT_BEFORE_UNKNOWN_ABORTED -> by(Way.LATE_PREPARE);
            case CLIENT_BEFORE_READ_ONLY_END, CLIENT_READ_ONLY_ENDED -> by(Way.READ_BESIDE);
            case CLIENT_BEFORE_ONE_PHASE, CLIENT_ONE_PHASE_COMMITTED -> by(Way.ONE_PHASE);
            case CLIENT_BEFORE_ROLLBACK -> by(Way.REFUSED);
            case CLIENT_ROLLED_BACK -> by(Way.GIVEN_UP);
            case CLIENT_BEFORE_OUTCOME_ASKED -> never("today's ledger answers every DECIDE with the outcome");
            case CLIENT_BEFORE_LOCK_CLAIMED,
                    CLIENT_LOCK_CLAIMED,
                    CLIENT_BEFORE_LOCK_RELEASED,
                    CLIENT_BEFORE_CLAIMS_ASKED,
                    CLIENT_BEFORE_ANNOUNCED,
                    CLIENT_ANNOUNCED -> never(OTHER_ROLE);
            case CLIENT_BEFORE_TAKEN_ALONG, CLIENT_TAKEN_ALONG -> by(Way.SEVERAL);
            case CLIENT_BEFORE_SESSION_CLOSED -> by(Way.STOP);
            case CLIENT_BEFORE_JOIN,
                    CLIENT_JOINED,
                    CLIENT_BEFORE_VOTE,
                    CLIENT_VOTED,
                    CLIENT_BEFORE_JOINED_OUTCOMES_ASKED -> never(OTHER_ROLE);
            case CLIENT_BEFORE_INSTANCE_TOLD,
                    CLIENT_INSTANCE_TOLD,
                    CLIENT_BEFORE_INSTANCES_ASKED,
                    CLIENT_BEFORE_WATCH -> by(Way.SERVED);
            default -> by(Way.TRANSFER);
        };
    }

    private static Found ofHolder(CrashPoint point) {
        return switch (point) {
            case CLIENT_BEFORE_LOCK_CLAIMED,
                    CLIENT_LOCK_CLAIMED,
                    CLIENT_BEFORE_PREPARE,
                    CLIENT_PREPARED,
                    CLIENT_BEFORE_DECIDE,
                    CLIENT_DECIDED,
                    CLIENT_BEFORE_COMMIT,
                    CLIENT_COMMITTED,
                    CLIENT_BEFORE_FINISHED_REPORTED -> by(Way.LOCKED);
            case CLIENT_BEFORE_ANNOUNCED, CLIENT_ANNOUNCED -> by(Way.LOCKED);
            case CLIENT_BEFORE_LOCK_RELEASED -> by(Way.UNDER_LOCK);
            case CLIENT_BEFORE_CLAIMS_ASKED -> by(Way.LOCK_AWAITED);
            default -> never(OTHER_ROLE);
        };
    }

    private static Found ofDecider(CrashPoint point) {
        return switch (point) {
            case CLIENT_BEFORE_DECIDER_TOLD, CLIENT_DECIDER_TOLD -> by(Way.NEW_SESSION);
            case CLIENT_BEFORE_DECISION_DOUBTED -> never("no connection breaks in the matrix while a database decides");
            case AGENT_BEFORE_OLD_DECISIONS_ASKED ->
                never("records of decisions are kept for longer than a cell takes");
            case CLIENT_BEFORE_PREPARE,
                    CLIENT_PREPARED,
                    CLIENT_BEFORE_ONE_PHASE,
                    CLIENT_ONE_PHASE_COMMITTED,
                    CLIENT_BEFORE_COMMIT,
                    CLIENT_COMMITTED,
                    CLIENT_BEFORE_LATE_COMMIT,
                    CLIENT_LATE_COMMITTED,
                    CLIENT_BEFORE_FINISHED_REPORTED,
                    CLIENT_FINISHED_REPORTED -> by(Way.TRANSFER);
            case CLIENT_BEFORE_TAKEN_ALONG, CLIENT_TAKEN_ALONG -> by(Way.SEVERAL);
            case CLIENT_BEFORE_ROLLBACK -> by(Way.REFUSED);
            case AGENT_BEFORE_OUTCOMES_ASKED,
                    AGENT_BEFORE_COMMIT,
                    AGENT_COMMITTED,
                    AGENT_REPORTED,
                    AGENT_BEFORE_DECISIONS_ASKED,
                    AGENT_BEFORE_DECISIONS_REPORTED,
                    AGENT_DECISIONS_REPORTED -> by(Way.ORPHANS_DECIDED_THERE);
            case AGENT_BEFORE_FINISHED_REPORTED -> by(Way.LEFT_DECIDED_THERE);
            case AGENT_BEFORE_ROLLBACK, AGENT_ROLLED_BACK -> by(Way.ORPHANS_PREPARED);
            default -> never(OTHER_ROLE);
        };
    }

    private static Found ofOwner(CrashPoint point) {
        return switch (point) {
            case CLIENT_BEFORE_PREPARE,
                    CLIENT_PREPARED,
                    CLIENT_BEFORE_DECIDE,
                    CLIENT_DECIDED,
                    CLIENT_BEFORE_COMMIT,
                    CLIENT_COMMITTED -> by(Way.JOINED);
            case CLIENT_BEFORE_ROLLBACK, CLIENT_ROLLED_BACK -> by(Way.JOINED_REFUSED);
            default -> never(OTHER_ROLE);
        };
    }

    private static Found ofJoined(CrashPoint point) {
        return switch (point) {
            case CLIENT_BEFORE_JOIN,
                    CLIENT_JOINED,
                    CLIENT_BEFORE_BRANCH_OPENED,
                    CLIENT_BEFORE_PREPARE,
                    CLIENT_PREPARED,
                    CLIENT_BEFORE_VOTE,
                    CLIENT_VOTED,
                    CLIENT_BEFORE_COMMIT,
                    CLIENT_COMMITTED,
                    CLIENT_BEFORE_FINISHED_REPORTED,
                    CLIENT_FINISHED_REPORTED -> by(Way.JOINED);
            case CLIENT_BEFORE_JOINED_OUTCOMES_ASKED -> by(Way.JOINED_UNTOLD);
            case CLIENT_BEFORE_ROLLBACK, CLIENT_ROLLED_BACK -> by(Way.JOINED_GIVEN_UP);
            default -> never(OTHER_ROLE);
        };
    }

    private static Found ofAgentsClient(CrashPoint point) {
        return switch (point) {
            case CLIENT_BEFORE_SESSION_OPENED, CLIENT_SESSION_OPENED, CLIENT_BEFORE_GROUP_ASKED -> by(Way.START);
            case CLIENT_BEFORE_HEARTBEAT, CLIENT_HEARTBEAT_ANSWERED, CLIENT_BEFORE_CALL, CLIENT_CALL_ANSWERED ->
                by(Way.TRAFFIC);
            case CLIENT_NEWS_RECEIVED -> by(Way.ORPHANS_PREPARED);
            case CLIENT_BEFORE_SESSION_CLOSED -> by(Way.STOP);
            default -> never("an agent has no transactions of its own");
        };
    }

    private static Found ofAgent(CrashPoint point) {
        return switch (point) {
            case AGENT_BEFORE_REGISTERED, AGENT_REGISTERED, AGENT_BEFORE_STANDING_ASKED -> by(Way.START);
            case AGENT_BEFORE_SET_BACK_REPORTED -> never("no backup is restored in the matrix");
            case AGENT_BEFORE_GROUP_ASKED, AGENT_BEFORE_POSITION_ASKED -> by(Way.START_ALONE);
            case AGENT_BEFORE_COMMIT, AGENT_COMMITTED, AGENT_BEFORE_FINISHED_REPORTED, AGENT_REPORTED ->
                by(Way.ORPHANS_DECIDED);
            case AGENT_BEFORE_WITNESS_ASKED -> by(Way.ORPHANS_COMMITTED);
            case AGENT_BEFORE_OWNER_ASKED -> by(Way.LATE_PREPARE);
            case AGENT_BEFORE_INCIDENT_REPORTED -> by(Way.BY_HAND);
            case AGENT_BEFORE_FORGET -> never("PostgreSQL never ends a prepared branch by itself");
            case AGENT_BEFORE_OLD_WITNESSES_LISTED, AGENT_BEFORE_TIDIED -> by(Way.TRAFFIC);
            case AGENT_BEFORE_COPIED, AGENT_COPIED, AGENT_BEFORE_POLL -> by(Way.TRAFFIC);
            case AGENT_BEFORE_OLD_OUTCOMES_ASKED,
                    AGENT_BEFORE_OLD_UNFINISHED_ASKED,
                    AGENT_BEFORE_OLD_WITNESSES_REMOVED ->
                never(
                        "PostgreSQL's witness is a transaction id: nothing of it is ever removed; an undo log keeps its rows for a day");
            case AGENT_BEFORE_SIGNED_OFF -> by(Way.STOP);
            default -> by(Way.ORPHANS_PREPARED);
        };
    }
}
