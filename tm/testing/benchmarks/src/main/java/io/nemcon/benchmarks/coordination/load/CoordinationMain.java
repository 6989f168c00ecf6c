package io.nemcon.benchmarks.coordination.load;

import io.nemcon.benchmarks.load.MeasuringProcess;

/** Main class of a process that measures locks or the registry of one system. */
public final class CoordinationMain {

    private CoordinationMain() {}

    /** @param arguments the file of a {@link CoordinationPlan} */
    public static void main(String[] arguments) {
        MeasuringProcess.main(arguments, CoordinationPlan.class, plan -> {
            switch (plan.subject()) {
                case LOCKS -> new LockMeasures(plan).run();
                case REGISTRY -> new RegistryMeasures(plan).run();
                case ZOOKEEPER -> new TreeMeasures(plan).run();
            }
        });
    }
}
