package io.nemcon.torture.world;

import io.nemcon.fixtures.database.RestartableServer;
import io.nemcon.fixtures.process.Leash;
import io.nemcon.fixtures.process.Signals;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A database server or a pooler. Used by one thread at a time. */
final class ServerSeat implements Seat {

    /** Starts the server if it is not running, and returns when it accepts connections. */
    interface Start {
        void run() throws IOException;
    }

    private final String name;
    private final Supplier<RestartableServer> lives;
    private final Start start;
    private @Nullable Leash whilePaused;

    /** @param lives returns the processes, which are others after a promotion */
    ServerSeat(String name, Supplier<RestartableServer> lives, Start start) {
        this.name = name;
        this.lives = lives;
        this.start = start;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void kill() {
        lives.get().crash();
    }

    @Override
    public void stop() throws IOException {
        lives.get().stop();
    }

    /** Stops the process that creates the others first, and then all that exist. */
    @Override
    public void pause() throws IOException {
        whilePaused = Leash.resume(lives.get().pids());
        Signals.STOP.send(lives.get().pids().subList(0, 1));
        Signals.STOP.send(lives.get().pids());
    }

    @Override
    public void resume() throws IOException {
        if (whilePaused != null) {
            Signals.CONT.send(lives.get().pids());
            whilePaused.close();
            whilePaused = null;
        }
    }

    @Override
    public void startAgain() throws IOException {
        start.run();
    }

    /** Always empty: a server's processes come and go. If the server is gone, the apps notice. */
    @Override
    public String obituary() {
        return "";
    }

    /** Resumes the processes, so that they can react to the signal that ends them; that is sent elsewhere. */
    @Override
    public void close() {
        try {
            resume();
        } catch (IOException e) {
            throw new UncheckedIOException(name() + " could not be resumed", e);
        }
    }
}
