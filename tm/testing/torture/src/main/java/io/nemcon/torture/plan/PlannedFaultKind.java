package io.nemcon.torture.plan;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** The kinds of faults, each in force until the fault is over. */
public enum PlannedFaultKind {
    NODE_KILL(Lane.NODES, FaultAction.KILL),
    NODE_PAUSE(Lane.NODES, FaultAction.PAUSE),
    /**
     * The node and the other nodes can't reach each other. Apps still reach it, and a leader may believe for a while
     * that it still leads.
     */
    NODE_ISOLATE(Lane.NODES, FaultAction.ISOLATE),
    /** The node is killed, and its folder is deleted. At the end it starts empty, and an operator replaces it. */
    NODE_DISK_LOST(Lane.NODES, FaultAction.KILL),
    /** No client reaches the node, and one of its peers cannot connect to it. Its own connections to the peers work. */
    NODE_PARTLY_ISOLATE(Lane.NODES, FaultAction.ISOLATE),
    /** Two of three nodes at once: nothing can be decided until one is back. */
    MAJORITY_KILL(Lane.NODES, FaultAction.KILL),
    MAJORITY_PAUSE(Lane.NODES, FaultAction.PAUSE),
    /** All nodes at once: only what is on disk survives. */
    GROUP_KILL(Lane.NODES, FaultAction.KILL),

    /** A new incarnation of the app is started at the end. */
    APP_KILL(Lane.APPS, FaultAction.KILL),
    APP_PAUSE(Lane.APPS, FaultAction.PAUSE),
    /**
     * One of the app's databases stops answering it a moment before. So the app dies between the two halves of what it
     * does.
     */
    APP_STALL_KILL(Lane.APPS, FaultAction.KILL),
    /**
     * The group stops answering the app a moment before. So the app is paused, often for longer than its lease, while
     * it waits for a decision.
     */
    APP_STALL_PAUSE(Lane.APPS, FaultAction.PAUSE),
    /** The app is killed, and none of its connections is closed. The fault is over when its rows are free. */
    APP_VANISH(Lane.APPS, FaultAction.KILL),
    /** The app is paused until its rows are free, and then goes on with the transactions that it has lost. */
    APP_FREEZE(Lane.APPS, FaultAction.PAUSE),
    /** All apps that run transactions, at once. */
    APPS_KILL(Lane.APPS, FaultAction.KILL),

    /** The process without transactions, which finishes what others left behind. */
    AGENT_KILL(Lane.AGENT, FaultAction.KILL),
    AGENT_PAUSE(Lane.AGENT, FaultAction.PAUSE),

    DATABASE_RESTART(Lane.DATABASES, FaultAction.STOP),
    DATABASE_CRASH(Lane.DATABASES, FaultAction.KILL),
    DATABASE_PAUSE(Lane.DATABASES, FaultAction.PAUSE),
    /** All databases at once. */
    DATABASES_CRASH(Lane.DATABASES, FaultAction.KILL),

    /** A process's wall clock is ahead by {@link #JUMP}. */
    CLOCK_AHEAD(Lane.CLOCKS, FaultAction.JUMP),
    /** A process's wall clock is behind by {@link #JUMP}. */
    CLOCK_BACK(Lane.CLOCKS, FaultAction.JUMP),

    /** An operator takes a lock away. Its holder works on, and learns of it late or not at all. */
    LOCK_TAKEN(Lane.LOCKS, FaultAction.TAKE),
    /** The memory budget is used up, so nobody gets a lock. Commits and recovery have to go on. */
    BUDGET_FULL(Lane.MEMORY, FaultAction.FILL),

    /** Frames are lost at random; the connection stays. */
    LINK_DROP(Lane.LINKS, FaultAction.WEATHER),
    /** Everything arrives late. */
    LINK_DELAY(Lane.LINKS, FaultAction.WEATHER),
    /** Frames arrive twice at random. */
    LINK_DUPLICATE(Lane.LINKS, FaultAction.WEATHER),
    /** Nothing passes in either direction, and neither side gets an error; the connection is reset at the end. */
    LINK_HALF_OPEN(Lane.LINKS, FaultAction.WEATHER),
    /** Requests pass, answers do not, and neither side gets an error; the connection is reset at the end. */
    LINK_NO_ANSWER(Lane.LINKS, FaultAction.WEATHER),
    /** Connections are reset, and new ones refused. */
    LINK_CUT(Lane.LINKS, FaultAction.WEATHER),

    /** The synchronous standby is cut off, so that commits wait, and comes back at the end. */
    STANDBY_AWAY(Lane.DATABASES, FaultAction.FAIL_OVER),
    /** The synchronous standby is cut off, and takes over at the end. */
    STANDBY_AWAY_PROMOTED(Lane.DATABASES, FaultAction.FAIL_OVER),
    /** The same, and the primary crashes and restarts while the standby is away. */
    STANDBY_AWAY_CRASH_PROMOTED(Lane.DATABASES, FaultAction.FAIL_OVER),
    /** The asynchronous standby is cut off, and takes over at the end. An operator accepts the loss. */
    LAGGING_STANDBY_PROMOTED(Lane.DATABASES, FaultAction.FAIL_OVER),
    /** A backup is taken, and restored at the end. An operator brings the newest state back. */
    BACKUP_RESTORED(Lane.DATABASES, FaultAction.FAIL_OVER),
    /** The primary becomes read-only under open connections, and its replica takes over at the end. */
    SWITCHOVER(Lane.DATABASES, FaultAction.FAIL_OVER),
    POOLER_KILL(Lane.DATABASES, FaultAction.KILL);

    /**
     * Much longer than any lease, and than outcomes are kept: a clock that is wrong for a while must do no harm at all.
     */
    public static final Duration JUMP = Duration.ofDays(30);

    /** Time without answers before a stalled app is struck. */
    public static final Duration STALL = Duration.ofMillis(600);

    static final List<PlannedFaultKind> NODE = List.of(NODE_KILL, NODE_KILL, NODE_PAUSE, NODE_ISOLATE);
    static final List<PlannedFaultKind> NODES = List.of(MAJORITY_KILL, MAJORITY_PAUSE, GROUP_KILL);
    static final List<PlannedFaultKind> APP =
            List.of(APP_KILL, APP_PAUSE, APP_STALL_KILL, APP_STALL_KILL, APP_STALL_PAUSE);
    static final List<PlannedFaultKind> EMBEDDED_APP = List.of(APP_KILL, APP_KILL, APP_STALL_KILL, APP_PAUSE);
    static final List<PlannedFaultKind> LOST_MACHINE = List.of(APP_VANISH, APP_FREEZE);
    static final List<PlannedFaultKind> APPS = List.of(APPS_KILL);
    static final List<PlannedFaultKind> AGENT = List.of(AGENT_KILL, AGENT_PAUSE);
    static final List<PlannedFaultKind> DATABASE = List.of(DATABASE_RESTART, DATABASE_CRASH, DATABASE_PAUSE);
    static final List<PlannedFaultKind> DATABASES = List.of(DATABASES_CRASH);
    static final List<PlannedFaultKind> SYNC_STANDBY =
            List.of(STANDBY_AWAY, STANDBY_AWAY_PROMOTED, STANDBY_AWAY_CRASH_PROMOTED);
    static final List<PlannedFaultKind> CLOCK = List.of(CLOCK_AHEAD, CLOCK_BACK);
    static final List<PlannedFaultKind> LOCK = List.of(LOCK_TAKEN);
    /** Faults of links between Nemcon's own processes, whose frames the proxy knows. */
    static final List<PlannedFaultKind> FRAMES =
            List.of(LINK_DROP, LINK_DELAY, LINK_DUPLICATE, LINK_HALF_OPEN, LINK_NO_ANSWER, LINK_CUT);
    /** Faults of links to a database. Its protocol can't handle lost or duplicated messages, and TCP has none. */
    static final List<PlannedFaultKind> STREAM = List.of(LINK_DELAY, LINK_HALF_OPEN, LINK_NO_ANSWER, LINK_CUT);

    private final Lane lane;
    private final FaultAction deed;

    PlannedFaultKind(Lane lane, FaultAction deed) {
        this.lane = lane;
        this.deed = deed;
    }

    public Lane lane() {
        return lane;
    }

    public FaultAction deed() {
        return deed;
    }

    /** Returns the name used in reports, such as {@code nodeKill}. */
    public String word() {
        String[] words = name().toLowerCase(Locale.ROOT).split("_", -1);
        StringBuilder word = new StringBuilder(words[0]);
        for (int i = 1; i < words.length; i++) {
            word.append(words[i].substring(0, 1).toUpperCase(Locale.ROOT)).append(words[i].substring(1));
        }
        return word.toString();
    }

    /** Whether a standby takes over from a primary that was killed. */
    public boolean isFailover() {
        return this == STANDBY_AWAY_PROMOTED || this == STANDBY_AWAY_CRASH_PROMOTED || this == LAGGING_STANDBY_PROMOTED;
    }

    /** Whether it is what a {@link Setup} is about, so that a round without it would test nothing new. */
    public boolean isOfSetup() {
        return deed == FaultAction.FAIL_OVER
                || this == NODE_DISK_LOST
                || this == NODE_PARTLY_ISOLATE
                || LOST_MACHINE.contains(this);
    }

    /** Whether its victim is a link. */
    public boolean onLink() {
        return lane == Lane.LINKS;
    }

    /** Whether it strikes several victims at once. */
    public boolean wide() {
        return NODES.contains(this) || APPS.contains(this) || DATABASES.contains(this);
    }
}
