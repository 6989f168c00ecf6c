package io.nemcon.xa.conformance;

import static io.nemcon.xa.conformance.StruckCommand.COMMIT_ONE_PHASE;
import static io.nemcon.xa.conformance.StruckCommand.COMMIT_PREPARED;
import static io.nemcon.xa.conformance.StruckCommand.PREPARE;
import static io.nemcon.xa.conformance.StruckCommand.ROLLBACK;
import static io.nemcon.xa.conformance.StruckCommand.ROLLBACK_PREPARED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.protocol.Vote;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.fixtures.proxy.FaultProxy.Fault;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Connections that die, or fall silent, at the worst moment. The truth is always in the database, if it is anywhere.
 */
public abstract class AmbiguityConformance extends Conformance {

    private static final String KEEPS_LOCKS = "a lost connection keeps its locks until the server notices";

    protected AmbiguityConformance(ConformanceDatabase database) {
        super(database);
    }

    /** The fault must have struck when the test is over, or it has shown nothing. */
    private @Nullable FaultProxy struck;

    @AfterEach
    void theFaultHasStruck() throws InterruptedException {
        if (struck != null) {
            struck.awaitStruck();
        }
    }

    private void strike(FaultProxy proxy, StruckCommand moment, Fault fault) {
        struck = proxy;
        proxy.strike(database.wireText(moment), database.messagesFromTextToDeed(moment), fault);
    }

    private void strikeAndCutOff(FaultProxy proxy, StruckCommand moment, Fault fault) {
        struck = proxy;
        proxy.strikeAndCutOff(database.wireText(moment), database.messagesFromTextToDeed(moment), fault);
    }

    private Branch preparedThrough(NemconDataSourceBuilder source) throws SQLException {
        Branch branch = ending(withdrawTen(open(source)));
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        return branch;
    }

    private NemconDataSourceBuilder impatient(NemconDataSourceBuilder builder) {
        return database.limitAnswers(builder, database.shortly());
    }

    /** The branch is committed, and told so where that can be known after its connection died. */
    private void assertFoundCommitted(BranchEnd end, Trait needed) throws SQLException {
        if (can(needed)) {
            assertThat(end).isEqualTo(BranchEnd.COMMITTED);
            assertThat(balance(1)).isEqualTo(90);
        } else {
            assertThat(end.ended()).isEqualTo(Ended.UNSETTLED);
            assertThat(end.why()).isNotEmpty();
        }
    }

    // ---- prepare

    @Test
    void aConnectionThatDiesBeforePrepareArrivesMakesTheVoteNo() throws Exception {
        FaultProxy proxy = proxy();
        NemconDataSource orders = open(throughProxy(proxy));
        Branch branch = ending(withdrawTen(orders));
        strike(proxy, PREPARE, Fault.CUT_BEFORE);

        assertThat(branch.prepare().vote()).isEqualTo(Vote.NO);
        branch.release();

        assertThat(database.prepared()).isEmpty();
        assertThat(balance(1)).isEqualTo(100);
        assertPoolIsSound(orders);
    }

    @Test
    void aPrepareThatWasDoneButNotHeardIsRolledBackBeforeTheVoteIsNo() throws Exception {
        FaultProxy proxy = proxy();
        NemconDataSource orders = open(throughProxy(proxy));
        Branch branch = ending(withdrawTen(orders));
        strike(proxy, PREPARE, Fault.CUT_BEFORE_ANSWER);

        PrepareAnswer answer = branch.prepare();
        branch.release();

        proxy.awaitAnswered();
        assertThat(answer.vote()).isEqualTo(Vote.NO);
        assertThat(database.prepared()).isEmpty();
        assertThat(balance(1)).isEqualTo(100);
        assertPoolIsSound(orders);
    }

    @Test
    void aPrepareThatIsStillOnItsWayCannotLandAfterTheVoteIsNo() throws Exception {
        // unless the server's side is ended, the branch appears later
        require(Trait.LOST_SESSIONS_END, KEEPS_LOCKS);
        FaultProxy proxy = proxy();
        NemconDataSource orders = open(impatient(throughProxy(proxy)));
        Branch branch = ending(withdrawTen(orders));
        strike(proxy, PREPARE, Fault.HOLD);

        PrepareAnswer answer = branch.prepare();
        proxy.deliverHeld();
        branch.release();

        assertThat(answer.vote()).isEqualTo(Vote.NO);
        assertThat(database.prepared()).isEmpty();
        assertPoolIsSound(orders); // so its row locks are gone
        assertThat(database.prepared()).isEmpty();
    }

    @Test
    void aPrepareThatCannotBeLookedIntoIsNoVoteAtAll() throws Exception {
        // it may be prepared, so NO would be wrong
        FaultProxy proxy = proxy();
        NemconDataSource orders = open(throughProxy(proxy).verifyTimeout(database.shortly()));
        Transaction transaction = withdrawTen(orders);
        Branch branch = ending(transaction);
        strikeAndCutOff(proxy, PREPARE, Fault.CUT_BEFORE_ANSWER);

        PrepareAnswer answer = branch.prepare();

        proxy.awaitAnswered();
        assertThat(answer.vote()).isNull();
        assertThat(answer.why()).contains(transaction.id("orders").toString());
        assertThat(branch.rollback().ended()).isEqualTo(Ended.UNSETTLED);
        if (can(Trait.PREPARED_OUTLIVES_CONNECTION)) {
            assertThat(database.prepared()).containsExactly(database.nameOf(transaction.id("orders")));
        }
        proxy.unreachable(false);
        await().until(branch::rollback, BranchEnd.ROLLED_BACK::equals);
        branch.release();
        assertThat(database.prepared()).isEmpty();
        assertPoolIsSound(orders);
    }

    @Test
    void aServerSideThatIsKilledBeforePrepareMakesTheVoteNo() throws Exception {
        NemconDataSource orders = open(builder("orders").maximumPoolSize(1));
        Transaction transaction = withdrawTen(orders);
        database.kill(backend(orders));
        Branch branch = ending(transaction);

        assertThat(branch.prepare().vote()).isEqualTo(Vote.NO);
        branch.release();

        assertThat(balance(1)).isEqualTo(100);
        assertPoolIsSound(orders);
    }

    @Test
    void aConnectionThatDiesDuringTheWorkMakesTheVoteNoAndTheRestOfTheWorkFails() throws Exception {
        NemconDataSource orders = open(builder("orders").maximumPoolSize(1));
        Transaction transaction = withdrawTen(orders);
        try (Connection connection = orders.getConnection()) {
            database.kill(database.backendOf(connection));
        }
        assertThatThrownBy(() -> update(orders, "update account set balance = 0 where id = 2"))
                .isInstanceOf(SQLException.class);
        Branch branch = ending(transaction);

        PrepareAnswer answer = branch.prepare();
        branch.release();

        assertThat(answer.vote()).isEqualTo(Vote.NO);
        assertThat(balance(1)).isEqualTo(100);
        assertThat(balance(2)).isEqualTo(100);
        assertPoolIsSound(orders);
    }

    // ---- commit

    @Test
    void aCommitThatWasDoneButNotHeardIsFoundByItsWitness() throws Exception {
        // a branch that is no longer in the prepared list may have been rolled back
        FaultProxy proxy = proxy();
        Branch branch = preparedThrough(throughProxy(proxy));
        strike(proxy, COMMIT_PREPARED, Fault.CUT_BEFORE_ANSWER);

        assertFoundCommitted(branch.commit(), Trait.WITNESS);
        branch.release();

        assertThat(database.prepared()).isEmpty();
        assertThat(balance(1)).isEqualTo(90);
    }

    @Test
    void aCommitThatDidNotArriveIsCarriedOutOnAnotherConnectionOrToldAsUnsettled() throws Exception {
        // an error of commit does not mean that the branch is finished
        FaultProxy proxy = proxy();
        Branch branch = preparedThrough(throughProxy(proxy));
        strike(proxy, COMMIT_PREPARED, Fault.CUT_BEFORE);

        assertFoundCommitted(branch.commit(), Trait.PREPARED_OUTLIVES_CONNECTION);
        branch.release();

        await().untilAsserted(() -> assertThat(database.prepared()).isEmpty());
    }

    @Test
    void aServerSideThatIsKilledAfterTheVoteDoesNotMakeTheBranchLookFinished() throws Exception {
        // the next command fails with 57P01; if a branch can die with its connection, its end is unknown
        NemconDataSource orders = open(builder("orders").maximumPoolSize(1));
        Transaction transaction = withdrawTen(orders);
        String backend = backend(orders);
        Branch branch = ending(transaction);
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        database.kill(backend);

        assertFoundCommitted(branch.commit(), Trait.PREPARED_OUTLIVES_CONNECTION);
        branch.release();

        assertThat(database.prepared()).isEmpty();
        letTheNextBorrowerFindItDead(orders);
        assertPoolIsSound(orders);
    }

    @Test
    void aCommitWithoutAnAnswerIsNotWaitedForForEver() throws Exception {
        FaultProxy proxy = proxy();
        Branch branch = preparedThrough(impatient(throughProxy(proxy)));
        strike(proxy, COMMIT_PREPARED, Fault.SWALLOW_ANSWER);

        assertFoundCommitted(branch.commit(), Trait.WITNESS);
        branch.release();

        assertThat(balance(1)).isEqualTo(90);
    }

    @Test
    void aCommitInAnUnreachableDatabaseStaysUnsettledUntilItIsBack() throws Exception {
        FaultProxy proxy = proxy();
        Branch branch = preparedThrough(throughProxy(proxy).verifyTimeout(database.shortly()));
        strikeAndCutOff(proxy, COMMIT_PREPARED, Fault.CUT_BEFORE);

        assertThat(branch.commit().ended()).isEqualTo(Ended.UNSETTLED);
        proxy.unreachable(false);
        if (can(Trait.PREPARED_OUTLIVES_CONNECTION)) {
            await().until(branch::commit, BranchEnd.COMMITTED::equals);
        }
        assertFoundCommitted(branch.commit(), Trait.PREPARED_OUTLIVES_CONNECTION);
        branch.release();
    }

    // ---- rollback

    @Test
    void aRollbackOfAPreparedBranchThatWasNotHeardIsFoundByItsWitness() throws Exception {
        FaultProxy proxy = proxy();
        Branch branch = preparedThrough(throughProxy(proxy));
        strike(proxy, ROLLBACK_PREPARED, Fault.CUT_BEFORE_ANSWER);

        BranchEnd end = branch.rollback();
        branch.release();

        if (can(Trait.WITNESS)) {
            assertThat(end).isEqualTo(BranchEnd.ROLLED_BACK);
        } else {
            assertThat(end.ended()).isEqualTo(Ended.UNSETTLED);
        }
        assertThat(database.prepared()).isEmpty();
        assertThat(balance(1)).isEqualTo(100);
    }

    @Test
    void aRollbackThatDidNotArriveIsVerifiedByEndingTheServersSide() throws Exception {
        require(Trait.LOST_SESSIONS_END, KEEPS_LOCKS);
        FaultProxy proxy = proxy();
        NemconDataSource orders = open(impatient(throughProxy(proxy)));
        Branch branch = ending(withdrawTen(orders));
        strike(proxy, ROLLBACK, Fault.HOLD);

        assertThat(branch.rollback()).isEqualTo(BranchEnd.ROLLED_BACK);
        branch.release();

        execute(WITHDRAW_TEN); // so its row lock is gone
        assertPoolIsSound(orders);
    }

    @Test
    void aRollbackInAnUnreachableDatabaseIsNotClaimed() throws Exception {
        FaultProxy proxy = proxy();
        NemconDataSource orders = open(throughProxy(proxy).verifyTimeout(database.shortly()));
        Branch branch = ending(withdrawTen(orders));
        strikeAndCutOff(proxy, ROLLBACK, Fault.CUT_BEFORE);

        assertThat(branch.rollback().ended()).isEqualTo(Ended.UNSETTLED);
        branch.release();
    }

    // ---- one phase

    @Test
    void aOnePhaseCommitThatWasDoneButNotHeardIsFoundByItsWitness() throws Exception {
        FaultProxy proxy = proxy();
        withdrawTen(open(throughProxy(proxy).onePhaseWitness(true)));
        strike(proxy, COMMIT_ONE_PHASE, Fault.CUT_BEFORE_ANSWER);

        OnePhaseEnd end = transactions.commitOnePhase();

        assertThat(end.ended()).isEqualTo(can(Trait.ONE_PHASE_WITNESS) ? Ended.COMMITTED : Ended.UNSETTLED);
        assertThat(balance(1)).isEqualTo(90);
    }

    @Test
    void aOnePhaseCommitThatDidNotArriveIsFoundToBeRolledBack() throws Exception {
        FaultProxy proxy = proxy();
        NemconDataSource orders = open(throughProxy(proxy).onePhaseWitness(true));
        withdrawTen(orders);
        strike(proxy, COMMIT_ONE_PHASE, Fault.CUT_BEFORE);

        OnePhaseEnd end = transactions.commitOnePhase();

        assertThat(end.ended()).isEqualTo(can(Trait.ONE_PHASE_WITNESS) ? Ended.ROLLED_BACK : Ended.UNSETTLED);
        assertThat(balance(1)).isEqualTo(100);
        assertPoolIsSound(orders);
    }

    @Test
    void aOnePhaseCommitThatIsStillOnItsWayIsNeverToldAsRolledBackAndThenLands() throws Exception {
        // the server's side is ended first, and only then the witness is believed
        require(Trait.LOST_SESSIONS_END, KEEPS_LOCKS);
        FaultProxy proxy = proxy();
        NemconDataSource orders = open(impatient(throughProxy(proxy)).onePhaseWitness(true));
        withdrawTen(orders);
        strike(proxy, COMMIT_ONE_PHASE, Fault.HOLD);

        OnePhaseEnd end = transactions.commitOnePhase();
        proxy.deliverHeld();

        if (can(Trait.ONE_PHASE_WITNESS)) {
            assertThat(end.ended()).isEqualTo(Ended.ROLLED_BACK);
            assertThat(balance(1)).isEqualTo(100);
            assertPoolIsSound(orders);
        } else {
            assertThat(end.ended()).isEqualTo(Ended.UNSETTLED);
        }
    }

    @Test
    void aOnePhaseCommitWithoutAWitnessAndWithoutItsServersSideIsUnknownAndNeverGuessed() throws Exception {
        assumeTrue(database.mode() == Mode.TWO_PHASE, "in undo mode each commit has its row as a witness");
        assumeTrue(!database.alwaysLeavesWitness(), "each commit has its row as a witness");
        FaultProxy proxy = proxy();
        NemconDataSource orders = open(throughProxy(proxy));
        withdrawTen(orders);
        strike(proxy, COMMIT_ONE_PHASE, Fault.CUT_BEFORE_ANSWER);

        OnePhaseEnd end = transactions.commitOnePhase();

        assertThat(end.ended()).isEqualTo(Ended.UNSETTLED);
        assertThat(end.cause()).isNotNull();
        if (can(Trait.ONE_PHASE_WITNESS)) {
            assertThat(end.why()).contains("onePhaseWitness");
        }
        assertPoolIsSound(orders);
    }

    @Test
    void aOnePhaseCommitInAnUnreachableDatabaseIsUnknown() throws Exception {
        FaultProxy proxy = proxy();
        withdrawTen(open(throughProxy(proxy).onePhaseWitness(true).verifyTimeout(database.shortly())));
        strikeAndCutOff(proxy, COMMIT_ONE_PHASE, Fault.CUT_BEFORE);

        OnePhaseEnd end = transactions.commitOnePhase();

        assertThat(end.ended()).isEqualTo(Ended.UNSETTLED);
        assertThat(end.why()).isNotEmpty();
    }

    @Test
    void aServerSideThatIsKilledBeforeAOnePhaseCommitIsNeverToldAsCommitted() throws Exception {
        NemconDataSource orders = open(builder("orders").maximumPoolSize(1).onePhaseWitness(true));
        withdrawTen(orders);
        database.kill(backend(orders));

        OnePhaseEnd end = transactions.commitOnePhase();

        assertThat(end.ended()).isNotEqualTo(Ended.COMMITTED);
        assertThat(balance(1)).isEqualTo(100);
        assertPoolIsSound(orders);
    }
}
