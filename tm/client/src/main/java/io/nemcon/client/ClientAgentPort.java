package io.nemcon.client;

import io.nemcon.client.outbox.internal.Outboxes;
import io.nemcon.client.risk.Risks;
import io.nemcon.client.session.Sessions;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.core.text.Plurals;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.host.Host;
import io.nemcon.node.recent.AgentReport;
import io.nemcon.node.recent.OutboxProblem;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import javax.sql.DataSource;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@link AgentPort} of one client. Owns the agent. Thread-safe. */
final class ClientAgentPort implements AgentPort {

    private static final Logger LOG = LoggerFactory.getLogger(ClientAgentPort.class);

    private final Host host;
    private final String clientName;
    private final String ledgerFolder;
    private final boolean embedded;
    private final boolean standalone;
    private final GroupChannel channel;
    private final Sessions sessions;
    private final Outboxes outboxes;
    private final Risks risks;
    private final Object lock = new Object();
    private @Nullable AutoCloseable agent;
    private boolean closed;

    ClientAgentPort(
            Host host, NemconConfig config, GroupChannel channel, Sessions sessions, Outboxes outboxes, Risks risks) {
        this.risks = risks;
        Path folder = config.folder();
        this.host = host;
        this.clientName = config.name();
        this.ledgerFolder = folder == null ? "" : folder.toAbsolutePath().toString();
        this.embedded = folder != null || config.isInMemory();
        this.standalone = config.kind() == SessionKind.AGENT;
        this.channel = channel;
        this.sessions = sessions;
        this.outboxes = outboxes;
    }

    @Override
    public Host host() {
        return host;
    }

    @Override
    public Risks risks() {
        return risks;
    }

    @Override
    public String clientName() {
        return clientName;
    }

    @Override
    public String ledgerFolder() {
        return ledgerFolder;
    }

    @Override
    public boolean isEmbedded() {
        return embedded;
    }

    @Override
    public boolean isStandalone() {
        return standalone;
    }

    @Override
    public CompletableFuture<Result> request(SessionCommand command) {
        return sessions.request(command);
    }

    @Override
    public SessionId session() {
        return sessions.id();
    }

    @Override
    public CompletableFuture<Answer> query(Query query) {
        return channel.query(query);
    }

    @Override
    public void inquire(List<Gtrid> gtrids) {
        channel.inquire(gtrids).whenComplete((passedOn, failure) -> {
            if (failure != null) {
                LOG.debug(
                        "could not ask the owning applications about {}: {}",
                        Plurals.count(gtrids.size(), "transaction"),
                        failure.getMessage());
            }
        });
    }

    @Override
    public CompletableFuture<Void> report(AgentReport report) {
        return channel.report(report);
    }

    @Override
    public CompletableFuture<Void> reportOutbox(OutboxProblem problem) {
        return channel.reportOutbox(problem);
    }

    @Override
    public void assignOutbox(ResourceName resource, DataSource database, String owner) {
        outboxes.owners().assign(resource, database, owner);
    }

    @Override
    public Runnable onOutboxCommit(ResourceName resource, Runnable action) {
        return outboxes.onCommit(resource, action);
    }

    @Override
    public void assignOutboxes(@Nullable String owner) {
        outboxes.owners().assignAll(owner);
    }

    @Override
    public CompletableFuture<Void> reportCommits() {
        return CompletableFuture.allOf(
                sessions.deciders().drain(), sessions.positions().send());
    }

    @Override
    public void reportLater(DeciderCommand.Reached position) {
        sessions.positions().add(position);
    }

    @Override
    public void reportBeforeFinishing(DeciderCommand.Reached position) {
        sessions.positions().addBeforeFinishing(position);
    }

    @Override
    public void databaseFound(ResourceName resource, String place) {
        sessions.databaseFound(resource, place);
    }

    @Override
    public void resourceClosed(ResourceName resource) {
        sessions.deciders().closed(resource);
    }

    @Override
    public void recovers(ResourceName resource, boolean recovers) {
        sessions.recovers(resource, recovers);
    }

    @Override
    public void repeatRollbacksWith(ResourceName resource, Function<Xid, String> rollback) {
        sessions.repeatedRollbacks().register(resource, rollback);
    }

    @Override
    public void beforeEachLock(Runnable check) {
        sessions.claims().checkedBy(check);
    }

    @Override
    public void onAgentNews(AgentNews listener) {
        sessions.notifications().tellAgent(listener::wanted);
        sessions.notifications().tellDisconnected(listener::ownersDisconnected);
        sessions.notifications().tellReplaced(listener::sessionReplaced);
    }

    @Override
    public <A extends AutoCloseable> A agent(Class<A> type, Function<AgentPort, A> make) {
        synchronized (lock) {
            if (closed) {
                throw new IllegalStateException("no recovery agent can be added, because the client is closed");
            }
            if (agent == null) {
                agent = make.apply(this);
            }
            if (!type.isInstance(agent)) {
                throw new IllegalStateException("the client already has an agent of type "
                        + agent.getClass().getName() + ", which is not a " + type.getName());
            }
            return type.cast(agent);
        }
    }

    /** Closes the agent, if there is one. No agent is created from now on. */
    void close() throws Exception {
        AutoCloseable closing;
        synchronized (lock) {
            closed = true;
            closing = agent;
        }
        if (closing != null) {
            closing.close();
        }
    }
}
