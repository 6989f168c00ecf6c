package io.nemcon.endtoend.production;

import static io.nemcon.endtoend.production.Run.SET_BACK;
import static io.nemcon.endtoend.production.Run.eventually;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.DecidedBy;
import io.nemcon.fixtures.database.BaseBackup;
import io.nemcon.fixtures.database.Standby;
import io.nemcon.fixtures.process.Signals;
import io.nemcon.torture.point.CrashPoint;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The database named orders fails over to a standby, or is restored from a backup, and the application is killed. */
class FailoverAndRestoreIT extends Comparison {

    /** A database that has a standby must not decide. */
    private static final List<String> NOT_ORDERS = List.of("stock", Application.GROUP);

    private static final Observation FIRST_COMMITTED =
            Observation.of("orders[1] stock[1]", COMMITTED).withTold(COMMITTED);

    @Test
    @Tag("release")
    void aCommitThatASynchronousStandbyMissedIsRepeatedAfterItsPromotion() throws Exception {
        compare(NOT_ORDERS, run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            Standby standby = run.closeLater(Standby.synchronous(orders.server().postgres()));
            Application app = run.application().open(orders, stock);
            run.survivor().open(orders, stock);
            app.begin().insert(1, orders, stock).commitUntilVoted();
            standby.cutOff();
            app.resume();
            eventually().until(orders::waitsForStandby);
            app.kill();

            standby.failOver();
            run.expect(Observation.of("orders[1] stock[1]", COMMITTED));
        });
    }

    @Test
    void aDecisionThatASynchronousStandbyMissedIsNotCarriedOut() throws Exception {
        runUnderAuto(run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            Standby standby = run.closeLater(Standby.synchronous(orders.server().postgres()));
            Application app = run.application().openOwnPool(orders, "").open(stock);
            run.survivor().openOwnPool(orders).open(stock);
            app.begin().insert(1, orders, stock).commitUntilVoted();
            standby.cutOff();
            app.resume();
            eventually().until(orders::waitsForStandby);
            app.kill();
            orders.endWaitsForStandby(); // which makes the commit visible on the primary
            eventually().until(() -> orders.describe().equals("orders[1]"));
            eventually().until(orders::waitsForStandby); // the agent has seen it, and waits with a write of its own
            run.expect(Observation.of("orders[1] stock[]+prepared", UNANSWERED));

            standby.failOver();
            run.expect(Observation.of("orders[] stock[]", ABORTED));
        });
    }

    @Test
    void aBranchThatALaggingStandbyLacksIsAnIncidentAlthoughTheApplicationDiesToo() throws Exception {
        compare(NOT_ORDERS, run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            Standby standby =
                    run.closeLater(Standby.asynchronous(orders.server().postgres()));
            Application app = run.application().open(orders, stock);
            app.transfer(1, orders, stock);
            run.expect(FIRST_COMMITTED);
            standby.awaitCaughtUp();
            standby.cutOff();
            app.begin().insert(2, orders, stock).commitUntilDecided();
            app.kill();
            standby.failOver();

            run.survivor().open(orders, stock);
            run.expect(Observation.of("orders[1] stock[1, 2]", COMMITTED).withIncidents(SET_BACK + " orders"));
        });
    }

    /** If the single server decided, the group would hear of the lost branch only after new work has begun. */
    @Test
    @Tag("release")
    void theGroupDecidesBesideADatabaseWithAnAsynchronousStandbyAndRefusesWorkAfterItsLoss() throws Exception {
        compare(List.of(Application.GROUP), run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            Standby standby = run.closeLater(Standby.asynchronous(stock.server().postgres()));
            Application app = run.application().open(orders, stock);
            standby.awaitCaughtUp();
            standby.cutOff();
            app.begin().insert(1, orders, stock).commitUntilDecided();
            app.kill();
            standby.failOver();

            Instance survivor = run.survivor().open(stock);
            assertThatThrownBy(() -> survivor.source(stock.name()).getConnection())
                    .hasMessageContaining("restored to an earlier state");
            survivor.open(orders);
            run.expect(Observation.of("orders[1] stock[]", COMMITTED).withIncidents(SET_BACK + " stock"));
        });
    }

    /**
     * The application stands still before it reports the commit, so under AUTO only the deciding database knows of it.
     */
    @Test
    @Tag("release")
    void aRestoredDatabaseTakesNoWorkAlthoughTheCommitThatItLacksWasNeverReported() throws Exception {
        compare(run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            Instance survivor = run.survivor().open(orders);
            Application app = run.application().open(orders, stock);
            BaseBackup backup = BaseBackup.take(stock.server().postgres());
            app.begin().insert(1, orders, stock).commitUntilDecided();
            app.signal(Signals.STOP);
            backup.restore();

            survivor.open(stock);

            assertThatThrownBy(() -> survivor.source(stock.name()).getConnection())
                    .hasMessageContaining("restored to an earlier state");
            app.kill();
            run.expect(Observation.of("orders[1] stock[]", COMMITTED).withIncidents(SET_BACK + " stock"));
        });
    }

    @Test
    @Tag("release")
    void aDecisionThatALaggingStandbyLacksIsAnIncidentAlthoughTheApplicationDiesToo() throws Exception {
        runUnderAuto(run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            Standby standby =
                    run.closeLater(Standby.asynchronous(orders.server().postgres()));
            Application app = run.application().openOwnPool(orders, "").open(stock);
            app.dieAt(CrashPoint.CLIENT_COMMITTED);
            app.begin().insert(1, orders, stock).commitUntilVoted();
            standby.awaitCaughtUp();
            standby.cutOff();
            app.resume();
            app.awaitDeath();
            standby.failOver();

            run.survivor().openOwnPool(orders).open(stock);
            run.expect(Observation.of("orders[] stock[1]", UNREPORTED).withIncidents(SET_BACK + " orders"));
        });
    }

    /** The standby that takes over is not the one for which commits wait. */
    @Test
    void aDecisionThatASecondStandbyLacksIsAnIncidentAlthoughAnotherOneIsSynchronous() throws Exception {
        runUnderAuto(run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            Standby lagging =
                    run.closeLater(Standby.asynchronous(orders.server().postgres()));
            run.closeLater(lagging.addSynchronous());
            Application app = run.application().openOwnPool(orders, "").open(stock);
            app.dieAt(CrashPoint.CLIENT_COMMITTED);
            app.begin().insert(1, orders, stock).commitUntilVoted();
            lagging.awaitCaughtUp();
            lagging.cutOff();
            app.resume();
            app.awaitDeath();
            lagging.failOver();

            run.survivor().openOwnPool(orders).open(stock);
            run.expect(Observation.of("orders[] stock[1]", UNREPORTED).withIncidents(SET_BACK + " orders"));
        });
    }

    /** The application survives, so only the transaction ids that it has reported show the loss. */
    @Test
    @Tag("release")
    void commitsOverAnOwnPoolThatALaggingStandbyLacksSuspendTheDatabase() throws Exception {
        runUnderAuto(run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            Standby standby =
                    run.closeLater(Standby.asynchronous(orders.server().postgres()));
            Application app = run.application().openOwnPool(orders, "").open(stock);
            standby.awaitCaughtUp();
            standby.cutOff();
            app.transfer(1, orders, stock);
            run.expect(FIRST_COMMITTED);
            standby.failOver();

            eventually().until(() -> !app.canWrite(orders) && run.hasIncident(SET_BACK));
            run.expect(Observation.of("orders[] stock[1]", COMMITTED)
                    .withTold(COMMITTED)
                    .withIncidents(SET_BACK + " orders"));
        });
    }

    @Test
    @Tag("release")
    void anApplicationThatLivesThroughARestoreLeavesNothingPreparedWhenItIsKilledLater() throws Exception {
        compare(run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            BaseBackup backup = BaseBackup.take(orders.server().postgres());
            Application app = run.application().open(orders, stock);
            app.transfer(1, orders, stock);
            run.expect(FIRST_COMMITTED);
            backup.restore();
            run.expect(Observation.of("orders[] stock[1]", COMMITTED)
                    .withTold(COMMITTED)
                    .withIncidents(SET_BACK + " orders"));

            run.closeIncident(SET_BACK);
            eventually().until(() -> app.canWrite(orders));
            app.transfer(2, orders, stock);
            app.begin().insert(3, orders, stock).commitUntilVoted();
            app.kill();
            run.survivor().open(orders, stock);
            run.expect(Observation.of("orders[2] stock[1, 2]", ABORTED));
        });
    }

    @Test
    void aBranchThatOnlyOneOfTwoRestoredDatabasesHasIsHeldUntilAnOperatorRollsItBack() throws Exception {
        compare(run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            Application app = run.application().open(orders, stock);
            BaseBackup ofOrders = BaseBackup.take(orders.server().postgres());
            app.begin().insert(1, orders, stock).commitUntilVoted();
            BaseBackup ofStock = BaseBackup.take(stock.server().postgres());
            app.finishCommit();
            run.awaitFinished();
            app.kill();
            ofOrders.restore();
            ofStock.restore();

            run.survivor().open(orders, stock);
            run.expect(Observation.of("orders[] stock[]+prepared", COMMITTED)
                    .withTold(COMMITTED)
                    .withIncidents(Run.HELD + " stock", SET_BACK + " orders", SET_BACK + " stock"));

            run.resume("--several-databases", "--rollback", app.gtrid());
            run.expect(Observation.of("orders[] stock[]", "ABORTED (OPERATOR)").withTold(COMMITTED));
        });
    }

    @Test
    @Tag("release")
    void aBranchWhoseOtherRestoredDatabaseHasItsPartIsHeldWithEvidenceUntilAnOperatorCommitsIt() throws Exception {
        compare(run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            Application app = run.application().open(orders, stock);
            app.begin().insert(1, orders, stock).commitUntilDecided();
            BaseBackup ofOrders = BaseBackup.take(orders.server().postgres());
            BaseBackup ofStock = BaseBackup.take(stock.server().postgres());
            app.finishCommit();
            run.awaitFinished();
            app.kill();
            ofOrders.restore();
            ofStock.restore();

            run.survivor().open(orders, stock);
            boolean inGroup = run.decidedBy() == DecidedBy.GROUP;
            eventually().until(() -> run.incidentList().split(Run.HELD, -1).length - 1 == (inGroup ? 2 : 1));
            run.declareRestore("--several-databases");
            eventually()
                    .until(() -> run.incidentList()
                            .contains(inGroup ? "orders has a prepared branch" : "orders has the decision row"));

            run.resolve("commit");
            eventually().until(() -> !run.hasIncident(Run.HELD));
            Observation whole = Observation.of("orders[1] stock[1]", COMMITTED).withTold(COMMITTED);
            run.expect(
                    whole.withIncidents(SET_BACK + " orders", SET_BACK + " stock"),
                    whole.withIncidents(SET_BACK + " stock"));
        });
    }

    @Test
    void aTransactionInDoubtIsCommittedWhenTheNewestStateFollowsARestore() throws Exception {
        compare(run -> {
            Database orders = run.postgres("orders");
            Database stock = run.postgres("stock");
            Application app = run.application().open(orders, stock);
            app.transfer(1, orders, stock);
            BaseBackup backup = BaseBackup.take(orders.server().postgres());
            app.transfer(2, orders, stock);
            run.expect(Observation.of("orders[1, 2] stock[1, 2]", COMMITTED).withTold(COMMITTED));
            app.begin().insert(3, orders, stock).commitUntilDecided();
            app.kill();
            BaseBackup newest = backup.restore();
            run.survivor().open(orders, stock);
            // Under AUTO the decision is only in the newest state, so the other branch has to wait for that.
            run.expect(
                    Observation.of("orders[1] stock[1, 2, 3]", COMMITTED).withIncidents(SET_BACK + " orders"),
                    Observation.of("orders[1] stock[1, 2]+prepared", UNANSWERED).withIncidents(SET_BACK + " orders"));

            newest.restore();
            run.resume("--only-this-database");
            run.expect(Observation.of("orders[1, 2, 3] stock[1, 2, 3]", COMMITTED));
        });
    }
}
