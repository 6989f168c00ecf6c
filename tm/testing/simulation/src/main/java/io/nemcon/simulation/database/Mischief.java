package io.nemcon.simulation.database;

import java.util.EnumMap;
import java.util.Map;
import java.util.SplittableRandom;

/** Random failures of commands, while a fault lasts. */
public final class Mischief {

    /** The kinds of failures. Each of them happens with real drivers or servers. */
    public enum Kind {
        /** The connection dies before the command arrives. */
        LOST_BEFORE,
        /** The connection dies after the command was done. */
        LOST_AFTER,
        /** The command arrives long after its caller has given up. */
        LATE,
        /** The command is refused: a serialization failure, a deadlock, a limit. */
        REFUSED,
        /** The command takes long. */
        SLOW
    }

    private static final int PER_MILLE = 1_000;

    private final SplittableRandom random;
    private final Map<Kind, Integer> perMille = new EnumMap<>(Kind.class);

    private long commandsToLive = Long.MAX_VALUE;
    private long commitsToLive = Long.MAX_VALUE;

    Mischief(SplittableRandom random) {
        this.random = random;
    }

    public void begin(Kind kind, int ofThousand) {
        perMille.put(kind, ofThousand);
    }

    public void end() {
        perMille.clear();
    }

    /** Lets the server run this many more commands; it dies at the next one. */
    public void dieAfter(long commands) {
        commandsToLive = commands;
    }

    /**
     * Lets the server commit this many more open transactions. It dies before the next commit, and is there again at
     * once.
     */
    public void dieAtCommit(long commits) {
        commitsToLive = commits;
    }

    /** Called before a command: whether the server is to die at it. */
    boolean diesNow() {
        return --commandsToLive < 0;
    }

    /** Called before the commit of an open transaction: whether the server is to die at it. */
    boolean diesAtCommit() {
        boolean now = --commitsToLive < 0;
        if (now) {
            commitsToLive = Long.MAX_VALUE;
        }
        return now;
    }

    boolean strikes(Kind kind) {
        Integer chance = perMille.get(kind);
        return chance != null && random.nextInt(PER_MILLE) < chance;
    }

    long below(long bound) {
        return random.nextLong(bound);
    }

    boolean coin() {
        return random.nextBoolean();
    }
}
