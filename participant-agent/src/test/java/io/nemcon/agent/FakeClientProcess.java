package io.nemcon.agent;

import io.nemcon.client.AgentPort;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Query.RestoreQuery;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.core.protocol.Witness;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.GroupException;
import io.nemcon.node.GroupNews;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.host.Host;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A fake client process with its own session, as a recovery agent sees it. It sends no periodic heartbeats, because its
 * session timeout is long.
 */
final class FakeClientProcess implements AgentPort {

    final GroupChannel channel;
    final SessionId session;
    final GroupId groupId;
    private @Nullable AgentNews notificationListener;

    volatile Host host = Host.real();

    /** Whether its agents take the ledger for one that no other process uses. */
    volatile boolean embedded;

    /** Whether notifications for its agents get lost. */
    volatile boolean dropNotifications;

    /** Queries that the nodes refuse, as they do if the credential does not allow them. */
    volatile Predicate<Query> refusedQueries = query -> false;

    /** Whether all its queries fail. */
    volatile boolean coordinatorUnreachable;

    final List<Query> sentQueries = new CopyOnWriteArrayList<>();

    FakeClientProcess(LedgerNode node, String name, long key) throws Exception {
        this(node, name, key, SessionKind.CLIENT);
    }

    FakeClientProcess(LedgerNode node, String name, long key, SessionKind kind) throws Exception {
        channel = node.channel(name);
        channel.onNews(new GroupNews() {
            @Override
            public void agentWanted(List<ResourceName> resources) {
                AgentNews listener = notificationListener;
                if (listener != null && !dropNotifications) {
                    listener.wanted(resources);
                }
            }

            @Override
            public void ownersDisconnected(List<SessionId> sessions) {
                AgentNews listener = notificationListener;
                if (listener != null && !dropNotifications) {
                    listener.ownersDisconnected(sessions);
                }
            }

            @Override
            public void ownerAsked(List<Gtrid> gtrids) {
                for (Gtrid gtrid : gtrids) {
                    decide(gtrid, Decision.ABORT, Reason.OWNER_UNKNOWN);
                }
            }

            @Override
            public void sessionEnded(SessionId ended) {}
        });
        Result opened = awaitResult(channel.propose(new Command.OpenSession(1, key, kind, name, 600_000)));
        session = ((Result.SessionOpened) opened).session();
        groupId = ((Answer.Status) awaitResult(channel.query(new Query.Status()))).group();
        channel.heartbeat(session).get(20, TimeUnit.SECONDS);
    }

    @Override
    public boolean isEmbedded() {
        return embedded;
    }

    Gtrid gtrid(long sequence) {
        return new Gtrid(groupId, 1, session, sequence);
    }

    CompletableFuture<Result> decide(Gtrid gtrid, Decision decision, Reason reason, DecidedBranch... branches) {
        return request(new SessionCommand.Decide(gtrid, decision, reason, List.of(branches)));
    }

    CompletableFuture<Result> decideCommit(Gtrid gtrid, SimulatedDatabase... databases) {
        List<DecidedBranch> branches = Arrays.stream(databases)
                .map(database -> new DecidedBranch(database.name(), 0, new Witness("w" + gtrid.sequence())))
                .toList();
        return request(new SessionCommand.Decide(gtrid, Decision.COMMIT, Reason.NONE, branches));
    }

    List<Answer.UnfinishedBranch> unfinishedBranches(ResourceName resource) throws Exception {
        return ((Answer.Unfinished) awaitResult(channel.query(new RestoreQuery.UnfinishedWhileHeld(resource))))
                .branches();
    }

    List<Answer.IncidentInfo> openIncidents() throws Exception {
        return ((Answer.Incidents) awaitResult(channel.query(Query.Incidents.open()))).incidents();
    }

    List<SessionId> registeredAgents(ResourceName resource) throws Exception {
        return ((Answer.Status) awaitResult(channel.query(new Query.Status())))
                .resources().stream()
                        .filter(one -> one.resource().equals(resource))
                        .flatMap(one -> one.agents().stream())
                        .toList();
    }

    /** Notifies the agent of this resource as the coordinator would, but synchronously. */
    void wakeAgent(ResourceName resource) {
        Objects.requireNonNull(notificationListener).wanted(List.of(resource));
    }

    /** Simulates the death of the process by closing its connection to the coordinator. */
    void kill() {
        notificationListener = null;
        channel.close();
    }

    static <T> T awaitResult(CompletableFuture<T> future) throws Exception {
        return future.get(20, TimeUnit.SECONDS);
    }

    @Override
    public Host host() {
        return host;
    }

    @Override
    public SessionId session() {
        return session;
    }

    @Override
    public CompletableFuture<Result> request(SessionCommand command) {
        return channel.propose(new Command.FromSession(new RequestHeader(session, 0, 0, 0), command));
    }

    @Override
    public CompletableFuture<Answer> query(Query query) {
        sentQueries.add(query);
        if (coordinatorUnreachable || refusedQueries.test(query)) {
            return CompletableFuture.failedFuture(
                    coordinatorUnreachable
                            ? new GroupException(GroupException.Knowledge.NOT_DONE, "no connection")
                            : new GroupException(GroupException.Knowledge.REFUSED, "not allowed"));
        }
        return channel.query(query);
    }

    @Override
    public void inquire(List<Gtrid> gtrids) {
        channel.inquire(gtrids);
    }

    @Override
    public void onAgentNews(AgentNews listener) {
        notificationListener = listener;
    }

    @Override
    public <A extends AutoCloseable> A agent(Class<A> type, Function<AgentPort, A> factory) {
        return factory.apply(this);
    }
}
