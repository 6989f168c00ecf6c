package io.nemcon.torture.matrix;

import io.nemcon.torture.point.CrashPoint;
import io.nemcon.torture.point.WorkKind;
import org.jspecify.annotations.Nullable;

/** The way in which a process is made to pass a crash point. */
enum Way {
    /** Transfers, until the point is passed. */
    TRANSFER(WorkKind.TRANSFER),
    /** Several transfers at once, until the point is passed. */
    SEVERAL(WorkKind.TRANSFER),
    /** The app is started again, and then transfers. */
    NEW_SESSION(WorkKind.TRANSFER),
    ONE_PHASE(WorkKind.ONE_PHASE),
    READ_BESIDE(WorkKind.READ_BESIDE),
    GIVEN_UP(WorkKind.GIVEN_UP),
    /** A prepared branch is rolled back, because another one is refused. */
    REFUSED(WorkKind.REFUSED),
    /** Transfers under a lock that nobody else wants. */
    LOCKED(WorkKind.LOCKED),
    UNDER_LOCK(WorkKind.UNDER_LOCK),
    /** The mate holds the lock, and the app's transfers wait for it. */
    LOCK_AWAITED(WorkKind.LOCKED),
    /** Both want the lock all the time. */
    LOCK_PASSED_ON(WorkKind.LOCKED),
    /** Transfers by an instance of a service. */
    SERVED(WorkKind.SERVED),
    /** Transfers that the mate joins, until the point is passed. */
    JOINED(WorkKind.JOINED),
    JOINED_GIVEN_UP(WorkKind.JOINED_GIVEN_UP),
    /** The app's prepared branch is rolled back, because the mate votes NO. */
    JOINED_REFUSED(WorkKind.JOINED_REFUSED),
    /** The notice of the outcome is lost, so that the mate asks for it. */
    JOINED_UNTOLD(WorkKind.JOINED),
    /** The usual traffic, and status requests to the nodes. */
    TRAFFIC(WorkKind.TRANSFER),
    /** A follower is asked for something that only the log knows. */
    FOLLOWER_ASKED,
    /** The node is told to take a snapshot. */
    SNAPSHOT,
    /** The node is killed after it took a snapshot, and starts with the point armed. */
    START_FROM_SNAPSHOT,
    /** The process is killed, and starts with the point armed. */
    START,
    /** Like {@link #START}, with no other process left that could have the active agent. */
    START_ALONE,
    /** The process is told to end. */
    STOP,
    /** Another app is told to end. */
    APP_STOP,
    /** The leader is killed, and the point is armed in the nodes that may succeed it. */
    NEW_LEADER,
    /** An app dies and leaves branches that are prepared and undecided. */
    ORPHANS_PREPARED(CrashPoint.CLIENT_PREPARED),
    /** An app dies and leaves branches that are prepared and decided. */
    ORPHANS_DECIDED(CrashPoint.CLIENT_DECIDED),
    /** An app dies when one of its databases has decided, and the branch in the other one is prepared. */
    ORPHANS_DECIDED_THERE(CrashPoint.CLIENT_ONE_PHASE_COMMITTED),
    /** One of the databases has decided; the app's commit in the other one fails, and it leaves that to agents. */
    LEFT_DECIDED_THERE,
    /** An app dies when every branch is committed and none of that was reported. */
    ORPHANS_COMMITTED(CrashPoint.CLIENT_BEFORE_FINISHED_REPORTED),
    /** A branch of a transaction that its owner rolled back long ago appears in the prepared list. */
    LATE_PREPARE,
    /** A person rolls back by hand a branch whose transaction is decided COMMIT. */
    BY_HAND(CrashPoint.CLIENT_DECIDED);

    private final @Nullable WorkKind work;
    private final @Nullable CrashPoint end;

    Way() {
        this(null, null);
    }

    Way(WorkKind work) {
        this(work, null);
    }

    Way(CrashPoint end) {
        this(null, end);
    }

    Way(@Nullable WorkKind work, @Nullable CrashPoint end) {
        this.work = work;
        this.end = end;
    }

    /** Returns the kind of transactions that are ordered until the point is passed; null for none. */
    @Nullable
    WorkKind work() {
        return work;
    }

    /** Returns the work that app and mate have to be able to do afterwards. */
    WorkKind workAfter() {
        return switch (this) {
            case LOCKED, UNDER_LOCK, LOCK_AWAITED, LOCK_PASSED_ON -> WorkKind.LOCKED;
            case SERVED -> WorkKind.SERVED;
            default -> WorkKind.TRANSFER;
        };
    }

    /** Returns the point at which an app dies and leaves something behind; null if none does. */
    @Nullable
    CrashPoint endOfMaker() {
        return end;
    }
}
