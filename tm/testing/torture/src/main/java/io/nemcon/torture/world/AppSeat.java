package io.nemcon.torture.world;

import io.nemcon.harness.Counts;
import io.nemcon.harness.process.ChildProcess;
import io.nemcon.harness.process.CountedProcess;
import io.nemcon.harness.process.ParentPipe;
import io.nemcon.harness.process.RecordFile;
import io.nemcon.torture.app.LifeConfig;
import io.nemcon.torture.app.TortureApp;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;

/**
 * An app, or the agent, over all its lives. Each life is a process, with a session and a history of its own.
 * Thread-safe.
 */
final class AppSeat extends ProcessSeat {

    private record Life(LifeConfig config, CountedProcess process) {}

    private final IntFunction<LifeConfig> configs;
    private final List<String> jvmOptions;
    private final Path folder;
    private final List<Life> lives;

    private AppSeat(String name, IntFunction<LifeConfig> configs, Path folder, List<String> jvmOptions, Life first) {
        super(name, first.process().process());
        this.configs = configs;
        this.jvmOptions = jvmOptions;
        this.folder = folder;
        this.lives = new CopyOnWriteArrayList<>(List.of(first));
    }

    /**
     * Starts the first life.
     *
     * @param configs returns the configuration of a life by its number, from 1
     * @param jvmOptions in addition to those of all processes
     */
    static AppSeat start(String name, IntFunction<LifeConfig> configs, Path folder, List<String> jvmOptions)
            throws IOException {
        return new AppSeat(name, configs, folder, jvmOptions, live(configs.apply(1), name, folder, jvmOptions));
    }

    private static Life live(LifeConfig config, String name, Path folder, List<String> jvmOptions) throws IOException {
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
        Life next = live(configs.apply(lives.size() + 1), name(), folder, jvmOptions);
        lives.add(next);
        return next.process().process();
    }

    private Life current() {
        return lives.get(lives.size() - 1);
    }

    @Override
    public String life() {
        return current().config().name();
    }

    /** Returns the history of the current life. */
    Path history() {
        return current().config().history();
    }

    /** Whether the current life has opened everything. */
    @Override
    public boolean isUp() {
        return current().process().isReady();
    }

    /** Returns the sum of the counts that all lives have printed so far. */
    Counts counts() {
        return lives.stream().map(life -> life.process().counts()).reduce(Counts.NONE, Counts::plus);
    }

    /** Returns the histories of all lives. */
    List<Path> histories() {
        return lives.stream().map(life -> life.config().history()).toList();
    }

    /** Tells the app to finish its transactions, and to end. */
    void stopWork() {
        process().expectEnd();
        process().tell(ParentPipe.STOP);
    }
}
