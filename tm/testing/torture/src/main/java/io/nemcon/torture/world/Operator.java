package io.nemcon.torture.world;

import io.nemcon.client.HostedClient;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.group.WireLines;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.LockAnswer;
import io.nemcon.core.protocol.LockAnswer.ClaimState;
import io.nemcon.core.protocol.LockAnswer.LockInfo;
import io.nemcon.core.protocol.LockQuery;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.OperatorCommand.RestoreScope;
import io.nemcon.core.protocol.Query;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.host.Host;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.WireSecurity;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** An operator of the group, who takes locks away from working processes, and closes incidents. Thread-safe. */
final class Operator implements AutoCloseable {

    private static final String NAME = "operator";
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Duration LOOK_FOR = Duration.ofSeconds(1);
    private static final Duration LOOK_EVERY = Duration.ofMillis(10);
    private static final int LOCKS_MAX = 100;

    /** A branch that a database has lost looks as if it had been rolled back, or had never existed. */
    private static final Set<IncidentKind> OF_LOSS =
            Set.of(IncidentKind.RESOURCE_SET_BACK, IncidentKind.LOST_BRANCH, IncidentKind.HEURISTIC_ROLLBACK);

    private final GroupChannel group;
    private final Predicate<String> runs;
    private final Set<Long> taken = ConcurrentHashMap.newKeySet();
    private final AtomicInteger fullBudgets = new AtomicInteger();

    /**
     * Creates the operator. Sends nothing yet.
     *
     * @param endpoints of the nodes, comma-separated
     * @param runs whether a process of this name is alive now
     */
    Operator(String endpoints, Predicate<String> runs) {
        this.runs = runs;
        group = HostedClient.connect(
                Host.real(),
                NemconConfig.group(endpoints).name(NAME).requestTimeout(TIMEOUT),
                new WireLines(NAME, WireSecurity.none(), WireLimits.defaults()));
    }

    /**
     * Takes locks away from their holders. If nobody holds one, waits a moment until somebody does. Locks of dead
     * processes are left to the group.
     */
    void takeLocks() throws InterruptedException {
        long deadline = System.nanoTime() + LOOK_FOR.toNanos();
        while (!tookSome() && System.nanoTime() < deadline) {
            Thread.sleep(LOOK_EVERY.toMillis());
        }
    }

    private boolean tookSome() throws InterruptedException {
        boolean some = false;
        try {
            for (LockInfo lock : locks()) {
                for (LockAnswer.Claimant holder : lock.holders()) {
                    if (holder.state() == ClaimState.HELD && runs.test(holder.name())) {
                        taken.add(holder.token()); // before the request, since its answer may be lost
                        answer(group.propose(new Command.FromOperator(
                                NAME, "torture", new OperatorCommand.ReleaseLock(lock.lock(), holder.token()))));
                        some = true;
                    }
                }
            }
        } catch (IOException noLeader) {
            // there is nobody who could
        }
        return some;
    }

    /** Returns a fault that fills the memory budget through this operator's connection. */
    Blow fillBudget() {
        BudgetFiller filler = new BudgetFiller(group, fullBudgets::incrementAndGet);
        return new Blow("whoever wants a lock", filler::fill, filler::release);
    }

    int fullBudgets() {
        return fullBudgets.get();
    }

    /** Returns locks that somebody holds or waits for. */
    List<LockInfo> locks() throws IOException, InterruptedException {
        return ((LockAnswer.Locks) answer(group.query(new LockQuery.Locks("", "", LOCKS_MAX)))).locks();
    }

    /** Returns the tokens of all locks that were taken away, or may have been. */
    Set<Long> taken() {
        return Set.copyOf(taken);
    }

    /** Returns the first page of open incidents that say that this database has lost work. */
    List<Answer.IncidentInfo> incidentsOfLoss(String database) throws IOException, InterruptedException {
        return ((Answer.Incidents) answer(group.query(Query.Incidents.open())))
                .incidents().stream()
                        .filter(one -> one.resource().value().equals(database) && OF_LOSS.contains(one.kind()))
                        .toList();
    }

    /** Returns the steps of commit counters in this database that apps have reported last. */
    List<Answer.PrimaryAnswer.Counter> counters(String database) throws IOException, InterruptedException {
        return ((Answer.PrimaryAnswer.Counters)
                        answer(group.query(new DeciderQuery.Counters(new ResourceName(database)))))
                .all();
    }

    /** Only one database loses work in a run, so the branches that are held there are to be committed. */
    void closeIncident(Answer.IncidentInfo incident) throws IOException, InterruptedException {
        if (incident.kind() == IncidentKind.RESOURCE_SET_BACK) {
            propose(new OperatorCommand.DeclareRestore(incident.incident(), RestoreScope.ONLY_THIS_DATABASE));
        }
        propose(new OperatorCommand.CloseIncident(incident.incident()));
    }

    private void propose(OperatorCommand command) throws IOException, InterruptedException {
        answer(group.propose(new Command.FromOperator(NAME, "torture", command)));
    }

    private static <T> T answer(CompletableFuture<T> asked) throws IOException, InterruptedException {
        try {
            return asked.get();
        } catch (ExecutionException failed) {
            throw new IOException(failed.getCause());
        }
    }

    @Override
    public void close() {
        group.close();
    }
}
