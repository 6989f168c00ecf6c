package io.nemcon.simulation.planted;

import io.nemcon.simulation.fault.Fault;
import io.nemcon.simulation.fault.FaultKind;
import io.nemcon.simulation.fault.FaultSchedule;
import io.nemcon.simulation.fault.Trigger;
import io.nemcon.simulation.world.Plan;
import io.nemcon.simulation.world.WorldSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A fixed workload with faults that are repeated in rounds. The seed only chooses the transactions and the timing, so
 * nearly every seed brings about the situation at which the scenario aims. Immutable.
 */
record DirectedScenario(String name, Plan workload, boolean hasTree, List<Series> series) implements WorldSource {

    /** Time for the processes to start, before the first round. */
    private static final long FIRST_ROUND_NS = TimeUnit.MILLISECONDS.toNanos(1_500);

    /** Rounds start up to this much later, so that they do not keep step with the timers of the product. */
    private static final long JITTER_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Faults that are injected once in each period. */
    record Series(long periodNs, Trigger.@Nullable Point point, List<Injection> injections) {

        private Stream<Fault> round(long startNs, long untilNs) {
            return injections.stream()
                    .filter(injection -> startNs + injection.delayNs() < untilNs)
                    .map(injection -> fault(injection, startNs, untilNs));
        }

        private Fault fault(Injection injection, long startNs, long untilNs) {
            Trigger trigger = point == null ? null : new Trigger(point, injection.delayNs());
            long atNs = trigger == null ? startNs + injection.delayNs() : startNs;
            long forNs = Math.min(injection.forNs(), untilNs - atNs);
            return new Fault(injection.kind(), atNs, forNs, injection.target(), 0, injection.amount(), trigger);
        }
    }

    static DirectedScenario scenario(String name, Workload workload) {
        return new DirectedScenario(name, workload.plan(), workload.hasTree(), List.of());
    }

    /** Adds a fault that lasts as long as the workload. */
    DirectedScenario throughout(FaultKind kind, int amount) {
        Injection injection = new Injection(kind, 0, workload.businessNs(), 0, amount);
        return with(new Series(workload.businessNs(), null, List.of(injection)));
    }

    /** Adds faults that are injected at the start of each period. */
    DirectedScenario every(long periodMs, Injection... injections) {
        return with(new Series(TimeUnit.MILLISECONDS.toNanos(periodMs), null, List.of(injections)));
    }

    /** Adds faults that are injected when an application reaches the point for the first time in each period. */
    DirectedScenario every(long periodMs, Trigger.Point point, Injection... injections) {
        return with(new Series(TimeUnit.MILLISECONDS.toNanos(periodMs), point, List.of(injections)));
    }

    private DirectedScenario with(Series more) {
        List<Series> all = Stream.concat(series.stream(), Stream.of(more)).toList();
        return new DirectedScenario(name, workload, hasTree, all);
    }

    @Override
    public Plan plan(SplittableRandom random) {
        return workload;
    }

    @Override
    public FaultSchedule faults(SplittableRandom random, long untilNs) {
        List<Fault> faults = new ArrayList<>();
        for (Series one : series) {
            for (long startNs = FIRST_ROUND_NS; startNs < untilNs; startNs += one.periodNs()) {
                one.round(startNs + random.nextLong(JITTER_NS), untilNs).forEach(faults::add);
            }
        }
        faults.sort(Comparator.comparingLong(Fault::atNs));
        return new FaultSchedule(faults);
    }
}
