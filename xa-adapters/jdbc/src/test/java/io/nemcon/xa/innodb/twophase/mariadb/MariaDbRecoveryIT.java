package io.nemcon.xa.innodb.twophase.mariadb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.agent.WitnessedBranch;
import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Vote;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.innodb.connection.ConnectionOwners;
import io.nemcon.xa.innodb.connection.Owner;
import io.nemcon.xa.innodb.inspection.Departures;
import io.nemcon.xa.innodb.inspection.InnoDbInspection;
import io.nemcon.xa.innodb.tables.WitnessTable;
import io.nemcon.xa.innodb.xid.InnoDbXid;
import io.nemcon.xa.testkit.FakeTransactions;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.testkit.TestMariaDb;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The database as an agent sees it. */
class MariaDbRecoveryIT extends MariaDbTest {

    @Test
    void foreignBranchesAreListedWithoutBranchIdAndNeverFinished() throws Exception {
        Transaction transaction = withdrawTen(open("orders"));
        Branch branch = endWorkAndGetBranch(transaction);
        branch.prepare();
        BranchId id = transaction.id("orders");
        String otherFormat =
                InnoDbXid.literal(transactions.begin().id("orders")).replace("," + Gtrid.FORMAT_ID, ",131077");
        transactions.suspend();
        prepareByHand(otherFormat, "update account set balance = 0 where id = 2");
        prepareByHand("'plain'", "insert into account values (9, 9)");
        prepareByHand("X'00ff','b%;27',7", "insert into account values (10, 9)");

        List<Listed> listed = registrar.resource("orders").prepared();

        assertThat(listed)
                .extracting(Listed::branch)
                .filteredOn(Objects::nonNull)
                .containsExactly(id);
        assertThat(listed).extracting(Listed::text).contains(InnoDbXid.literal(id), otherFormat);
        assertThat(listed)
                .hasSize(4)
                .allSatisfy(one -> assertThat(one.preparedAgoMs()).isNotNegative());
        assertThat(listed).filteredOn(one -> one.branch() == null).allSatisfy(one -> {
            assertThat(registrar.resource("orders").commit(one)).contains("Nemcon does not commit or roll it back");
            assertThat(registrar.resource("orders").rollback(one)).contains("Nemcon does not commit or roll it back");
        });
        assertThat(prepared()).hasSize(4);
    }

    private void prepareByHand(String xid, String statement) throws Exception {
        TestMariaDb.execute(url, "xa start " + xid, statement, "xa end " + xid, "xa prepare " + xid);
    }

    @Test
    void branchOfAnotherResourceOnSameServerIsListedWithItsResourceHash() throws Exception {
        // the server lists the branches of all its databases to everybody
        Branch orders = endWorkAndGetBranch(withdrawTen(open("orders")));
        orders.prepare();
        TestMariaDb.recreateDatabase("elsewhere");
        TestMariaDb.execute(TestMariaDb.url("elsewhere", TestMariaDb.port()), "create table t (id int primary key)");
        var stock = open(builder("stock").url(TestMariaDb.url("elsewhere", TestMariaDb.port())));
        var second = transactions.begin();
        update(stock, "insert into t values (1)");
        Branch other = endWorkAndGetBranch(second);
        other.prepare();

        List<Listed> listed = registrar.resource("stock").prepared();

        assertThat(listed)
                .extracting(one -> one.branch().resourceHash())
                .containsExactlyInAnyOrder(new ResourceName("orders").hash(), new ResourceName("stock").hash());
        orders.rollback();
        orders.release();
        other.rollback();
        other.release();
    }

    @Test
    void agentKillsOwnersConnectionAndThenCommitsBranch() throws Exception {
        // while the owner's connection lives the server knows no such xid
        Branch committed = endWorkAndGetBranch(withdrawTen(open("orders")));
        Witness witness = committed.prepare().witness();
        RecoverableResource resource = registrar.resource("orders");
        Listed listed = resource.prepared().get(0);

        assertThat(resource.ask(listed.branch(), witness)).isEqualTo(Testimony.IN_PROGRESS);
        assertThat(resource.commit(listed)).isEmpty();
        assertThat(resource.commit(listed)).contains("no longer prepared");
        assertThat(resource.rollback(listed)).contains("no longer prepared");
        assertThat(resource.prepared()).isEmpty();
        assertThat(resource.ask(listed.branch(), witness)).isEqualTo(Testimony.COMMITTED);
        assertThat(balance(1)).isEqualTo("90");
        assertThat(committed.commit()).isEqualTo(BranchEnd.COMMITTED);
        committed.release();
    }

    @Test
    void lateAgentDoesNotKillConnectionReusedByAnotherTransaction() throws Exception {
        NemconDataSource orders = open(builder("orders").maximumPoolSize(1));
        Branch first = endWorkAndGetBranch(withdrawTen(orders));
        first.prepare();
        Listed listed = registrar.resource("orders").prepared().get(0);
        first.commit();
        first.release();
        Branch next = endWorkAndGetBranch(withdrawTen(orders));
        assertThat(connectionOf(next)).isEqualTo(connectionOf(first));

        assertThat(registrar.resource("orders").commit(listed)).contains("no longer prepared");

        assertThat(next.prepare().vote()).isEqualTo(Vote.YES);
        assertThat(next.commit()).isEqualTo(BranchEnd.COMMITTED);
        next.release();
        assertThat(balance(1)).isEqualTo("80");
    }

    @Test
    void agentLeavesBranchToLiveConnectedOwner() throws Exception {
        Branch branch = endWorkAndGetBranch(withdrawTen(open("orders")));
        branch.prepare();
        RecoverableResource resource = registrar.resource("orders");
        Listed listed = resource.prepared().get(0);

        assertThat(resource.commit(listed, true))
                .contains("more time to finish the branch" + " itself", connectionOf(branch));
        assertThat(resource.rollback(listed, true)).contains("more time to finish the branch itself");

        kill(connectionOf(branch));
        assertThat(resource.commit(listed, true)).isEmpty();
        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
        branch.release();
    }

    @Test
    void rollbackIsRecognizedByMissingCommitMarker() throws Exception {
        Branch branch = endWorkAndGetBranch(withdrawTen(open("orders")));
        Witness witness = branch.prepare().witness();
        RecoverableResource resource = registrar.resource("orders");
        Listed listed = resource.prepared().get(0);

        assertThat(resource.rollback(listed)).isEmpty();

        assertThat(resource.ask(listed.branch(), witness)).isEqualTo(Testimony.ROLLED_BACK);
        assertThat(branch.rollback()).isEqualTo(BranchEnd.ROLLED_BACK);
        branch.release();
    }

    @Test
    void connectionWithOwnersIdFromBeforeServerRestartIsNotKilled() throws Exception {
        // connections are counted anew when the server was restarted
        open("orders");
        try (InnoDbInspection inspection = InnoDbInspection.open(settings(), 5_000);
                Connection stranger = DriverManager.getConnection(url);
                Statement statement = stranger.createStatement()) {
            Departures departures = new Departures();
            long id = stranger.unwrap(org.mariadb.jdbc.Connection.class).getThreadId();
            long started = Long.parseLong(ask("select " + ConnectionOwners.SERVER_STARTED));

            assertThat(inspection.end(new Owner(id, started - 1), departures)).isTrue();
            assertThat(statement.execute("select 1")).isTrue();
            assertThat(inspection.end(new Owner(id, started), departures)).isFalse();
            while (!inspection.end(new Owner(id, started), departures)) {
                Thread.onSpinWait();
            }
        }
    }

    @Test
    void missingOrMalformedCommitMarkerGivesUnknownStatus() throws Exception {
        open("orders");
        RecoverableResource resource = registrar.resource("orders");
        BranchId any = transactions.begin().id("orders");
        transactions.suspend();

        assertThat(resource.ask(any, Witness.NONE)).isEqualTo(Testimony.UNKNOWN);
        assertThat(resource.ask(any, new Witness("5'; drop table account; --"))).isEqualTo(Testimony.UNKNOWN);
        assertThat(resource.ask(any, new Witness("99999999999999999999"))).isEqualTo(Testimony.UNKNOWN);
    }

    @Test
    void agentReconnectsAfterItsConnectionIsKilled() throws Exception {
        Branch branch = endWorkAndGetBranch(withdrawTen(open("orders")));
        PrepareAnswer answer = branch.prepare();
        RecoverableResource resource = registrar.resource("orders");
        Listed listed = resource.prepared().get(0);
        for (String id = agentsConnection(branch); id != null; id = agentsConnection(branch)) {
            kill(id);
        }

        assertThatThrownBy(resource::prepared)
                .isInstanceOf(ResourceUnreachableException.class)
                .hasMessageContaining("orders");

        assertThat(resource.prepared()).extracting(Listed::branch).containsExactly(listed.branch());
        assertThat(resource.ask(listed.branch(), answer.witness())).isEqualTo(Testimony.IN_PROGRESS);
        branch.rollback();
        branch.release();
    }

    private String agentsConnection(Branch branch) throws Exception {
        return ask("select id from information_schema.processlist where user = 'root' and id not in (connection_id(), "
                + connectionOf(branch) + ")");
    }

    // ---- removal of witnesses

    private void age(long minutes) throws Exception {
        TestMariaDb.execute(url, "update nemcon_witness set prepared_at = prepared_at - " + minutes + " * 60000000");
    }

    private BranchId commitOne(String resource) throws Exception {
        Transaction transaction = withdrawTen(registrar.resource(resource) == null ? open(resource) : source(resource));
        transactions.commit();
        return transaction.id(resource);
    }

    @Test
    void oldCommitMarkersAreListedByAgeForOwnResourceAndGroupOnly() throws Exception {
        BranchId first = commitOne("orders");
        BranchId second = commitOne("orders");
        commitOne("stock");
        age(11);
        commitOne("orders");
        RecoverableResource resource = registrar.resource("orders");
        GroupId group = first.gtrid().group();

        assertThat(resource.oldWitnesses(group, 1))
                .extracting(one -> one.branch())
                .containsExactly(first);
        assertThat(resource.oldWitnesses(group, 1))
                .extracting(one -> one.branch())
                .containsExactly(second);
        assertThat(resource.oldWitnesses(group, 1)).isEmpty();
        assertThat(resource.oldWitnesses(group, 10))
                .extracting(one -> one.branch())
                .containsExactly(first, second);
        assertThat(resource.oldWitnesses(new GroupId(group.bits() + 1), 10)).isEmpty();
    }

    @Test
    void purgedCommitMarkerGivesUnknownStatusInsteadOfRollback() throws Exception {
        Transaction transaction = withdrawTen(open("orders"));
        Branch branch = endWorkAndGetBranch(transaction);
        branch.prepare();
        branch.commit();
        branch.release();
        BranchId id = transaction.id("orders");
        age(11);
        Witness aged = new Witness(ask("select prepared_at from nemcon_witness"));
        RecoverableResource resource = registrar.resource("orders");
        GroupId group = id.gtrid().group();
        assertThat(resource.oldWitnesses(group, 10)).hasSize(1);
        assertThat(resource.ask(id, aged)).isEqualTo(Testimony.COMMITTED);

        resource.removeWitnesses(group, List.of(id));

        assertThat(resource.ask(id, aged)).isEqualTo(Testimony.UNKNOWN);
        assertThat(resource.oldWitnesses(group, 10)).isEmpty();
        Branch rolledBack = endWorkAndGetBranch(withdrawTen(source("orders")));
        Witness young = rolledBack.prepare().witness();
        Listed listed = resource.prepared().get(0);
        resource.rollback(listed);
        assertThat(resource.ask(listed.branch(), young)).isEqualTo(Testimony.ROLLED_BACK);
        rolledBack.release();
    }

    @Test
    void oldOnePhaseCommitMarkersArePurgedWithoutBeingListed() throws Exception {
        open(builder("orders").onePhaseWitness(true));
        Transaction transaction = withdrawTen(source("orders"));
        transactions.commitOnePhase();
        assertThat(witnesses()).isEqualTo("1");
        age(11);

        assertThat(registrar.resource("orders").oldWitnesses(transaction.gtrid.group(), 10))
                .isEmpty();

        assertThat(ask("select count(*) from nemcon_witness where one_phase")).isEqualTo("0");
    }

    @Test
    void cleanupReportsMoreWorkWhileOldOnePhaseCommitMarkersRemain() throws Exception {
        NemconDataSource orders = open("orders");
        for (int i = 0; i < 3; i++) {
            withdrawTen(orders);
            transactions.commitOnePhase();
        }
        age(11);
        var resource = registrar.resource("orders");

        assertThat(resource.oldWitnesses(FakeTransactions.GROUP, 2)).isEmpty();
        assertThat(resource.tidy()).isTrue();
        assertThat(resource.oldWitnesses(FakeTransactions.GROUP, 2)).isEmpty();
        assertThat(resource.tidy()).isFalse();
    }

    @Test
    void preparedBranchStoresDeciderTagInRowThatIsPurgedAutomatically() throws Exception {
        TestMariaDb.execute(url, "drop table if exists nemcon_witness", new WitnessTable(DATABASE).create());
        transactions.lastResourceCommitEnabled = true;
        NemconDataSource orders = open("orders");
        var resource = registrar.resource("orders");
        List<BranchId> branches = new ArrayList<>();
        for (DeciderTag decider :
                List.of(DeciderTag.of(new ResourceName("stock")), DeciderTag.GROUP, DeciderTag.UNKNOWN)) {
            var transaction = withdrawTen(orders);
            Branch branch = endWorkAndGetBranch(transaction);
            branch.prepare(decider);
            branches.add(transaction.id("orders"));

            assertThat(resource.prepared()).singleElement().satisfies(listed -> {
                assertThat(listed.decider()).isEqualTo(decider);
                assertThat(listed.onePhase()).isFalse();
            });

            branch.commit();
            branch.release();
        }
        age(11);

        assertThat(resource.oldWitnesses(FakeTransactions.GROUP, 10))
                .extracting(WitnessedBranch::branch)
                .containsExactlyElementsOf(branches);
        assertThat(ask("select count(*) from nemcon_witness where one_phase")).isEqualTo("0");
    }

    /** The URL names no database, and the session refuses deletions that do not use a key. */
    @ParameterizedTest
    @ValueSource(ints = {1, 5, 1_000})
    void commitMarkerPurgeDoesNotWaitForPreparedBranches(int markers) throws Exception {
        NemconDataSource orders = open(builder("orders")
                .url(TestMariaDb.url("", TestMariaDb.port()) + "&sessionVariables=sql_safe_updates=1")
                .witnessSchema(DATABASE));
        Transaction transaction = transactions.begin();
        query(orders, "select balance from " + DATABASE + ".account for update");
        Branch prepared = endWorkAndGetBranch(transaction);
        prepared.prepare();
        TestMariaDb.execute(
                url,
                "insert into nemcon_witness select concat(left(" + InnoDbXid.key(transaction.id("orders"))
                        + ", 36), unhex(lpad(hex(seq + 10), 8, '0'))), 1, 1, 1, false from seq_1_to_" + markers);
        RecoverableResource resource = registrar.resource("orders");
        GroupId group = transaction.gtrid.group();
        List<BranchId> old = resource.oldWitnesses(group, markers).stream()
                .map(WitnessedBranch::branch)
                .toList();
        assertThat(old).hasSize(markers);

        resource.removeWitnesses(group, old);

        assertThat(ask("select count(*) from nemcon_witness where connection_id = 1"))
                .isEqualTo("0");
        assertThat(prepared.commit()).isEqualTo(BranchEnd.COMMITTED);
        prepared.release();
    }
}
