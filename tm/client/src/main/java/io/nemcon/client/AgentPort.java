package io.nemcon.client;

import io.nemcon.client.risk.Risks;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.node.host.Host;
import io.nemcon.node.recent.AgentReport;
import io.nemcon.node.recent.OutboxProblem;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import javax.sql.DataSource;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/**
 * The client as an agent in the same process uses it: its host, its session and notifications from the group.
 * Thread-safe.
 */
public interface AgentPort {

    /** The host that the client runs on: clock, threads and waiting. */
    Host host();

    /** Returns the client's risks. */
    default Risks risks() {
        return Risks.NONE;
    }

    /** Returns the client's {@linkplain NemconConfig#name(String) name}. */
    default String clientName() {
        return "";
    }

    /** Folder of the embedded ledger; empty with a group, or with a ledger in memory. */
    default String ledgerFolder() {
        return "";
    }

    /** Whether the ledger is in this process, so that no other one uses it. */
    default boolean isEmbedded() {
        return !ledgerFolder().isEmpty();
    }

    /** Whether this process is a standalone agent, and not an application. */
    default boolean isStandalone() {
        return false;
    }

    /**
     * Sends a command under the client's current session. The command must be safe to repeat. Fails like the group's
     * channel.
     */
    CompletableFuture<Result> request(SessionCommand command);

    /** Returns the client's current session; null if this port does not tell it. */
    default @Nullable SessionId session() {
        return null;
    }

    /** Queries the ledger. Fails like the group's channel. */
    CompletableFuture<Answer> query(Query query);

    /**
     * Has the group ask the owners of these transactions about them. An owner aborts a transaction that it no longer
     * knows.
     */
    void inquire(List<Gtrid> gtrids);

    /**
     * Tells the group's leader how a resource is, for people who ask there. Fails like the group's channel, and always
     * if the leader runs the first release.
     */
    default CompletableFuture<Void> report(AgentReport report) {
        return CompletableFuture.completedFuture(null);
    }

    /** Reports a problem of an outbox to the group's leader, or its end. Fails like {@link #report}. */
    default CompletableFuture<Void> reportOutbox(OutboxProblem problem) {
        return CompletableFuture.completedFuture(null);
    }

    /** Reserves the outbox messages that this client sends to a database from now on for the deliveries of an owner. */
    default void assignOutbox(ResourceName resource, DataSource database, String owner) {}

    /**
     * Like {@link #assignOutbox}, for all other databases of this client.
     *
     * @param owner null for each database's default owner
     */
    default void assignOutboxes(@Nullable String owner) {}

    /** Has a quick action run after this client has committed outbox messages in a database. Returns what ends that. */
    default Runnable onOutboxCommit(ResourceName resource, Runnable action) {
        return () -> {};
    }

    /**
     * Sends the reports of commits that databases have decided for this process, which otherwise wait for up to a
     * second. Completes when they are acknowledged, or when that has failed.
     */
    default CompletableFuture<Void> reportCommits() {
        return CompletableFuture.completedFuture(null);
    }

    /** Sends this position within a second, unless a newer one of its resource comes first. Never blocks. */
    default void reportLater(DeciderCommand.Reached position) {}

    /**
     * Like {@link #reportLater}, but sends the position before the next report of finished branches at the latest. Once a
     * branch is finished, no agent looks for its commit any more.
     */
    default void reportBeforeFinishing(DeciderCommand.Reached position) {
        reportLater(position);
    }

    /** Tells the client where a resource's database is, in words that are the same for every process that uses it. */
    default void databaseFound(ResourceName resource, String place) {}

    /**
     * Tells the group that this process no longer uses the resource, so that an operator can remove it. May wait a second
     * for the coordinator.
     */
    default void resourceClosed(ResourceName resource) {}

    /** Tells the client whether this process recovers a resource, before the group has registered that. */
    default void recovers(ResourceName resource, boolean recovers) {}

    /**
     * Tells the client how to repeat a rollback that has failed on the branch's own XAResource, for as long as this
     * process {@linkplain #recovers recovers} the resource.
     *
     * @param rollback rolls a branch back on a new connection, and returns why that failed; empty if it is gone
     */
    default void repeatRollbacksWith(ResourceName resource, Function<Xid, String> rollback) {}

    /** Sets what runs on the application's thread before it asks for a lock or stands in an election. It may throw. */
    default void beforeEachLock(Runnable check) {}

    /** Sets the listener for notifications. Called once, when the agent is created. */
    void onAgentNews(AgentNews listener);

    /**
     * Returns this client's agent, which the first call creates. It is closed before the rest of the client.
     *
     * @throws IllegalStateException if the client is closed, or has an agent of another type
     */
    <A extends AutoCloseable> A agent(Class<A> type, Function<AgentPort, A> make);

    /** Receives notifications for the agent. Must not block. */
    interface AgentNews {

        /** There may be branches to finish at these resources. */
        void wanted(List<ResourceName> resources);

        /** The connections of these sessions to the leader have closed. The sessions have not ended yet. */
        default void ownersDisconnected(List<SessionId> sessions) {}

        /** The client has a new session: agent registrations of the old one are gone. */
        void sessionReplaced();
    }
}
