package io.nemcon.simulation.world;

import java.util.SplittableRandom;

/**
 * The composition of a world. A seed always gives the same one.
 *
 * @param xaDatabases number of databases that are used over an XAResource. Beside two others they act as message brokers
 * @param threads threads of each application, each with transactions of its own
 * @param thinkNs longest pause between two of a thread's transactions
 * @param businessNs how long applications begin transactions; faults happen in that time only
 * @param entriesInFlight limit of each node; with a low one commands share entries
 * @param requestTimeoutMs how long a client tries one request
 * @param embedded whether there is one application with the ledger in its own process, and no nodes
 * @param joinedPercent percentage of transactions that other applications join
 * @param lockedPercent percentage of transactions that rely on locks
 * @param operator whether an operator resolves transactions and closes incidents
 * @param services whether each application registers an instance of a service, and watches it
 * @param reads whether each application reads the outcomes of its transactions, at any level
 * @param undoDatabases number of databases in undo mode; these are the last ones
 * @param databasesDecide whether a database's own commit may decide a transaction
 * @param plainDatabase whether the last of the databases that prepare by SQL has no PREPARE
 * @param openNs longest time after which applications close a data source, or open it again; 0 if they do not
 * @param retentionMs how long outcomes are kept after their session's end
 * @param hashIntervalMs how often the replicas compare their state by themselves
 */
public record Plan(
        int nodes,
        int apps,
        int databases,
        int xaDatabases,
        int threads,
        int accounts,
        long thinkNs,
        long businessNs,
        int entriesInFlight,
        long requestTimeoutMs,
        long retentionMs,
        long hashIntervalMs,
        boolean embedded,
        long openNs,
        int joinedPercent,
        int lockedPercent,
        boolean operator,
        boolean services,
        boolean reads,
        int undoDatabases,
        boolean databasesDecide,
        boolean plainDatabase,
        Standbys standbys) {

    /** Which databases have a synchronous standby. */
    public enum Standbys {
        NONE,
        RANDOM,
        ALL
    }

    private static final long MILLI = 1_000_000;
    private static final long HOUR_MS = 3_600_000;

    static Plan of(SplittableRandom random) {
        int databases = 2 + random.nextInt(2);
        int dice = random.nextInt(10);
        boolean slow = random.nextInt(6) == 0; // long enough for clocks to drift apart
        boolean busy = !slow && random.nextInt(8) == 0; // so that commands of many share entries
        boolean embedded = random.nextInt(8) == 0;
        return new Plan(
                embedded ? 0 : dice == 0 ? 1 : dice < 8 ? 3 : 5,
                embedded ? 1 : 2 + random.nextInt(2),
                databases,
                random.nextInt(3) == 0 ? 1 : 0,
                busy ? 6 : 1 + random.nextInt(3),
                busy ? 60 : 6 + random.nextInt(20),
                (busy ? 40 : slow ? 4_000 : 200 + random.nextInt(1_500)) * MILLI,
                (busy ? 4_000 : slow ? 70_000 + random.nextInt(20_000) : 8_000 + random.nextInt(8_000)) * MILLI,
                busy ? 1 : 1 + random.nextInt(4),
                1_500 + random.nextInt(4_000),
                1_000 + random.nextInt(6_000),
                random.nextInt(3) == 0 ? HOUR_MS : 3_000,
                embedded,
                openNs(random.nextInt(6)),
                embedded || random.nextInt(2) == 0 ? 0 : 10 + random.nextInt(70),
                random.nextInt(2) == 0 ? 0 : 10 + random.nextInt(70),
                !embedded && random.nextInt(4) == 0,
                random.nextInt(3) == 0,
                random.nextInt(3) == 0,
                random.nextInt(3) == 0 ? 1 + random.nextInt(databases) : 0,
                random.nextInt(2) == 0,
                random.nextInt(4) == 0,
                Standbys.RANDOM);
    }

    /** Returns the plan of a world with the tree. It has few other transactions, so that more seeds can be run. */
    static Plan withTree(SplittableRandom random) {
        return new Plan(
                random.nextInt(6) == 0 ? 5 : 3,
                2 + random.nextInt(2),
                2,
                random.nextInt(3) == 0 ? 1 : 0,
                1,
                20,
                2_000 * MILLI,
                (10_000 + random.nextInt(8_000)) * MILLI,
                1 + random.nextInt(4),
                1_500 + random.nextInt(4_000),
                1_000 + random.nextInt(6_000),
                3_000,
                false,
                0,
                0,
                0,
                false,
                false,
                false,
                random.nextInt(3) == 0 ? 1 : 0,
                random.nextInt(2) == 0,
                false,
                Standbys.RANDOM);
    }

    /** Returns the plan of a world with two accounts in each database, and threads that hardly pause. */
    static Plan contended(SplittableRandom random) {
        return new Plan(
                3,
                2 + random.nextInt(2),
                2,
                0,
                2,
                2,
                20 * MILLI,
                10_000 * MILLI,
                1 + random.nextInt(4),
                1_500 + random.nextInt(4_000),
                1_000 + random.nextInt(6_000),
                3_000,
                false,
                0,
                random.nextInt(2) * 30,
                random.nextInt(2) * 30,
                false,
                false,
                false,
                random.nextInt(3) == 0 ? 1 : 0,
                random.nextBoolean(),
                false,
                Standbys.RANDOM);
    }

    /** Returns how the database with this number, from 1, is used. */
    Resource.Access accessOf(int number) {
        if (number <= xaDatabases) {
            return databases > 2 ? Resource.Access.BROKER : Resource.Access.XA;
        }
        if (number > databases - undoDatabases) {
            return Resource.Access.UNDO;
        }
        boolean last = number == databases - undoDatabases;
        return last && databasesDecide && plainDatabase ? Resource.Access.PLAIN : Resource.Access.SQL;
    }

    /**
     * Returns how often data sources are reopened: now and then, or so often that a session's words on being an agent
     * overtake each other.
     */
    private static long openNs(int dice) {
        return switch (dice) {
            case 0 -> 1_500 * MILLI;
            case 1 -> 100 * MILLI;
            default -> 0;
        };
    }
}
