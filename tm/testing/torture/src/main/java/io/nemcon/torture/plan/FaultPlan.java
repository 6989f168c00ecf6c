package io.nemcon.torture.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;

/**
 * The faults of a run, in order. Immutable. The same seed, length and cast always give the same plan.
 *
 * <p>Nine lanes run in parallel, with at most one fault at a time in each: nodes, apps, the agent, databases, clocks,
 * locks, memory, and two for links. Most faults have one victim. Now and then a majority of the nodes, the whole group,
 * all apps, or all databases are struck at once. The faults of a {@link Setup} take the place of some faults of
 * databases.
 */
public record FaultPlan(long seed, List<PlannedFault> faults) {

    public static final int ALL_PERCENT = 100;

    private static final long FIRST_MIN_MS = 500;
    private static final long FIRST_MAX_MS = 2_500;
    /** One fault in this many is a wide one, if the lane has any. */
    private static final int WIDE_ONE_IN = 6;

    /** One clock fault in this many strikes an app; the others strike nodes, whose time goes into the log. */
    private static final int CLOCK_OF_APP_ONE_IN = 4;

    private static final long WIDE_LEAST_MS = 1_000;
    private static final long WIDE_MOST_MS = 7_000;

    /** Of the faults of a set-up. Some last longer than an app's session, and than its wait for an answer. */
    private static final Rhythm SETUP = new Rhythm(500, 8_000, 10_000, 20_000);

    /** A switchover lasts for as long as the bank has no writable server. */
    private static final Rhythm SWITCHOVERS = new Rhythm(300, 2_500, 6_000, 14_000);

    /** The gaps leave time for the node's start and its replacement. */
    private static final Rhythm LOST_DISKS = new Rhythm(500, 3_000, 20_000, 35_000);

    /** Some last longer than a session. */
    private static final Rhythm PARTITIONS = new Rhythm(3_000, 14_000, 6_000, 15_000);

    /** Each lasts until the databases' timeouts have passed, which the gaps leave time for. */
    private static final Rhythm LOST_MACHINES = new Rhythm(500, 3_000, 50_000, 60_000);

    private static final Rhythm DATABASES = new Rhythm(300, 2_500, 5_000, 15_000);
    private static final Rhythm CLOCKS = new Rhythm(500, 6_000, 1_000, 8_000);

    /** Filling the budget takes seconds, so it is rare, and a short run has none of it. */
    private static final Rhythm MEMORY = new Rhythm(2_000, 6_000, 30_000, 60_000);

    public FaultPlan {
        faults = List.copyOf(faults);
    }

    /**
     * @param lengthMs time within which all faults begin and end
     * @param subject the database that the set-up concerns
     */
    static FaultPlan draw(long seed, long lengthMs, ProcessNames cast, Setup setup, String subject) {
        Drawing drawing = new Drawing(new Random(seed), lengthMs, cast);
        if (setup == Setup.EMBEDDED) {
            drawing.lanesOfEmbeddedLedger();
        } else {
            drawing.lanesOfGroup();
        }
        drawing.faultsOf(setup, subject);
        if (setup != Setup.EMBEDDED) {
            drawing.memoryLane();
        }
        drawing.faults.sort(Comparator.comparingLong(PlannedFault::atMs));
        return new FaultPlan(seed, drawing.faults);
    }

    /** Returns a plan with about this share of the faults. Those that a set-up is about are all kept. */
    public FaultPlan reducedTo(int percent) {
        Random random = new Random(~seed);
        return new FaultPlan(
                seed,
                faults.stream()
                        .filter(fault -> random.nextInt(ALL_PERCENT) < percent
                                || fault.kind().isOfSetup())
                        .toList());
    }

    /** Returns the number of faults of each kind. */
    public Map<PlannedFaultKind, Integer> counts() {
        Map<PlannedFaultKind, Integer> counts = new EnumMap<>(PlannedFaultKind.class);
        faults.forEach(fault -> counts.merge(fault.kind(), 1, Integer::sum));
        return counts;
    }

    /** Limits for the length of a lane's faults, and for the pauses between them. */
    private record Rhythm(long leastMs, long mostMs, long gapLeastMs, long gapMostMs) {}

    /** Draws a plan. */
    private static final class Drawing {

        private final Random random;
        private final long lengthMs;
        private final ProcessNames cast;
        private final List<PlannedFault> faults = new ArrayList<>();

        Drawing(Random random, long lengthMs, ProcessNames cast) {
            this.random = random;
            this.lengthMs = lengthMs;
            this.cast = cast;
        }

        void lanesOfGroup() {
            lane(PlannedFaultKind.NODE, PlannedFaultKind.NODES, new Rhythm(500, 4_000, 2_000, 8_000));
            lane(PlannedFaultKind.APP, PlannedFaultKind.APPS, new Rhythm(500, 5_000, 2_000, 7_000));
            lane(PlannedFaultKind.DATABASE, PlannedFaultKind.DATABASES, DATABASES);
            linkLane();
            linkLane();
            lane(PlannedFaultKind.AGENT, List.of(), new Rhythm(500, 5_000, 8_000, 25_000));
            lane(PlannedFaultKind.CLOCK, List.of(), CLOCKS);
            lane(PlannedFaultKind.LOCK, List.of(), new Rhythm(1, 1, 300, 2_500));
        }

        /** There is no node or agent to strike, and no port at which an operator could take a lock away. */
        void lanesOfEmbeddedLedger() {
            lane(PlannedFaultKind.EMBEDDED_APP, List.of(), new Rhythm(100, 4_000, 3_000, 8_000));
            lane(PlannedFaultKind.DATABASE, PlannedFaultKind.DATABASES, DATABASES);
            linkLane();
            lane(PlannedFaultKind.CLOCK, List.of(), CLOCKS);
        }

        void lane(List<PlannedFaultKind> kinds, List<PlannedFaultKind> wideKinds, Rhythm rhythm) {
            long atMs = between(FIRST_MIN_MS, FIRST_MAX_MS);
            while (true) {
                boolean wide = !wideKinds.isEmpty() && random.nextInt(WIDE_ONE_IN) == 0;
                PlannedFaultKind kind = one(wide ? wideKinds : kinds);
                long lastsMs = wide ? between(WIDE_LEAST_MS, WIDE_MOST_MS) : between(rhythm.leastMs(), rhythm.mostMs());
                PlannedFault fault = new PlannedFault(atMs, kind, victim(kind), lastsMs);
                if (fault.endMs() > lengthMs) {
                    return;
                }
                faults.add(fault);
                atMs = fault.endMs() + between(rhythm.gapLeastMs(), rhythm.gapMostMs());
            }
        }

        void faultsOf(Setup setup, String subject) {
            switch (setup) {
                case SYNC_STANDBY -> repeat(() -> one(PlannedFaultKind.SYNC_STANDBY), subject);
                case ASYNC_STANDBY -> insert(PlannedFaultKind.LAGGING_STANDBY_PROMOTED, subject, earlyMs());
                case RESTORE -> insert(PlannedFaultKind.BACKUP_RESTORED, subject, earlyMs());
                case PGBOUNCER_SESSION, PGBOUNCER_TRANSACTION ->
                    repeat(() -> PlannedFaultKind.POOLER_KILL, ProcessNames.POOLER);
                case LOST_DISKS -> repeatOnNodes(PlannedFaultKind.NODE_DISK_LOST, LOST_DISKS);
                case PARTIAL_PARTITIONS -> repeatOnNodes(PlannedFaultKind.NODE_PARTLY_ISOLATE, PARTITIONS);
                case LOST_MACHINES -> lostMachines();
                case SWITCHOVER -> switchovers(subject);
                case EMBEDDED -> insert(PlannedFaultKind.APP_KILL, one(cast.apps()), earlyMs());
                case PLAIN, THREE_DATABASES, OWN_DATA_SOURCE -> {}
            }
        }

        private long earlyMs() {
            return between(lengthMs / 6, lengthMs / 2);
        }

        private void repeat(Supplier<PlannedFaultKind> kinds, String victim) {
            long atMs = Math.min(earlyMs(), SETUP.gapLeastMs());
            do {
                insert(kinds.get(), victim, atMs);
                atMs += SETUP.mostMs() + between(SETUP.gapLeastMs(), SETUP.gapMostMs());
            } while (atMs + SETUP.mostMs() <= lengthMs);
        }

        private void repeatOnNodes(PlannedFaultKind kind, Rhythm rhythm) {
            long atMs = Math.min(earlyMs(), rhythm.gapLeastMs());
            do {
                long lastsMs = Math.min(between(rhythm.leastMs(), rhythm.mostMs()), lengthMs - atMs);
                replaceOverlapping(new PlannedFault(atMs, kind, victim(kind), lastsMs));
                atMs += lastsMs + between(rhythm.gapLeastMs(), rhythm.gapMostMs());
            } while (atMs + rhythm.mostMs() <= lengthMs);
        }

        /** Takes the place of all other faults of apps, which would end the lost machine's connections. */
        private void lostMachines() {
            faults.removeIf(other -> other.kind().lane() == Lane.APPS);
            int turn = random.nextInt(PlannedFaultKind.LOST_MACHINE.size());
            long atMs = Math.min(earlyMs(), SETUP.gapLeastMs());
            do {
                PlannedFaultKind kind =
                        PlannedFaultKind.LOST_MACHINE.get(turn++ % PlannedFaultKind.LOST_MACHINE.size());
                long lastsMs = Math.min(between(LOST_MACHINES.leastMs(), LOST_MACHINES.mostMs()), lengthMs - atMs);
                faults.add(new PlannedFault(atMs, kind, victim(kind), lastsMs));
                atMs += lastsMs + between(LOST_MACHINES.gapLeastMs(), LOST_MACHINES.gapMostMs());
            } while (atMs + LOST_MACHINES.mostMs() <= lengthMs);
        }

        private void switchovers(String first) {
            List<String> databases = cast.databases();
            int turn = databases.indexOf(first);
            long atMs = Math.min(earlyMs(), SWITCHOVERS.gapLeastMs());
            do {
                long lastsMs = between(SWITCHOVERS.leastMs(), SWITCHOVERS.mostMs());
                String victim = databases.get(turn++ % databases.size());
                replaceOverlapping(new PlannedFault(atMs, PlannedFaultKind.SWITCHOVER, victim, lastsMs));
                atMs += lastsMs + between(SWITCHOVERS.gapLeastMs(), SWITCHOVERS.gapMostMs());
            } while (atMs + SWITCHOVERS.mostMs() <= lengthMs);
        }

        /** Adds a fault in place of those that it would overlap. With half of the replaced servers the apps die too. */
        private void insert(PlannedFaultKind kind, String victim, long atMs) {
            List<String> victims = new ArrayList<>(List.of(victim));
            if (kind.deed() == FaultAction.FAIL_OVER && kind != PlannedFaultKind.STANDBY_AWAY && random.nextBoolean()) {
                victims.addAll(cast.apps());
            }
            long lastsMs = Math.min(between(SETUP.leastMs(), SETUP.mostMs()), lengthMs - atMs);
            replaceOverlapping(new PlannedFault(atMs, kind, PlannedFault.several(victims), lastsMs));
        }

        private void replaceOverlapping(PlannedFault fault) {
            faults.removeIf(other -> other.kind().lane() == fault.kind().lane()
                    && other.atMs() <= fault.endMs()
                    && other.endMs() >= fault.atMs());
            faults.add(fault);
        }

        void memoryLane() {
            for (long endMs = 0; ; ) {
                long atMs = endMs + between(MEMORY.gapLeastMs(), MEMORY.gapMostMs());
                endMs = atMs + between(MEMORY.leastMs(), MEMORY.mostMs());
                if (endMs > lengthMs) {
                    return;
                }
                PlannedFaultKind kind = PlannedFaultKind.BUDGET_FULL;
                faults.add(new PlannedFault(atMs, kind, victim(kind), endMs - atMs));
            }
        }

        void linkLane() {
            long atMs = between(FIRST_MIN_MS, FIRST_MAX_MS);
            while (true) {
                boolean toDatabase = cast.nodes().isEmpty() || random.nextInt(3) == 0;
                PlannedFaultKind kind = one(toDatabase ? PlannedFaultKind.STREAM : PlannedFaultKind.FRAMES);
                PlannedFault fault = new PlannedFault(atMs, kind, link(toDatabase), between(200, 4_000));
                if (fault.endMs() > lengthMs) {
                    return;
                }
                faults.add(fault);
                atMs = fault.endMs() + between(500, 4_000);
            }
        }

        /** Chooses the victim. Half of the faults of single nodes strike the leader. */
        private String victim(PlannedFaultKind kind) {
            return switch (kind) {
                case NODE_KILL, NODE_PAUSE, NODE_ISOLATE, NODE_DISK_LOST -> leaderOrAnyNode();
                case NODE_PARTLY_ISOLATE -> PlannedFault.LEADER;
                case MAJORITY_KILL, MAJORITY_PAUSE -> majority();
                case GROUP_KILL -> PlannedFault.several(cast.nodes());
                case APP_KILL, APP_PAUSE, APP_VANISH, APP_FREEZE -> one(cast.apps());
                case APP_STALL_KILL -> PlannedFault.link(one(cast.apps()), one(cast.databases()));
                case APP_STALL_PAUSE -> one(cast.apps());
                case APPS_KILL -> PlannedFault.several(cast.apps());
                case AGENT_KILL, AGENT_PAUSE -> cast.agent();
                case DATABASE_RESTART, DATABASE_CRASH, DATABASE_PAUSE -> one(cast.databases());
                case DATABASES_CRASH -> PlannedFault.several(cast.databases());
                case CLOCK_AHEAD, CLOCK_BACK ->
                    cast.nodes().isEmpty() || random.nextInt(CLOCK_OF_APP_ONE_IN) == 0
                            ? one(cast.clients())
                            : leaderOrAnyNode();
                case LOCK_TAKEN, BUDGET_FULL -> PlannedFault.LOCK;
                case STANDBY_AWAY,
                        STANDBY_AWAY_PROMOTED,
                        STANDBY_AWAY_CRASH_PROMOTED,
                        LAGGING_STANDBY_PROMOTED,
                        BACKUP_RESTORED,
                        SWITCHOVER,
                        POOLER_KILL ->
                    throw new IllegalArgumentException(kind + " has the subject of a set-up for a victim");
                case LINK_DROP, LINK_DELAY, LINK_DUPLICATE, LINK_HALF_OPEN, LINK_NO_ANSWER, LINK_CUT ->
                    throw new IllegalArgumentException(kind + " has a link for a victim");
            };
        }

        private String leaderOrAnyNode() {
            return random.nextBoolean() ? PlannedFault.LEADER : one(cast.nodes());
        }

        /** Returns so many nodes that the others can't decide anything. */
        private String majority() {
            List<String> nodes = new ArrayList<>(cast.nodes());
            Collections.shuffle(nodes, random);
            return PlannedFault.several(nodes.subList(0, nodes.size() / 2 + 1));
        }

        private String link(boolean toDatabase) {
            List<String> clients = new ArrayList<>(cast.clients());
            if (toDatabase) {
                return PlannedFault.link(one(clients), one(cast.databases()));
            }
            clients.addAll(cast.nodes());
            String from = one(clients);
            List<String> others = new ArrayList<>(cast.nodes());
            others.remove(from);
            return PlannedFault.link(from, one(others));
        }

        private <T> T one(List<T> of) {
            return of.get(random.nextInt(of.size()));
        }

        private long between(long least, long most) {
            return least + random.nextInt((int) (most - least + 1));
        }
    }
}
