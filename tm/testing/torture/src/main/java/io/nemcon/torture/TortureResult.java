package io.nemcon.torture;

import io.nemcon.torture.check.Anomaly;
import io.nemcon.torture.check.Anomaly.Kind;
import io.nemcon.torture.plan.PlannedFaultKind;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * Result of a round, or of a whole run. Immutable.
 *
 * @param grants grants of locks whose order was checked
 * @param began when the faults began, in the time format of logs
 * @param anomalies what the checkers found
 * @param stories accounts, for people, of transactions that something is wrong with
 * @param aftermath what was still unfinished some time after the healing
 * @param failures faults that could not be carried out or undone as planned, broken replicas, and gaps in
 *     the {@link Coverage}
 * @param failoverMaxMs the longest time from a SIGKILL of the leader to the next acknowledged commit that was requested
 *     after it, whatever else was down then
 * @param resolveMaxMs the longest time from an app's SIGKILL until nothing of it was left, whatever else was down then
 * @param unhinderedResolveMaxMs the same, but from the end of the last other fault that may have hindered the recovery
 */
record TortureResult(
        long seed,
        int seconds,
        long committed,
        long rolledBack,
        long unknown,
        int grants,
        Map<PlannedFaultKind, Integer> faults,
        LocalTime began,
        List<Anomaly> anomalies,
        List<String> stories,
        Aftermath aftermath,
        List<String> failures,
        OptionalLong failoverMaxMs,
        OptionalLong resolveMaxMs,
        OptionalLong unhinderedResolveMaxMs) {

    private static final Set<Kind> BANK = EnumSet.of(Kind.BANK_SUM);
    private static final Set<Kind> CYCLES = EnumSet.of(Kind.G0, Kind.G1C, Kind.G2, Kind.INCOMPATIBLE_READ);

    private static final Set<Kind> LOCKS = EnumSet.of(
            Kind.TOKEN_TWICE, Kind.TOKEN_BACK, Kind.TWO_HOLDERS, Kind.OVERTAKEN, Kind.LOST_LOCK_COMMITTED, Kind.FENCE);

    TortureResult {
        faults = Map.copyOf(faults);
        anomalies = List.copyOf(anomalies);
        stories = List.copyOf(stories);
        failures = List.copyOf(failures);
    }

    /** Adds the result of the next round to this one, which has passed. */
    TortureResult plus(TortureResult next) {
        Map<PlannedFaultKind, Integer> allFaults = new HashMap<>(faults);
        next.faults.forEach((kind, count) -> allFaults.merge(kind, count, Integer::sum));
        List<String> allFailures = new ArrayList<>(next.failures);
        if (next.committed == 0) {
            allFailures.add("nothing was committed in the last round");
        }
        return new TortureResult(
                seed,
                seconds + next.seconds,
                committed + next.committed,
                rolledBack + next.rolledBack,
                unknown + next.unknown,
                grants + next.grants,
                allFaults,
                next.began,
                next.anomalies,
                next.stories,
                next.aftermath.after(aftermath),
                allFailures,
                LongStream.concat(failoverMaxMs.stream(), next.failoverMaxMs.stream())
                        .max(),
                LongStream.concat(resolveMaxMs.stream(), next.resolveMaxMs.stream())
                        .max(),
                LongStream.concat(unhinderedResolveMaxMs.stream(), next.unhinderedResolveMaxMs.stream())
                        .max());
    }

    int switchovers() {
        return faults.getOrDefault(PlannedFaultKind.SWITCHOVER, 0);
    }

    int failovers() {
        return faults.entrySet().stream()
                .filter(one -> one.getKey().isFailover())
                .mapToInt(Map.Entry::getValue)
                .sum();
    }

    int fullBudgets() {
        return faults.getOrDefault(PlannedFaultKind.BUDGET_FULL, 0);
    }

    int lostDisks() {
        return faults.getOrDefault(PlannedFaultKind.NODE_DISK_LOST, 0);
    }

    int partialPartitions() {
        return faults.getOrDefault(PlannedFaultKind.NODE_PARTLY_ISOLATE, 0);
    }

    int restores() {
        return faults.getOrDefault(PlannedFaultKind.BACKUP_RESTORED, 0);
    }

    long bankSum() {
        return count(BANK);
    }

    /** Returns the number of cycles, and of reads that fit into no order at all. */
    long cycles() {
        return count(CYCLES);
    }

    /**
     * Returns the number of violations by locks: two holders, grants out of turn, tokens out of order, or changes that
     * the lock did not protect.
     */
    long locks() {
        return count(LOCKS);
    }

    /**
     * Returns the number of all other anomalies: effects that are missing, unexpected or duplicated, compared with what
     * apps were told.
     */
    long toldVersusThere() {
        return anomalies.size() - bankSum() - cycles() - locks();
    }

    private long count(Set<Kind> kinds) {
        return anomalies.stream().filter(one -> kinds.contains(one.kind())).count();
    }

    /** Whether the run has passed. A run in which nothing was committed has checked nothing, and has not. */
    boolean ok() {
        return anomalies.isEmpty() && aftermath.isNothing() && failures.isEmpty() && committed > 0;
    }
}
