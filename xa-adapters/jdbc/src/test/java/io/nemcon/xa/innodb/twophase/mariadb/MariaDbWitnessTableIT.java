package io.nemcon.xa.innodb.twophase.mariadb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.agent.ResourceAddress;
import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Vote;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.xa.DatabaseResourceAdapter;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.innodb.tables.WitnessTable;
import io.nemcon.xa.testkit.FakeTransactions;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.testkit.TestMariaDb;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The witness table comes when it is needed, and is in nobody's way before. */
class MariaDbWitnessTableIT extends MariaDbTest {

    private static final String NAMED = "transactions";

    private String tables(String schema) throws SQLException {
        return ask(
                "select group_concat(table_name order by table_name) from information_schema.tables where table_schema"
                        + " = '"
                        + schema + "'");
    }

    private Branch prepared(NemconDataSource source) throws SQLException {
        Branch branch = endWorkAndGetBranch(withdrawTen(source));
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        return branch;
    }

    @Test
    void startupRecoveryScanAndReadsCreateNoCommitMarkerTable() throws Exception {
        NemconDataSource orders = open("orders");
        assertThat(registrar.resource("orders").prepared()).isEmpty();
        assertThat(registrar
                        .resource("orders")
                        .oldWitnesses(transactions.begin().gtrid.group(), 10))
                .isEmpty();
        query(orders, "select balance from account");
        transactions.commitOnePhase();

        assertThat(tables(DATABASE)).isEqualTo("account");
    }

    @Test
    void firstPrepareCreatesCommitMarkerTableWithoutImplicitCommit() throws SQLException {
        Branch branch = prepared(open(builder("orders").transactionIsolation("TRANSACTION_REPEATABLE_READ")));

        assertThat(balance(1)).as("nothing was committed by the way").isEqualTo("100");
        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
        branch.release();

        assertThat(tables(DATABASE)).isEqualTo("account,nemcon_witness");
        assertThat(witnesses()).isEqualTo("1");
        assertThat(balance(1)).isEqualTo("90");
    }

    @Test
    void firstOnePhaseCommitWithMarkerCreatesCommitMarkerTable() throws SQLException {
        NemconDataSource orders = open(builder("orders").onePhaseWitness(true));
        withdrawTen(orders);
        transactions.commitOnePhase();

        assertThat(witnesses()).isEqualTo("1");
        assertThat(balance(1)).isEqualTo("90");
    }

    @Test
    void droppedCommitMarkerTableIsRecreated() throws SQLException {
        NemconDataSource orders = open("orders");
        Branch first = prepared(orders);
        first.commit();
        first.release();
        TestMariaDb.execute(url, "drop table nemcon_witness");

        Branch second = prepared(orders);

        assertThat(second.commit()).isEqualTo(BranchEnd.COMMITTED);
        second.release();
        assertThat(witnesses()).isEqualTo("1");
        assertThat(balance(1)).isEqualTo("80");
    }

    @Test
    void agentAssignsNewDatabaseIdToRecreatedCommitMarkerTable() throws Exception {
        NemconDataSource orders = open("orders");
        withdrawTen(orders);
        transactions.commit();
        RecoverableResource agent = registrar.resource("orders");
        Long before = agent.place().number();
        TestMariaDb.execute(url, "drop table nemcon_witness");
        withdrawTen(orders);
        transactions.commit();

        agent.oldWitnesses(FakeTransactions.GROUP, 10);

        assertThat(agent.mayBeSetBack()).isTrue();
        assertThat(agent.place().number()).isNotNull().isNotEqualTo(before);
        assertThat(agent.mayBeSetBack()).isFalse();
    }

    @Test
    void statusOfBranchOlderThanCommitMarkerTableIsUnknown() throws Exception {
        NemconDataSource orders = open("orders");
        Transaction transaction = withdrawTen(orders);
        Branch branch = endWorkAndGetBranch(transaction);
        Witness witness = branch.prepare().witness();
        branch.commit();
        branch.release();
        TestMariaDb.execute(url, "drop table nemcon_witness");
        assertThat(registrar.resource("orders").ask(transaction.id("orders"), witness))
                .isEqualTo(Testimony.UNKNOWN);

        Branch next = prepared(orders);
        next.commit();
        next.release();

        assertThat(registrar.resource("orders").ask(transaction.id("orders"), witness))
                .as("it was committed, and its row went with the old table")
                .isEqualTo(Testimony.UNKNOWN);
    }

    @Test
    void commitMarkerTableCanBePlacedInAnotherSchema() throws Exception {
        TestMariaDb.recreateDatabase(NAMED);
        NemconDataSource orders = open(builder("orders").witnessSchema(NAMED));

        Branch branch = prepared(orders);
        assertThat(registrar
                        .resource("orders")
                        .commit(registrar.resource("orders").prepared().get(0)))
                .isEmpty();

        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
        branch.release();
        assertThat(tables(DATABASE)).isEqualTo("account");
        assertThat(tables(NAMED)).isEqualTo("nemcon_witness");
    }

    @Test
    void missingWitnessSchemaIsRefusedWithRemedy() {
        assertThatThrownBy(() -> builder("orders")
                        .property(WitnessTable.SCHEMA_PROPERTY, "nowhere")
                        .build())
                .isInstanceOf(SQLException.class)
                .hasMessageContainingAll("schema nowhere does not exist", "CREATE DATABASE");
    }

    @Test
    void userWithoutCreatePrivilegeCanRunAgentButNeedsExistingTableForBranches() throws Exception {
        TestMariaDb.execute(
                url,
                "create or replace user 'teller'@'127.0.0.1' identified by 'secret'",
                "grant select, insert, update, delete on bank.* to 'teller'@'127.0.0.1'");
        String tellers = "jdbc:mariadb://127.0.0.1:" + TestMariaDb.port() + "/bank?user=teller&password=secret";
        ResourceAddress address = new ResourceAddress(new ResourceName("orders"), tellers, null, null, Map.of());
        try (RecoverableResource agents = new DatabaseResourceAdapter().open(address)) {
            assertThat(agents.prepared()).isEmpty();
        }
        assertThatThrownBy(() -> builder("orders").url(tellers).build())
                .isInstanceOf(SQLException.class)
                .hasMessageContainingAll("may not create it", "CREATE TABLE IF NOT EXISTS `bank`.nemcon_witness");
        NemconDataSource orders = open(builder("orders").url(tellers).examine(false));
        transactions.begin();
        assertThatThrownBy(orders::getConnection).hasMessageContaining("may not create it");
        transactions.suspend();

        TestMariaDb.createCommitMarkerTable(DATABASE);

        Branch branch = prepared(orders);
        branch.rollback();
        branch.release();
    }

    @Test
    void prepareVotesNoWithRemedyIfDroppedTableCannotBeRecreated() throws SQLException {
        TestMariaDb.execute(
                url,
                new WitnessTable(DATABASE).create(),
                "create or replace user 'teller'@'127.0.0.1' identified by 'secret'",
                "grant select, insert, update, delete on bank.* to 'teller'@'127.0.0.1'");
        NemconDataSource orders = open(builder("orders")
                .url("jdbc:mariadb://127.0.0.1:" + TestMariaDb.port() + "/bank?user=teller&password=secret"));
        TestMariaDb.execute(url, "drop table nemcon_witness");
        Branch branch = endWorkAndGetBranch(withdrawTen(orders));

        PrepareAnswer answer = branch.prepare();

        assertThat(answer.vote()).isEqualTo(Vote.NO);
        assertThat(answer.why())
                .contains("CREATE command denied", "run CREATE TABLE IF NOT EXISTS `bank`.nemcon_witness");
        branch.release();
        assertThat(balance(1)).isEqualTo("100");
    }
}
