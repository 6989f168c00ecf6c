package io.nemcon.torture.beside;

import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.TalkingProcess;
import io.nemcon.torture.point.Action;
import io.nemcon.torture.point.CrashPoint;
import io.nemcon.torture.point.Parent;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A process that is killed and started again, seen from the one that does so. Used by one thread. */
final class BesideProcess implements AutoCloseable {

    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(20);

    /** Starts an incarnation of the process. */
    interface Launch {
        ChildProcess start(int incarnation) throws IOException;
    }

    private final Launch launch;
    private TalkingProcess process;
    private final List<String> heard = new ArrayList<>();
    private int incarnations = 1;
    private boolean ready;

    /** Starts it, without waiting until it is ready. */
    BesideProcess(Launch launch) throws IOException {
        this.launch = launch;
        this.process = new TalkingProcess(launch.start(incarnations));
    }

    /** Sends SIGKILL. */
    void kill() {
        process.process().kill();
    }

    boolean isAlive() {
        return process.process().isAlive();
    }

    /** Starts the next incarnation if it is dead, without waiting until it is ready. */
    void startIfDead() throws IOException {
        if (!isAlive()) {
            process.close();
            incarnations++;
            ready = false;
            heard.clear();
            process = new TalkingProcess(launch.start(incarnations));
        }
    }

    void awaitReady() throws IOException, InterruptedException {
        if (!ready) {
            require(Parent.READY, START_TIMEOUT);
            ready = true;
        }
    }

    /** The next thread that passes the point will stand still there. */
    void arm(Enum<?> point) throws IOException, InterruptedException {
        process.tell(
                point instanceof CrashPoint
                        ? Parent.ARM + " " + point + " " + Action.PAUSE
                        : StandStill.STAND + " " + point);
        require(Parent.ARMED, ANSWER_TIMEOUT);
    }

    /** Nobody will stand still any more. */
    void disarm() throws IOException, InterruptedException {
        process.tell(StandStill.STAND + " " + StandStill.NOWHERE);
        require(Parent.ARMED, ANSWER_TIMEOUT);
        process.tell(Parent.DISARM);
        require(Parent.DISARMED, ANSWER_TIMEOUT);
    }

    void tell(String line) {
        process.tell(line);
    }

    /**
     * Returns what follows these words in the next line that begins with them; null if there is none in time. Other
     * lines are kept for those who wait for them.
     */
    @Nullable
    String hear(String message, Duration atMost) throws InterruptedException {
        long deadline = System.nanoTime() + atMost.toNanos();
        while (true) {
            for (String line : heard) {
                if (line.startsWith(message)) {
                    heard.remove(line);
                    return line.substring(message.length()).strip();
                }
            }
            String next = process.hear(Duration.ofNanos(Math.max(0, deadline - System.nanoTime())));
            if (next == null) {
                return null;
            }
            heard.add(next);
        }
    }

    /** Forgets what it has said and nobody waited for. */
    void forget() throws InterruptedException {
        while (process.hear(Duration.ZERO) != null) {
            // the next one
        }
        heard.clear();
    }

    private void require(String message, Duration atMost) throws IOException, InterruptedException {
        if (hear(message, atMost) == null) {
            throw new IOException(
                    "\"" + message + "\" was expected of " + process.process().obituary());
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
