package io.nemcon.benchmarks.load;

import io.nemcon.benchmarks.system.Bank;
import io.nemcon.benchmarks.system.SystemUnderTest;
import io.nemcon.fixtures.process.ParentPipe;

/**
 * Main class of a process that measures transactions: it warms up, and then measures whenever its parent names a number
 * of threads. A JVM that shares two cores with its databases takes most of a minute until it is compiled.
 */
public final class LoadMain {

    /** Said when the warm-up is over. */
    static final String WARM = "warm";

    /**
     * Warm-up with a measure's own work: its connections are new, the number of threads is another one, and what a
     * system puts off has to fall into its own measure and not into the next one's.
     */
    private static final int SETTLE_SECONDS = 2;

    private LoadMain() {}

    /** @param arguments the file of a {@link LoadConfig} */
    public static void main(String[] arguments) {
        MeasuringProcess.main(arguments, LoadConfig.class, LoadMain::run);
    }

    private static void run(LoadConfig config) throws Exception {
        LoadOptions options = config.options();
        Bank bank = config.bank();
        try (SystemUnderTest system = config.system().open(config.folder(), config.endpoints(), options.threadsMax())) {
            Measuring measuring = new Measuring(options, SETTLE_SECONDS, config.nodes());
            Measuring.Loops loops =
                    thread -> new TimedTransactions(bank == null ? system.noOps() : system.transfers(bank));
            ParentPipe parent = new ParentPipe();
            parent.start();
            measuring.warmUp(loops);
            ParentPipe.say(WARM);
            for (String threads = parent.next(); threads != null; threads = parent.next()) {
                measuring.measure(config.workload(), Measuring.some(Integer.parseInt(threads), loops));
            }
        }
    }
}
