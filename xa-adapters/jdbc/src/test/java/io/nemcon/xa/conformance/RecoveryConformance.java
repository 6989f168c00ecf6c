package io.nemcon.xa.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Vote;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Recovery of prepared branches after their process or server died, or after somebody else ended them. */
public abstract class RecoveryConformance extends Conformance {

    private static final Duration LONG = Duration.ofSeconds(60);

    protected RecoveryConformance(ConformanceDatabase database) {
        super(database);
    }

    private RecoverableResource agentOf(NemconDataSource source) {
        return registrar.resource(source.name().toString());
    }

    /** Prepares, and gives up: the agent takes over. */
    private Listed preparedAndLeft(NemconDataSource source) throws Exception {
        Transaction transaction = withdrawTen(source);
        Branch branch = ending(transaction);
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        branch.release();
        List<Listed> listed = agentOf(source).prepared();
        assertThat(listed).extracting(Listed::text).containsExactly(database.nameOf(transaction.id("orders")));
        assertThat(listed).extracting(Listed::branch).containsExactly(transaction.id("orders"));
        return listed.get(0);
    }

    // ---- the agent

    @Test
    void anAgentCommitsWhatItsOwnerLeftAndTellsSoOnlyOnce() throws Exception {
        NemconDataSource orders = open("orders");
        RecoverableResource agent = agentOf(orders);
        Listed listed = preparedAndLeft(orders);

        assertThat(agent.commit(listed)).isEmpty();

        assertThat(balance(1)).isEqualTo(90);
        assertThat(agent.prepared()).isEmpty();
        assertThat(agent.commit(listed).isEmpty())
                .as("whether a second commit is acknowledged")
                .isEqualTo(can(Trait.ENDS_ARE_REMEMBERED));
        assertThat(agent.rollback(listed)).as("nor is a rollback").isNotEmpty();
        assertThat(balance(1)).isEqualTo(90);
        assertPoolIsSound(orders);
    }

    @Test
    void anAgentRollsBackWhatItsOwnerLeft() throws Exception {
        NemconDataSource orders = open("orders");
        RecoverableResource agent = agentOf(orders);
        Listed listed = preparedAndLeft(orders);

        assertThat(agent.rollback(listed)).isEmpty();

        assertThat(balance(1)).isEqualTo(100);
        assertThat(agent.prepared()).isEmpty();
        assertThat(agent.rollback(listed).isEmpty()).isEqualTo(can(Trait.ENDS_ARE_REMEMBERED));
        execute(WITHDRAW_TEN); // so its row lock is gone
        assertPoolIsSound(orders);
    }

    @Test
    void whatAWitnessSaysIsTrueAndWithoutOneNothingIsSaid() throws Exception {
        NemconDataSource orders = open("orders");
        RecoverableResource agent = agentOf(orders);
        for (boolean commit : new boolean[] {true, false}) {
            Branch branch = ending(withdrawTen(orders));
            Witness witness = branch.prepare().witness();
            BranchId id = agent.prepared().get(0).branch();
            assertThat(witness.isPresent()).isEqualTo(can(Trait.WITNESS));
            assertThat((commit ? branch.commit() : branch.rollback()).why()).isEmpty();
            branch.release();

            Testimony known = commit ? Testimony.COMMITTED : Testimony.ROLLED_BACK;
            assertThat(agent.hasWitness()).isEqualTo(can(Trait.WITNESS));
            assertThat(agent.ask(id, witness)).isEqualTo(can(Trait.WITNESS) ? known : Testimony.UNKNOWN);
        }
    }

    @Test
    void anAgentAndTheOwnerAtOnceDoNoHarm() throws Exception {
        NemconDataSource orders = open("orders");
        RecoverableResource agent = agentOf(orders);
        Branch branch = ending(withdrawTen(orders));
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);

        String message = agent.commit(agent.prepared().get(0));

        if (message.isEmpty()) {
            assertThat(agent.prepared()).isEmpty();
        } else {
            assertThat(agent.prepared()).hasSize(1);
        }
        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
        branch.release();
        assertThat(balance(1)).isEqualTo(90);
        assertThat(agent.prepared()).isEmpty();
        assertPoolIsSound(orders);
    }

    @Test
    void anUnknownBranchIsNeverAcknowledged() throws Exception {
        // XAER_NOTA is an answer, and no success
        RecoverableResource agent = agentOf(open("orders"));
        BranchId unheardOf = transactions.begin().id("orders");
        transactions.suspend();
        Listed listed = new Listed(unheardOf, database.nameOf(unheardOf), 0);

        assertThat(agent.commit(listed)).isNotEmpty();
        assertThat(agent.rollback(listed).isEmpty())
                .as("whether it can't vote any more")
                .isEqualTo(can(Trait.ENDS_ARE_REMEMBERED));
        assertThat(agent.ask(unheardOf, Witness.NONE)).isIn(Testimony.UNKNOWN, Testimony.ROLLED_BACK);
        assertThat(agent.prepared()).isEmpty();
    }

    @Test
    void anAgentWhoseConnectionDiedConnectsAnew() throws Exception {
        require(Trait.SERVER, "there is no server that could die by itself");
        RecoverableResource agent = agentOf(open("orders"));
        assertThat(agent.prepared()).isEmpty();

        database.crash();

        await().atMost(LONG)
                .ignoreExceptionsInstanceOf(ResourceUnreachableException.class)
                .until(() -> agent.prepared().isEmpty());
    }

    // ---- the server dies

    @Test
    void aPreparedBranchOutlivesTheServersCrash() throws Exception {
        require(Trait.PREPARED_OUTLIVES_CRASH, "what was prepared is lost with it");
        NemconDataSource orders = open("orders");
        Branch committed = ending(withdrawTen(orders));
        NemconDataSource stock = open("stock");
        Transaction second = transactions.begin();
        update(stock, "update account set balance = 0 where id = 2");
        Branch rolledBack = ending(second);
        assertThat(committed.prepare().vote()).isEqualTo(Vote.YES);
        assertThat(rolledBack.prepare().vote()).isEqualTo(Vote.YES);

        database.crash();

        assertThat(committed.commit()).isEqualTo(BranchEnd.COMMITTED);
        assertThat(rolledBack.rollback()).isEqualTo(BranchEnd.ROLLED_BACK);
        committed.release();
        rolledBack.release();
        assertThat(balance(1)).isEqualTo(90);
        assertThat(balance(2)).isEqualTo(100);
        letTheNextBorrowerFindItDead(orders);
        assertPoolIsSound(orders);
    }

    @Test
    void anUnpreparedBranchIsGoneWithTheServersCrash() throws Exception {
        require(Trait.SERVER, "there is no server that could die by itself");
        NemconDataSource orders = open("orders");
        Branch branch = ending(withdrawTen(orders));

        database.crash();

        assertThat(branch.prepare().vote()).isEqualTo(Vote.NO);
        branch.release();
        assertThat(balance(1)).isEqualTo(100);
        assertPoolIsSound(orders);
    }

    // ---- the process dies

    @Test
    void aProcessThatIsKilledLeavesWhatItPreparedAndNothingElse() throws Exception {
        // SIGKILL of another JVM, resolved in this one
        require(Trait.SERVER, "no second process gets at its files");
        DoomedProcess doomed = DoomedProcess.start(database);
        BranchId branch = doomed.prepared();
        assertThat(database.prepared()).containsExactly(database.nameOf(branch));

        doomed.kill();

        execute("update account set balance = balance + 1 where id = 2"); // what was not prepared holds no lock
        assertThat(balance(2)).isEqualTo(101);
        RecoverableResource agent = agentOf(open("orders"));
        await().atMost(LONG).untilAsserted(() -> assertThat(agent.prepared()).hasSize(1));
        Listed listed = agent.prepared().get(0);
        assertThat(listed.branch()).isEqualTo(branch);
        await().atMost(LONG)
                .untilAsserted(() -> assertThat(agent.commit(listed)).isEmpty());
        assertThat(balance(1)).isEqualTo(90);
        assertThat(database.prepared()).isEmpty();
        assertThat(agent.ask(branch, doomed.witness()))
                .isEqualTo(can(Trait.WITNESS) ? Testimony.COMMITTED : Testimony.UNKNOWN);
    }

    // ---- a DBA

    @Test
    void aBranchThatSomebodyRolledBackIsNeverToldAsCommitted() throws Exception {
        NemconDataSource orders = open("orders");
        Transaction transaction = withdrawTen(orders);
        Branch branch = ending(transaction);
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        database.rollbackPrepared(database.nameOf(transaction.id("orders")));

        BranchEnd end = branch.commit();
        branch.release();

        assertThat(end.ended()).isEqualTo(can(Trait.WITNESS) ? Ended.ROLLED_BACK : Ended.UNSETTLED);
        assertThat(end.why()).isNotEmpty();
        assertThat(balance(1)).isEqualTo(100);
        assertPoolIsSound(orders);
    }

    @Test
    void aBranchThatSomebodyCommittedIsNeverToldAsRolledBack() throws Exception {
        NemconDataSource orders = open("orders");
        Transaction transaction = withdrawTen(orders);
        Branch branch = ending(transaction);
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        database.commitPrepared(database.nameOf(transaction.id("orders")));

        BranchEnd end = branch.rollback();
        branch.release();

        assertThat(end.ended()).isEqualTo(can(Trait.WITNESS) ? Ended.COMMITTED : Ended.UNSETTLED);
        assertThat(end.why()).isNotEmpty();
        assertThat(balance(1)).isEqualTo(90);
        assertPoolIsSound(orders);
    }

    @Test
    void anAgentsCommandForABranchThatIsGoneIsNoSuccess() throws Exception {
        // listed a moment ago, then lost
        NemconDataSource orders = open("orders");
        RecoverableResource agent = agentOf(orders);
        Transaction transaction = withdrawTen(orders);
        Branch branch = ending(transaction);
        Witness witness = branch.prepare().witness();
        branch.release();
        Listed listed = agent.prepared().get(0);
        database.rollbackPrepared(listed.text());

        assertThat(agent.commit(listed)).isNotEmpty();

        assertThat(agent.prepared()).isEmpty();
        assertThat(agent.ask(transaction.id("orders"), witness))
                .isEqualTo(can(Trait.WITNESS) ? Testimony.ROLLED_BACK : Testimony.UNKNOWN);
        assertThat(balance(1)).isEqualTo(100);
        assertPoolIsSound(orders);
    }
}
