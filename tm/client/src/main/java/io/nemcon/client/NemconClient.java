package io.nemcon.client;

import io.nemcon.client.branch.Enlister;
import io.nemcon.client.context.Propagation;
import io.nemcon.client.group.EmbeddedGroup;
import io.nemcon.client.group.Lines;
import io.nemcon.client.group.ReleaseCheck;
import io.nemcon.client.group.RemoteGroup;
import io.nemcon.client.group.RemoteGroupConfig;
import io.nemcon.client.group.WireLines;
import io.nemcon.client.incident.Incidents;
import io.nemcon.client.internal.LedgerIncidents;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.jta.NemconTransactionManager;
import io.nemcon.client.jta.NemconUserTransaction;
import io.nemcon.client.jta.SynchronizationRegistry;
import io.nemcon.client.lock.GroupLocks;
import io.nemcon.client.lock.Locks;
import io.nemcon.client.lock.ThreadHolds;
import io.nemcon.client.metrics.ClientState;
import io.nemcon.client.metrics.GuardedSink;
import io.nemcon.client.metrics.MetricSink;
import io.nemcon.client.outbox.Inbox;
import io.nemcon.client.outbox.Outbox;
import io.nemcon.client.outbox.internal.Outboxes;
import io.nemcon.client.registry.GroupRegistry;
import io.nemcon.client.registry.Registry;
import io.nemcon.client.risk.Risks;
import io.nemcon.client.session.SessionConfig;
import io.nemcon.client.session.Sessions;
import io.nemcon.client.transaction.JtaConfig;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.GroupException;
import io.nemcon.node.host.Host;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.credentials.SecretFile;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the parts of a client and closes them in order. Thread-safe. */
final class NemconClient implements Nemcon {

    private static final Logger LOG = LoggerFactory.getLogger(NemconClient.class);
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(2);

    /**
     * Limit of requests in flight on one connection: room for each open transaction's DECIDE and report, and for
     * heartbeats.
     */
    private static final int IN_FLIGHT_MAX = 100_000;

    private final NemconConfig config;
    private final GroupChannel channel;
    private final Sessions sessions;
    private final NemconTransactionManager manager;
    private final NemconUserTransaction userTransaction;
    private final SynchronizationRegistry registry;
    private final Enlister enlister;
    private final ClientAgentPort agentPort;
    private final GroupLocks locks;
    private final GroupRegistry services;
    private final Outboxes outboxes;
    private final RiskRegistry risks;
    private final LedgerIncidents incidents;
    private final AtomicBoolean closed = new AtomicBoolean();

    private NemconClient(Host host, NemconConfig config, GroupChannel channel, Sessions sessions, RiskRegistry risks) {
        this.risks = risks;
        this.config = config;
        this.channel = channel;
        this.sessions = sessions;
        MetricSink metrics = GuardedSink.of(config.metrics());
        ThreadHolds holds = new ThreadHolds();
        this.locks = new GroupLocks(host, config.name(), channel, sessions, holds);
        this.manager = new NemconTransactionManager(
                host,
                sessions,
                holds,
                new JtaConfig(
                        config.name(),
                        config.transactionTimeout(),
                        config.branchesMax(),
                        config.threadsMax(),
                        config.transactionsMax(),
                        config.decidedBy() == DecidedBy.AUTO,
                        config.folder() != null),
                metrics,
                config.closeTimeout(),
                config.isInMemory(),
                risks);
        this.userTransaction = manager.userTransaction();
        this.registry = manager.synchronizationRegistry();
        this.enlister = manager.enlister();
        this.outboxes = new Outboxes(host, config.name(), manager);
        this.agentPort = new ClientAgentPort(host, config, channel, sessions, outboxes, risks);
        this.services = new GroupRegistry(host, config.name(), channel, sessions, config.requestTimeout());
        this.incidents = new LedgerIncidents(host, channel, agentPort.isEmbedded(), config.requestTimeout());
        sessions.claims().measuredBy(metrics);
        metrics.opened(new State(sessions));
    }

    private record State(Sessions sessions) implements ClientState {

        @Override
        public int transactionsOpen() {
            return sessions.open();
        }

        @Override
        public int locksHeld() {
            return sessions.claims().held();
        }

        @Override
        public boolean hasSession() {
            return sessions.leaseLeftNanos() > 0;
        }
    }

    static NemconClient open(NemconConfig config) {
        RiskRegistry risks = risksOf(config);
        return open(Host.real(), config, connect(Host.real(), config, risks), risks);
    }

    /** Like {@link #open(NemconConfig)}, on any host and over any channel. The channel is closed with the client. */
    static NemconClient open(Host host, NemconConfig config, GroupChannel channel) {
        return open(host, config, channel, risksOf(config));
    }

    private static RiskRegistry risksOf(NemconConfig config) {
        return new RiskRegistry(config.risks(), config.acceptedRisks(), config.isInMemory());
    }

    private static NemconClient open(Host host, NemconConfig config, GroupChannel channel, RiskRegistry risks) {
        try {
            Sessions sessions = Sessions.open(host, channel, sessionConfig(config));
            NemconClient client = new NemconClient(host, config, channel, sessions, risks);
            Path folder = config.folder();
            if (folder != null) {
                LedgerFileSystem.check(folder, risks);
            }
            String description = "the Nemcon client named '" + config.name() + "' uses " + client.describe();
            // An agent opens an embedded ledger only to finish what another process has left in it.
            if (config.kind() != SessionKind.AGENT || !client.agentPort().isEmbedded()) {
                LOG.info("{}", description);
            }
            risks.log().describeClient(description);
            return client;
        } catch (GroupException failed) {
            channel.close();
            throw failed;
        }
    }

    private static GroupChannel connect(Host host, NemconConfig config, RiskRegistry risks) {
        Path folder = config.folder();
        if (folder != null) {
            return EmbeddedGroup.open(host, config.name(), folder, config.requestTimeout());
        }
        if (config.isInMemory()) {
            return EmbeddedGroup.inMemory(host, config.name(), config.requestTimeout());
        }
        RemoteGroupConfig group = groupConfig(config);
        WireSecurity security = new WireSecurity(
                config.certificate(),
                config.privateKey(),
                config.trust(),
                false,
                secretOf(config),
                config.secretFile(),
                null);
        WireLimits limits = WireLimits.defaults().withInFlightMax(IN_FLIGHT_MAX);
        Lines lines = new ReleaseCheck(host, new WireLines(config.name(), security, limits));
        return RemoteGroup.forSessions(host, group, new VersionAnnouncer(host, config.name(), lines, risks), risks);
    }

    private static @Nullable String secretOf(NemconConfig config) {
        Path file = config.secretFile();
        try {
            return file == null ? config.secret() : SecretFile.read(file);
        } catch (IOException unusable) {
            throw new GroupException(
                    GroupException.Knowledge.REFUSED,
                    "the secret file " + file + " can't be used: " + unusable.getMessage(),
                    unusable);
        }
    }

    /** Settings of the connections to the group. */
    static RemoteGroupConfig groupConfig(NemconConfig config) {
        return new RemoteGroupConfig(
                config.name(),
                config.endpoints().stream().map(WireEndpoint::parse).toList(),
                config.requestTimeout(),
                ATTEMPT_TIMEOUT,
                config.sessionTtl().dividedBy(5),
                config.readFrom().stream().map(WireEndpoint::parse).toList());
    }

    private static SessionConfig sessionConfig(NemconConfig config) {
        return new SessionConfig(
                config.kind(),
                config.name(),
                config.sessionTtl(),
                config.requestTimeout(),
                config.transactionsMax(),
                SessionConfig.FINISHED_MAX);
    }

    @Override
    public NemconTransactionManager transactionManager() {
        return manager;
    }

    @Override
    public NemconUserTransaction userTransaction() {
        return userTransaction;
    }

    @Override
    public Locks locks() {
        return locks;
    }

    @Override
    public SynchronizationRegistry synchronizationRegistry() {
        return registry;
    }

    @Override
    public void takePartIn(TransactionManager outer, TransactionSynchronizationRegistry outerRegistry) {
        manager.takePartIn(outer, outerRegistry);
    }

    @Override
    public Propagation propagation() {
        return manager.propagation();
    }

    @Override
    public Registry registry() {
        return services;
    }

    @Override
    public Outbox outbox(DataSource dataSource) {
        return outboxes.of(dataSource);
    }

    @Override
    public Inbox inbox(DataSource dataSource) {
        return outboxes.inbox(dataSource);
    }

    @Override
    public Risks risks() {
        return risks;
    }

    @Override
    public Incidents incidents() {
        return incidents;
    }

    @Override
    public Enlister enlister() {
        return enlister;
    }

    @Override
    public AgentPort agentPort() {
        return agentPort;
    }

    @Override
    public String describe() {
        if (config.isInMemory()) {
            return "a ledger in memory, which is lost when the client closes";
        }
        return config.folder() == null
                ? "the group at " + String.join(", ", config.endpoints())
                : "an embedded ledger in " + config.folder();
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            risks.log().onClose();
            manager.propagation().drain();
            closeAgent();
            services.close();
            locks.close();
            sessions.close(config.closeTimeout(), manager::rollBackOpenTransactions);
            manager.close();
            channel.close();
        }
    }

    /** Closes the agent, which has to come first: it uses the session. */
    private void closeAgent() {
        try {
            agentPort.close();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (Exception failed) { // a failing agent must not keep the client open
            LOG.warn("the recovery agent of client {} failed to close", config.name(), failed);
        }
    }
}
