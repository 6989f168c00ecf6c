package io.nemcon.xa.innodb.twophase.mysql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.client.internal.Overlap;
import io.nemcon.core.protocol.Vote;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.fixtures.proxy.FaultProxy.Fault;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.FakeRegistrar;
import io.nemcon.xa.testkit.FakeTransactions;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.testkit.TestMySql;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How a MySQL branch sends its vote: beside those of other servers, and in one message where that is allowed. */
class MySqlVoteIT {

    private static final String MULTI_QUERIES = "&allowMultiQueries=true";

    private final FakeTransactions transactions = new FakeTransactions();
    private final FakeRegistrar registrar = new FakeRegistrar();
    private final List<NemconDataSource> sources = new ArrayList<>();
    private FaultProxy proxy;

    @BeforeEach
    void createDatabase() throws Exception {
        TestMySql.resetDatabase("votes");
        TestMySql.execute("create table votes.item (id int auto_increment primary key)");
        proxy = FaultProxy.start(TestMySql.port());
    }

    @AfterEach
    void close() throws Exception {
        sources.forEach(NemconDataSource::close);
        proxy.close();
    }

    @Test
    void theApplicationCannotStackStatementsAfterAVoteOrAFailedOne() throws SQLException {
        NemconDataSource orders = open("orders", "");
        int session = PlainSql.number(orders, "select connection_id()");
        Branch committed = insert(orders).branch("orders");
        committed.prepare();
        commit(committed);
        assertNotStackable(orders);

        failVote(orders);

        assertNotStackable(orders);
        assertThat(PlainSql.number(orders, "select connection_id()")).isEqualTo(session);
    }

    private void assertNotStackable(NemconDataSource source) {
        assertThatThrownBy(() -> PlainSql.execute(source, "do 1; do 2")).isInstanceOf(SQLSyntaxErrorException.class);
        transactions.begin();
        assertThatThrownBy(() -> PlainSql.execute(source, "do 1; do 2")).isInstanceOf(SQLSyntaxErrorException.class);
        transactions.rollback();
    }

    @Test
    void aVoteInOneMessageIsNoIfItsMarkerIsRefused() throws SQLException {
        failVote(open("orders", MULTI_QUERIES));

        assertItemsAndMarkers(0);
    }

    /** Takes the key of the branch's marker, as an agent does that has found the branch rolled back. */
    private void failVote(NemconDataSource orders) throws SQLException {
        Transaction transaction = insert(orders);
        TestMySql.execute("insert into votes.nemcon_witness values ('" + transaction.id("orders") + "', 'R', 1)");
        assertThat(transaction.branch("orders").prepare().vote()).isEqualTo(Vote.NO);
        transaction.branch("orders").release();
    }

    @ParameterizedTest
    @EnumSource(names = {"CUT_BEFORE", "CUT_BEFORE_ANSWER"})
    void aVoteInOneMessageIsRolledBackIfItsConnectionBreaks(Fault fault) throws SQLException {
        Branch branch = insert(open("orders", MULTI_QUERIES)).branch("orders");
        proxy.strike("; XA PREPARE", fault);

        assertThat(branch.prepare().vote()).isEqualTo(Vote.NO);

        branch.release();
        assertItemsAndMarkers(0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aVoteInOneMessageLeavesItsMarkerEvenIfTheTableWasDropped(boolean dropped) throws Exception {
        Transaction transaction = insert(open("orders", MULTI_QUERIES));
        if (dropped) {
            TestMySql.execute("drop table votes.nemcon_witness");
        }

        PrepareAnswer answer = transaction.branch("orders").prepare();
        commit(transaction.branch("orders"));

        assertItemsAndMarkers(1);
        assertThat(registrar.resource("orders").ask(transaction.id("orders"), answer.witness()))
                .isEqualTo(Testimony.COMMITTED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", MULTI_QUERIES})
    void oneThreadPreparesABranchWhileThePrepareOfAnotherHangs(String options) throws Exception {
        Transaction transaction = insert(open("orders", ""), open("stock", options));
        Branch orders = transaction.branch("orders");
        Branch stock = transaction.branch("stock");
        assertThat(List.of(orders, stock)).allMatch(Branch::overlaps);
        proxy.strike("XA PREPARE", Fault.DELAY);

        CompletableFuture<List<PrepareAnswer>> answers =
                CompletableFuture.supplyAsync(() -> Overlap.all(List.of(orders::prepare, stock::prepare)));
        proxy.awaitStruck();
        await().until(() -> TestMySql.selectValue("xa recover") != null);
        proxy.deliverHeld();

        assertThat(answers.get()).extracting(PrepareAnswer::vote).containsOnly(Vote.YES);
        commit(orders);
        commit(stock);
        assertItemsAndMarkers(2);
    }

    /** It first checks that the server is the primary, so its commit would wait for another server that hangs. */
    @Test
    void aLatePhaseTwoDoesNotOverlap() throws SQLException {
        Branch branch = insert(open("orders", "")).branch("orders");
        branch.prepare();

        await().pollInSameThread().until(() -> !branch.overlaps());

        commit(branch);
    }

    @Test
    void callsOverlapOverTls() throws SQLException {
        NemconDataSource orders = open("orders", "&sslMode=REQUIRED");
        assertThat(PlainSql.texts(orders, "show status like 'Ssl_cipher'", 2).get(0))
                .isNotEmpty();
        Branch branch = insert(orders).branch("orders");
        branch.prepare();
        List<Object> ended = new ArrayList<>();

        Overlap.all(List.of(() -> ended.add(branch.commit()), () -> ended.add("next")));

        branch.release();
        assertThat(ended).containsExactly("next", BranchEnd.COMMITTED);
    }

    private NemconDataSource open(String name, String options) throws SQLException {
        NemconDataSource source = NemconDataSource.builder(transactions, registrar, name)
                .url(TestMySql.url("votes", proxy.port()) + options)
                .user(TestMySql.USER)
                .password(TestMySql.PASSWORD)
                .maximumPoolSize(1)
                .build();
        sources.add(source);
        return source;
    }

    private Transaction insert(NemconDataSource... into) throws SQLException {
        transactions.begin();
        for (NemconDataSource source : into) {
            PlainSql.execute(source, "insert into item values ()");
        }
        return transactions.suspend();
    }

    private static void commit(Branch prepared) {
        assertThat(prepared.commit()).isEqualTo(BranchEnd.COMMITTED);
        prepared.release();
    }

    private static void assertItemsAndMarkers(int count) throws SQLException {
        assertThat(TestMySql.selectValue("xa recover")).isNull();
        assertThat(TestMySql.selectValue("select count(*) from votes.item")).isEqualTo("" + count);
        assertThat(TestMySql.selectValue(
                        "select count(*) from votes.nemcon_witness where outcome = 'C' and branch like '%-%'"))
                .isEqualTo("" + count);
    }
}
