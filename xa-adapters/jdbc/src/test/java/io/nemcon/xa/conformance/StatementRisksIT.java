package io.nemcon.xa.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nemcon.client.lock.DistributedLock;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.TestMySql;
import jakarta.transaction.RollbackException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Statements whose work a rollback does not undo in MySQL and MariaDB. */
@ParameterizedClass
@EnumSource(value = DatabaseAndMode.class, mode = EnumSource.Mode.MATCH_ALL, names = "(MYSQL|MARIADB)_.*")
class StatementRisksIT extends StatementRisksFixture {

    private static final String DYNAMIC_WRITE =
            "create procedure logs(id int) begin set @sql = concat('insert into history values (', id, ')');"
                    + " prepare s from @sql; execute s; end";

    @Test
    void aWriteToATableWithoutTransactionsIsRefusedUntilItIsConverted() throws Exception {
        start(RiskPolicy.REFUSE);
        transactions.begin();
        execute("delete from item");
        transactions.commit();
        execute("create table history (id int primary key) engine=MyISAM");

        transactions.begin();
        execute(WRITE);
        assertThatThrownBy(() -> execute(WRITE_HISTORY))
                .hasMessageContainingAll("history", combination.mode() == Mode.UNDO ? "refused" : "MyISAM");
        assertThat(rows("history")).isZero();
        if (combination.mode() == Mode.UNDO) {
            return; // The undo log refuses a new table too, as soon as it has noticed it.
        }
        assertThatThrownBy(transactions::commit).isInstanceOf(RollbackException.class);
        assertThat(rows("item")).isZero();
        assertThat(risks()).containsExactly(RiskKind.NON_TRANSACTIONAL_TABLE.id() + ":shop:history");

        execute("alter table history engine=InnoDB");
        transactions.begin();
        execute(WRITE_HISTORY);
        transactions.commit();
        assertThat(risks()).isEmpty();
    }

    @Test
    void suchAWriteIsReportedOnceByDefault() throws Exception {
        assumeNoUndo();
        administer("create table history (id int primary key) engine=MEMORY");
        start(RiskPolicy.WARN);
        transactions.begin();
        execute("update item i, history h set h.id = i.id");
        assertThat(risks()).hasSize(1);
        execute(WRITE_HISTORY);
        transactions.rollback();

        assertThat(risks()).containsExactly("non-transactional-table:shop:history");
        assertThat(rows("history")).isOne();
    }

    @Test
    void readsOfSuchATableAndWritesOutsideTransactionsAreNoRisk() throws Exception {
        assumeNoUndo();
        administer("create table history (id int primary key) engine=MyISAM");
        start(RiskPolicy.REFUSE);
        execute(WRITE_HISTORY);
        transactions.begin();
        execute("insert into item select id from history");
        execute("update item i join history h on h.id = i.id set i.id = h.id + 1");
        execute("delete i from item i join history h on h.id = i.id");
        transactions.rollback();

        assertThat(risks()).isEmpty();
    }

    @Test
    void aTemporaryTableIsNoRisk() throws Exception {
        assumeLocalMode();
        administer("create table history (id int primary key) engine=MyISAM");
        start(RiskPolicy.REFUSE);
        transactions.begin();
        execute("create temporary table scratch (id int) engine=MEMORY");
        execute("insert into scratch values (1)");
        execute(WRITE);
        transactions.rollback();

        assertThat(risks()).isEmpty();
    }

    @Test
    void aWriteThroughAViewIsReportedWithItsTable() throws Exception {
        assumeNoUndo();
        administer("create table history (id int primary key) engine=MyISAM");
        administer("create view recent as select * from history");
        start(RiskPolicy.WARN);
        transactions.begin();
        execute("insert into recent values (1)");
        transactions.rollback();

        assertThat(risks()).containsExactly("non-transactional-table:shop:history");
    }

    @Test
    void aWriteThroughDynamicSqlIsReportedAtTheRollback() throws Exception {
        assumeNoUndo();
        administer("create table history (id int primary key) engine=MyISAM");
        start(RiskPolicy.WARN);
        execute(DYNAMIC_WRITE);
        transactions.begin();
        execute("call logs(1)");
        transactions.rollback();

        assertThat(notChecked()).contains("non-transactional-table:shop");
    }

    @Test
    void writesThroughTriggersRoutinesAndViewsAreRefusedBeforeTheyRun() throws Exception {
        assumeNoUndo();
        administer("create table history (id int primary key) engine=MyISAM");
        administer("create table stock (id int primary key)");
        administer("create view recent as select h.id from history h where h.id not in (select id from stock)");
        administer("create view stocked as select id from stock where id not in (select id from history)");
        administer("create trigger logs after insert on item for each row insert into recent values (new.id)");
        administer("create trigger moves after delete on stock for each row begin do 1; " + WRITE + "; end");
        start(RiskPolicy.REFUSE);
        execute("create procedure clears() begin select count(*) into @a from history; delete from stock; end");
        execute("create procedure fills() begin select 'delete from history' into @a; insert into stock"
                + " select id from history; end");
        transactions.begin();
        execute("insert into stocked values (1)");
        execute("update item set id = 2");
        execute("delete from item");
        execute("call fills()");
        transactions.commit();
        assertThat(nemcon.risks().list()).noneMatch(risk -> risk.kind() == RiskKind.NON_TRANSACTIONAL_TABLE);

        for (String sql : List.of(WRITE, "insert into `recent` values (2)", "delete from stocked", "call clears()")) {
            transactions.begin();
            assertThatThrownBy(() -> execute(sql), sql).hasCauseInstanceOf(RiskRefusedException.class);
            assertThatThrownBy(transactions::commit).isInstanceOf(RollbackException.class);
        }
        assertThat(rows("history")).isZero();
        assertThat(risks()).containsExactly("non-transactional-table:shop:history");
    }

    @Test
    void writesThroughFunctionsJoinsAndConstantDynamicSqlAreRefusedBeforeTheyRun() throws Exception {
        assumeNoUndo();
        administer("create table history (id int primary key, note int) engine=MyISAM");
        administer("insert into history values (1, 0)");
        administer(WRITE);
        administer("create view noted as select i.id, h.note as remark from item i join history h on h.id >= 0");
        administer("create view remarks as select remark as text from noted");
        start(RiskPolicy.REFUSE);
        execute("create procedure logs() begin prepare s from 'update history set note = 1'; execute s; end");
        administerServer("set global log_bin_trust_function_creators = 1");
        execute("create function counted() returns int deterministic begin update history set note = 1; return 7; end");
        transactions.begin();
        execute("update noted set id = 2 where remark = 0");
        execute("select 'counted()', count(*) from noted");
        transactions.commit();
        assertThat(nemcon.risks().list()).noneMatch(risk -> risk.kind() == RiskKind.NON_TRANSACTIONAL_TABLE);

        assertEachIsRefused(
                "insert into item values (counted())",
                "select counted()",
                "update noted set remark = 1",
                "update remarks set text = 1",
                "insert into noted (remark) values (1)",
                "call logs()");
        assertThat(rows("history where note = 0")).isOne();
        assertThat(risks()).containsExactly("non-transactional-table:shop:history");
    }

    @Test
    void aWriteThatLeadsToAnotherDatabaseIsRefusedOrListedAsNotChecked() throws Exception {
        assumeNoUndo();
        administerServer("drop database if exists archive");
        administerServer("create database archive");
        try {
            administerServer("create table archive.history (id int primary key) engine=MyISAM");
            administerServer("create trigger conformance.logs after insert on conformance.item for each row"
                    + " insert into archive.history values (new.id)");
            start(RiskPolicy.REFUSE);
            transactions.begin();
            execute("delete from item");
            transactions.commit();
            assertThat(notChecked()).containsExactly("non-transactional-table:shop:conformance.*");

            administerServer("grant select, trigger on archive.* to contract");
            execute("create table other (id int)"); // This has the catalog read again.
            assertEachIsRefused(WRITE);
            assertThat(notChecked()).isEmpty();
            assertThat(risks()).containsExactly("non-transactional-table:shop:history");
        } finally {
            administerServer("drop database archive");
            administerServer("delete from mysql.db where db = 'archive'");
            administerServer("flush privileges");
        }
    }

    @Test
    void dynamicSqlBesideATableWithoutTransactionsIsListedAsNotChecked() throws Exception {
        assumeNoUndo();
        administer("create table history (id int primary key) engine=MyISAM");
        start(RiskPolicy.REFUSE);
        execute(DYNAMIC_WRITE);
        transactions.begin();
        execute(WRITE);
        transactions.commit();

        assertThat(notChecked()).containsExactly("non-transactional-table:shop:conformance.*");
    }

    @Test
    void aCommitInANestedProcedureOrBehindASchemaChangeIsRefusedBeforeItRuns() throws Exception {
        assumeLocalMode();
        administer("create table other (id int)");
        start(RiskPolicy.REFUSE);
        execute("create procedure saves() begin commit; end");
        execute("create procedure nests() begin if true then call saves(); end if; end");
        execute("create procedure empties() truncate other");
        execute("create procedure indexes() begin create unique index ids on other (id); end");
        execute("create procedure prepares() begin prepare s from 'drop table other'; execute s; end");
        execute("create procedure harmless() begin create temporary table t (id int); drop temporary table t;"
                + " do truncate(1.5, 0); end");
        transactions.begin();
        execute("call harmless()");
        transactions.commit();

        assertEachIsRefused("call nests()", "{call empties()}", "call indexes()", "call prepares()");
        assertThat(notChecked()).isEmpty();
    }

    @Test
    void aProcedureWhoseStatementsAreUnknownIsListedAsNotCheckedWhenItIsCalled() throws Exception {
        assumeLocalMode();
        start(RiskPolicy.REFUSE);
        execute("create procedure runs(text char(20)) begin set @sql = text; prepare s from @sql; execute s; end");
        execute("create procedure nests() call runs('do 1')");
        transactions.begin();
        execute(WRITE);
        assertThat(notChecked()).isEmpty();
        execute("call nests()");
        transactions.commit();

        assertThat(notChecked()).containsExactly("implicit-commit:shop:nests");
    }

    @Test
    void withOneDatabaseSuchATableIsRefusedOnlyUnderALock() throws Exception {
        assumeNoUndo();
        administer("create table history (id int primary key) engine=MyISAM");
        startWithOneDatabase(RiskPolicy.REFUSE);
        transactions.begin();
        execute(WRITE_HISTORY);
        transactions.commit();
        assertThat(risks()).isEmpty();

        DistributedLock lock = nemcon.locks().lock("history");
        lock.lock();
        assertEachIsRefused("delete from history");
        lock.unlock();
        assertThat(rows("history")).isOne();
    }

    @Test
    void springsSequenceTableIsNoRisk() throws Exception {
        assumeNoUndo();
        administer("create table item_seq (id int not null) engine=MyISAM");
        administer("insert into item_seq values (0)");
        start(RiskPolicy.REFUSE);
        transactions.begin();
        execute("update item_seq set id = last_insert_id(id + 1) limit 1");
        transactions.rollback();

        assertThat(rows("item_seq where id = 1")).isOne();
        assertThat(risks()).isEmpty();
        assertThat(notChecked()).isEmpty();
    }

    @Test
    void triggersAndRoutinesThatCannotBeReadAreReportedWithTheirGrants() throws Exception {
        assumeNoUndo();
        administer("create table history (id int primary key) engine=MyISAM");
        administer("create procedure logs() " + WRITE_HISTORY);
        start(RiskPolicy.REFUSE);
        boolean isMySql = combination.product() == Product.MYSQL;
        String revoke = "revoke trigger on conformance.* from contract";
        if (isMySql) {
            TestMySql.execute(revoke);
        } else {
            administer(revoke);
        }
        transactions.begin();
        execute(WRITE);
        transactions.commit();

        assertThat(nemcon.risks().list())
                .filteredOn(risk -> risk.kind() == RiskKind.NON_TRANSACTIONAL_TABLE)
                .singleElement()
                .satisfies(risk -> {
                    assertThat(risk.status()).isEqualTo(Risk.Status.NOT_CHECKED);
                    assertThat(risk.detail()).contains("GRANT TRIGGER");
                    if (isMySql) { // In MariaDB, all privileges on a database include reading its routines.
                        assertThat(risk.detail()).contains("GRANT SHOW_ROUTINE");
                    }
                });
    }

    @Test
    void theErrorOfAProceduresCommitInTwoPhaseModeNamesItsCause() throws Exception {
        assumeTrue(combination.mode() == Mode.TWO_PHASE, "only XA has this error");
        administer("create procedure saves() begin commit; end");
        start(RiskPolicy.WARN);
        transactions.begin();
        execute(WRITE);

        assertThatThrownBy(() -> execute("call saves()")).hasMessageContainingAll("XAER_RMFAIL", "tries to commit");
    }

    @Test
    void withOneDatabaseStatementsCommitAsWithoutNemcon() throws Exception {
        assumeLocalMode();
        startWithOneDatabase(RiskPolicy.REFUSE);
        execute("create procedure saves() begin commit; end");
        transactions.begin();
        execute(WRITE);
        execute("call saves()");
        execute("insert into item values (2)");
        execute("create table other (id int)");
        transactions.commit();

        assertThat(rows("item")).isEqualTo(2);
        assertThat(risks()).isEmpty();
        assertThat(notChecked()).isEmpty();
    }

    @Test
    void onlyAProcedureThatCommitsIsRefused() throws Exception {
        assumeLocalMode();
        start(RiskPolicy.REFUSE);
        execute("create procedure plain() begin select 'commit;' into @a; " + WRITE + "; end");
        execute("create procedure saves() begin commit; end"); // MySQL shows its text to its definer.
        transactions.begin();
        execute("call plain()");
        assertThat(risks()).isEmpty();

        assertThatThrownBy(() -> execute("call saves()")).hasCauseInstanceOf(RiskRefusedException.class);
        assertThatThrownBy(transactions::commit).isInstanceOf(RollbackException.class);
        assertThat(rows("item")).isZero();
    }

    @Test
    void aHiddenCommitIsCompletedAndListedEachTime() throws Exception {
        assumeLocalMode();
        administer("create procedure saves() begin commit; end");
        administer("create procedure hides() begin set @sql = 'call saves()'; prepare s from @sql; execute s; end");
        start(RiskPolicy.REFUSE);
        for (int id = 1; id <= 2; id++) {
            transactions.begin();
            execute("call hides()");
            execute("insert into item values (" + id + ")");
            transactions.commit();
        }

        assertThat(rows("item")).isEqualTo(2);
        assertThat(notChecked()).contains("implicit-commit:shop");
    }

    private void assumeNoUndo() {
        assumeTrue(combination.mode() != Mode.UNDO, "an undo log cannot be installed beside such a table");
    }

    private void assumeLocalMode() {
        assumeTrue(combination.mode() == Mode.LOCAL, "the other modes refuse such statements");
    }
}
