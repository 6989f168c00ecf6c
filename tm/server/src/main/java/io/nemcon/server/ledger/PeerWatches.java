package io.nemcon.server.ledger;

import io.nemcon.node.GroupChannel;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.watch.Watch;
import io.nemcon.node.watch.WatchCodec;
import io.nemcon.node.watch.WatchListener;
import io.nemcon.node.watch.WatchNews;
import io.nemcon.wire.WirePeer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The watches of one connected process, by the numbers that it gave them. Thread-safe. */
final class PeerWatches {

    private final WirePeer peer;
    private final Map<Long, Watch> watches = new ConcurrentHashMap<>();

    PeerWatches(WirePeer peer) {
        this.peer = peer;
    }

    void open(GroupChannel channel, WatchCodec.Request request) {
        long number = request.watch();
        Watch before = watches.put(number, channel.watch(request.topics(), request.from(), new Pushed(number)));
        if (before != null) {
            before.close();
        }
    }

    void close(long number) {
        Watch watch = watches.remove(number);
        if (watch != null) {
            watch.close();
        }
    }

    private boolean push(int method, byte[] event) {
        return peer.push(LedgerProtocol.SERVICE, method, event);
    }

    /** Sends the events of a watch. What the peer's full buffer does not take is sent later. */
    private final class Pushed implements WatchListener {

        private final long number;

        /** Number of parts that were sent. */
        private long sent;

        Pushed(long number) {
            this.number = number;
        }

        @Override
        public boolean told(WatchNews event) {
            boolean taken =
                    push(LedgerProtocol.WATCH_TOLD, WatchCodec.encode(new WatchCodec.Told(number, sent, event)));
            sent += taken ? 1 : 0;
            return taken;
        }

        @Override
        public void lost(String why, boolean refused) {
            watches.remove(number);
            push(LedgerProtocol.WATCH_LOST, WatchCodec.encode(new WatchCodec.Lost(number, why, refused)));
        }
    }
}
