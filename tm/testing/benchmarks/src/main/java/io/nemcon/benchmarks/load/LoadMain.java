package io.nemcon.benchmarks.load;

import io.nemcon.benchmarks.result.Json;
import io.nemcon.benchmarks.system.Bank;
import io.nemcon.benchmarks.system.SystemUnderTest;
import io.nemcon.fixtures.process.ParentPipe;
import java.util.List;

/**
 * Main class of a process that measures transactions: it warms up, and then measures whenever its parent sends a
 * {@link TurnPlan}. A JVM that shares two cores with its databases takes most of a minute until it is compiled.
 */
public final class LoadMain {

    /** Printed after the warm-up and after each turn, with the number of all its transactions. */
    static final String COMPLETED = "completed ";

    /** The parent's request for {@link SystemUnderTest#cleanUp}, and the answer. */
    static final String CLEAN_UP = "clean up";

    private LoadMain() {}

    /** @param arguments the file of a {@link LoadConfig} */
    public static void main(String[] arguments) {
        MeasuringProcess.main(arguments, LoadConfig.class, LoadMain::run);
    }

    private static void run(LoadConfig config) throws Exception {
        LoadOptions options = config.options();
        Bank bank = config.bank();
        try (SystemUnderTest system = config.system().open(config.folder(), config.endpoints(), options.threadsMax())) {
            Measuring.Loops loops =
                    thread -> new TimedTransactions(bank == null ? system.noOps() : system.transfers(bank));
            ParentPipe parent = new ParentPipe();
            parent.start();
            ParentPipe.say(COMPLETED + new Measuring(options, 0, config.nodes()).warmUp(loops));
            for (String request = parent.next(); request != null; request = parent.next()) {
                if (request.equals(CLEAN_UP)) {
                    system.cleanUp();
                    ParentPipe.say(CLEAN_UP);
                } else {
                    ParentPipe.say(COMPLETED + turn(config, Json.read(request, TurnPlan.class), loops));
                }
            }
        }
    }

    private static long turn(LoadConfig config, TurnPlan plan, Measuring.Loops loops) throws Exception {
        List<TimedLoop> threads = Measuring.some(plan.threads(), loops);
        if (plan.rate() > 0) {
            Arrivals arrivals = new Arrivals(plan.rate(), plan.round(), System.nanoTime());
            threads = threads.stream().map(arrivals::pace).toList();
        }
        return new Measuring(config.options(), plan.leadInSeconds(), config.nodes())
                .measure(config.workload(), threads);
    }
}
