package io.nemcon.simulation.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** All faults of one world, in the order of time. Immutable. */
public record FaultSchedule(List<Fault> faults) {

    private static final long MILLI = 1_000_000;

    /** Time for the processes to start, before the first fault. */
    private static final long FIRST_NS = 1_500 * MILLI;

    private static final int FAULTS_MAX = 14;

    /**
     * The kinds in worlds with the tree. Messages are never repeated there: the tree relies on TCP for that, and never
     * sends a write again whose outcome is unknown.
     */
    private static final List<FaultKind> WITH_TREE = List.of(
            FaultKind.KILL_NODE,
            FaultKind.KILL_APP,
            FaultKind.KILL_NODE_AT_STEP,
            FaultKind.KILL_APP_AT_STEP,
            FaultKind.FAIL_NODE_AT_POINT,
            FaultKind.FAIL_APP_AT_POINT,
            FaultKind.PAUSE_NODE,
            FaultKind.PAUSE_APP,
            FaultKind.BLOCK_ONE_WAY,
            FaultKind.ISOLATE_NODE,
            FaultKind.ISOLATE_APP,
            FaultKind.ISOLATE_DATABASE,
            FaultKind.LOSE,
            FaultKind.REORDER,
            FaultKind.SLOW_NETWORK,
            FaultKind.DEPOSE,
            FaultKind.STALE_LEADER,
            FaultKind.SNAPSHOT,
            FaultKind.DATABASE_CRASH_AT_COMMAND,
            FaultKind.DATABASE_LATE,
            FaultKind.WALL_CLOCK,
            FaultKind.TREE_FAILS);

    public FaultSchedule {
        faults = List.copyOf(faults);
    }

    /** Returns a schedule without faults. */
    public static FaultSchedule none() {
        return new FaultSchedule(List.of());
    }

    /** Returns the schedule of a seed. Every fault is over by {@code untilNs}. */
    public static FaultSchedule of(SplittableRandom random, long untilNs) {
        return of(kinds(random), random, untilNs);
    }

    /** Like {@link #of(SplittableRandom, long)}, for a world with the tree. */
    public static FaultSchedule withTree(SplittableRandom random, long untilNs) {
        return of(someOf(WITH_TREE, random), random, untilNs);
    }

    private static FaultSchedule of(List<FaultKind> kinds, SplittableRandom random, long untilNs) {
        int count = 1 + random.nextInt(FAULTS_MAX);
        List<Fault> faults = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            faults.add(fault(kinds.get(random.nextInt(kinds.size())), random, untilNs));
        }
        faults.sort((one, other) -> Long.compare(one.atNs(), other.atNs()));
        return new FaultSchedule(faults);
    }

    /**
     * Chooses a few kinds for a world, so that faults of one kind coincide often enough. Interference by a person is
     * rare.
     */
    private static List<FaultKind> kinds(SplittableRandom random) {
        List<FaultKind> all = new ArrayList<>(List.of(FaultKind.values()));
        all.remove(FaultKind.TREE_FAILS);
        if (random.nextInt(5) != 0) {
            all.removeAll(List.of(FaultKind.DATABASE_RESTORED, FaultKind.PERSON_COMMITS, FaultKind.PERSON_ROLLS_BACK));
        }
        all.add(FaultKind.DATABASE_CRASH_AT_COMMAND); // twice as likely: it reveals the most
        return someOf(all, random);
    }

    private static List<FaultKind> someOf(List<FaultKind> all, SplittableRandom random) {
        List<FaultKind> chosen = new ArrayList<>();
        int count = 2 + random.nextInt(7);
        for (int i = 0; i < count; i++) {
            chosen.add(all.get(random.nextInt(all.size())));
        }
        return chosen;
    }

    private static Fault fault(FaultKind kind, SplittableRandom random, long untilNs) {
        long atNs = FIRST_NS + random.nextLong(untilNs - FIRST_NS);
        long longest = random.nextInt(3) == 0 ? Math.max(12_000 * MILLI, untilNs / 2) : 2_500 * MILLI;
        long forNs = Math.min(untilNs - atNs, 20 * MILLI + random.nextLong(longest));
        return new Fault(kind, atNs, forNs, random.nextInt(60), random.nextInt(60), amount(kind, random));
    }

    private static int amount(FaultKind kind, SplittableRandom random) {
        return switch (kind) {
            case LOSE, REPEAT, REORDER -> 5 + random.nextInt(150);
            case DATABASE_LOST_BEFORE, DATABASE_LOST_AFTER, DATABASE_LATE, DATABASE_REFUSED, DATABASE_SLOW ->
                20 + random.nextInt(300);
            case SLOW_NETWORK -> 5 + random.nextInt(400);
            case STALE_LEADER -> random.nextInt(101);
            case WALL_CLOCK -> random.nextInt(-4_000, 4_000);
            default -> random.nextInt(40);
        };
    }

    /** Returns a schedule with only the faults at these places. */
    public FaultSchedule keep(List<Integer> places) {
        return new FaultSchedule(places.stream().map(faults::get).toList());
    }
}
