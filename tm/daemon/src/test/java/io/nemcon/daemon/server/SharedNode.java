package io.nemcon.daemon.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.core.calls.JoinSecret;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.AnswerCodec;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.QueryCodec;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.ResultCodec;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.daemon.loglevel.LogLevelService;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.Reply;
import io.nemcon.node.host.Host;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.wire.WireConnection;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.client.WireClient;
import io.nemcon.wire.client.WireClientConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A real node with named credentials, and a connection for each of them. The secret of each is {@link #secretOf} its name. */
final class SharedNode implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Path credentialsFile;
    private final LogLevelService logLevels = new LogLevelService();
    private final Map<String, WireClient> clients = new HashMap<>();
    private final Map<String, WireConnection> connections = new HashMap<>();
    private final NodeConfig config;
    private final ServedNode served;
    private final Map<SessionId, JoinSecret> secrets = new HashMap<>();

    /** @param credentials lines of the credentials file; each credential gets its secret besides */
    SharedNode(Path folder, String... credentials) throws Exception {
        credentialsFile = folder.resolve("credentials.properties");
        writeCredentials(credentials);
        config = NodeConfig.read(
                null,
                Map.of(),
                List.of(
                        "node.listen=" + FreePorts.address(),
                        "http.listen=" + FreePorts.address(),
                        "data.folder=" + folder.resolve("node"),
                        "security.secret=" + secretOf("node"),
                        "security.credentialsFile=" + credentialsFile));
        served = ServedNode.open(Host.real(), config, "test", List.of(logLevels));
        served.start();
        served.node().ledgerNode().leading().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        await().atMost(TIMEOUT).until(() -> served.node().ledgerNode().ledgerVersion() == LedgerVersions.OURS.newest());
    }

    static String secretOf(String name) {
        return "secret-of-" + name;
    }

    void writeCredentials(String... credentials) throws IOException {
        List<String> lines = new ArrayList<>(List.of(credentials));
        Stream.of(credentials)
                .map(line -> line.substring(0, line.indexOf('.')))
                .distinct()
                .forEach(name -> lines.add(name + ".secret=" + secretOf(name)));
        Files.write(credentialsFile, lines);
    }

    NodeConfig config() {
        return config;
    }

    TmServer server() {
        return served.node();
    }

    CompletableFuture<byte[]> call(String name, int service, int method, byte[] payload) throws InterruptedException {
        WireConnection connection = connections.computeIfAbsent(name, this::connect);
        assertThat(connection.awaitUp(TIMEOUT)).as(connection::lastFailure).isTrue();
        return connection.call(service, method, payload, TIMEOUT);
    }

    private WireConnection connect(String name) {
        WireSecurity security = new WireSecurity(null, null, null, false, secretOf(name));
        WireClient client = new WireClient(new WireClientConfig(name, "", security, WireLimits.defaults()));
        clients.put(name, client);
        return client.connect(config.listen());
    }

    /** Returns the message with which a call fails; empty if it is answered. */
    String failureOf(String name, int service, int method, byte[] payload) throws InterruptedException {
        return call(name, service, method, payload)
                .handle((answer, failure) -> failure == null ? "" : String.valueOf(failure.getMessage()))
                .join();
    }

    /** Returns the result of a command. A failure of the call is returned as a refusal. */
    Result propose(String name, Command command) throws InterruptedException {
        return call(name, LedgerProtocol.SERVICE, LedgerProtocol.PROPOSE, CommandCodec.encode(command))
                .handle((answer, failure) -> failure == null
                        ? ResultCodec.decode(Reply.fromBytes(answer).body())
                        : new Result.Refused(String.valueOf(failure.getMessage())))
                .join();
    }

    <A extends Answer> A query(Query query, Class<A> type) throws InterruptedException {
        byte[] answer = call("node", LedgerProtocol.SERVICE, LedgerProtocol.QUERY, QueryCodec.encode(query))
                .join();
        return type.cast(AnswerCodec.decode(Reply.fromBytes(answer).body()));
    }

    SessionId openSession(String name) throws InterruptedException {
        JoinSecret secret = new JoinSecret(secrets.size() + 1, 0);
        Result opened = propose(name, secret.openSession(SessionKind.CLIENT, name, 600_000));
        SessionId session = ((Result.SessionOpened) opened).session();
        secrets.put(session, secret);
        return session;
    }

    /** Returns the command with which a service that was called in the transaction joins it. */
    SessionCommand.Join join(Gtrid gtrid) {
        return new SessionCommand.Join(gtrid, secrets.get(gtrid.session()).keyOf(gtrid));
    }

    Gtrid gtrid(SessionId session, long sequence) throws InterruptedException {
        Answer.Status status = query(new Query.Status(), Answer.Status.class);
        return new Gtrid(status.group(), status.incarnation(), session, sequence);
    }

    @Override
    public void close() {
        clients.values().forEach(WireClient::close);
        served.close();
        logLevels.close();
    }
}
