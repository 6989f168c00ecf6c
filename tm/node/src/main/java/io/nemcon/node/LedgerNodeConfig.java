package io.nemcon.node;

import io.nemcon.core.protocol.LedgerVersions;
import java.time.Duration;

/**
 * Settings of a {@link LedgerNode}. Immutable.
 *
 * @param endSessionsAtStart whether sessions found alive are ended when this node first leads: for a ledger inside one
 *     process, whose sessions died with it
 * @param disconnectGrace how long a session lives on after its connection died
 * @param retention how long outcomes of ended sessions are kept
 * @param hashInterval how often replicas compare the hash of their state
 * @param commandsWaitingMax commands waiting to be proposed; more are refused
 * @param commandsPerEntryMax commands put into one entry
 * @param entriesInFlightMax entries proposed and not yet applied; at this limit commands gather for the next one
 * @param entriesApart longest time that commands of many callers wait for others to share their entry
 * @param versions the versions of the ledger that this node knows
 */
public record LedgerNodeConfig(
        boolean endSessionsAtStart,
        Duration disconnectGrace,
        Duration retention,
        Duration hashInterval,
        int commandsWaitingMax,
        int commandsPerEntryMax,
        int entriesInFlightMax,
        Duration entriesApart,
        LedgerVersions versions) {

    private static final int EVENTS_REMEMBERED = 20_000;

    /** How many events of transactions a node remembers: none where no operator can ask. */
    int eventsRemembered() {
        return endSessionsAtStart ? 0 : EVENTS_REMEMBERED;
    }

    RoutineLog routineLog() {
        return new RoutineLog(endSessionsAtStart);
    }

    /** Whether an answer wakes a thread. In a group it only goes into the queue of a connection. */
    boolean callersAreThreads() {
        return endSessionsAtStart;
    }

    /** Number of commands for which an entry waits at most. An entry costs a group more than a single process. */
    int commandsEnough() {
        return endSessionsAtStart ? 8 : 32;
    }

    /** Defaults for a node of a group. */
    public static LedgerNodeConfig forGroup() {
        return defaults(false, Duration.ofMinutes(5), 4);
    }

    /** Defaults for a ledger inside an application's process. */
    public static LedgerNodeConfig embedded() {
        return defaults(true, Duration.ofHours(1), 2);
    }

    private static LedgerNodeConfig defaults(boolean embedded, Duration hashInterval, int entriesInFlightMax) {
        return new LedgerNodeConfig(
                embedded,
                Duration.ofSeconds(1),
                Duration.ofDays(7),
                hashInterval,
                100_000,
                1_024,
                entriesInFlightMax,
                Duration.ofMillis(5),
                LedgerVersions.OURS);
    }

    public LedgerNodeConfig withDisconnectGrace(Duration newGrace) {
        return with(newGrace, retention, versions);
    }

    public LedgerNodeConfig withRetention(Duration newRetention) {
        return with(disconnectGrace, newRetention, versions);
    }

    public LedgerNodeConfig withVersions(LedgerVersions newVersions) {
        return with(disconnectGrace, retention, newVersions);
    }

    private LedgerNodeConfig with(Duration newGrace, Duration newRetention, LedgerVersions newVersions) {
        return new LedgerNodeConfig(
                endSessionsAtStart,
                newGrace,
                newRetention,
                hashInterval,
                commandsWaitingMax,
                commandsPerEntryMax,
                entriesInFlightMax,
                entriesApart,
                newVersions);
    }
}
