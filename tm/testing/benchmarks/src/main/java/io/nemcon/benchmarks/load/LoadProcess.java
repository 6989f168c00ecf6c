package io.nemcon.benchmarks.load;

import io.nemcon.benchmarks.result.Json;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.fixtures.process.ParentPipe;
import java.io.IOException;
import java.nio.file.Path;

/** A process of {@link LoadMain}: it has warmed up, and rests until it is asked to measure. Used by one thread. */
public final class LoadProcess implements AutoCloseable {

    private final ChildProcess process;

    private long completed;

    private LoadProcess(ChildProcess process) {
        this.process = process;
    }

    /**
     * Starts it, and returns when its warm-up is over.
     *
     * @param folder for its own files, which must be there
     */
    public static LoadProcess warmedUp(LoadConfig config, Path folder, JvmLaunch launch) throws IOException {
        LoadProcess started = new LoadProcess(
                ChildProcess.start("measure-" + config.system(), folder, launch, LoadMain.class, config));
        started.awaitRest();
        return started;
    }

    private void awaitRest() throws IOException {
        completed = Long.parseLong(process.awaitRestOfLine(LoadMain.COMPLETED));
    }

    /** Returns the number of all transactions of the last turn, or of the warm-up before the first turn. */
    public long completed() {
        return completed;
    }

    public long pid() {
        return process.pid();
    }

    /** @throws IOException if the process ends instead; the message has its last words */
    public LoadFigures measure(TurnPlan plan) throws IOException {
        process.tell(Json.of(plan));
        LoadFigures figures = Json.read(process.awaitRestOfLine(MeasuringProcess.MEASURED), LoadFigures.class);
        awaitRest();
        return figures;
    }

    /** Returns when its system has run its periodic clean-up. */
    public void cleanUp() throws IOException {
        process.tell(LoadMain.CLEAN_UP);
        process.awaitLine(LoadMain.CLEAN_UP);
    }

    /** Lets it close its system and end. */
    public void finish() throws IOException {
        process.tell(ParentPipe.STOP);
        process.awaitLine(MeasuringProcess.DONE);
    }

    @Override
    public void close() {
        process.close();
    }
}
