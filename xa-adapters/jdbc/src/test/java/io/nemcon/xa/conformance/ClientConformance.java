package io.nemcon.xa.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.BranchSettings;
import io.nemcon.client.jta.OutcomeUnknownException;
import io.nemcon.client.jta.TransactionControl;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Query;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.fixtures.proxy.FaultProxy.Fault;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The database in transactions of a real client, with its agent: timeouts, and what comes to an incident. */
public abstract class ClientConformance extends Conformance {

    private static final Duration LONG = Duration.ofSeconds(60);

    private Nemcon nemcon;
    private UserTransaction transaction;

    protected ClientConformance(ConformanceDatabase database) {
        super(database);
    }

    @BeforeEach
    void openClient(@TempDir Path folder) {
        nemcon = Nemcon.open(NemconConfig.embedded(folder).decidedBy(DecidedBy.GROUP)); // so all prepare
        transaction = nemcon.userTransaction();
    }

    @AfterEach
    void closeClient() {
        nemcon.close();
    }

    private NemconDataSourceBuilder ofClient(String name, String url) {
        return database.connectTo(NemconDataSource.builder(nemcon, name), url)
                .examine(false)
                .maximumPoolSize(2);
    }

    private List<Answer.IncidentInfo> incidents() throws Exception {
        Answer answer = nemcon.agentPort().query(Query.Incidents.open()).get(60, TimeUnit.SECONDS);
        return ((Answer.Incidents) answer).incidents();
    }

    // ---- in the course of things

    @Test
    void twoDataSourcesCommitOrRollBackAsOne() throws Exception {
        NemconDataSource orders = open(ofClient("orders", database.url()));
        NemconDataSource stock = open(ofClient("stock", database.url()));
        for (boolean commit : new boolean[] {true, false}) {
            transaction.begin();
            update(orders, WITHDRAW_TEN);
            update(stock, "update account set balance = balance + 10 where id = 2");
            if (commit) {
                transaction.commit();
            } else {
                transaction.rollback();
            }
        }

        assertThat(balance(1)).isEqualTo(90);
        assertThat(balance(2)).isEqualTo(110);
        assertThat(database.prepared()).isEmpty();
        assertThat(active(orders) + active(stock)).isZero();
    }

    @Test
    void itAndADatabaseOfAnotherKindCommitOrNeitherDoes() throws Exception {
        NemconDataSource orders = open(ofClient("orders", database.url()));
        NemconDataSource audit = open(NemconDataSource.builder(nemcon, "audit").url("jdbc:h2:mem:audit"));
        execute(audit, "create table entry (text varchar primary key)");

        beginWith(orders, audit, "first");
        transaction.commit();

        beginWith(orders, audit, "second");
        transaction.rollback();

        beginWith(orders, audit, "third");
        assertThatThrownBy(() -> update(orders, "insert into account values (1, 0)"))
                .isInstanceOf(SQLException.class);
        if (can(Trait.FAILED_STATEMENT_ENDS_WORK)) {
            assertThatThrownBy(transaction::commit)
                    .isInstanceOf(RollbackException.class)
                    .hasMessageContaining("account_pkey");
        } else {
            transaction.rollback();
        }

        transaction.begin();
        update(orders, "update account set balance = balance - 1 where id = 2");
        transaction.commit();

        assertThat(balance(1)).isEqualTo(90);
        assertThat(balance(2)).isEqualTo(99);
        assertThat(query(audit, "select string_agg(text, ',') from entry")).isEqualTo("first");
        assertThat(database.prepared()).isEmpty();
    }

    private TransactionControl beginWithSettings(int isolation, boolean readOnly) throws Exception {
        transaction.begin();
        TransactionControl control =
                TransactionControl.of(nemcon.transactionManager().getTransaction());
        control.configure(new BranchSettings(isolation, readOnly));
        return control;
    }

    private static int isolationOf(NemconDataSource source) throws SQLException {
        try (Connection connection = source.getConnection()) {
            return connection.getTransactionIsolation();
        }
    }

    @Test
    void theSettingsOfATransactionGiveItAnIsolationLevelThatTheNextOneLacks() throws Exception {
        require(Trait.ISOLATION_OF_DATA_SOURCE, "its driver sets the level of each branch");
        NemconDataSource orders = open(ofClient("orders", database.url()).maximumPoolSize(1));
        int usual = isolationOf(orders);
        int other = usual == Connection.TRANSACTION_REPEATABLE_READ
                ? Connection.TRANSACTION_READ_COMMITTED
                : Connection.TRANSACTION_REPEATABLE_READ;

        beginWithSettings(other, false);
        update(orders, WITHDRAW_TEN);
        assertThat(isolationOf(orders)).isEqualTo(other);
        transaction.commit();

        transaction.begin();
        assertThat(isolationOf(orders)).isEqualTo(usual);
        transaction.rollback();
        assertThat(balance(1)).isEqualTo(90);
    }

    @Test
    void theSettingsOfAReadOnlyTransactionLetItCommitAndTheNextOneWrite() throws Exception {
        NemconDataSource orders = open(ofClient("orders", database.url()).maximumPoolSize(1));
        NemconDataSource stock = open(ofClient("stock", database.url()).maximumPoolSize(1));
        for (List<NemconDataSource> sources : List.of(List.of(orders), List.of(orders, stock))) {
            beginWithSettings(BranchSettings.DEFAULT_ISOLATION, true);
            for (NemconDataSource source : sources) {
                // the literal keeps the text from showing that the query only reads
                assertThat(query(source, "select count(*) from account where 'for' = 'for'"))
                        .isEqualTo("2");
            }
            transaction.commit();
        }

        transaction.begin();
        update(orders, WITHDRAW_TEN);
        transaction.commit();

        assertThat(balance(1)).isEqualTo(90);
    }

    @Test
    void theSettingsOfAReadOnlyTransactionRefuseAWriteExactlyWhereAPlainConnectionDoes() throws Exception {
        require(Trait.ISOLATION_OF_DATA_SOURCE, "its driver sets the level and the access mode of each branch");
        NemconDataSource orders = open(ofClient("orders", database.url()).maximumPoolSize(1));
        NemconDataSource stock = open(ofClient("stock", database.url()).maximumPoolSize(1));
        String deposit = "update account set balance = balance + 10 where id = 2";
        boolean refused;
        try (Connection plain = orders.getConnection();
                Statement statement = plain.createStatement()) {
            plain.setReadOnly(true);
            plain.setAutoCommit(false);
            refused = catchThrowable(() -> statement.executeUpdate(WITHDRAW_TEN)) != null;
            plain.rollback();
        }

        beginWithSettings(BranchSettings.DEFAULT_ISOLATION, true);
        assertThat(catchThrowable(() -> update(orders, WITHDRAW_TEN)) != null).isEqualTo(refused);
        assertThat(catchThrowable(() -> update(stock, deposit)) != null).isEqualTo(refused);
        if (refused && can(Trait.FAILED_STATEMENT_ENDS_WORK)) {
            transaction.rollback();
        } else {
            transaction.commit();
        }

        assertThat(List.of(balance(1), balance(2))).isEqualTo(refused ? List.of(100L, 100L) : List.of(90L, 110L));
        transaction.begin();
        update(orders, WITHDRAW_TEN);
        update(stock, deposit);
        transaction.commit();
        assertThat(balance(1)).isEqualTo(refused ? 90 : 80);
    }

    @Test
    void theSettingsOfATransactionDecideWhetherItSeesLaterCommits() throws Exception {
        require(Trait.ISOLATION_OF_DATA_SOURCE, "its driver sets the level of each branch");
        require(Trait.READS_DO_NOT_WAIT, "a reader's locks would keep the other writer waiting");
        NemconDataSource orders = open(ofClient("orders", database.url()).maximumPoolSize(1));
        boolean usually = seesLaterCommits(orders, BranchSettings.DEFAULT_ISOLATION);

        int other = usually ? Connection.TRANSACTION_REPEATABLE_READ : Connection.TRANSACTION_READ_COMMITTED;
        assertThat(seesLaterCommits(orders, other)).isEqualTo(!usually);
        assertThat(seesLaterCommits(orders, BranchSettings.DEFAULT_ISOLATION)).isEqualTo(usually);
    }

    private boolean seesLaterCommits(NemconDataSource source, int isolation) throws Exception {
        beginWithSettings(isolation, false);
        String before = query(source, "select balance from account where id = 2");
        execute("update account set balance = balance + 1 where id = 2");
        String after = query(source, "select balance from account where id = 2");
        update(source, WITHDRAW_TEN);
        transaction.commit();
        return !before.equals(after);
    }

    @Test
    void aSavepointOfTheTransactionCoversBranchesThatBeginLaterAndRemovesTheMarkOfAFailedPart() throws Exception {
        require(Trait.SAVEPOINTS, "its driver refuses them there");
        NemconDataSource orders = open(ofClient("orders", database.url()));
        NemconDataSource stock = open(ofClient("stock", database.url()));
        TransactionControl control = beginWithSettings(BranchSettings.DEFAULT_ISOLATION, false);
        update(orders, WITHDRAW_TEN);

        TransactionControl.Point point = control.setSavepoint();
        update(orders, WITHDRAW_TEN);
        update(stock, "update account set balance = 0 where id = 2");
        assertThatThrownBy(() -> update(orders, "insert into account values (1, 0)"))
                .isInstanceOf(SQLException.class);
        control.setRollbackOnlyUntilSavepoint();
        control.rollbackTo(point);
        control.release(point);
        update(stock, "update account set balance = balance + 10 where id = 2");
        transaction.commit();

        assertThat(balance(1)).isEqualTo(90);
        assertThat(balance(2)).isEqualTo(110);
    }

    @Test
    void theLoserOfADeadlockAfterASavepointCanGoOnOrIsToldToRetry() throws Exception {
        require(Trait.SAVEPOINTS, "its driver refuses them there");
        require(Trait.DEADLOCK_ENDS_WORK, "the winner waits until the loser's transaction is ended");
        NemconDataSource orders = open(ofClient("orders", database.url()));
        CyclicBarrier bothHoldARow = new CyclicBarrier(2);
        FutureTask<String> other = new FutureTask<>(() -> updateAfterASavepoint(orders, 2, bothHoldARow, 1));
        new Thread(other).start();

        List<String> results = List.of(updateAfterASavepoint(orders, 1, bothHoldARow, 2), other.get());

        assertThat(results).contains("won").containsAnyOf("went on", "retry 40");
    }

    private String updateAfterASavepoint(NemconDataSource orders, int first, CyclicBarrier between, int second)
            throws Exception {
        TransactionControl control = beginWithSettings(BranchSettings.DEFAULT_ISOLATION, false);
        TransactionControl.Point point = control.setSavepoint();
        update(orders, "update account set balance = 0 where id = " + first);
        between.await(1, TimeUnit.MINUTES);
        try {
            update(orders, "update account set balance = 0 where id = " + second);
            return "won";
        } catch (SQLException deadlock) {
            try {
                control.rollbackTo(point);
                return "went on";
            } catch (SQLException failed) {
                return "retry " + failed.getSQLState().substring(0, 2);
            }
        } finally {
            transaction.rollback();
        }
    }

    @Test
    void aSavepointOfTheTransactionLeavesTheApplicationsOwnMarkWhichStillAllowsStatements() throws Exception {
        require(Trait.SAVEPOINTS, "its driver refuses them there");
        NemconDataSource orders = open(ofClient("orders", database.url()));
        TransactionControl control = beginWithSettings(BranchSettings.DEFAULT_ISOLATION, false);
        TransactionControl.Point point = control.setSavepoint();

        transaction.setRollbackOnly();
        control.rollbackTo(point);
        update(orders, WITHDRAW_TEN);

        assertThat(query(orders, "select balance from account where id = 1")).isEqualTo("90");
        assertThatThrownBy(transaction::commit).isInstanceOf(RollbackException.class);
        assertThat(balance(1)).isEqualTo(100);
    }

    private void beginWith(NemconDataSource orders, NemconDataSource audit, String entry) throws Exception {
        transaction.begin();
        update(orders, WITHDRAW_TEN);
        update(audit, "insert into entry values ('" + entry + "')");
    }

    // ---- time

    @Test
    void aTransactionWhoseTimeIsOverStopsTheStatementAndTellsTheApplicationWhy() throws Exception {
        // no driver bounds a branch, so the transaction does
        String endless = endlessQuery();
        NemconDataSource orders = open(ofClient("orders", database.url()));
        transaction.setTransactionTimeout(2);
        transaction.begin();
        try (Connection connection = orders.getConnection();
                Statement statement = connection.createStatement()) {
            statement.executeUpdate(WITHDRAW_TEN);
            assertThatThrownBy(() -> statement.executeQuery(endless).next()).isInstanceOf(SQLException.class);

            await().atMost(LONG).until(() -> transaction.getStatus() != Status.STATUS_ACTIVE);
            assertThatThrownBy(() -> statement.executeUpdate(WITHDRAW_TEN))
                    .isInstanceOf(SQLException.class)
                    .hasMessageContaining("timed out");
            assertThatThrownBy(orders::getConnection)
                    .isInstanceOf(SQLException.class)
                    .hasMessageContaining("timed out");
        }
        assertThatThrownBy(transaction::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("timed out");

        assertThat(balance(1)).isEqualTo(100);
        assertThat(active(orders)).isZero();
        transaction.setTransactionTimeout(0);
        transaction.begin();
        update(orders, WITHDRAW_TEN);
        transaction.commit();
        assertThat(balance(1)).isEqualTo(90);
    }

    @Test
    void aTransactionThatIsForgottenGivesItsLocksBackWhenItsTimeIsOver() throws Exception {
        NemconDataSource orders = open(ofClient("orders", database.url()));
        transaction.begin();
        update(orders, WITHDRAW_TEN); // so it is connected
        transaction.rollback();
        transaction.setTransactionTimeout(1);
        transaction.begin();
        update(orders, WITHDRAW_TEN); // and nobody ever ends it

        await().atMost(LONG).until(() -> active(orders) == 0);

        execute("update account set balance = balance + 1 where id = 1");
        assertThat(balance(1)).isEqualTo(101);
        transaction.rollback();
    }

    // ---- what a person must look at

    @Test
    void aBranchLostAfterTheDecisionIsNeverSilentlyDone() throws Exception {
        // COMMIT is on its way, and somebody rolls the branch back
        require(Trait.WITNESS, "the owner's COMMIT of what another rolled back is answered as if all were well");
        require(Trait.ENDS_ONCE, "it keeps half of the work, and tells nobody");
        execute("create table tick (id int primary key, beat int)");
        execute("insert into tick values (1, 0)");
        execute("insert into tick values (2, 0)");
        FaultProxy proxy = proxy();
        NemconDataSource orders = open(ofClient("orders", database.url(proxy.port())));
        NemconDataSource stock = open(ofClient("stock", database.url()));
        NemconDataSource audit = open(ofClient("audit", database.url()));
        transaction.begin();
        update(stock, "update account set balance = balance + 10 where id = 2"); // committed first, or beside
        update(orders, WITHDRAW_TEN);
        StruckCommand moment = StruckCommand.COMMIT_PREPARED;
        proxy.strike(database.wireText(moment), database.messagesFromTextToDeed(moment), Fault.HOLD);
        CompletableFuture<Void> commit = commitInAnotherThread();
        proxy.awaitStruck();
        await().atMost(LONG).until(() -> database.prepared().size() == 1);
        database.rollbackPrepared(database.prepared().get(0));

        proxy.deliverHeld();
        proxy.cutAll();

        if (can(Trait.COMMITS_LATE)) {
            commit.get(60, TimeUnit.SECONDS);
        } else {
            assertThatThrownBy(() -> commit.get(60, TimeUnit.SECONDS))
                    .isInstanceOf(ExecutionException.class)
                    .cause()
                    .isInstanceOfAny(HeuristicMixedException.class, OutcomeUnknownException.class);
        }
        assertThat(balance(1)).isEqualTo(100);
        assertThat(balance(2)).isEqualTo(110);
        await().atMost(LONG).untilAsserted(() -> {
            letTheLedgersTimePass(stock, audit);
            assertThat(incidents()).hasSize(1);
        });
        assertThat(incidents().get(0).resource()).isEqualTo(orders.name());
    }

    /** It passes with its entries. */
    private void letTheLedgersTimePass(NemconDataSource one, NemconDataSource other) throws Exception {
        transaction.begin();
        update(one, "update tick set beat = beat + 1 where id = 1");
        update(other, "update tick set beat = beat + 1 where id = 2");
        transaction.commit();
    }

    private CompletableFuture<Void> commitInAnotherThread() throws Exception {
        var suspended = nemcon.transactionManager().suspend();
        CompletableFuture<Void> end = new CompletableFuture<>();
        new Thread(() -> {
                    try {
                        nemcon.transactionManager().resume(suspended);
                        nemcon.transactionManager().commit();
                        end.complete(null);
                    } catch (Exception told) {
                        end.completeExceptionally(told);
                    }
                })
                .start();
        return end;
    }

    @Test
    void aDatabaseThatIsAwayAfterTheVoteIsFinishedByItsAgentWhenItIsBack() throws Exception {
        FaultProxy proxy = proxy();
        NemconDataSource orders =
                open(ofClient("orders", database.url(proxy.port())).verifyTimeout(database.shortly()));
        NemconDataSource stock = open(ofClient("stock", database.url()));
        transaction.begin();
        update(orders, WITHDRAW_TEN);
        update(stock, "update account set balance = balance + 10 where id = 2");
        StruckCommand moment = StruckCommand.COMMIT_PREPARED;
        proxy.strikeAndCutOff(database.wireText(moment), database.messagesFromTextToDeed(moment), Fault.CUT_BEFORE);
        CompletableFuture<Void> commit = commitInAnotherThread();
        proxy.awaitStruck();
        proxy.cutAll();
        await().atMost(LONG).until(() -> balance(2) == 110);
        assertThat(database.prepared()).as("held").hasSize(1);

        proxy.unreachable(false);

        await().atMost(LONG).until(() -> database.prepared().isEmpty());
        assertThat(balance(1)).isEqualTo(90);
        await().atMost(LONG).until(commit::isDone);
        assertThat(incidents()).isEmpty();
    }
}
