package io.nemcon.benchmarks.load;

import static java.util.Objects.requireNonNull;

import io.nemcon.benchmarks.system.Bank;
import io.nemcon.benchmarks.system.SystemUnderTest;
import io.nemcon.benchmarks.system.TransactionLoop;
import io.nemcon.benchmarks.system.Transfer;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.fixtures.process.ParentPipe;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.LoggerFactory;

/**
 * Main class of a process that counts the commits of transfers which deadlock. It does not wait for its threads at the
 * end, because with some systems they wait for each other for ever.
 */
public final class ContendedMain {

    private static final String COUNTED = "counted ";

    private ContendedMain() {}

    /** Starts such a process, and returns how many transfers it has committed in the time of its options. */
    public static long count(LoadConfig config, Path folder, JvmLaunch launch) throws IOException {
        try (ChildProcess process =
                ChildProcess.start("measure-" + config.system(), folder, launch, ContendedMain.class, config)) {
            return Long.parseLong(process.awaitRestOfLine(COUNTED));
        }
    }

    /** @param arguments the file of a {@link LoadConfig} */
    public static void main(String[] arguments) {
        MeasuringProcess.main(arguments, LoadConfig.class, ContendedMain::run);
    }

    private static void run(LoadConfig config) throws Exception {
        Bank bank = requireNonNull(config.bank());
        int threads = config.options().threadsMax();
        SystemUnderTest system = config.system().open(config.folder(), config.endpoints(), threads);
        List<TransactionLoop> loops = new ArrayList<>();
        while (loops.size() < threads) {
            loops.add(system.transfers(bank));
        }
        LongAdder commits = new LongAdder();
        for (TransactionLoop loop : loops) {
            Thread thread = new Thread(() -> transferForEver(loop, bank, commits));
            thread.setDaemon(true);
            thread.start();
        }
        TimeUnit.SECONDS.sleep(config.options().seconds());
        ParentPipe.say(COUNTED + commits.sum());
    }

    private static void transferForEver(TransactionLoop loop, Bank bank, LongAdder commits) {
        Transfer transfer = Transfer.random(bank);
        while (true) {
            try {
                loop.once(transfer);
                commits.increment();
                transfer = Transfer.random(bank);
            } catch (Exception failed) { // whatever a system throws for a deadlock or a timeout
                LoggerFactory.getLogger(ContendedMain.class).debug("{} is retried", transfer, failed);
            }
        }
    }
}
