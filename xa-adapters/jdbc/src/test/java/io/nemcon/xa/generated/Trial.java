package io.nemcon.xa.generated;

import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Runs one series, and checks that each answer matches the rows and has a cause, that the next transaction works, and
 * that the pool gets its connections back as it gave them.
 */
final class Trial {
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(60);

    /** Leaves out the transactions before this one, to find the cause of a failure. */
    private static final int FIRST = Integer.getInteger("nemcon.first", 1);

    private record Numbered(int number, Outcome outcome) {}

    private final Series series;
    private final Report report;
    private final Deployment deployment;
    private final Application application;
    private final List<Numbered> history = new ArrayList<>();
    private int number = FIRST;
    private boolean poolHasChanged;

    Trial(Series series, Report report) {
        this.series = series;
        this.report = report;
        deployment = new Deployment(series.setup());
        application = new Application(deployment);
    }

    void run(Servers servers, Path ledgers) {
        try (deployment) {
            deployment.start(servers, ledgers);
            runPlans();
            eventually(
                    "rows stay locked or undecided",
                    () -> deployment.tested.isSettled() && deployment.other.isSettled());
            checkRows();
            if (series.setup().source().isPool()) {
                deployment.testedSource.close();
                eventually("a connection is not given back", () -> deployment.borrowedConnections() == 0);
                checkPool("closing the data source");
            }
        } catch (Exception e) {
            fail(history.isEmpty() ? "the set-up does not start" : "the series broke off", Report.describe(e));
        }
    }

    private void runPlans() throws Exception {
        List<Plan> plans = series.plans();
        boolean works = nextTransactionWorks("the start");
        for (int next = FIRST; works && next <= plans.size(); next++) {
            number = next;
            Outcome outcome = runAndRecord(plans.get(number - 1));
            report.count(outcome);
            if (!outcome.hasCause(series.setup())) {
                fail("an error or the answer " + outcome.answer() + " has no cause", outcome.toString());
            }
            checkPool(outcome.toString());
            if (outcome.lostConnection() || !outcome.plan().hasOrdinaryWork(series.setup())) {
                // The first failure is reported. After a second one, the rest of the series would only repeat it.
                works = nextTransactionWorks(outcome.toString())
                        || runAndRecord(Plan.ORDINARY).errors().isEmpty();
            }
        }
    }

    private Outcome runAndRecord(Plan plan) throws Exception {
        Outcome outcome = application.run(plan);
        history.add(new Numbered(number, outcome));
        return outcome;
    }

    private boolean nextTransactionWorks(String after) throws Exception {
        Outcome next = runAndRecord(Plan.ORDINARY);
        if (!next.errors().isEmpty()) {
            fail("the next transaction fails", next + "\n    after " + after);
        }
        return next.errors().isEmpty();
    }

    /** Reports only the first change, because the connection stays in the pool. */
    private void checkPool(String after) {
        try {
            for (ConnectionState state : deployment.idleStates()) {
                if (!poolHasChanged && !state.equals(deployment.initialState())) {
                    poolHasChanged = true;
                    fail(
                            "a pooled connection has changed",
                            "from " + deployment.initialState() + "\n    to " + state + "\n    after " + after);
                }
            }
        } catch (SQLException e) {
            fail("a pooled connection is broken", Report.describe(e) + "\n    after " + after);
        }
    }

    private void checkRows() throws SQLException {
        Set<Integer> tested = deployment.tested.ids();
        Set<Integer> other = deployment.other.ids();
        for (Numbered entry : history) {
            Outcome outcome = entry.outcome();
            if (!outcome.matches(tested, other)) {
                String rows = outcome.tested().describe(tested) + "; in the other database "
                        + outcome.other().describe(other);
                report.fail(
                        "the answer " + outcome.answer() + " is untrue",
                        series,
                        entry.number(),
                        outcome + "\n    " + rows);
            }
        }
    }

    private void eventually(String otherwise, Callable<Boolean> condition) {
        try {
            await().atMost(RECOVERY_TIMEOUT)
                    .pollDelay(Duration.ZERO)
                    .pollInSameThread()
                    .dontCatchUncaughtExceptions()
                    .ignoreExceptionsInstanceOf(SQLException.class)
                    .until(condition);
        } catch (ConditionTimeoutException e) {
            fail(otherwise, Report.describe(e));
        }
    }

    private void fail(String kind, String details) {
        report.fail(kind, series, number, details);
    }
}
