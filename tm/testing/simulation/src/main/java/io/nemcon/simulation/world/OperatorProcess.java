package io.nemcon.simulation.world;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.AnswerCodec;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.QueryCodec;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.Reply;
import io.nemcon.node.host.Host;
import io.nemcon.simulation.database.SimDatabase;
import io.nemcon.simulation.machine.Machine;
import io.nemcon.simulation.machine.SimHost;
import io.nemcon.simulation.network.SimNetwork;
import io.nemcon.wire.WireConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * An operator who gives commands at any moment: decides transactions whose branches are prepared, or were once, and
 * closes incidents about settled branches. The group has to refuse most of it.
 */
final class OperatorProcess extends SimProcess {

    private static final long PAUSE_NS = 700_000_000L;
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final int REMEMBERED_MAX = 20;

    /**
     * Number of later transactions of a prepared branch's session that are named, too. Some of them may not have begun
     * yet.
     */
    private static final int SEQUENCES_ON = 4;

    private final SplittableRandom moves;

    /** Branches that were prepared when the operator looked. */
    private final List<BranchId> seen = new ArrayList<>();

    OperatorProcess(World world) {
        super(world, "operator");
        this.moves = world.random().split();
    }

    @Override
    void live(Machine life) {
        Host host = new SimHost(life);
        List<WireConnection> nodes = new ArrayList<>();
        world().nodes()
                .forEach(node -> nodes.add(world().network()
                        .connect(
                                life,
                                SimNetwork.endpointOf(node.name()),
                                (service, method, payload) -> {},
                                (up, why) -> {})));
        host.start("operator", () -> work(host, nodes));
    }

    private void work(Host host, List<WireConnection> nodes) {
        try {
            while (world().isOpenForBusiness()) {
                host.sleep(moves.nextLong(PAUSE_NS));
                if (moves.nextInt(3) == 0) {
                    closeIncident(host, nodes);
                } else {
                    resolve(host, nodes);
                }
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void resolve(Host host, List<WireConnection> nodes) throws InterruptedException {
        world().resources().forEach(resource -> seen.addAll(resource.database().preparedBranches()));
        while (seen.size() > REMEMBERED_MAX) {
            seen.remove(0);
        }
        if (!seen.isEmpty()) {
            Gtrid any = seen.get(moves.nextInt(seen.size())).gtrid();
            Gtrid orLater = new Gtrid(
                    any.group(), any.incarnation(), any.session(), any.sequence() + moves.nextInt(SEQUENCES_ON));
            Decision decision = moves.nextInt(3) == 0 ? Decision.COMMIT : Decision.ABORT;
            propose(host, nodes, new OperatorCommand.Resolve(orLater, decision));
        }
    }

    private void closeIncident(Host host, List<WireConnection> nodes) throws InterruptedException {
        byte[] reply = ask(host, nodes, LedgerProtocol.QUERY, QueryCodec.encode(Query.Incidents.open()));
        if (reply == null || !(AnswerCodec.decode(reply) instanceof Answer.Incidents open)) {
            return;
        }
        List<Answer.IncidentInfo> settled =
                open.incidents().stream().filter(this::isSettled).toList();
        if (!settled.isEmpty()) {
            long incident = settled.get(moves.nextInt(settled.size())).incident();
            propose(host, nodes, new OperatorCommand.CloseIncident(incident));
        }
    }

    /** Whether the incident's branch is no longer prepared, according to its database. */
    private boolean isSettled(Answer.IncidentInfo incident) {
        BranchId branch = BranchId.parse(incident.branch());
        for (Resource resource : world().resources()) {
            SimDatabase database = resource.database();
            if (branch != null && database.name().equals(incident.resource())) {
                return database.isUp() && !database.preparedBranches().contains(branch);
            }
        }
        return false;
    }

    private void propose(Host host, List<WireConnection> nodes, OperatorCommand body) throws InterruptedException {
        Command command = new Command.FromOperator("somebody", "it seemed right", body);
        ask(host, nodes, LedgerProtocol.PROPOSE, CommandCodec.encode(command));
    }

    /** Asks one node after another. Returns null if none answers. */
    private byte @Nullable [] ask(Host host, List<WireConnection> nodes, int method, byte[] request)
            throws InterruptedException {
        for (WireConnection node : nodes) {
            try {
                byte[] reply =
                        host.await(node.call(LedgerProtocol.SERVICE, method, request, TIMEOUT), 2 * TIMEOUT.toNanos());
                return Reply.fromBytes(reply).body();
            } catch (ExecutionException | TimeoutException notHere) {
                continue; // a command may be repeated without harm
            }
        }
        return null;
    }
}
