package io.nemcon.harness.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The way between a child process and its parent: commands on standard input, answers on standard output, a line each.
 * The end of input counts as {@link #STOP}, since the parent is gone then; a process that does not end by itself after
 * that is halted.
 */
public final class ParentPipe {

    public static final String GO = "go";
    public static final String STOP = "stop";

    private static final Logger LOG = LoggerFactory.getLogger(ParentPipe.class);
    private static final Duration HALT_AFTER = Duration.ofSeconds(5);

    /** Put into the queue when no further line will come. */
    private static final String END = "";

    private final CountDownLatch go = new CountDownLatch(1);
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private final Consumer<String> others;
    private volatile boolean stopping;

    /** Creates a pipe whose other lines are for {@link #next}. */
    public ParentPipe() {
        this.others = lines::add;
    }

    /** @param others gets all other lines, on the thread that reads them */
    public ParentPipe(Consumer<String> others) {
        this.others = others;
    }

    /**
     * Prints a line for the parent. When this returns, the operating system has it, so that it outlives this process.
     */
    public static void say(String line) {
        synchronized (System.out) {
            System.out.println(line);
            System.out.flush();
        }
    }

    /** Reads standard input on a thread of its own. */
    public static void listen(Consumer<String> listener, Runnable ended) {
        Thread reader = new Thread(
                () -> {
                    read(listener);
                    ended.run();
                },
                "parent");
        reader.setDaemon(true);
        reader.start();
    }

    private static void read(Consumer<String> listener) {
        try (BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                listener.accept(line);
            }
        } catch (IOException e) {
            LOG.debug("nothing more is heard from the parent", e);
        }
    }

    public void start() {
        listen(this::hear, () -> {
            stop();
            haltLater();
        });
    }

    public void awaitGo() throws InterruptedException {
        go.await();
    }

    public boolean stopping() {
        return stopping;
    }

    /** Waits for the next line that is neither {@link #GO} nor {@link #STOP}. Returns null if there will be none. */
    public @Nullable String next() throws InterruptedException {
        String line = lines.take();
        if (line.equals(END)) {
            lines.add(END);
            return null;
        }
        return line;
    }

    private void hear(String line) {
        switch (line) {
            case GO -> go.countDown();
            case STOP -> stop();
            default -> others.accept(line);
        }
    }

    private void stop() {
        stopping = true;
        go.countDown();
        lines.add(END);
    }

    private static void haltLater() {
        try {
            Thread.sleep(HALT_AFTER.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Runtime.getRuntime().halt(1);
    }
}
