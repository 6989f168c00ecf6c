package io.nemcon.server.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.nemcon.core.calls.JoinSecret;
import io.nemcon.core.id.ForeignText;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.ReplicatedLog;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import io.nemcon.server.raft.RaftLog;
import io.nemcon.server.raft.RaftLogConfig;
import io.nemcon.server.raft.rpc.RaftTransport;
import io.nemcon.server.raft.rpc.WirePeerLinks;
import io.nemcon.wire.WireConnection;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.WireService;
import io.nemcon.wire.client.WireClient;
import io.nemcon.wire.client.WireClientConfig;
import io.nemcon.wire.server.WireServer;
import io.nemcon.wire.server.WireServerConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/**
 * A client that asks for anything: each request is answered or refused with a message, the node goes on, and comes back
 * after a restart. What it says is in the log, and can do nothing there. Once on a group's log and once on an embedded
 * one.
 */
class DamagedRequestsIT {

    private static final int BURST = 200;

    @TempDir
    Path folder;

    private final List<Throwable> failures = new ArrayList<>();
    private final ListAppender<ILoggingEvent> logged = new ListAppender<>();

    @Test
    void aNodeOfAGroupAnswersWhateverItIsAsked() throws Exception {
        play(true, 1, 4);
    }

    @Test
    void anEmbeddedLedgerAnswersWhateverItIsAsked() throws Exception {
        play(false, 2, 4);
    }

    @Test
    @Tag("release")
    void aNodeOfAGroupAnswersWhateverItIsAskedForLong() throws Exception {
        for (long seed = 100; seed < 103; seed++) {
            play(true, seed, 40);
        }
    }

    @BeforeEach
    void readTheLog() {
        logged.start();
        ((Logger) LoggerFactory.getLogger("io.nemcon")).addAppender(logged);
    }

    @AfterEach
    void leaveTheLog() {
        ((Logger) LoggerFactory.getLogger("io.nemcon")).detachAppender(logged);
    }

    private void play(boolean ofGroup, long seed, int bursts) throws Exception {
        WireEndpoint self = new WireEndpoint("127.0.0.1", FreePorts.find(1).get(0));
        Path data = folder.resolve("seed " + seed);
        try (Node node = new Node(ofGroup, self, data)) {
            Answer.Status status = node.status();
            List<SessionId> sessions = new ArrayList<>(List.of(new SessionId(1)));
            node.report(node.open(1), "\u001b[2J\u202e\u2028");
            DamagedRequests requests = new DamagedRequests(seed, status.group(), sessions);
            for (int burst = 0; burst < bursts; burst++) {
                sessions.add(node.open(1_000 + burst));
                List<CompletableFuture<String>> answers = new ArrayList<>();
                for (int i = 0; i < BURST; i++) {
                    answers.add(node.ask(requests.next()));
                }
                for (CompletableFuture<String> answer : answers) {
                    assertThat(answer.get(60, TimeUnit.SECONDS))
                            .as("seed %s, burst %s", seed, burst)
                            .doesNotContain("failed");
                }
                assertThat(node.status().index()).isGreaterThan(status.index());
                assertThat(failures).isEmpty();
            }
        }
        try (Node again = new Node(ofGroup, self, data)) {
            assertThat(again.status().index()).isPositive();
        }
        assertThat(failures).isEmpty();
        assertThat(logged.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .anySatisfy(line -> assertThat(line).endsWith(": ?[2J??"))
                .allSatisfy(line -> assertThat(line).isEqualTo(ForeignText.shown(line)));
    }

    /** A node that can't be given other members, and a client of it. */
    private final class Node implements AutoCloseable {

        private final WireClient client =
                new WireClient(new WireClientConfig("test", "", WireSecurity.none(), WireLimits.defaults()));
        private final LedgerNode node;
        private final WireServer server;
        private final GroupChannel channel;
        private final WireConnection line;

        Node(boolean ofGroup, WireEndpoint self, Path data) throws Exception {
            RaftTransport transport =
                    new RaftTransport(Host.real(), new WirePeerLinks(client), LedgerVersions.OURS.newest());
            ReplicatedLog log = ofGroup
                    ? new RaftLog(
                            Host.real(), RaftLogConfig.of("test", self, List.of(self), List.of(), data), transport)
                    : new LocalLog(LocalLogConfig.of(data));
            node = new LedgerNode(Host.real(), LedgerNodeConfig.forGroup(), log, failures::add);
            LedgerService ledger = new LedgerService(Host.real(), node, "test");
            List<WireService> services = ofGroup ? List.of(ledger, transport.service()) : List.of(ledger);
            server = new WireServer(
                    new WireServerConfig(
                            "node", self.host(), self.port(), "", WireSecurity.none(), WireLimits.defaults()),
                    services);
            server.start();
            node.start();
            ledger.open();
            node.leading().get(60, TimeUnit.SECONDS);
            channel = node.channel("test");
            line = client.connect(self);
            assertThat(line.awaitUp(Duration.ofSeconds(60))).isTrue();
            await().atMost(Duration.ofSeconds(60)).until(this::knowsItsGroup); // whoever leads may have yet to form it
        }

        private boolean knowsItsGroup() throws Exception {
            try {
                return status().index() > 0;
            } catch (ExecutionException notYet) {
                return false;
            }
        }

        SessionId open(long key) throws Exception {
            Command opening = new JoinSecret(key, 0).openSession(SessionKind.CLIENT, "shop", 600_000);
            return ((Result.SessionOpened) channel.propose(opening).get(60, TimeUnit.SECONDS)).session();
        }

        /** A line in the log is sure to come of it. */
        void report(SessionId session, String evidence) throws Exception {
            SessionCommand incident = new SessionCommand.OpenIncident(
                    IncidentKind.FORGOTTEN_BRANCH, new ResourceName("stock"), "b", evidence);
            channel.propose(new Command.FromSession(new RequestHeader(session, 0, 0, 0), incident))
                    .get(60, TimeUnit.SECONDS);
        }

        Answer.Status status() throws Exception {
            return (Answer.Status) channel.query(new Query.Status()).get(60, TimeUnit.SECONDS);
        }

        /** What was said to it, as text; empty for an answer. */
        CompletableFuture<String> ask(DamagedRequests.Request request) {
            return line.call(request.service(), request.method(), request.payload(), Duration.ofSeconds(50))
                    .handle((answer, refusal) -> refusal == null ? "" : String.valueOf(refusal.getMessage()));
        }

        @Override
        public void close() {
            client.close();
            server.close();
            node.close();
        }
    }
}
