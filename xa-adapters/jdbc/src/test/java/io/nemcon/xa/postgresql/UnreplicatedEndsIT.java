package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.testkit.PostgresPair;
import io.nemcon.xa.testkit.TestBank;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The end of a branch is visible on the server, but its synchronous standby is away. Nobody reports it finished. */
class UnreplicatedEndsIT extends TestBank {

    private static final Duration SHORT = Duration.ofSeconds(1);
    private static final Duration LONG = Duration.ofSeconds(60);

    @TempDir
    static Path folder;

    private static PostgresPair servers;

    private BranchId id;
    private Witness witness;

    @BeforeAll
    static void startServer() throws Exception {
        servers = PostgresPair.startPrimary(folder);
        servers.onPrimary(ACCOUNTS.toArray(String[]::new));
        new UndoInstallation(servers.primaryUrl()).install("account");
    }

    @AfterAll
    static void stopServer() throws Exception {
        servers.close();
    }

    @BeforeEach
    void fillAccount() throws SQLException {
        servers.onPrimary("update account set balance = 100");
    }

    @AfterEach
    void close() throws Exception {
        servers.waitForNobody();
        closeSources();
    }

    @Override
    protected NemconDataSourceBuilder builder(String name) {
        return NemconDataSource.builder(transactions, registrar, name)
                .url(servers.primaryUrl())
                .examine(false)
                .maximumPoolSize(1)
                .verifyTimeout(SHORT);
    }

    private Branch prepared(Mode mode) throws SQLException {
        Transaction transaction = withdrawTen(open(builder("orders").mode(mode)));
        id = transaction.id("orders");
        Branch branch = ending(transaction);
        witness = branch.prepare().witness();
        return branch;
    }

    private RecoverableResource agent() {
        return registrar.resource("orders");
    }

    private static String balance() throws SQLException {
        return servers.askPrimary("select balance from account where id = 1");
    }

    /** Cancels the wait for the standby of a command with this text, as a DBA does. */
    private static CompletableFuture<Void> cancelWaitOf(String text) {
        return CompletableFuture.runAsync(() -> await().atMost(LONG)
                .until(() -> servers.askPrimary("select pg_cancel_backend(pid) from pg_stat_activity where wait_event ="
                                + " 'SyncRep' and query like '%" + text + "%'")
                        != null));
    }

    @Test
    void aCommitOfAPreparedBranchIsFinishedOnlyWhenTheStandbyHasIt() throws Exception {
        Branch branch = prepared(Mode.TWO_PHASE);
        servers.waitForStandby();
        CompletableFuture<Void> cancelled = cancelWaitOf("COMMIT PREPARED");

        assertThat(branch.commit().ended()).isEqualTo(Ended.UNSETTLED);

        cancelled.get();
        assertThat(balance()).isEqualTo("90");
        servers.waitForNobody();
        await().atMost(LONG).until(branch::commit, BranchEnd.COMMITTED::equals);
        branch.release();
    }

    @Test
    void anAgentBelievesNeitherItsOwnCommitNorTheWitnessBeforeTheStandbyHasIt() throws Exception {
        prepared(Mode.TWO_PHASE).release();
        Listed listed = agent().prepared().get(0);
        servers.waitForStandby();
        CompletableFuture<Void> cancelled = cancelWaitOf("COMMIT PREPARED");

        assertThatThrownBy(() -> agent().commit(listed)).isInstanceOf(ResourceUnreachableException.class);
        cancelled.get();
        assertThat(balance()).isEqualTo("90");
        assertThatThrownBy(() -> agent().ask(id, witness)).isInstanceOf(ResourceUnreachableException.class);

        servers.waitForNobody();
        assertThat(agent().ask(id, witness)).isEqualTo(Testimony.COMMITTED);
    }

    @Test
    void aOnePhaseCommitInUndoModeThatIsVisibleButNotReplicatedHasAnUnknownOutcome() throws Exception {
        withdrawTen(open(builder("orders").mode(Mode.UNDO).answerTimeout(Duration.ofSeconds(3))));
        servers.waitForStandby();

        assertThat(transactions.commitOnePhase().ended()).isEqualTo(Ended.UNSETTLED);

        assertThat(balance()).isEqualTo("90"); // terminating the backend has only ended its wait
    }

    @Test
    void anUndoIsFinishedOnlyWhenTheStandbyHasIt() throws Exception {
        Branch branch = prepared(Mode.UNDO);
        String ids = "'\\x" + id.toString().replace("-", "', '\\x") + "'";
        servers.waitForStandby();
        servers.onPrimary( // leaves what an undo leaves whose backend was terminated in its wait
                "set synchronous_commit = local",
                "select nemcon.start_undo(" + ids + ")",
                "select nemcon.undo(" + ids + ")");
        assertThat(balance()).isEqualTo("100");

        assertThatThrownBy(() -> agent().ask(id, witness)).isInstanceOf(ResourceUnreachableException.class);
        assertThat(branch.rollback().ended()).isEqualTo(Ended.UNSETTLED);

        servers.waitForNobody();
        assertThat(agent().ask(id, witness)).isEqualTo(Testimony.ROLLED_BACK);
        await().atMost(LONG).until(branch::rollback, BranchEnd.ROLLED_BACK::equals);
        branch.release();
    }
}
