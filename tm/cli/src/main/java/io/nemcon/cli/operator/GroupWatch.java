package io.nemcon.cli.operator;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.client.group.RemoteGroup;
import io.nemcon.client.watch.LastingWatch;
import io.nemcon.core.protocol.Topics;
import io.nemcon.node.host.Host;
import io.nemcon.node.watch.WatchNews;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Hands the changes of a watch to the thread that prints them, which may be slow. */
final class GroupWatch {

    /** Receives all changes of a log entry together. */
    interface Reader {
        void read(WatchNews event) throws IOException;
    }

    private static final long PAUSE_MS = 100;

    /** How long a node may be silent until the watch looks for another one. A node sends something every second. */
    private static final Duration SILENCE = Duration.ofSeconds(5);

    /** Messages that may wait to be read. Beyond it they are dropped, and the whole state is sent again. */
    private static final int UNREAD_MAX = 10_000;

    private final BlockingQueue<WatchNews> unread = new LinkedBlockingQueue<>(UNREAD_MAX);

    /** Whether messages were dropped since the last whole state. Used by one caller of {@link #hear} at a time. */
    private boolean incomplete;

    private volatile boolean stateWanted;

    /** Called on an event loop. */
    private void hear(WatchNews event) {
        incomplete &= !event.fresh();
        if (!incomplete && !unread.offer(event)) {
            incomplete = true;
            stateWanted = true;
        }
    }

    /**
     * Passes changes to the reader for this length of time, counted from the first ones.
     *
     * @throws AskFailedException if no node can be watched for as long as {@code timeout}
     */
    void read(RemoteGroup group, Topics topics, Duration length, Duration timeout, Reader reader)
            throws AskFailedException, IOException, InterruptedException {
        try (Host.Timer timer = Host.real().timer("nemcon-watch");
                LastingWatch watch = LastingWatch.begin(Host.real(), timer, group, topics, this::hear)) {
            long beganNs = 0;
            boolean began = false;
            while (!began || System.nanoTime() - beganNs < length.toNanos()) {
                WatchNews event = unread.poll(PAUSE_MS, TimeUnit.MILLISECONDS);
                if (event != null) {
                    reader.read(event);
                    beganNs = began ? beganNs : System.nanoTime();
                    began = true;
                } else if (stateWanted) {
                    stateWanted = false;
                    watch.beginAnew();
                } else if (watch.ageNanos() > (began ? timeout.plus(SILENCE) : timeout).toNanos()) {
                    throw new AskFailedException(
                            ExitCodes.NO_LEADER,
                            "the watch timed out, because no node sends updates (" + group.describeNodes()
                                    + "); 'nemcon status' shows the nodes");
                }
            }
        }
    }
}
