package io.nemcon.xa.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.client.risk.RiskRefusedException;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** The search for tables without transactions either runs, or is listed as not checked. */
@ParameterizedClass
@EnumSource(value = DatabaseAndMode.class, mode = EnumSource.Mode.MATCH_ALL, names = "(MYSQL|MARIADB)_(?!UNDO).*")
class CatalogChecksIT extends StatementRisksFixture {

    private static final String HISTORY = "create table history (id int primary key, note int) engine=MyISAM";

    @AfterEach
    void dropArchive() throws Exception {
        if (transactions != null && transactions.getTransaction() != null) {
            transactions.rollback();
        }
        administerServer("drop database if exists archive");
        administerServer("delete from mysql.db where db = 'archive'");
        administerServer("delete from mysql.tables_priv where user = 'contract' and db = 'conformance'");
        administerServer("flush privileges");
    }

    private void createArchive() throws SQLException {
        administerServer("create database archive");
        administerServer("create table archive.history (id int primary key) engine=MyISAM");
        administerServer("grant all on archive.* to contract");
    }

    private void commit(String sql) throws Exception {
        transactions.begin();
        execute(sql);
        transactions.commit();
    }

    /** MySQL with GTIDs refuses to write to both kinds of tables at once, after Nemcon's check has run. */
    private void mixEngines(String sql) throws SQLException {
        try {
            execute(sql);
        } catch (SQLException refused) {
            assertThat(refused.getMessage()).contains("GTID consistency");
        }
    }

    private List<String> reasons() {
        return nemcon.risks().list().stream()
                .filter(risk -> risk.status() == Risk.Status.NOT_CHECKED)
                .map(Risk::detail)
                .toList();
    }

    /** A session keeps its privileges on its current database, so the pool's own ones are not affected. */
    private void grantOnly(String privileges) throws SQLException {
        administerServer("revoke all on conformance.* from contract");
        administerServer("grant " + privileges + " to contract");
    }

    @Test
    void aFunctionOfAQueryIsReportedByDefault() throws Exception {
        administer(HISTORY);
        start(RiskPolicy.WARN);
        administerServer("set global log_bin_trust_function_creators = 1");
        execute("create function counted() returns int deterministic begin update history set note = 1; return 7; end");
        commit("select counted()");

        assertThat(risks()).containsExactly("non-transactional-table:shop:history");
    }

    @Test
    void aTriggerThatWritesToAnotherDatabaseIsReportedByDefault() throws Exception {
        start(RiskPolicy.WARN);
        createArchive();
        administer("create trigger logs after insert on item for each row insert into archive.history values (new.id)");
        transactions.begin();
        mixEngines(WRITE);

        assertThat(risks()).containsExactly("non-transactional-table:shop:history");
    }

    @Test
    void tablesThatTheUserCannotSeeAreListedAsNotChecked() throws Exception {
        administer(HISTORY);
        administer("create trigger logs after insert on item for each row insert into history values (new.id, 0)");
        start(RiskPolicy.REFUSE);
        commit("delete from item");
        grantOnly("select, insert, delete on conformance.item");
        execute("drop view if exists missing"); // This has the catalog read again.
        commit("delete from item");
        assertThat(reasons()).singleElement().asString().contains("GRANT REFERENCES ON `conformance`.*");

        administerServer("grant references on conformance.* to contract");
        execute("drop view if exists missing");
        commit("delete from item");
        assertThat(reasons())
                .singleElement()
                .asString()
                .contains("GRANT TRIGGER")
                .doesNotContain("REFERENCES");
    }

    @Test
    void aUserWhoMayOnlyChangeRowsHasNothingListedIfAllTablesHaveTransactions() throws Exception {
        administer("create trigger checks before insert on item for each row set new.id = abs(new.id)");
        start(RiskPolicy.WARN);
        grantOnly("select, insert, update, delete, create on conformance.*");
        commit(WRITE);
        commit("select count(*) from item");

        assertThat(risks()).isEmpty();
        assertThat(notChecked()).isEmpty();
    }

    @Test
    void aFunctionThatTheUserCannotSeeIsListedAsNotChecked() throws Exception {
        administer(HISTORY);
        administerServer("set global log_bin_trust_function_creators = 1");
        administer(
                "create function counted() returns int deterministic begin update history set note = 1; return 7; end");
        administer("create trigger counts before insert on item for each row set new.id = counted()");
        start(RiskPolicy.REFUSE);
        grantOnly("select, insert, update, delete, create, trigger, show view on conformance.*");
        transactions.begin();
        mixEngines(WRITE);

        assertThat(reasons()).singleElement().asString().contains("its routines need");
    }

    @Test
    void aNewProcedureWithATemporaryTableIsReadAtOnce() throws Exception {
        administer(HISTORY);
        start(RiskPolicy.REFUSE);
        commit(WRITE);
        execute("create procedure logs() begin update history set note = 1; drop temporary table if exists t; end");

        assertEachIsRefused("call logs()");
    }

    /** The server's catalog lists the literal as {@code 'can't'}. */
    @Test
    void aQuoteInALiteralDoesNotHideTheRestOfATriggerOrRoutine() throws Exception {
        administer(HISTORY);
        String body = "begin set @why = 'can''t'; update history set note = 1; set @why = 'it''s done'; end";
        administer("create trigger logs after insert on item for each row " + body);
        start(RiskPolicy.REFUSE);
        execute("create procedure logs(in kind set('a', 'b')) comment 'begin' " + body);

        assertEachIsRefused(WRITE, "call logs('a')");
    }

    @Test
    void eachStatementOfATextIsChecked() throws Exception {
        administer(HISTORY);
        start(RiskPolicy.REFUSE);
        execute("create procedure rests() do 1");

        assertEachIsRefused(
                "call rests(); update history set note = 1",
                "delete from item; update history h set note = 1",
                "execute immediate 'update history set note = 1'");
    }

    @Test
    void dynamicSqlThatRunsAtOnceIsListedAsNotChecked() throws Exception {
        administer(HISTORY);
        start(RiskPolicy.WARN);
        transactions.begin();
        assertThatThrownBy(() -> execute("execute immediate concat('delete from ', 'missing')"))
                .isInstanceOf(SQLException.class);

        assertThat(notChecked()).contains("non-transactional-table:shop");
    }

    @Test
    void aJoinWhoseAssignedColumnNamesNoTableIsListedAsNotChecked() throws Exception {
        administer(HISTORY);
        start(RiskPolicy.REFUSE);
        commit("update item i join history h on h.id = i.id set i.id = note");
        assertThat(notChecked()).isEmpty();

        commit("update item i join history h on h.id = i.id set note = 1");
        assertThat(notChecked()).containsExactly("non-transactional-table:shop:history");

        execute("create procedure notes() update item i join history h on h.id = i.id set note = 1");
        commit("call notes()");
        assertThat(notChecked()).contains("non-transactional-table:shop:conformance.*");
    }

    @Test
    void aTableIsLookedUpInTheDatabaseThatTheTransactionHasSelected() throws Exception {
        start(RiskPolicy.REFUSE);
        createArchive();
        transactions.begin();
        execute("use archive");

        assertThatThrownBy(() -> execute(WRITE_HISTORY)).hasCauseInstanceOf(RiskRefusedException.class);
    }

    @Test
    void aCatalogThatCouldNotBeReadStaysListedWhenAnotherOneIsRead() throws Exception {
        start(RiskPolicy.WARN);
        createArchive();
        transactions.begin();
        execute("select 1");
        administerServer("alter user contract account lock");
        try {
            execute(WRITE);
        } finally {
            administerServer("alter user contract account unlock");
        }
        assertThat(notChecked()).containsExactly("non-transactional-table:shop:*");

        mixEngines("delete from archive.history");
        assertThat(notChecked()).containsExactly("non-transactional-table:shop:*");
    }
}
