package io.nemcon.client.jta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.client.fake.FakeBranch;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.Witness;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A branch that can't record who decides must not wait for a database that takes no part in its transaction. */
class UnrelatedDecidersTest {

    private final Rig rig = Rig.deciding(Duration.ofMinutes(5));
    private final NemconTransactionManager manager = rig.manager;

    @AfterEach
    void close() {
        rig.close();
    }

    private static FakeBranch queue() {
        return new FakeBranch("queue").withoutRecordOfDecider();
    }

    private static FakeBranch database(String name) {
        return new FakeBranch(name).decides();
    }

    /** Commits a transaction with these branches, and returns the calls that the first one received. */
    private List<String> commit(FakeBranch... branches) throws Exception {
        manager.begin();
        for (FakeBranch branch : branches) {
            rig.enlist(branch, branch.resource().value());
        }
        manager.commit();
        return branches[0].heard();
    }

    /** Returns the databases that recovery would ask. */
    private List<String> deciders() throws Exception {
        manager.begin();
        Gtrid gtrid = rig.gtrid();
        manager.rollback();
        Answer answer = rig.group.query(new DeciderQuery.DecidersOf(gtrid)).get();
        return ((Answer.Deciders) answer)
                .resources().stream().map(ResourceName::value).toList();
    }

    @Test
    void aDatabaseThatIsInEveryTransactionWithSuchABranchKeepsDeciding() throws Exception {
        assertThat(commit(database("orders"), queue())).contains("decide");
        assertThat(commit(database("orders"), queue())).contains("decide");

        assertThat(rig.group.sent(DeciderCommand.DecidesNoMore.class)).isEmpty();
    }

    @Test
    void aDatabaseThatIsMissingFromOneIsWithdrawnAndDecidesNoMore() throws Exception {
        assertThat(commit(database("red"), database("central"), queue())).contains("decide");

        commit(database("blue"), database("central"), queue());

        await().until(this::deciders, List.of("central")::equals);
        assertThat(commit(database("red"), new FakeBranch("stock"))).contains("prepare");
        assertThat(commit(database("central"), database("green"), queue())).contains("decide");
        assertThat(deciders()).containsExactly("central");
    }

    @Test
    void aDatabaseThatCannotPrepareStillDecides() throws Exception {
        commit(database("legacy").onePhaseOnly(), queue());
        commit(database("orders"), queue());

        assertThat(commit(database("legacy").onePhaseOnly(), queue())).contains("decide");
        assertThat(rig.group.sent(DeciderCommand.DecidesIn.class))
                .filteredOn(sent -> !sent.resources().isEmpty())
                .hasSize(1);
    }

    @Test
    void suchABranchAloneIsNeverPreparedAndExcludesNoDatabase() throws Exception {
        commit(queue());

        assertThat(commit(database("orders"), new FakeBranch("stock"))).contains("decide");
    }

    @Test
    void aTransactionThatHasChosenTheDatabaseAlreadyIsStillDecidedThere() throws Exception {
        CountDownLatch excluded = new CountDownLatch(1);
        FakeBranch slow = new FakeBranch("stock").prepares(() -> {
            FakeBranch.await(excluded);
            return PrepareAnswer.yes(new Witness("w"));
        });
        CompletableFuture<List<String>> inFlight = CompletableFuture.supplyAsync(() -> {
            try {
                return commit(database("red"), slow);
            } catch (Exception failed) {
                throw new IllegalStateException(failed);
            }
        });
        await().until(() -> slow.heard().contains("prepare"));

        commit(database("blue"), queue());
        assertThat(deciders()).contains("red");
        excluded.countDown();

        assertThat(inFlight.get()).contains("decide");
        await().until(this::deciders, List.of("blue")::equals);
    }
}
