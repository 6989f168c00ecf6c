package io.nemcon.torture.world;

import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.fixtures.process.Signals;
import java.io.IOException;
import java.util.List;

/** A Java process that can be ended and started again. Thread-safe. */
abstract sealed class ProcessSeat implements Seat permits NodeSeat, AppSeat {

    private final String name;
    private ChildProcess process;

    /** Describes how an earlier incarnation ended, if nobody had ended it; empty otherwise. */
    private String endedBefore = "";

    ProcessSeat(String name, ChildProcess first) {
        this.name = name;
        this.process = first;
    }

    /** Returns the launch of all processes, with these options added. */
    static JvmLaunch launch(List<String> more) {
        return JvmLaunch.SMALL.with("-Dnemcon.log.level=INFO").with(more);
    }

    /** Starts the next incarnation. */
    abstract ChildProcess start() throws IOException;

    @Override
    public final String name() {
        return name;
    }

    synchronized ChildProcess process() {
        return process;
    }

    @Override
    public void kill() {
        noteEnd();
        process().kill();
    }

    /** Called before the process is ended or started again, since that would hide an unexpected end. */
    private synchronized void noteEnd() {
        if (process.endedByItself()) {
            endedBefore = process.obituary();
        }
    }

    @Override
    public void stop() {
        process().close();
    }

    @Override
    public void pause() throws IOException {
        Signals.STOP.send(List.of(process().pid()));
    }

    @Override
    public void resume() throws IOException {
        if (process().isAlive()) {
            Signals.CONT.send(List.of(process().pid()));
        }
    }

    @Override
    public synchronized void startAgain() throws IOException {
        if (!process.isAlive()) {
            noteEnd();
            process = start();
        }
    }

    @Override
    public synchronized String obituary() {
        noteEnd();
        return endedBefore;
    }

    @Override
    public void close() {
        process().close();
    }
}
