package io.nemcon.agent;

import io.nemcon.agent.Position.ServerQuestion;
import io.nemcon.agent.internal.OtherLedgers;
import io.nemcon.client.AgentPort;
import io.nemcon.client.Nemcon;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.node.host.Host;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The recovery agent inside a client's process, which finishes the branches that crashed applications have left
 * prepared. Nemcon's data sources register their databases automatically. Register any other {@code XAResource} that
 * takes part in transactions. Thread-safe.
 *
 * <pre>{@code
 * ParticipantAgent.of(nemcon).register(XaRecoverableResource.of("warehouse", xaDataSource));
 * }</pre>
 *
 * <p>The resources share a thread pool, which grows while databases are slow or hung. The coordinator makes one of a
 * resource's agents the active one, but two agents that run at the same time do no harm.
 */
public final class ParticipantAgent implements AutoCloseable {

    /** The timeout for the coordinator's response if only the identity of a database is checked. */
    private static final long IDENTITY_CHECK_TIMEOUT_MS = 2_000;

    private final AgentPort port;
    private final DisconnectedSessions disconnectedSessions;
    private final ForeignBranches foreignBranches;
    private final Map<ResourceName, ResourceAgent> agents = new ConcurrentHashMap<>();

    /** What {@link #retire} runs for the resources that belong to a data source. */
    private final Map<ResourceName, Runnable> closeActions = new ConcurrentHashMap<>();

    /**
     * Numbers this process's registrations and deregistrations as an agent, so that a late copy of one does not undo a
     * newer one.
     */
    private final AtomicLong registrationSequence = new AtomicLong(SessionCommand.RegisterAgent.HOLDS_BRANCHES);

    /** The timer and the thread pool that the agents of all resources share. */
    private record SharedExecutors(Host.Timer timer, AgentThreads threads) {}

    /** Null before the first registration, and after {@link #close}. Guarded by {@link #agents}. */
    private @Nullable SharedExecutors executors;

    private ParticipantAgent(AgentPort port) {
        this.port = port;
        this.disconnectedSessions = new DisconnectedSessions(port.host());
        this.foreignBranches = new ForeignBranches(port.host());
        if (OtherLedgerCheck.appliesTo(port)) {
            port.beforeEachLock(() -> agents.values().forEach(ResourceAgent::beforeLock));
        }
        port.onAgentNews(new AgentPort.AgentNews() {
            @Override
            public void wanted(List<ResourceName> resources) {
                resources.forEach(ParticipantAgent.this::wakeAgent);
            }

            @Override
            public void ownersDisconnected(List<SessionId> sessions) {
                disconnectedSessions.add(sessions);
                agents.values().forEach(ResourceAgent::wakeIfActive);
            }

            @Override
            public void sessionReplaced() {
                agents.values().forEach(ResourceAgent::onSessionReplaced);
            }
        });
    }

    /** Returns the agent of this client. It is closed with the client. */
    public static ParticipantAgent of(Nemcon nemcon) {
        return of(nemcon.agentPort());
    }

    static ParticipantAgent of(AgentPort port) {
        return port.agent(ParticipantAgent.class, ParticipantAgent::new);
    }

    /**
     * Starts recovery of a resource in the background. The resource may be unreachable at this moment.
     *
     * @throws IllegalStateException if a resource of this name is registered already
     */
    public void register(RecoverableResource resource) {
        register(resource, Watching.DEFAULTS);
    }

    /** Like {@link #register(RecoverableResource)}, with other thresholds for the resource's health. */
    public void register(RecoverableResource resource, Watching thresholds) {
        ResourceAgent agent = new ResourceAgent(
                port,
                resource,
                thresholds,
                registrationSequence::incrementAndGet,
                getOrCreateThreads(),
                disconnectedSessions,
                foreignBranches);
        if (agents.putIfAbsent(resource.name(), agent) != null) {
            throw new IllegalStateException("resource '" + resource.name()
                    + "' is registered already; use one data source per resource, or another name");
        }
        foreignBranches.registerAgent(resource.name(), agent::wakeForEvidenceLookup);
        port.recovers(resource.name(), true);
        if (resource instanceof XaRecoverableResource xa) {
            port.repeatRollbacksWith(resource.name(), xa::rollBackOnNewSession);
        }
        agent.start();
    }

    /** For Nemcon's outbox. Returns null unless the resource is a registered database. */
    public @Nullable OtherLedgers otherLedgers(ResourceName resource) {
        ResourceAgent agent = agents.get(resource);
        return agent == null ? null : agent.otherLedgers();
    }

    /** Sets what {@link #retire} runs for a registered resource. It has to close the resource's data source. */
    public void onRetire(ResourceName resource, Runnable closeAction) {
        closeActions.put(resource, closeAction);
    }

    /**
     * Ends this process's use of a resource, so that an operator can remove it from the group while the process keeps
     * running. Closes the resource's data source, if it has one of Nemcon's. Let its transactions end first.
     *
     * @return false if no resource of this name is registered
     */
    public boolean retire(ResourceName resource) {
        if (!agents.containsKey(resource)) {
            return false;
        }
        Runnable closeAction = closeActions.get(resource);
        if (closeAction != null) {
            closeAction.run();
        } else {
            unregister(resource);
            port.resourceClosed(resource);
        }
        return true;
    }

    private AgentThreads getOrCreateThreads() {
        synchronized (agents) {
            if (executors == null) {
                Host.Timer timer = port.host().timer("nemcon-agents");
                executors = new SharedExecutors(timer, new AgentThreads(port.host(), timer));
                new AgentPoll(port, timer, agents.values()).start();
            }
            return executors.threads();
        }
    }

    /**
     * Stops recovery of a resource in this process and closes the agent's connection to it. Agents of other processes
     * take over.
     */
    public void unregister(ResourceName resource) {
        closeActions.remove(resource);
        ResourceAgent agent = agents.remove(resource);
        if (agent != null) {
            port.recovers(resource, false);
            agent.close();
            foreignBranches.unregisterAgent(resource);
            agent.deregister();
        }
    }

    /**
     * Checks whether new work may begin in this resource. It may not if the database was restored to an earlier state,
     * or differs from the one that the coordinator has recorded. Call this before the first work on a new connection.
     *
     * <p>Blocks until the coordinator has responded. After a restart of the database server it blocks for up to 30
     * seconds more, until other databases have reported their last resource commits. If the coordinator does not
     * respond in time, work may begin only in a database in which a restore cannot be detected anyway.
     *
     * @param position read once, after the coordinator has responded
     * @return the reason why no work may begin; empty if it may
     */
    public <X extends Exception> String refusal(ResourceName resource, Position<X> position) throws X {
        return refusal(resource, position, () -> "");
    }

    /**
     * Like {@link #refusal(ResourceName, Position)}, and also refuses a copy of the database on another server. A new
     * server waits for up to five seconds, until the agents have looked whether the former one still accepts writes.
     */
    public <X extends Exception> String refusal(ResourceName resource, Position<X> position, ServerQuestion<X> server)
            throws X {
        ResourceAgent agent = agents.get(resource);
        if (agent != null) {
            agent.onActivity(); // A server that was restarted may have branches again that were finished before.
        }
        try {
            CoordinatorCalls coordinator = position.showsLostCommits()
                    ? new CoordinatorCalls(port)
                    : new CoordinatorCalls(port, IDENTITY_CHECK_TIMEOUT_MS);
            return new RestoreDetector(coordinator, port, RestoreDetector.COMMIT_REPORTS_TIMEOUT)
                    .checkResource(
                            resource,
                            position,
                            new PrimaryCheck<>(port, coordinator, resource, server, () -> {}),
                            new CounterCheck<>(
                                    port, coordinator, resource, position, agent == null ? null : agent.counterRow()))
                    .refusalReason();
        } catch (GroupUnreachableException unreachable) {
            if (!position.showsLostCommits() && !CoordinatorCalls.isRefusal(unreachable)) {
                return "";
            }
            return "resource " + resource
                    + " can't be used before the group has said whether the database was restored to an earlier state, which is checked at the first use and after each restart of its server: "
                    + unreachable.getMessage();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return "resource " + resource
                    + ": the thread was interrupted before the group said whether the database was restored to an earlier state";
        }
    }

    /**
     * Describes how this resource's database differs from the one that the coordinator has recorded under its name;
     * empty if its agent has found no mismatch. Makes no remote call. A mismatch can appear while this process runs, if
     * the database is replaced or the coordinator records the identity only then.
     */
    public String otherDatabase(ResourceName resource) {
        ResourceAgent agent = agents.get(resource);
        return agent == null ? "" : agent.identityMismatch();
    }

    /**
     * Returns the number of the latest incident that suspended this resource, as far as its agent has seen; 0 if there
     * was none. Makes no remote call. When the number changes, connections that were admitted before must not be used
     * until {@link #refusal} allows work again.
     */
    public long suspension(ResourceName resource) {
        ResourceAgent agent = agents.get(resource);
        return agent == null ? 0 : agent.suspendingIncidentId();
    }

    /**
     * Returns how often this resource's agent has seen another server become the primary. Makes no remote call. When the
     * number changes, connections that were admitted before have to be checked again.
     */
    public long primaryChanges(ResourceName resource) {
        ResourceAgent agent = agents.get(resource);
        return agent == null ? 0 : agent.primaryChanges();
    }

    /**
     * Returns the health of every registered resource's agent, sorted by name. Reads what the last rounds found, so it
     * never blocks.
     */
    public List<VitalSigns> vitals() {
        return agents.values().stream()
                .map(ResourceAgent::health)
                .sorted(Comparator.comparing(VitalSigns::resource))
                .toList();
    }

    /**
     * Returns the risks of this setup by resource, such as another ledger that uses the same database as this embedded
     * one. They are also logged, and do not make a resource unhealthy. Never blocks.
     */
    public Map<ResourceName, String> warnings() {
        Map<ResourceName, String> warnings = new TreeMap<>();
        agents.forEach((resource, agent) -> warnings.put(resource, agent.warning()));
        warnings.values().removeIf(String::isEmpty);
        return warnings;
    }

    /**
     * Waits until the registered resources have no prepared or unfinished branch of this embedded ledger. Call it
     * before you give the ledger up, while the application runs no transactions. It does not wait for a branch with a
     * {@code LOST_BRANCH} incident, for which the ledger can do nothing more, but logs a warning that names it.
     *
     * @return the resources that may still have such branches, because the time is over, or because the ledger has used
     *     them and they are not registered; empty if the ledger's folder is no longer needed
     * @throws IllegalStateException if the ledger is not embedded, or has stopped
     */
    public Set<ResourceName> awaitRecovery(Duration timeout) throws InterruptedException {
        if (!port.isEmbedded()) {
            throw new IllegalStateException(
                    "awaitRecovery is for an embedded ledger; 'nemcon tx list' shows what is unfinished in a group");
        }
        try {
            return RecoveryWait.await(port, this::vitals, timeout);
        } catch (GroupUnreachableException stopped) {
            throw new IllegalStateException(
                    "the ledger could not list its resources: " + stopped.getMessage(), stopped);
        }
    }

    private void wakeAgent(ResourceName resource) {
        ResourceAgent agent = agents.get(resource);
        if (agent != null) {
            agent.wake();
        }
    }

    /** Stops all agents. The coordinator notices this when the client's session ends. */
    @Override
    public void close() {
        agents.values().stream()
                .map(ResourceAgent::commitCounter)
                .filter(Objects::nonNull)
                .forEach(CommitCounter::beginClose);
        agents.values().forEach(ResourceAgent::close);
        agents.clear();
        closeActions.clear();
        synchronized (agents) {
            if (executors != null) {
                executors.threads().close();
                executors.timer().close();
                executors = null;
            }
        }
    }

    /** Returns whether the ledger is embedded in this process, so that no other process shares its resource names. */
    public boolean hasEmbeddedLedger() {
        return port.isEmbedded();
    }
}
