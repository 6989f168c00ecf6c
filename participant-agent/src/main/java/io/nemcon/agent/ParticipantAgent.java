package io.nemcon.agent;

import io.nemcon.client.AgentPort;
import io.nemcon.client.Nemcon;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.recovery.RecoverySettings;
import io.nemcon.node.host.Host;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The recovery agent inside a client's process: it finishes what killed applications left prepared. Data sources of
 * Nemcon register their databases by themselves; register any other {@code XAResource} that takes part in transactions.
 * Thread-safe.
 *
 * <pre>{@code
 * ParticipantAgent.of(nemcon).register(XaRecoverableResource.of("warehouse", xaDataSource));
 * }</pre>
 *
 * <p>The resources share threads, of which more are started while databases are slow or hung. Of all agents of a resource the group makes one the active one; two at once do no
 * harm.
 */
public final class ParticipantAgent implements AutoCloseable {

    /** Longest wait for the group where only the identity of a database is asked about. */
    private static final long IDENTITY_WAIT_MS = 2_000;

    private final AgentPort port;
    private final RecoverySettings settings;
    private final DisconnectedOwners disconnected;
    private final ForeignBranches foreign;
    private final Map<ResourceName, ResourceAgent> agents = new ConcurrentHashMap<>();

    /**
     * Numbers this process's registrations and deregistrations as an agent, so that a late copy of one does not undo a
     * newer one.
     */
    private final AtomicLong words = new AtomicLong(SessionCommand.RegisterAgent.KNOWS_DECIDERS);

    /** What the agents share. */
    private record Shared(Host.Timer timer, AgentThreads threads) {}

    /** Null before the first registration, and after {@link #close}. Guarded by {@link #agents}. */
    private @Nullable Shared shared;

    private ParticipantAgent(AgentPort port, RecoverySettings settings) {
        this.port = port;
        this.settings = settings;
        this.disconnected = new DisconnectedOwners(port.host());
        this.foreign = new ForeignBranches(port.host());
        port.onAgentNews(new AgentPort.AgentNews() {
            @Override
            public void wanted(List<ResourceName> resources) {
                resources.forEach(ParticipantAgent.this::wake);
            }

            @Override
            public void ownersDisconnected(List<SessionId> sessions) {
                disconnected.add(sessions);
                agents.values().forEach(ResourceAgent::wakeIfActive);
            }

            @Override
            public void sessionReplaced() {
                agents.values().forEach(ResourceAgent::registerAnew);
            }
        });
    }

    /** Returns the agent of this client. It is closed with the client. */
    public static ParticipantAgent of(Nemcon nemcon) {
        return of(nemcon.agentPort());
    }

    static ParticipantAgent of(AgentPort port) {
        return port.agent(ParticipantAgent.class, of -> new ParticipantAgent(of, RecoverySettings.DEFAULTS));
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
    public void register(RecoverableResource resource, Watching watching) {
        ResourceAgent agent = new ResourceAgent(
                port, resource, settings, watching, words::incrementAndGet, threads(), disconnected, foreign);
        if (agents.putIfAbsent(resource.name(), agent) != null) {
            throw new IllegalStateException("resource '" + resource.name()
                    + "' is registered already; use one data source per resource, or another name");
        }
        foreign.register(resource.name(), agent::wakeForEvidence);
        agent.start();
    }

    private AgentThreads threads() {
        synchronized (agents) {
            if (shared == null) {
                Host.Timer timer = port.host().timer("nemcon-agents");
                shared = new Shared(timer, new AgentThreads(port.host(), timer));
                new AgentPoll(port, timer, agents.values()).start();
            }
            return shared.threads();
        }
    }

    /**
     * Stops recovery of a resource in this process and closes the agent's connection to it. Agents of other processes
     * take over.
     */
    public void unregister(ResourceName resource) {
        ResourceAgent agent = agents.remove(resource);
        if (agent != null) {
            agent.close();
            foreign.unregister(resource);
            agent.signOff();
        }
    }

    /**
     * Checks that new work may begin in this resource: not if its database was set back, or is another one than the
     * group knows. To be called before the first work over a new connection. Blocks until the group has answered, and
     * after a restart of the server for up to 30 seconds more, until other databases have reported what they decided.
     * If that takes long, work may begin in a database without transaction numbers: it can't be known to be set back.
     *
     * @param position called once, after the group has answered
     * @return why no work may begin; empty if it may
     */
    public <X extends Exception> String refusal(ResourceName resource, Position<X> position) throws X {
        try {
            AskedGroup group =
                    position.showsLostCommits() ? new AskedGroup(port) : new AskedGroup(port, IDENTITY_WAIT_MS);
            return new SetBack(group, port, SetBack.REPORTS_TIMEOUT)
                    .look(resource, position)
                    .refusal();
        } catch (GroupUnreachableException unreachable) {
            if (!position.showsLostCommits()) {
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
     * Returns why the database of this resource is not the one that the group knows by its name, as its agent found;
     * empty if it is, or nothing is known. Asks nobody. The database may have been replaced while this process ran, or
     * the group may have learned only then which one is meant.
     */
    public String otherDatabase(ResourceName resource) {
        ResourceAgent agent = agents.get(resource);
        return agent == null ? "" : agent.otherDatabase();
    }

    /**
     * Returns the number of the newest incident by which this resource was suspended, as far as its agent has seen; 0
     * if there was none. Asks nobody. When the number changes, connections that were admitted before must not be used
     * until {@link #refusal} allows it again.
     */
    public long suspension(ResourceName resource) {
        ResourceAgent agent = agents.get(resource);
        return agent == null ? 0 : agent.suspension();
    }

    /**
     * Returns the health of every registered resource's agent, sorted by name. Reads what the last rounds found, so it
     * never blocks.
     */
    public List<VitalSigns> vitals() {
        return agents.values().stream()
                .map(ResourceAgent::vitals)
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

    private void wake(ResourceName resource) {
        ResourceAgent agent = agents.get(resource);
        if (agent != null) {
            agent.wake();
        }
    }

    /** Stops all agents. The group learns it from the end of the client's session. */
    @Override
    public void close() {
        agents.values().forEach(ResourceAgent::close);
        agents.clear();
        synchronized (agents) {
            if (shared != null) {
                shared.threads().close();
                shared.timer().close();
                shared = null;
            }
        }
    }
}
