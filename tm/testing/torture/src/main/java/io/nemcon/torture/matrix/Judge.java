package io.nemcon.torture.matrix;

import io.nemcon.core.id.Gtrid;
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

/** Checks the state of the world after each cell. Used by one thread. */
final class Judge {

    private static final Duration QUIET_TIMEOUT = Duration.ofSeconds(45);
    private static final Duration LOOK_EVERY = Duration.ofMillis(100);

    private final JudgedWorld world;
    private final long money;

    /** Incidents of earlier cells, which only a person could close. */
    private int incidentsBefore;

    private int unfinishedBefore;

    Judge(JudgedWorld world) throws SQLException {
        this.world = world;
        this.money = world.money();
    }

    /**
     * Waits until nothing is prepared and every decided branch is reported finished. Returns what is left if that takes
     * too long.
     */
    List<String> awaitQuiet(boolean broken) throws IOException, SQLException, InterruptedException {
        int unfinishedMax = unfinishedBefore + (broken ? 1 : 0);
        long deadline = System.nanoTime() + QUIET_TIMEOUT.toNanos();
        while (true) {
            int prepared = world.prepared();
            Optional<Backlog> ledger = world.ledger();
            boolean quiet = prepared == 0 && ledger.isPresent() && ledger.get().unfinished() <= unfinishedMax;
            if (quiet || System.nanoTime() > deadline) {
                unfinishedBefore = ledger.map(Backlog::unfinished).orElse(unfinishedBefore);
                return quiet
                        ? List.of()
                        : List.of("expected nothing prepared and nothing unfinished within "
                                + QUIET_TIMEOUT.toSeconds() + " s; " + prepared + " are prepared, "
                                + ledger.map(one -> one.unfinished() + " unfinished")
                                        .orElse("the ledger does not answer"));
            }
            Thread.sleep(LOOK_EVERY.toMillis());
        }
    }

    /**
     * Returns the violations, each with what was expected.
     *
     * @param subject the order whose transaction the cell is about; null if there is none
     * @param broken the transaction that was rolled back by hand; null if there is none
     */
    List<String> judge(Cell cell, @Nullable String subject, @Nullable Gtrid broken, long toldMs)
            throws IOException, SQLException, InterruptedException {
        List<String> faults = new ArrayList<>();
        world.book()
                .awaitNoneOpen(world::lives, toldMs)
                .forEach(open -> faults.add(
                        "expected that the app is told how it ended, and within " + toldMs / 1_000 + " s: " + open));
        Set<Gtrid> first = world.banks().get(0).transfers();
        Set<Gtrid> second = world.banks().get(1).transfers();
        for (MatrixTransaction entry : world.book().all()) {
            if (!entry.gtrid().equals(broken)) {
                faults.addAll(faultsOf(entry, expectationOf(entry, cell, subject), first, second));
            }
        }
        if (broken != null) {
            repair(broken);
        }
        if (world.money() != money) {
            faults.add("expected " + money + " on all accounts; there is " + world.money());
        }
        faults.addAll(incidents(broken != null));
        world.obituaries().forEach(end -> faults.add("expected no other process to end: " + end));
        return faults;
    }

    private Expectation expectationOf(MatrixTransaction entry, Cell cell, @Nullable String order) {
        MatrixTransaction subject = order == null ? null : world.book().of(order);
        if (subject == null || !subject.gtrid().equals(entry.gtrid())) {
            return Expectation.ofAnyOther();
        }
        Way way = Ways.of(cell);
        return way.endOfMaker() == null ? Expectation.of(cell) : Expectation.ofOrphans(way);
    }

    static List<String> faultsOf(MatrixTransaction entry, Expectation expected, Set<Gtrid> first, Set<Gtrid> second) {
        boolean inFirst = first.contains(entry.gtrid());
        boolean inSecond = second.contains(entry.gtrid());
        List<String> faults = new ArrayList<>();
        String seen = entry + ": it is " + (inFirst ? "" : "not ") + "in the first database, "
                + (inSecond ? "" : "not ") + "in the second";
        @Nullable ObservedOutcome told = entry.told();
        boolean whole = inFirst == inSecond || !entry.kind().writesToBoth();
        if (!whole) {
            faults.add("expected all of it or nothing; " + seen);
        }
        if (told == ObservedOutcome.COMMITTED && !inFirst
                || told == ObservedOutcome.ROLLED_BACK && (inFirst || inSecond)) {
            faults.add("expected what its app was told; " + seen);
        }
        if (expected.there() == Expectation.There.ALL && !inFirst
                || expected.there() == Expectation.There.NOTHING && (inFirst || inSecond)) {
            faults.add("expected " + expected.there() + "; " + seen);
        }
        if (told != null && !expected.told().contains(told)) {
            faults.add("expected that its app is told one of " + expected.told() + "; " + seen);
        }
        return faults;
    }

    /** Makes the change by hand again, as an operator would, so that the next cell finds the right sum of money. */
    private void repair(Gtrid broken) throws SQLException {
        BankDatabase bank = world.banks().get(0);
        try (Connection connection = bank.plain().getConnection()) {
            BankDatabase.move(connection, broken, 1, -WorkKind.AMOUNT);
        }
    }

    /** Checks the number of open incidents. Waits for the one that is expected. */
    private List<String> incidents(boolean expectOne) throws IOException, InterruptedException {
        int expected = incidentsBefore + (expectOne ? 1 : 0);
        long deadline = System.nanoTime() + QUIET_TIMEOUT.toNanos();
        while (true) {
            Optional<Integer> there = world.ledger().map(Backlog::incidentsOpen);
            if (there.orElse(-1) >= expected || System.nanoTime() > deadline) {
                incidentsBefore = there.orElse(expected);
                return there.equals(Optional.of(expected))
                        ? List.of()
                        : List.of("expected " + expected + " incidents, "
                                + there.map(count -> "there are " + count).orElse("the ledger does not answer"));
            }
            Thread.sleep(LOOK_EVERY.toMillis());
        }
    }
}
