package io.nemcon.daemon.api;

import io.nemcon.admin.group.JsonText;
import io.nemcon.daemon.http.HttpAnswer;
import io.nemcon.node.host.Host;
import io.nemcon.node.host.NeededTimer;
import io.nemcon.node.recent.Changes;
import io.nemcon.node.recent.Changes.Topic;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Tells pages that are open what has changed, as server-sent events: at most two a second for each, however much
 * happens. A page that falls behind misses nothing, because an event says only what to ask for again.
 *
 * <p>Each stream has its own thread, which looks at the counts of this node's ledger. So nothing is done for it where
 * entries are applied, or when no page is open. Thread-safe.
 */
final class EventStreams implements AutoCloseable {

    private static final long PAUSE_MS = 500;

    /** After this silence a comment is sent, which shows both sides that the other one is there. */
    private static final long SILENCE_MS = 15_000;

    /** A reader that takes nothing for this long is dropped. */
    private static final Duration STUCK = Duration.ofSeconds(10);

    private final Host host;
    private final Changes changes;
    private final Set<Stream> open = ConcurrentHashMap.newKeySet();
    private final Host.Timer timer;
    private final NeededTimer watch;
    private final long stuckNs;
    private volatile boolean closed;

    EventStreams(Host host, Changes changes) {
        this(host, changes, STUCK);
    }

    EventStreams(Host host, Changes changes, Duration stuck) {
        this.host = host;
        this.stuckNs = stuck.toNanos();
        this.changes = changes;
        this.timer = host.timer("nemcon-events");
        this.watch = new NeededTimer(timer, stuckNs, () -> !open.isEmpty(), () -> open.forEach(Stream::dropIfStuck));
    }

    HttpAnswer open() {
        return new HttpAnswer(200, "text/event-stream", Map.of(), HttpAnswer.UNKNOWN, to -> new Stream(to).run());
    }

    @Override
    public void close() {
        closed = true;
        timer.close();
        open.forEach(Stream::drop);
    }

    private final class Stream {

        private final OutputStream to;
        private final Thread thread = Thread.currentThread();
        private final Map<Topic, Long> told = new EnumMap<>(Topic.class);

        /** When the present write began; 0 if there is none. */
        private volatile long writingNs;

        private boolean ended;

        Stream(OutputStream to) {
            this.to = to;
        }

        void run() throws IOException, InterruptedException {
            open.add(this);
            watch.wake();
            try {
                events();
                write("retry: 1000\n\n"); // the page connects again a second after this node is gone
                long silentMs = 0;
                while (!closed) {
                    host.sleep(TimeUnit.MILLISECONDS.toNanos(PAUSE_MS));
                    silentMs += PAUSE_MS;
                    List<Topic> topics = events();
                    if (!topics.isEmpty()) {
                        write("event: changed\ndata: " + json(topics) + "\n\n");
                        silentMs = 0;
                    } else if (silentMs >= SILENCE_MS) {
                        write(": nothing new\n\n");
                        silentMs = 0;
                    }
                }
            } finally {
                end();
            }
        }

        /** Returns what has changed since the last call. */
        private List<Topic> events() {
            List<Topic> topics = new ArrayList<>();
            for (Topic topic : Topic.values()) {
                long count = changes.count(topic);
                Long before = told.put(topic, count);
                if (before == null || before != count) {
                    topics.add(topic);
                }
            }
            return topics;
        }

        private String json(List<Topic> topics) throws IOException {
            return JsonText.object(json -> {
                json.writeNumberField("index", changes.index());
                JsonText.list(
                        json,
                        "topics",
                        topics,
                        (names, topic) -> names.writeString(topic.name().toLowerCase(Locale.ROOT)));
            });
        }

        private void write(String text) throws IOException {
            writingNs = Math.max(1, host.nanoTime());
            to.write(text.getBytes(StandardCharsets.UTF_8));
            to.flush();
            writingNs = 0;
        }

        void dropIfStuck() {
            long sinceNs = writingNs;
            if (sinceNs != 0 && host.nanoTime() - sinceNs >= stuckNs) {
                drop();
            }
        }

        /** Interrupts the thread, which closes the connection that it writes to. */
        synchronized void drop() {
            if (!ended) {
                thread.interrupt();
            }
        }

        private synchronized void end() {
            ended = true;
            open.remove(this);
        }
    }
}
