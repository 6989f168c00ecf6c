package io.nemcon.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.ServiceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Change;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Health;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.Life;
import io.nemcon.core.protocol.RegistryCommand;
import io.nemcon.core.protocol.Removal;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.core.protocol.Topics;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import io.nemcon.node.watch.Watch;
import io.nemcon.node.watch.WatchListener;
import io.nemcon.node.watch.WatchNews;
import io.nemcon.node.watch.WatchPoint;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Services and their watchers at a node over a real log. */
class ServicesOfANodeTest {

    private static final ServiceName CART = new ServiceName("cart");
    private static final InstanceKey KEY = new InstanceKey(CART, "host:1");

    @TempDir
    Path folder;

    private long number;

    private LedgerNode start() throws Exception {
        LedgerNode node = new LedgerNode(
                Host.real(), LedgerNodeConfig.forGroup(), new LocalLog(LocalLogConfig.of(folder)), cause -> {});
        node.start();
        node.leading().get(60, TimeUnit.SECONDS);
        return node;
    }

    private SessionId open(GroupChannel channel, long key) throws Exception {
        Command opening = new Command.OpenSession(7, key, SessionKind.CLIENT, "app", 600_000);
        return ((Result.SessionOpened) channel.propose(opening).get(60, TimeUnit.SECONDS)).session();
    }

    private void say(GroupChannel channel, SessionId session, RegistryCommand word) throws Exception {
        Command command = new Command.FromSession(new RequestHeader(session, 0, 0, 0), word);
        assertThat(channel.propose(command).get(60, TimeUnit.SECONDS)).isEqualTo(new Result.Done());
    }

    private RegistryCommand register(Life life, int ttlMs) {
        return new RegistryCommand.Register(
                new Instance(KEY, "host:1", 100, "", List.of(), Map.of(), Health.UP, life, ttlMs), ++number);
    }

    /** What is told, signs of life aside. */
    private static final class Heard implements WatchListener {

        private final BlockingQueue<WatchNews> events = new LinkedBlockingQueue<>();
        private final BlockingQueue<WatchPoint> points = new LinkedBlockingQueue<>();
        private volatile WatchPoint point = WatchPoint.NOWHERE;

        @Override
        public boolean told(WatchNews told) {
            point = told.point();
            points.add(point);
            return !told.fresh() && told.changes().isEmpty() || events.add(told);
        }

        @Override
        public void lost(String why, boolean refused) {}

        WatchNews next() throws InterruptedException {
            WatchNews next = events.poll(60, TimeUnit.SECONDS);
            assertThat(next).as("news").isNotNull();
            return next;
        }
    }

    @Test
    void leaderExpiresInstanceWhoseTtlIsNotRenewed() throws Exception {
        try (LedgerNode node = start()) {
            GroupChannel channel = node.channel("app");
            SessionId session = open(channel, 1);
            Heard heard = new Heard();
            channel.watch(Topics.service(CART), WatchPoint.NOWHERE, heard);
            assertThat(heard.next().fresh()).isTrue();
            say(channel, session, register(Life.TTL, 1_000));
            assertThat(heard.next().changes()).singleElement().isInstanceOf(Change.InstanceChanged.class);
            assertThat(heard.next().changes()).containsExactly(new Change.InstanceRemoved(KEY, Removal.EXPIRED));
        }
    }

    /** The log is applied again, and the history with it. */
    @Test
    void watcherResumesFromItsPositionAfterNodeRestart() throws Exception {
        Heard heard = new Heard();
        SessionId session;
        try (LedgerNode node = start()) {
            GroupChannel channel = node.channel("app");
            session = open(channel, 1);
            Watch watch = channel.watch(Topics.service(CART), WatchPoint.NOWHERE, heard);
            heard.next();
            say(channel, session, register(Life.PERSISTENT, 0));
            heard.next();
            watch.close();
            say(channel, session, new RegistryCommand.Deregister(KEY, ++number));
        }
        try (LedgerNode node = start()) {
            node.channel("app").watch(Topics.service(CART), heard.point, heard);
            assertThat(heard.next())
                    .matches(event -> !event.fresh())
                    .extracting(WatchNews::changes)
                    .isEqualTo(List.of(new Change.InstanceRemoved(KEY, Removal.DEREGISTERED)));
        }
    }

    @Test
    void watcherWithoutMatchingChangesGetsProgressNotifications() throws Exception {
        try (LedgerNode node = start()) {
            GroupChannel channel = node.channel("app");
            Heard heard = new Heard();
            channel.watch(Topics.service(CART), WatchPoint.NOWHERE, heard);
            heard.next();
            WatchPoint before = heard.point;
            SessionId session = open(channel, 1); // moves the log, and is of no interest
            WatchPoint now = before;
            while (now != null && now.index() <= before.index()) {
                now = heard.points.poll(60, TimeUnit.SECONDS);
            }
            assertThat(now)
                    .as("a sign of life after session %s was opened", session)
                    .isNotNull();
            assertThat(heard.events).isEmpty();
        }
    }
}
