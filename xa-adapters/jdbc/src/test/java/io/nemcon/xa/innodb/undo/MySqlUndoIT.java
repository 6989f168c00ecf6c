package io.nemcon.xa.innodb.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.core.id.ResourceName;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.diagnosis.Finding.Verdict;
import io.nemcon.xa.engine.UndoState;
import io.nemcon.xa.innodb.check.InnoDbFacts;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Connecting;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.testkit.TestMySql;
import io.nemcon.xa.undo.Undo;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

/** {@link MariaDbUndoIT} with the SQL for MySQL. */
class MySqlUndoIT extends MariaDbUndoIT {

    private static final String MARIADB_ONLY =
            "SEQUENCE|NEXTVAL|LASTVAL|SETVAL|next_not_cached|IMMEDIATE|NOT ATOMIC|RETURNING|ROW TYPE|END FOR|SET STATEMENT"
                    + "|OR REPLACE (TRIGGER|PROCEDURE|FUNCTION)|COLUMN IF|TABLE IF EXISTS|IS_GENERATED|tx_isolation|AS INT\\)|ELSIF";

    @Override
    int port() {
        return TestMySql.port();
    }

    @Override
    protected NemconDataSourceBuilder builder(String name) {
        return super.builder(name).url(TestMySql.withMySqlScheme(url));
    }

    @Test
    void undoLogIsInstalledWithMySqlUrlAndPassesStartupCheck() throws Exception {
        Undo.in(TestMySql.withMySqlScheme(address(DATABASE)), new Properties()).installAll();

        NemconDataSource orders = open(builder("orders").examine(true));

        assertPoolIsHealthy(orders);
        transactions.begin();
        assertThat(query(orders, "select balance from account where id = 1")).isEqualTo("100");
        transactions.commit();
        assertThat(ask("select count(*) from nemcon_branch where state = 'V'")).isEqualTo("0");
    }

    @Test
    void preparedBranchesSurviveServerCrash() throws Exception {
        NemconDataSource orders =
                watched("create table item (id int primary key, n int)", "insert into item values (1, 1)");
        String before = all("item");
        Transaction first = voted(orders, WITHDRAW_TEN);
        Transaction second = voted(orders, "update item set n = 2");
        closeSources();

        TestMySql.crash();

        commit(first);
        execute("update account set balance = balance - 1 where id = 1");
        assertThat(undo(second)).isEqualTo(UndoState.UNDONE);
        assertThat(ask("select balance from account where id = 1")).isEqualTo("89");
        assertThat(all("item")).isEqualTo(before);
        NemconDataSource again = open("orders");
        assertThat(undo(voted(again, "update item set n = 3"))).isEqualTo(UndoState.UNDONE);
        commit(voted(again, "update item set n = 4"));
        execute("update item set n = 5");
    }

    /** MySQL sets the timestamp of a row in which NULL is assigned to a null column that has a default value. */
    @Test
    void multiTableUpdateIsRefusedIfAutoUpdatedTimestampCouldNotBeUndone() throws Exception {
        NemconDataSource orders = watched(
                "create table item (id int primary key, n int default 5, changed timestamp(6) not null"
                        + " default current_timestamp(6) on update current_timestamp(6))",
                "insert into item (id, n) values (1, null), (2, 2)");
        String before = all("item", "account");
        String update = "update account a join item i on i.id = a.id set a.balance = 0, i.n = null";

        transactions.begin();
        assertThatThrownBy(() -> execute(orders, update)).hasMessageContaining("update item in a statement of its own");
        transactions.rollback();

        assertThat(undo(voted(orders, update + " where i.id = 2", "update item set n = null")))
                .isEqualTo(UndoState.UNDONE);
        assertThat(all("item", "account")).isEqualTo(before);
    }

    private List<String> findings(String login) {
        AdapterSettings settings = new AdapterSettings(
                new ResourceName("orders"),
                url.replace("user=root", login),
                null,
                null,
                Map.of(Mode.PROPERTY, Mode.UNDO.label()),
                AdapterSettings.VERIFY_TIMEOUT,
                AdapterSettings.ANSWER_TIMEOUT,
                false);
        return InnoDbFacts.of(settings).facts().findings().stream()
                .filter(one -> one.verdict() != Verdict.OK)
                .map(Finding::sentence)
                .toList();
    }

    @Test
    void loginThatDependsOnServersPasswordCacheIsReported() throws Exception {
        execute(
                "drop user if exists shop",
                "create user shop identified by 'secret'",
                "grant select on " + DATABASE + ".* to shop");
        String login = "user=shop&password=secret";

        assertThat(findings(login)).singleElement().asString().contains("RSA public key", "append sslMode=trust");
        assertThatExceptionOfType(SQLException.class)
                .isThrownBy(Undo.in(url.replace("user=root", login), null, null)::verify)
                .extracting(Connecting::describe)
                .asString()
                .contains("RSA public key", "append sslMode=trust");
        assertThat(findings(login + "&sslMode=trust")).isEmpty();
        assertThat(findings(login))
                .singleElement()
                .asString()
                .contains("works only until the server restarts", "append sslMode=trust");
    }

    /** Blocks outside of routines are MariaDB's own. */
    @Test
    void branchSendsNoAnonymousCompoundStatements() throws Exception {
        NemconDataSource orders = watched();
        execute("set global log_output = 'TABLE'", "truncate table mysql.general_log", "set global general_log = ON");
        commit(voted(orders, WITHDRAW_TEN));
        execute("set global general_log = OFF");

        assertThat(ask("select count(*) from mysql.general_log where argument like 'CALL%nemcon_vote%'"))
                .isEqualTo("1");
        assertThat(ask("select count(*) from mysql.general_log where argument like 'BEGIN NOT%'"))
                .isEqualTo("0");
    }

    @Test
    void installScriptUsesNoMariaDbOnlySyntax() throws Exception {
        execute("create table item (id int primary key, owner int, foreign key (owner) references account (id))");
        List<String> steps = install().steps().stream().map(Step::sql).toList();

        assertThat(String.join("\n", steps))
                .contains("CREATE TABLE IF NOT EXISTS nemcon_number")
                .doesNotContainPattern(MARIADB_ONLY);
        assertThat(steps)
                .filteredOn(sql -> sql.startsWith("CREATE TABLE"))
                .as("for servers with sql_require_primary_key")
                .allMatch(sql -> sql.contains("PRIMARY KEY"));
    }
}
