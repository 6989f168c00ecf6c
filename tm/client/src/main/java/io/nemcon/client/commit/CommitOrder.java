package io.nemcon.client.commit;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.transaction.Enlistment;
import io.nemcon.client.transaction.GlobalTransaction;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.node.host.Host;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits this process's brokers after all databases of the transaction, so that no message overtakes its rows. If a
 * database's commit is not confirmed, the brokers' branches stay prepared, and their recovery agents wait for it.
 *
 * <p>Each process commits and reports its own databases before it waits for those of the others. The process that began
 * the transaction then waits for its services, and a service only for databases, so no two wait for each other.
 */
record CommitOrder(GlobalTransaction transaction) {

    private static final Logger LOG = LoggerFactory.getLogger(CommitOrder.class);

    private static final long FIRST_POLL_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long POLL_DELAY_MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final BranchEnd LEFT_TO_RECOVERY = BranchEnd.unsettled(
            "a database has not confirmed its commit, so a recovery agent commits the messages after it");

    /**
     * Commits prepared branches, and returns their results in the same order.
     *
     * @param inParallel commits some of them
     */
    List<BranchEnd> commit(List<Enlistment> branches, Function<List<Enlistment>, List<BranchEnd>> inParallel) {
        if (!hasBroker(branches)) {
            return inParallel.apply(branches);
        }
        List<Enlistment> databases =
                branches.stream().filter(branch -> !branch.isBroker()).toList();
        List<Enlistment> brokers =
                branches.stream().filter(Enlistment::isBroker).toList();
        List<BranchEnd> ofDatabases = databases.isEmpty() ? List.of() : inParallel.apply(databases);
        boolean rowsAreVisible = ofDatabases.stream().noneMatch(CommitOrder::mayStillBePrepared)
                && awaitOtherProcesses(databases, ofDatabases);
        Iterator<BranchEnd> nextOfDatabase = ofDatabases.iterator();
        Iterator<BranchEnd> nextOfBroker = (rowsAreVisible
                        ? inParallel.apply(brokers)
                        : Collections.nCopies(brokers.size(), LEFT_TO_RECOVERY))
                .iterator();
        return branches.stream()
                .map(branch -> branch.isBroker() ? nextOfBroker.next() : nextOfDatabase.next())
                .toList();
    }

    private static boolean hasBroker(List<Enlistment> branches) {
        for (Enlistment branch : branches) {
            if (branch.isBroker()) {
                return true;
            }
        }
        return false;
    }

    private static boolean mayStillBePrepared(BranchEnd result) {
        return result.ended() == Ended.UNSETTLED && !result.awaitsRedoCopy();
    }

    /** Returns whether all other processes of the transaction are known to have committed their databases. */
    private boolean awaitOtherProcesses(List<Enlistment> databases, List<BranchEnd> results) {
        boolean isService = transaction.isJoined();
        if (!isService && !transaction.calls().isPropagated()) {
            return true;
        }
        reportCommitted(databases, results);
        Host host = transaction.environment().host();
        long untilNanos = host.nanoTime() + ServicesPhaseTwo.TIMEOUT_NANOS;
        if (!isService && new ServicesPhaseTwo(transaction).awaitProgress().over()) {
            return true;
        }
        long delayNanos = FIRST_POLL_DELAY_NANOS;
        while (untilNanos - host.nanoTime() > 0
                && !transaction.environment().sessions().joinRequests().isClosed()) {
            if (areOtherDatabasesFinished(databases, untilNanos)) {
                return true;
            }
            transaction.deadline().sleepUntil(host.nanoTime() + delayNanos);
            delayNanos = Math.min(2 * delayNanos, POLL_DELAY_MAX_NANOS);
        }
        return false;
    }

    private void reportCommitted(List<Enlistment> databases, List<BranchEnd> results) {
        List<FinishedBranch> finished = new ArrayList<>();
        for (int i = 0; i < databases.size(); i++) {
            if (results.get(i).ended() == Ended.COMMITTED) {
                Enlistment branch = databases.get(i);
                finished.add(new FinishedBranch(BranchId.of(gtrid(), branch.resource(), branch.number())));
            }
        }
        if (!finished.isEmpty()) {
            transaction.environment().sessions().reportNow(finished);
        }
    }

    private boolean areOtherDatabasesFinished(List<Enlistment> own, long untilNanos) {
        try {
            CompletableFuture<Answer> answer =
                    transaction.environment().sessions().joinRequests().describe(gtrid());
            return transaction.deadline().awaitUninterruptibly(answer, untilNanos)
                            instanceof Answer.TransactionDetail detail
                    && detail.left().stream()
                            .allMatch(left -> BranchId.isOfBroker(left.number())
                                    || own.stream().anyMatch(branch -> branch.number() == left.number()));
        } catch (ExecutionException | TimeoutException | RuntimeException unanswered) {
            LOG.debug("{}: the group has not said which databases have committed", transaction, unanswered);
            return false;
        }
    }

    private Gtrid gtrid() {
        return transaction.gtrid();
    }
}
