package io.nemcon.torture.world;

import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.proxy.LinkState;
import io.nemcon.fixtures.proxy.ProxyLink;
import io.nemcon.torture.clock.JumpingHost;
import io.nemcon.torture.plan.FaultAction;
import io.nemcon.torture.plan.PlannedFault;
import io.nemcon.torture.plan.PlannedFaultKind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Turns planned faults into blows: finds the processes, clocks and links that they name, and the node that leads now.
 * Thread-safe.
 */
final class Blows {

    /** Suffix of the name of a victim that leads. */
    static final String LEADS = ", which leads";

    private final TortureWorld world;

    Blows(TortureWorld world) {
        this.world = world;
    }

    /**
     * Returns the apps that a fault strikes. The agent is none of them: it begins no transactions that could be left
     * behind.
     */
    List<AppSeat> apps(PlannedFault fault) {
        return switch (fault.kind().lane()) {
            case APPS ->
                fault.kind() == PlannedFaultKind.APP_STALL_KILL
                        ? List.of(world.app(fault.from()))
                        : fault.victims().stream().map(world::app).toList();
            case NODES, AGENT, DATABASES, CLOCKS, LOCKS, MEMORY, LINKS -> List.of();
        };
    }

    /** Determines the victims of a fault at this moment. */
    Blow of(PlannedFault fault) {
        if (fault.kind().deed() == FaultAction.FAIL_OVER) {
            return world.failovers(fault.victims().get(0))
                    .blow(
                            fault,
                            fault.victims().stream().skip(1).map(world::app).toList());
        }
        return switch (fault.kind().lane()) {
            case NODES -> blowOnNodes(fault);
            case APPS -> blowOnApps(fault);
            case AGENT, DATABASES ->
                SeatBlow.on(
                        fault.victims().stream().map(world::seat).toList(),
                        fault.kind().deed(),
                        "");
            case CLOCKS -> blowOnClock(fault);
            // their holders take them again if they need them
            case LOCKS -> new Blow("whoever holds a lock", world.operator()::takeLocks, () -> {});
            case MEMORY -> world.operator().fillBudget();
            case LINKS ->
                blowOnLinks(
                        fault.victim(),
                        List.of(world.link(fault.from(), fault.to())),
                        LinkState.valueOf(fault.kind().name().substring("LINK_".length())));
        };
    }

    private Blow blowOnNodes(PlannedFault fault) {
        Optional<NodeSeat> leader = world.leader();
        List<NodeSeat> victims = fault.victims().stream()
                .map(name -> name.equals(PlannedFault.LEADER)
                        ? leader.orElse(world.node(world.cast().nodes().get(0)))
                        : world.node(name))
                .toList();
        Optional<NodeSeat> leads = leader.filter(victims::contains);
        String note = leads.isEmpty()
                ? ""
                : victims.size() == 1 ? LEADS : ", of which " + leads.get().name() + LEADS;
        NodeSeat first = victims.get(0);
        return switch (fault.kind()) {
            case NODE_ISOLATE -> blowOnLinks(first.name() + note, linksAmongNodes(first.name()), LinkState.HALF_OPEN);
            case NODE_PARTLY_ISOLATE ->
                blowOnLinks(
                        first.name() + note,
                        someLinksTo(first.name()),
                        fault.atMs() % 2 == 0 ? LinkState.CUT : LinkState.HALF_OPEN);
            case NODE_DISK_LOST -> lostDisk(first, SeatBlow.on(victims, FaultAction.KILL, note));
            default -> SeatBlow.on(victims, fault.kind().deed(), note);
        };
    }

    private Blow lostDisk(NodeSeat node, Blow kill) {
        return new Blow(
                kill.victim(),
                () -> {
                    kill.striking().run();
                    node.deleteDataFolder();
                },
                () -> {
                    kill.undoing().run();
                    NodeReplacement.run(world.endpoints(), world.proxyOfNode(node.name()));
                });
    }

    /** Returns the links to a node from all clients, and from one other node. */
    private List<ProxyLink> someLinksTo(String node) {
        Stream<String> peer = world.cast().nodes().stream()
                .filter(other -> !other.equals(node))
                .limit(1);
        return Stream.concat(world.cast().clients().stream(), peer)
                .map(caller -> world.link(caller, node))
                .toList();
    }

    /** Returns the links from a node to all others, and back. */
    private List<ProxyLink> linksAmongNodes(String node) {
        return world.cast().nodes().stream()
                .filter(other -> !other.equals(node))
                .flatMap(other -> Stream.of(world.link(node, other), world.link(other, node)))
                .toList();
    }

    private Blow blowOnApps(PlannedFault fault) {
        Blow blow = SeatBlow.on(apps(fault), fault.kind().deed(), "");
        return switch (fault.kind()) {
            case APP_VANISH -> new LostMachine(world, fault.victim()).vanishing(blow);
            case APP_FREEZE -> new LostMachine(world, fault.victim()).freezing(blow);
            case APP_STALL_KILL -> afterStall(blow, fault.to(), List.of(world.link(fault.from(), fault.to())));
            case APP_STALL_PAUSE ->
                afterStall(
                        blow,
                        "the group",
                        world.cast().nodes().stream()
                                .map(node -> world.link(fault.victim(), node))
                                .toList());
            default -> blow;
        };
    }

    private Blow blowOnClock(PlannedFault fault) {
        ProcessSeat victim = fault.victim().equals(PlannedFault.LEADER)
                ? world.leader().orElse(world.node(world.cast().nodes().get(0)))
                : world.process(fault.victim());
        long jumpMs = PlannedFaultKind.JUMP.toMillis();
        long aheadMs = fault.kind() == PlannedFaultKind.CLOCK_AHEAD ? jumpMs : -jumpMs;
        ChildProcess process = victim.process(); // a new one has the true time anyway
        return new Blow(
                victim.incarnation(),
                () -> process.tell(JumpingHost.command(aheadMs)),
                () -> process.tell(JumpingHost.command(0)));
    }

    private static Blow blowOnLinks(String victim, List<ProxyLink> links, LinkState weather) {
        return new Blow(victim, () -> change(links, weather), () -> change(links, LinkState.CLEAR));
    }

    private static void change(List<ProxyLink> links, LinkState weather) {
        links.forEach(link -> link.become(weather));
    }

    /** Some links stop passing data for a moment before the blow, so that the victim is waiting for them. */
    private static Blow afterStall(Blow blow, String silent, List<ProxyLink> links) {
        return new Blow(
                blow.victim() + ", to whom " + silent + " had fallen silent",
                () -> {
                    change(links, LinkState.HALF_OPEN);
                    try {
                        Thread.sleep(PlannedFaultKind.STALL.toMillis());
                        blow.striking().run();
                    } finally {
                        change(links, LinkState.CLEAR);
                    }
                },
                blow.undoing());
    }
}
