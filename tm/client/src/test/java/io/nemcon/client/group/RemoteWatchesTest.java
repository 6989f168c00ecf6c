package io.nemcon.client.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.fake.FakeGroup;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Topics;
import io.nemcon.node.GroupNews;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.Reply;
import io.nemcon.node.host.Host;
import io.nemcon.node.watch.WatchCodec;
import io.nemcon.node.watch.WatchListener;
import io.nemcon.node.watch.WatchNews;
import io.nemcon.node.watch.WatchPoint;
import io.nemcon.wire.WireCall;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.WireSecurity;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Watches at a node behind a connection. */
class RemoteWatchesTest {

    private static final Duration LONG = Duration.ofSeconds(60);

    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();

    private final WatchListener listener = new WatchListener() {
        @Override
        public boolean told(WatchNews event) {
            return heard.add("entry " + event.point().index());
        }

        @Override
        public void lost(String why, boolean refused) {
            heard.add("lost: " + why);
        }
    };

    private static byte[] part(long watch, long part) {
        WatchNews event = new WatchNews(false, true, new WatchPoint(1, 10 + part), List.of());
        return WatchCodec.encode(new WatchCodec.Told(watch, part, event));
    }

    @Test
    void newsOfWhichAPartCannotBeReadEndTheWatchInsteadOfLeavingAGap() throws Exception {
        try (FakeNode node = new FakeNode(new FakeGroup());
                RemoteGroup group = new RemoteGroup(
                        Host.real(),
                        new RemoteGroupConfig("test", List.of(node.endpoint()), LONG, LONG, LONG, List.of()),
                        new WireLines("test", WireSecurity.none(), WireLimits.defaults()))) {
            node.leads().trick(call -> answersWatch(node, call));
            group.onNews(new IgnoredNotifications());
            group.query(new Query.Status()).get(60, TimeUnit.SECONDS);
            group.watch(Topics.services(""), WatchPoint.NOWHERE, listener);

            assertThat(heard.poll(60, TimeUnit.SECONDS)).isEqualTo("entry 10");
            assertThat(heard.poll(60, TimeUnit.SECONDS)).startsWith("lost").contains("notification 1 is missing");
        }
    }

    private static final class IgnoredNotifications implements GroupNews {
        @Override
        public void agentWanted(List<ResourceName> resources) {}

        @Override
        public void ownerAsked(List<Gtrid> gtrids) {}

        @Override
        public void sessionEnded(SessionId session) {}
    }

    /** The second of three parts arrives damaged. */
    private static boolean answersWatch(FakeNode node, WireCall call) {
        if (call.method() != LedgerProtocol.WATCH) {
            return false;
        }
        long watch = WatchCodec.decodeRequest(call.payload()).watch();
        call.reply(new Reply(FakeNode.INDEX, new byte[0]).toBytes());
        node.push(LedgerProtocol.WATCH_TOLD, part(watch, 0));
        node.push(LedgerProtocol.WATCH_TOLD, new byte[] {1});
        node.push(LedgerProtocol.WATCH_TOLD, part(watch, 2));
        return true;
    }
}
