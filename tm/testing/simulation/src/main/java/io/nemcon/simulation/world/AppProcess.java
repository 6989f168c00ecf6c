package io.nemcon.simulation.world;

import io.nemcon.agent.ParticipantAgent;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.agent.XaRecoverableResource;
import io.nemcon.client.DecidedBy;
import io.nemcon.client.HostedClient;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.group.EmbeddedGroup;
import io.nemcon.client.group.Lines;
import io.nemcon.core.id.ResourceName;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.GroupException;
import io.nemcon.simulation.database.SimUndoRecovery;
import io.nemcon.simulation.database.SimXaResource;
import io.nemcon.simulation.database.SqlRecovery;
import io.nemcon.simulation.machine.FailingPort;
import io.nemcon.simulation.machine.Machine;
import io.nemcon.simulation.machine.SimHost;
import io.nemcon.wire.PushListener;
import io.nemcon.wire.StateListener;
import io.nemcon.wire.WireConnection;
import io.nemcon.wire.WireEndpoint;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/** An application: the real client and agent, with threads that move money until they are told to stop. */
final class AppProcess extends SimProcess {

    /**
     * Number of turns after which it rests. Otherwise a world would do little else, and a few turns are enough to find
     * what can go wrong.
     */
    private static final int OPENER_RESTS_AFTER = 10;

    private static final long OPENER_RESTS_NS = 10_000_000_000L;

    private static final long PAUSE_NS = 500_000_000L;

    /** Requests to the group that can fail. */
    private static final Set<String> OF_GROUP = Set.of(
            "propose",
            "query",
            "read",
            "heartbeat",
            "inquire",
            "requestVotes",
            "commitJoined",
            "vote",
            "awaitPhaseTwo",
            "acknowledge");

    /** Calls of an agent's resource that can fail. */
    private static final Set<String> OF_RESOURCE = Set.of(
            "position",
            "prepared",
            "preparedUse",
            "commit",
            "rollback",
            "forget",
            "ask",
            "decidedToCommit",
            "oldDecisions",
            "removeDecisions",
            "oldWitnesses",
            "removeWitnesses",
            "tidy");

    private final SplittableRandom work;

    /** The resources for which this incarnation is an agent. */
    private final Set<ResourceName> registered = new LinkedHashSet<>();

    /** Serves other applications; null until this incarnation is ready. */
    private @Nullable Service service;

    /** The channel of this incarnation's client; null before there is one. */
    private @Nullable GroupChannel channel;

    /** The service's instance and watch of this incarnation; null if it has none, or is not ready. */
    private @Nullable OwnService ownService;

    private boolean goneForGood;

    AppProcess(World world, String name) {
        super(world, name);
        this.work = world.random().split();
    }

    boolean isGoneForGood() {
        return goneForGood;
    }

    /** Keeps it from being started again. */
    void goForGood() {
        goneForGood = true;
    }

    @Override
    void live(Machine incarnation) {
        service = null;
        ownService = null;
        SimHost host = new SimHost(incarnation);
        SplittableRandom random = work.split();
        host.start("main", () -> main(incarnation, host, random));
    }

    /** Whether, according to the process itself, its agent works for that resource. */
    boolean isAgentOf(ResourceName resource) {
        return isAlive() && registered.contains(resource);
    }

    /** Describes what it still has to be told or to register; empty if nothing is left. */
    String unrestOfServices() {
        if (!isAlive() || !world().plan().services()) {
            return "";
        }
        if (ownService == null || !ownService.isRegistered()) {
            return name() + " has not registered its instance";
        }
        return ownService.watching().isUpToDate() ? "" : name() + " has not heard how the service is now";
    }

    private void main(Machine incarnation, SimHost host, SplittableRandom random) {
        registered.clear();
        Nemcon client = world().plan().embedded() ? embedded(incarnation, host) : connect(incarnation, host);
        ParticipantAgent agent = ParticipantAgent.of(client);
        world().resources().forEach(resource -> register(agent, resource, incarnation, host));
        if (world().plan().openNs() > 0) {
            SplittableRandom turns = random.split();
            host.start("opener", () -> reopen(agent, incarnation, host, turns));
        }
        for (int i = 1; i <= world().plan().threads(); i++) {
            Transfers transfers = new Transfers(world(), incarnation, host, client, random.split());
            host.start("teller-" + i, transfers::run);
        }
        if (world().hasTree()) {
            host.start("tree-writer", new TreeWriter(world(), incarnation, host, random.split())::run);
            host.start("tree-locker", new TreeLocker(world(), incarnation, host, client, random.split())::run);
        }
        if (world().plan().joinedPercent() > 0) {
            service = new Service(world(), incarnation, host, client, random.split());
        }
        if (world().plan().reads()) {
            LevelReads reads = new LevelReads(world(), name(), host, Objects.requireNonNull(channel), random.split());
            host.start("reader", reads::run);
        }
        if (world().plan().services()) {
            OwnService own = new OwnService(world(), name(), host, client, random.split());
            ownService = own;
            host.start("registrant", own::run);
        }
    }

    /** Does work in the transaction of another application. */
    void serve(ServiceCalls.Headers header, ServiceRequest request, Consumer<Boolean> answer) {
        Service ready = service;
        if (ready == null) {
            answer.accept(false);
        } else {
            ready.serve(header, request, answer);
        }
    }

    private void register(ParticipantAgent agent, Resource resource, Machine incarnation, SimHost host) {
        registered.add(resource.database().name());
        agent.register(FailingPort.around(
                RecoverableResource.class,
                recoverable(resource, incarnation, host),
                incarnation,
                OF_RESOURCE,
                AppProcess::silent));
    }

    private static RecoverableResource recoverable(Resource resource, Machine incarnation, SimHost host) {
        if (resource.isXa()) {
            return new XaRecoverableResource(
                    resource.database().name().value(),
                    () -> new Session(new SimXaResource(resource.database(), incarnation, host)));
        }
        return resource.isUndo()
                ? new SimUndoRecovery(resource.database(), incarnation, host)
                : new SqlRecovery(resource.database(), incarnation, host);
    }

    private static ResourceUnreachableException silent(String why) {
        return new ResourceUnreachableException(why, new IllegalStateException(why));
    }

    /** Opens a client over this channel, whose requests can fail. */
    private static Nemcon open(SimHost host, NemconConfig config, GroupChannel group, Machine incarnation) {
        return HostedClient.open(
                host,
                config,
                FailingPort.around(GroupChannel.class, group, incarnation, OF_GROUP, AppProcess::unanswered));
    }

    private static GroupException unanswered(String why) {
        return new GroupException(GroupException.Knowledge.UNKNOWN, why);
    }

    /** Closes and reopens data sources in phases, one at a time. All are open at the end. */
    private void reopen(ParticipantAgent agent, Machine incarnation, SimHost host, SplittableRandom turns) {
        long openNs = world().plan().openNs();
        try {
            for (int turn = 1; world().isOpenForBusiness(); turn++) {
                host.sleep(turns.nextLong(turn % OPENER_RESTS_AFTER == 0 ? OPENER_RESTS_NS : openNs));
                Resource resource = world().resources()
                        .get(turns.nextInt(world().resources().size()));
                registered.remove(resource.database().name());
                agent.unregister(resource.database().name());
                host.sleep(turns.nextLong(turns.nextInt(2) == 0 ? openNs : openNs / 100));
                register(agent, resource, incarnation, host);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private record Session(SimXaResource xa) implements XaRecoverableResource.XaSession {

        @Override
        public XAResource resource() throws SQLException {
            return xa;
        }

        @Override
        public void close() throws SQLException {
            xa.close();
        }
    }

    private Nemcon connect(Machine incarnation, SimHost host) {
        NemconConfig config = NemconConfig.group(world().endpoints())
                .name(name())
                .sessionTtl(World.TTL)
                .requestTimeout(Duration.ofMillis(world().plan().requestTimeoutMs()))
                .threadsMax(8)
                .decidedBy(world().plan().databasesDecide() ? DecidedBy.AUTO : DecidedBy.GROUP);
        while (true) {
            try {
                GroupChannel group = HostedClient.connect(host, config, new SimLines(incarnation));
                channel = group;
                return open(host, config, group, incarnation);
            } catch (GroupException unreachable) {
                pause(host);
            }
        }
    }

    /** Opens a client with the ledger in this process, over a log on a simulated disk. */
    private Nemcon embedded(Machine incarnation, SimHost host) {
        Duration timeout = Duration.ofMillis(world().plan().requestTimeoutMs());
        NemconConfig config = NemconConfig.embedded(Path.of(name()))
                .name(name())
                .sessionTtl(World.TTL)
                .requestTimeout(timeout)
                .threadsMax(8)
                .decidedBy(world().plan().databasesDecide() ? DecidedBy.AUTO : DecidedBy.GROUP);
        while (true) {
            try {
                GroupChannel ledger = EmbeddedGroup.open(
                        host, name(), world().group().open(incarnation), "a simulated disk", timeout);
                GroupChannel tapped = new TappedGroup(ledger, incarnation, world().invariants());
                channel = tapped;
                return open(host, config, tapped, incarnation);
            } catch (GroupException notReady) {
                pause(host);
            }
        }
    }

    private static void pause(SimHost host) {
        try {
            host.sleep(PAUSE_NS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Creates the connections of one incarnation of this process. */
    private final class SimLines implements Lines {

        private final Machine incarnation;

        SimLines(Machine incarnation) {
            this.incarnation = incarnation;
        }

        @Override
        public WireConnection connect(WireEndpoint endpoint, PushListener pushes, StateListener states) {
            return world().network().connect(incarnation, endpoint, pushes, states);
        }

        @Override
        public void close() {
            // whoever made the connections closes them
        }
    }
}
