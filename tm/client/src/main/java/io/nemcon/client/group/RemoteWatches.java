package io.nemcon.client.group;

import io.nemcon.core.protocol.Topics;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.watch.Watch;
import io.nemcon.node.watch.WatchCodec;
import io.nemcon.node.watch.WatchListener;
import io.nemcon.node.watch.WatchPoint;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireStatus;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Watches at remote nodes. Each is at one node and ends with the connection to it; its owner then goes on at another
 * one. Thread-safe.
 */
final class RemoteWatches {

    private static final class Open {

        private final NodeConnection line;
        private final WatchListener listener;

        /** Number of parts received. Used on the connection's event loop only. */
        private long heard;

        Open(NodeConnection line, WatchListener listener) {
            this.line = line;
            this.listener = listener;
        }
    }

    private final Nodes nodes;
    private final Duration timeout;
    private final AtomicLong numbers = new AtomicLong();
    private final Map<Long, Open> open = new ConcurrentHashMap<>();

    RemoteWatches(Nodes nodes, Duration timeout) {
        this.nodes = nodes;
        this.timeout = timeout;
    }

    Watch open(Topics topics, WatchPoint from, WatchListener listener) {
        NodeConnection line = nodes.chooseForWatch();
        if (line == null) {
            listener.lost("no node is connected: " + nodes.describe(), false);
            return () -> {};
        }
        Long number = numbers.incrementAndGet();
        open.put(number, new Open(line, listener)); // first, for notifications may overtake the answer
        byte[] request = WatchCodec.encode(new WatchCodec.Request(number, topics, from));
        line.call(LedgerProtocol.SERVICE, LedgerProtocol.WATCH, request, timeout)
                .whenComplete((taken, failure) -> {
                    if (failure != null) {
                        lost(number, line.endpoint() + ": " + failure.getMessage(), isRefused(failure));
                    }
                });
        return () -> close(number);
    }

    private static boolean isRefused(Throwable failure) {
        Throwable bare =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return bare instanceof WireException known
                && (known.status() == WireStatus.REFUSED || known.status() == WireStatus.UNKNOWN_METHOD);
    }

    private void close(Long number) {
        Open watch = open.remove(number);
        if (watch != null && watch.line.isUp()) {
            byte[] request = WatchCodec.encodeNumber(number);
            watch.line.call(LedgerProtocol.SERVICE, LedgerProtocol.UNWATCH, request, timeout);
        }
    }

    /** Passes notifications on. If a part is missing the watch ends, so that no gap goes unnoticed. */
    void told(WatchCodec.Told told) {
        Open watch = open.get(told.watch());
        if (watch == null) {
            return;
        }
        if (told.part() == watch.heard) {
            watch.heard++;
            watch.listener.told(told.news());
        } else {
            close(told.watch());
            watch.listener.lost(
                    watch.line.endpoint() + " sent notification " + told.part() + " of this watch, but notification "
                            + watch.heard + " is missing",
                    false);
        }
    }

    void lost(WatchCodec.Lost lost) {
        lost(lost.watch(), lost.why(), lost.refused());
    }

    private void lost(Long number, String why, boolean refused) {
        Open watch = open.remove(number);
        if (watch != null) {
            watch.listener.lost(why, refused);
        }
    }

    /** The connection is gone, and all watches over it with it; null for all connections. */
    void down(@Nullable NodeConnection line) {
        open.forEach((number, watch) -> {
            if (line == null || watch.line == line) {
                lost(number, "the connection to " + watch.line.endpoint() + " was lost", false);
            }
        });
    }
}
