package io.nemcon.daemon.agent;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.agent.ParticipantAgent;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.agent.ResourceAdapter;
import io.nemcon.agent.ResourceAddress;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.agent.VitalSigns;
import io.nemcon.agent.Watching;
import io.nemcon.agent.internal.DriverObjects;
import io.nemcon.agent.outbox.OutboxHealth;
import io.nemcon.client.Nemcon;
import io.nemcon.core.id.ResourceName;
import io.nemcon.node.GroupException;
import io.nemcon.node.host.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers the configured resources, in a process that does nothing else. A resource that can't be opened is tried
 * again until it can; until then the agents inside applications recover it. Thread-safe.
 */
public final class StandingAgent implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StandingAgent.class);
    private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long CLOSE_WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Attempts between two log lines about the same failure: about a minute. */
    private static final int TOLD_EVERY = 30;

    /** Attempts between two log lines about a group that does not answer. Each of these attempts takes longer. */
    private static final int GROUP_TOLD_EVERY = 6;

    private final Nemcon nemcon;
    private final Host host;
    private final AgentConfig config;

    /** Resources that could not be opened so far, with the reason. */
    private final Map<ResourceName, String> notOpen = new ConcurrentHashMap<>();

    private final List<Host.Worker> openers = new ArrayList<>();
    private final AgentOutboxes outboxes;
    private volatile boolean closed;

    /**
     * Connects to the group. Returns when it has a session, however long that takes.
     *
     * @throws GroupException if the group refuses it
     */
    StandingAgent(AgentConfig config) {
        this.config = config;
        this.nemcon = openUntilAnswered(() -> Nemcon.open(config.client()));
        this.host = nemcon.agentPort().host();
        for (ResourceAddress address : config.resources()) {
            openers.add(host.start("nemcon-open-" + address.name(), () -> openUntilOpen(address)));
        }
        this.outboxes = new AgentOutboxes(nemcon, config.resources());
    }

    /**
     * Tries until the group answers. Agent and nodes may be started in any order, and nobody would miss an agent that
     * gave up until an application dies.
     */
    static Nemcon openUntilAnswered(Supplier<Nemcon> attempt) {
        for (int failures = 0; ; failures++) {
            try {
                return attempt.get();
            } catch (GroupException failed) {
                if (failed.knowledge() == GroupException.Knowledge.REFUSED) {
                    throw failed;
                }
                if (failures % GROUP_TOLD_EVERY == 0) {
                    LOG.warn("the group does not answer yet, trying again: {}", failed.getMessage());
                }
            }
        }
    }

    /** Returns the health of the configured resources before the group has answered. */
    static List<VitalSigns> vitalsBefore(AgentConfig config) {
        return config.resources().stream()
                .map(address -> new VitalSigns(
                        address.name(),
                        false,
                        false,
                        true,
                        VitalSigns.NEVER,
                        0,
                        0,
                        VitalSigns.NEVER,
                        VitalSigns.NEVER,
                        null,
                        List.of("the group has not answered yet")))
                .toList();
    }

    /** Returns the state of each outbox that this agent may deliver. */
    List<OutboxHealth> outboxes() {
        return outboxes.health();
    }

    /** Returns the health of each configured resource, open or not. */
    List<VitalSigns> vitals() {
        Map<ResourceName, VitalSigns> known = new TreeMap<>();
        for (ResourceAddress address : config.resources()) {
            String why = notOpen.getOrDefault(address.name(), "the agent is still connecting to the resource");
            known.put(address.name(), VitalSigns.notOpen(address.name(), why));
        }
        ParticipantAgent.of(nemcon).vitals().forEach(signs -> known.put(signs.resource(), signs));
        outboxes.health().stream()
                .filter(one -> !one.isHealthy())
                .forEach(one -> known.computeIfPresent(
                        new ResourceName(one.resource()), (name, signs) -> withFault(signs, "outbox: " + one.fault())));
        return List.copyOf(known.values());
    }

    private static VitalSigns withFault(VitalSigns signs, String fault) {
        List<String> faults = new ArrayList<>(signs.faults());
        faults.add(fault);
        return new VitalSigns(
                signs.resource(),
                signs.active(),
                signs.groupAnswers(),
                signs.resourceAnswers(),
                signs.scannedAgoMs(),
                signs.index(),
                signs.unfinished(),
                signs.oldestUnfinishedMs(),
                signs.oldestPreparedMs(),
                signs.prepared(),
                faults,
                signs.undo(),
                signs.work());
    }

    /** Explains that no adapter accepts this address; empty if one does. */
    public static String whyNoAdapter(ResourceAddress address) {
        for (ResourceAdapter adapter : adapters()) {
            if (adapter.accepts(address)) {
                return "";
            }
        }
        String driverClass = address.driverClass();
        if (driverClass != null) {
            Optional<String> missing = DriverObjects.describeLoadFailure(driverClass);
            return "resource." + address.name() + ".class: "
                    + missing.orElse("no adapter on the class path can recover transactions with " + driverClass
                            + ": it is neither an XADataSource nor a broker's XAConnectionFactory");
        }
        return "resource." + address.name() + ".url=" + JdbcPasswords.masked(address.url())
                + ": no adapter on the class path supports this database";
    }

    private static ServiceLoader<ResourceAdapter> adapters() {
        return ServiceLoader.load(ResourceAdapter.class, StandingAgent.class.getClassLoader());
    }

    private void openUntilOpen(ResourceAddress address) {
        try {
            for (int attempt = 0; !closed; attempt++) {
                if (opened(address, attempt)) {
                    return;
                }
                host.sleep(AGAIN_NANOS);
            }
        } catch (InterruptedException closing) {
            LOG.debug("resource {} was not opened, because the agent is closing", address.name());
        }
    }

    private boolean opened(ResourceAddress address, int attempt) {
        try {
            ParticipantAgent.of(nemcon)
                    .register(open(address), new Watching(config.health().preparedWarningPercent()));
            notOpen.remove(address.name());
            LOG.info("this agent now recovers resource {} at {}", address.name(), address.place());
            return true;
        } catch (ResourceUnreachableException unreachable) {
            notOpen.put(address.name(), "the resource can't be opened: " + message(unreachable));
            if (attempt % TOLD_EVERY == 0) {
                LOG.warn("resource {} can't be opened, trying again: {}", address.name(), message(unreachable));
            }
            return false;
        }
    }

    private static String message(ResourceUnreachableException unreachable) {
        Throwable cause = unreachable.getCause();
        return unreachable.getMessage()
                + (cause == null ? "" : ": " + JdbcPasswords.masked(String.valueOf(cause.getMessage())));
    }

    private static RecoverableResource open(ResourceAddress address) throws ResourceUnreachableException {
        for (ResourceAdapter adapter : adapters()) {
            if (adapter.accepts(address)) {
                return adapter.open(address);
            }
        }
        throw new IllegalStateException(whyNoAdapter(address));
    }

    /** Stops recovery and closes the session. Then other agents take over. */
    @Override
    public void close() {
        closed = true;
        openers.forEach(Host.Worker::interrupt);
        for (Host.Worker opener : openers) {
            try {
                opener.awaitEnd(CLOSE_WAIT_NANOS);
            } catch (InterruptedException hurry) {
                Thread.currentThread().interrupt();
            }
        }
        outboxes.close();
        nemcon.close();
    }
}
