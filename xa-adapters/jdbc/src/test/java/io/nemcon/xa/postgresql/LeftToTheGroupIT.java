package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.core.protocol.Vote;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.TestPostgres;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Applications for which a database may not decide: there the group does, and no transaction fails for it. */
class LeftToTheGroupIT extends PostgresTest {

    @BeforeEach
    void letDatabasesDecide() throws SQLException {
        transactions.databasesDecide = true;
        TestPostgres.administer(url, "drop schema if exists nemcon_tx cascade");
    }

    /** It may belong to a role of this test, and the owner of the database could not use it. */
    @AfterEach
    void dropTableOfDecisions() throws SQLException {
        closeSources();
        TestPostgres.administer(url, "drop schema if exists nemcon_tx cascade");
    }

    private void assertPreparedAndCommitted(Branch branch) {
        assertThat(branch.canDecide()).isFalse();
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
        branch.release();
    }

    private NemconDataSource openForTheTill(String name) throws SQLException {
        return open(builder(name)
                .url(TestPostgres.as("cashier", url))
                .pool(pool -> pool.setConnectionInitSql("set role till")));
    }

    /** The login creates the table, and its connections work in a role that then can't write it. */
    @Test
    void theRoleAtWorkHasNoRightToTheTable() throws SQLException {
        for (String role : new String[] {"cashier", "till"}) {
            if (ask("select 1 from pg_roles where rolname = '" + role + "'") == null) {
                TestPostgres.administer(url, "create role " + role + " login");
            }
        }
        TestPostgres.administer(
                url,
                "grant till to cashier",
                "grant create on database " + DATABASE + " to cashier",
                "grant all on schema public to till",
                "grant all on account to till");
        Branch refused = ending(withdrawTen(openForTheTill("refused")));

        assertThat(refused.readyToDecide())
                .contains("transactions run as role till")
                .contains("GRANT USAGE ON SCHEMA nemcon_tx TO till");
        assertPreparedAndCommitted(refused);
        assertThat(TestPostgres.ask(
                        TestPostgres.as("till", url),
                        "select count(*) from nemcon_tx.nemcon_decision where outcome = 'S'"))
                .as("a backup by any user has to read it")
                .isEqualTo("1");

        TestPostgres.administer(url, "grant select, insert on nemcon_tx.nemcon_decision to till");
        Branch granted = ending(withdrawTen(openForTheTill("granted")));
        assertThat(granted.readyToDecide()).isEmpty();
        assertThat(granted.decide()).isEqualTo(OnePhaseEnd.COMMITTED);
        granted.release();
        assertThat(balance(1)).isEqualTo("80");
    }

    /** Subscribers stop at a table that they lack. */
    @Test
    void aPublicationSendsEveryTableToSubscribers() throws SQLException {
        TestPostgres.administer(url, "create publication everything for all tables");
        try {
            Branch branch = ending(withdrawTen(open("orders")));

            assertThat(branch.readyToDecide())
                    .contains("publication everything would replicate it, and subscribers")
                    .contains("CREATE TABLE");
            assertPreparedAndCommitted(branch);
            assertThat(ask("select to_regnamespace('nemcon_tx')")).isNull();
        } finally {
            TestPostgres.administer(url, "drop publication everything");
        }
    }

    /** It takes no row, but can be prepared. */
    @Test
    void theTransactionIsReadOnly() throws SQLException {
        var byStatement = transactions.begin();
        execute(open("orders"), "set transaction isolation level repeatable read, read only");
        assertPreparedAndCommitted(ending(byStatement));

        var byThePool = transactions.begin();
        execute(open(builder("reports").pool(pool -> pool.setReadOnly(true))), "set local work_mem = '8MB'");
        assertPreparedAndCommitted(ending(byThePool));
    }
}
