package io.nemcon.torture.world;

import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.ParentPipe;
import io.nemcon.fixtures.process.RecordFile;
import io.nemcon.harness.CountedProcess;
import io.nemcon.harness.Counts;
import io.nemcon.torture.app.IncarnationConfig;
import io.nemcon.torture.app.TortureApp;
import io.nemcon.torture.ledger.LedgerProbe;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;

/**
 * An app, or the agent, over all its incarnations. Each incarnation is a process, with a session and a history of its
 * own. Thread-safe.
 */
final class AppSeat extends ProcessSeat {

    private record Life(IncarnationConfig config, CountedProcess process) {}

    private final IntFunction<IncarnationConfig> configs;
    private final List<String> jvmOptions;
    private final Path folder;
    private final List<Life> incarnations;

    private AppSeat(
            String name, IntFunction<IncarnationConfig> configs, Path folder, List<String> jvmOptions, Life first) {
        super(name, first.process().process());
        this.configs = configs;
        this.jvmOptions = jvmOptions;
        this.folder = folder;
        this.incarnations = new CopyOnWriteArrayList<>(List.of(first));
    }

    /**
     * Starts the first incarnation.
     *
     * @param configs returns the configuration of an incarnation by its number, from 1
     * @param jvmOptions in addition to those of all processes
     */
    static AppSeat start(String name, IntFunction<IncarnationConfig> configs, Path folder, List<String> jvmOptions)
            throws IOException {
        return new AppSeat(name, configs, folder, jvmOptions, live(configs.apply(1), name, folder, jvmOptions));
    }

    private static Life live(IncarnationConfig config, String name, Path folder, List<String> jvmOptions)
            throws IOException {
        Path file = folder.resolve(config.name() + ".properties");
        RecordFile.write(file, config);
        return new Life(
                config,
                new CountedProcess(ChildProcess.start(
                        config.name(),
                        folder.resolve(name + ".log"),
                        launch(jvmOptions),
                        TortureApp.class.getName(),
                        List.of(file.toString()))));
    }

    @Override
    ChildProcess start() throws IOException {
        Life next = live(configs.apply(incarnations.size() + 1), name(), folder, jvmOptions);
        incarnations.add(next);
        return next.process().process();
    }

    private Life current() {
        return incarnations.get(incarnations.size() - 1);
    }

    @Override
    public String incarnation() {
        return current().config().name();
    }

    /** Returns the history of the current incarnation. */
    Path history() {
        return current().config().history();
    }

    /** Whether the current incarnation has opened everything. */
    @Override
    public boolean isUp() {
        return current().process().isReady();
    }

    /** Returns the sum of the counts that all incarnations have printed so far. */
    Counts counts() {
        return incarnations.stream()
                .map(incarnation -> incarnation.process().counts())
                .reduce(Counts.NONE, Counts::plus);
    }

    /** Returns the histories of all incarnations. */
    List<Path> histories() {
        return incarnations.stream()
                .map(incarnation -> incarnation.config().history())
                .toList();
    }

    /** Tells the app to finish its transactions, and to end. */
    void stopWork() {
        process().expectEnd();
        process().tell(ParentPipe.STOP);
    }

    /** Tells an app with an embedded ledger to finish its transactions. It stays as the agent of its databases. */
    void becomeIdle() {
        process().tell(ParentPipe.STOP);
    }

    /** Returns the state of its embedded ledger; empty until the app is idle. */
    Optional<LedgerProbe.Report> probe() throws IOException, InterruptedException {
        return LedgerProbe.ask(process(), folder);
    }
}
