package io.nemcon.torture.matrix;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.text.Plurals;
import io.nemcon.harness.ObservedOutcome;
import io.nemcon.harness.database.BankDatabase;
import io.nemcon.torture.ledger.Backlog;
import io.nemcon.torture.point.WorkKind;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the databases, the coordinator and the applications' outcomes after each cell of the crash matrix. Used by one
 * thread.
 */
final class CellChecker {

    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(45);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final CheckedWorld world;
    private final long initialTotalBalance;

    /** The number of incidents that earlier cells have left open, because only an operator could close them. */
    private int earlierIncidentCount;

    private int earlierUnfinishedCount;

    CellChecker(CheckedWorld world) throws SQLException {
        this.world = world;
        this.initialTotalBalance = world.totalBalance();
    }

    /**
     * Waits until no branch is prepared and every decided branch is reported as finished. Returns a violation on
     * timeout, and otherwise an empty list.
     */
    List<String> awaitAllFinished(boolean expectOneUnfinished) throws IOException, SQLException, InterruptedException {
        int unfinishedMax = earlierUnfinishedCount + (expectOneUnfinished ? 1 : 0);
        long deadline = System.nanoTime() + RECOVERY_TIMEOUT.toNanos();
        while (true) {
            int prepared = world.countPreparedBranches();
            Optional<Backlog> ledger = world.ledgerBacklog();
            boolean finished =
                    prepared == 0 && ledger.isPresent() && ledger.get().unfinished() <= unfinishedMax;
            if (finished || System.nanoTime() > deadline) {
                earlierUnfinishedCount = ledger.map(Backlog::unfinished).orElse(earlierUnfinishedCount);
                return finished
                        ? List.of()
                        : List.of("expected nothing prepared and nothing unfinished within "
                                + RECOVERY_TIMEOUT.toSeconds() + " s; " + Plurals.count(prepared, "is", "are")
                                + " prepared, "
                                + ledger.map(backlog -> backlog.unfinished() + " unfinished")
                                        .orElse("the ledger does not answer"));
            }
            Thread.sleep(POLL_INTERVAL.toMillis());
        }
    }

    /**
     * Checks all transactions of the cell, and returns a description of each violation.
     *
     * @param targetRequestId the request id of the transaction under test, or null if there is none
     * @param manuallyRolledBack the transaction of which a branch was rolled back manually, or null if there is none
     */
    List<String> findViolations(
            Cell cell, @Nullable String targetRequestId, @Nullable Gtrid manuallyRolledBack, long outcomeTimeoutMs)
            throws IOException, SQLException, InterruptedException {
        List<String> violations = new ArrayList<>();
        world.history()
                .awaitAllOutcomes(world::isOwningProcessAlive, outcomeTimeoutMs)
                .forEach(open -> violations.add("expected that the app is told how it ended, and within "
                        + outcomeTimeoutMs / 1_000 + " s: " + open));
        Set<Gtrid> first = world.bankDatabases().get(0).transfers();
        Set<Gtrid> second = world.bankDatabases().get(1).transfers();
        for (MatrixTransaction transaction : world.history().allTransactions()) {
            if (!transaction.gtrid().equals(manuallyRolledBack)) {
                violations.addAll(findTransactionViolations(
                        transaction, expectationOf(transaction, cell, targetRequestId), first, second));
            }
        }
        if (manuallyRolledBack != null) {
            reapplyRolledBackDebit(manuallyRolledBack);
        }
        if (world.totalBalance() != initialTotalBalance) {
            violations.add("expected " + initialTotalBalance + " on all accounts; there is " + world.totalBalance());
        }
        violations.addAll(checkOpenIncidents(manuallyRolledBack != null));
        world.describeUnexpectedExits().forEach(end -> violations.add("expected no other process to end: " + end));
        return violations;
    }

    private Expectation expectationOf(MatrixTransaction transaction, Cell cell, @Nullable String targetRequestId) {
        MatrixTransaction target =
                targetRequestId == null ? null : world.history().transactionOf(targetRequestId);
        if (target == null || !target.gtrid().equals(transaction.gtrid())) {
            return Expectation.forBackgroundTransaction();
        }
        CellScenario scenario = CellCatalog.scenarioOf(cell);
        return scenario.appCrashPoint() == null
                ? Expectation.forCell(cell)
                : Expectation.forOrphanedTransaction(scenario);
    }

    static List<String> findTransactionViolations(
            MatrixTransaction transaction, Expectation expected, Set<Gtrid> first, Set<Gtrid> second) {
        boolean inFirst = first.contains(transaction.gtrid());
        boolean inSecond = second.contains(transaction.gtrid());
        List<String> violations = new ArrayList<>();
        String seen = transaction + ": it is " + (inFirst ? "" : "not ") + "in the first database, "
                + (inSecond ? "" : "not ") + "in the second";
        @Nullable ObservedOutcome outcome = transaction.outcome();
        boolean atomic = inFirst == inSecond || !transaction.kind().writesToBothDatabases();
        if (!atomic) {
            violations.add("expected all of it or nothing; " + seen);
        }
        if (outcome == ObservedOutcome.COMMITTED && !inFirst
                || outcome == ObservedOutcome.ROLLED_BACK && (inFirst || inSecond)) {
            violations.add("expected what its app was told; " + seen);
        }
        if (expected.persistedChanges() == Expectation.PersistedChanges.ALL && !(inFirst && atomic)
                || expected.persistedChanges() == Expectation.PersistedChanges.NOTHING && (inFirst || inSecond)) {
            violations.add("expected " + expected.persistedChanges() + "; " + seen);
        }
        if (outcome != null && !expected.allowedOutcomes().contains(outcome)) {
            violations.add("expected that its app is told one of " + expected.allowedOutcomes() + "; " + seen);
        }
        return violations;
    }

    /**
     * Repeats the debit that was rolled back manually, as an operator would, so that the total balance is correct
     * again.
     */
    private void reapplyRolledBackDebit(Gtrid manuallyRolledBack) throws SQLException {
        BankDatabase bank = world.bankDatabases().get(0);
        try (Connection connection = bank.plain().getConnection()) {
            BankDatabase.move(connection, manuallyRolledBack, 1, -WorkKind.TRANSFER_AMOUNT);
        }
    }

    /** Checks the number of open incidents. If a new one is expected, waits for it to appear. */
    private List<String> checkOpenIncidents(boolean expectOne) throws IOException, InterruptedException {
        int expected = earlierIncidentCount + (expectOne ? 1 : 0);
        long deadline = System.nanoTime() + RECOVERY_TIMEOUT.toNanos();
        while (true) {
            Optional<Integer> openCount = world.ledgerBacklog().map(Backlog::incidentsOpen);
            if (openCount.orElse(-1) >= expected || System.nanoTime() > deadline) {
                earlierIncidentCount = openCount.orElse(expected);
                return openCount.equals(Optional.of(expected))
                        ? List.of()
                        : List.of("expected " + Plurals.count(expected, "incident") + ", "
                                + openCount.map(count -> "there are " + count).orElse("the ledger does not answer"));
            }
            Thread.sleep(POLL_INTERVAL.toMillis());
        }
    }
}
