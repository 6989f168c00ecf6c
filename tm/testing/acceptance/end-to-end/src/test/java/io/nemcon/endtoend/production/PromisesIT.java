package io.nemcon.endtoend.production;

import static io.nemcon.endtoend.production.Run.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.DecidedBy;
import io.nemcon.client.lock.DistributedLock;
import io.nemcon.fixtures.database.BaseBackup;
import io.nemcon.fixtures.process.Signals;
import io.nemcon.torture.point.CrashPoint;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the promises of docs/internals/correctness.md under faults, on single PostgreSQL servers. */
class PromisesIT extends Comparison {

    private static final String LOCK = "account";
    private static final int WARM_UPS_MAX = 100;

    @Test
    void aPausedAgentThatWakesUpAfterAnotherTookOverDoesNoHarm() throws Exception {
        compare(run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            Application app = run.application().open(orders, stock);
            app.begin().insert(1, orders, stock).commitUntilDecided();
            app.kill();

            run.survivor().open(orders);
            Application agent = run.process("agent", Run.SHORT_TTL);
            agent.stopAt(CrashPoint.AGENT_BEFORE_COMMIT);
            agent.stopAt(CrashPoint.AGENT_COMMITTED);
            agent.openAndAwaitStop(stock);
            agent.signal(Signals.STOP);
            run.survivor().open(stock);
            run.expect(Observation.of("orders[1] stock[1]", COMMITTED));

            agent.signal(Signals.CONT);
            agent.resume();
            assertThat(agent.awaitStop()).isEqualTo(CrashPoint.AGENT_COMMITTED);
            run.expect(Observation.of("orders[1] stock[1]", COMMITTED));
        });
    }

    @Test
    void aDatabaseThatIsAwayAfterItsVoteIsFinishedWhenItIsBackAndTheOtherAtOnce() throws Exception {
        compare(run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            Application app = run.application().open(orders, stock);
            run.survivor().open(orders, stock);
            app.begin().insert(1, orders, stock).commitUntilVoted();
            stock.crash();
            app.finishCommit();
            app.kill();
            run.expect(Observation.of("orders[1] stock:down", COMMITTED).withTold(COMMITTED));

            stock.start();
            run.expect(Observation.of("orders[1] stock[1]", COMMITTED).withTold(COMMITTED));
        });
    }

    /** This is the price of last resource commit: only the database that is away knows the decision. */
    @Test
    @Tag("release")
    void branchesOfADeadApplicationWaitWhileTheDecidingDatabaseIsAway() throws Exception {
        compare(run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            Application app = run.application().open(orders, stock);
            app.begin().insert(1, orders, stock).commitUntilDecided();
            app.kill();
            orders.crash();
            run.survivor().open(stock);
            run.expect(
                    Observation.of("orders:down stock[1]", COMMITTED),
                    Observation.of("orders:down stock[]+prepared", UNANSWERED));

            orders.start();
            run.survivor().open(orders);
            run.expect(Observation.of("orders[1] stock[1]", COMMITTED));
        });
    }

    /** New work in the restored database uses the lost branch's transaction id again, so the order may matter. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("release")
    void aBranchThatItsDatabaseLostIsAnIncident(boolean restoredOneIsOpenedFirst) throws Exception {
        compare(run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            Application app = run.application().open(orders, stock);
            app.transfer(1, orders, stock);
            run.expect(Observation.of("orders[1] stock[1]", COMMITTED).withTold(COMMITTED));
            BaseBackup backup = BaseBackup.take(stock.server().postgres());
            app.begin().insert(2, orders, stock).commitUntilDecided();
            app.kill();
            backup.restore();

            if (restoredOneIsOpenedFirst) {
                run.survivor().open(stock, orders);
            } else {
                run.survivor().open(orders, stock);
            }
            run.expect(Observation.of("orders[1, 2] stock[1]", COMMITTED).withIncidents(Run.SET_BACK + " stock"));
        });
    }

    @Test
    void aBranchThatItsDatabaseLostUnderALivingApplicationIsAnIncident() throws Exception {
        compare(run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            Application app = run.application().open(orders, stock);
            app.transfer(1, orders, stock);
            run.expect(Observation.of("orders[1] stock[1]", COMMITTED).withTold(COMMITTED));
            BaseBackup backup = BaseBackup.take(stock.server().postgres());
            app.begin().insert(2, orders, stock).commitUntilVoted();
            stock.crash();
            app.finishCommit();
            run.expect(Observation.of("orders[1, 2] stock:down", COMMITTED).withTold(COMMITTED));

            backup.restore();
            run.expect(Observation.of("orders[1, 2] stock[1]", COMMITTED)
                    .withTold(COMMITTED)
                    .withIncidents(Run.SET_BACK + " stock"));
        });
    }

    @Test
    void aBranchThatIsRolledBackByHandAfterItsApplicationDiedIsAnIncident() throws Exception {
        compare(run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            Application app = run.application().open(orders, stock);
            app.begin().insert(1, orders, stock).commitUntilDecided();
            app.kill();
            stock.rollBackByHand();

            run.survivor().open(orders, stock);
            run.expect(Observation.of("orders[1] stock[]", COMMITTED).withIncidents("HEURISTIC_ROLLBACK stock"));
        });
    }

    @Test
    @Tag("release")
    void aBranchThatABackupHasAsPreparedEndsAsDecidedAfterTheDecisionsRowIsGone() throws Exception {
        compare(run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            Application app = run.application().open(orders, stock);
            app.begin().insert(1, orders, stock).commitUntilVoted();
            BaseBackup backup = BaseBackup.take(stock.server().postgres());
            app.finishCommit();
            eventually().until(() -> !hasDecision(orders, app.gtrid()));
            run.awaitFinished();
            app.kill();
            backup.restore();
            run.expect(Observation.of("orders[1] stock[]+prepared", COMMITTED).withTold(COMMITTED));

            run.survivor().open(orders, stock);
            run.expect(Observation.of("orders[1] stock[]+prepared", COMMITTED)
                    .withTold(COMMITTED)
                    .withIncidents(Run.HELD + " stock", Run.SET_BACK + " stock"));

            run.declareRestore("--only-this-database");
            run.closeIncident(Run.SET_BACK);
            run.expect(Observation.of("orders[1] stock[1]", COMMITTED).withTold(COMMITTED));
        });
    }

    private static boolean hasDecision(Database database, String gtrid) throws SQLException {
        return !database.query("SELECT 1 FROM pg_tables WHERE tablename = 'nemcon_decision'")
                        .isEmpty()
                && database.query("SELECT gtrid FROM nemcon_tx.nemcon_decision").contains(gtrid);
    }

    @Test
    void theOutcomeIsKeptUntilAnAgentHasScannedTheDatabase() throws Exception {
        compare(run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            run.startNode("outcomes.retention=1s");
            Application app = run.application().open(orders, stock);
            app.begin().insert(1, orders, stock).commitUntilDecided();
            app.kill();
            run.survivor().open(orders);
            run.expect(Observation.of("orders[1] stock[]+prepared", COMMITTED));
            run.endAnotherSession(); // the incident shows that the retention of this later session is over
            run.expect(Observation.of("orders[1] stock[]+prepared", COMMITTED)
                    .withIncidents("RESOURCE_NOT_SCANNED stock"));

            run.survivor().open(stock);
            run.expect(Observation.of("orders[1] stock[1]", "FORGOTTEN"));
        });
    }

    @Test
    void theCommitOfALockHolderThatWasPausedTooLongIsRefused() throws Exception {
        compare(run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            run.survivor().open(orders, stock);
            Application app = run.application(Run.SHORT_TTL).open(orders, stock);
            warmUpLocks(run, app, orders, stock);
            app.begin().lock(LOCK).insert(1, orders, stock).commitUntilVoted();
            app.signal(Signals.STOP);
            DistributedLock lock = run.survivor().nemcon().locks().lock(LOCK);
            assertThat(lock.tryLock(Run.TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
            app.signal(Signals.CONT);
            app.finishCommit();

            run.expect(Observation.of("orders[] stock[]", ABORTED).withTold("ROLLED_BACK (LOCK_LOST)"));
        });
    }

    @Test
    void noSessionOrLockIsLostWhenTheClockOfTheLeaderJumpsByAnHour() throws Exception {
        compare(run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            run.survivor().open(orders, stock);
            Application app = run.application().open(orders, stock);
            warmUpLocks(run, app, orders, stock);
            app.begin().lock(LOCK).insert(1, orders, stock).commitUntilVoted();
            run.moveClockOfLeader(Duration.ofHours(1));
            DistributedLock lock = run.survivor().nemcon().locks().lock(LOCK);
            assertThat(lock.tryLock(Run.SHORT_TTL.toSeconds(), TimeUnit.SECONDS))
                    .isFalse();
            app.finishCommit();
            app.kill();

            assertThat(lock.tryLock(Run.TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
            run.expect(Observation.of("orders[1] stock[1]", COMMITTED).withTold(COMMITTED));
        });
    }

    @Test
    @Tag("release")
    void theLockOfADeadApplicationDoesNotWaitForADatabaseThatTookNoPart() throws Exception {
        compare(List.of("orders", "tenant", Application.GROUP), run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            Database tenant = run.postgres("tenant");
            run.survivor().open(orders, stock);
            Application app = run.application().open(orders, stock, tenant);
            app.transfer(0, tenant, stock);
            stock.execute("DELETE FROM transfer");
            warmUpLocks(run, app, orders, stock);
            tenant.crash();
            app.begin().lock(LOCK).insert(1, orders, stock).commitUntilDecided();
            app.finishCommit();
            app.begin().lock(LOCK).insert(2, orders, stock);
            app.kill();

            DistributedLock lock = run.survivor().nemcon().locks().lock(LOCK);
            assertThat(lock.tryLock(Run.TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
            run.expect(Observation.of("orders[1] stock[1] tenant:down", ABORTED));
        });
    }

    /** A database decides under locks only after the group has agreed, which the first such transactions ask for. */
    private static void warmUpLocks(Run run, Application app, Database orders, Database stock) throws Exception {
        boolean ready = run.decidedBy() == DecidedBy.GROUP;
        for (int attempt = 0; !ready && attempt < WARM_UPS_MAX; attempt++) {
            app.begin().lock(LOCK).insert(0, orders, stock).commitUntilVoted();
            assertThat(app.finishCommit()).isEqualTo(COMMITTED);
            orders.execute("DELETE FROM transfer");
            stock.execute("DELETE FROM transfer");
            ready = app.deciders().contains(orders.name());
            app.forgetDeciders();
        }
    }

    /** With no branch prepared, nobody asks the database, and the group cannot rule out that it committed. */
    @Test
    @Tag("release")
    void theOutcomeOfADeadApplicationsTransactionThatNobodyAskedAboutIsUnknownUnderAuto() throws Exception {
        compare(run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            Application app = run.application().open(orders, stock);
            app.transfer(1, orders, stock);
            app.begin().insert(2, orders, stock);
            app.kill();

            run.survivor().open(orders, stock);
            run.expect(Observation.of("orders[1] stock[1]", ABORTED), Observation.of("orders[1] stock[1]", UNREPORTED));
        });
    }
}
