package io.nemcon.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.Nemcon;
import io.nemcon.fixtures.database.BaseBackup;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.ServerDatabases;
import io.nemcon.torture.indoubt.Balances;
import io.nemcon.xa.NemconDataSource;
import java.sql.SQLException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * One of two databases is replaced by what a base backup had of it, taken before the last transactions committed; all
 * of those were finished long ago, so that no unfinished branch could tell.
 */
@Tag("release")
class RestoredDatabaseIT extends EndToEnd {

    private static final int ACCOUNTS = 10;
    private static final int BEFORE = 8;
    private static final int AFTER = 6;

    private BankServer first;
    private ServerDatabases databases;
    private Nemcon nemcon;
    private OneByOne banks;
    private NemconShell shell;

    @BeforeEach
    void start() throws Exception {
        databases = startDatabases();
        databases.create(ACCOUNTS, Balances.EACH);
        first = databases.servers().get(0);
        String node = startNode("node");
        shell = NemconShell.json(node);
        nemcon = connect(node, "app");
        banks = new OneByOne(nemcon, dataSource(0), dataSource(1));
    }

    private NemconDataSource dataSource(int which) throws SQLException {
        return teardown.add(databases
                .logins("app")
                .get(which)
                .dataSource(nemcon)
                .maximumPoolSize(4)
                .pool(pool -> pool.setConnectionTimeout(2_000))
                .build());
    }

    // A restored database is noticed and suspended. One that only crashed is not.
    @Test
    void whatARestoredBackupLostIsSeenAndNothingNewIsDoneThereUntilAPersonSaysSo() throws Exception {
        banks.transfer(BEFORE);
        BaseBackup backup = BaseBackup.take(first.postgres());
        banks.transfer(AFTER);
        first.lives().crash();
        first.lives().startAgain();
        eventually().until(banks::transferred);
        assertThat(shell.expect(0, "incident", "list")).as("it only crashed").contains("\"incidents\":[]");
        eventually()
                .untilAsserted(() -> assertThat(shell.expect(0, "tx", "list")).contains("\"transactions\":[]"));

        backup.restore();
        eventually()
                .untilAsserted(() -> assertThat(shell.expect(0, "incident", "list"))
                        .contains(
                                "RESOURCE_SET_BACK",
                                "\"resource\":\"bank-a\"",
                                "the database's next transaction has number "));
        assertThat(shell.incidents()).hasSize(1);
        String incident = shell.incidents().get(0);

        eventually()
                .untilAsserted(() -> assertThat(first.bank().money())
                        .as("as the backup has it")
                        .isEqualTo(ACCOUNTS * Balances.EACH - BEFORE));
        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(() -> banks.transfer(1)).hasStackTraceContaining("suspended by incident " + incident);
            assertThatThrownBy(this::alone).hasStackTraceContaining("suspended by incident " + incident);
        }
        elsewhere();
        assertThat(first.bank().money()).isEqualTo(ACCOUNTS * Balances.EACH - BEFORE);
        assertThat(databases.prepared()).isZero();

        shell.expect(0, "incident", "close", incident, "--reason", "the lost transfers were done again");
        eventually().until(banks::transferred);
        assertThat(first.bank().money()).isEqualTo(ACCOUNTS * Balances.EACH - BEFORE - 1);
    }

    private void alone() throws SQLException {
        OneByOne.add(banks.from(), -1);
    }

    private void elsewhere() throws Exception {
        nemcon.userTransaction().begin();
        OneByOne.add(banks.to(), 1);
        OneByOne.add(banks.to(), -1);
        nemcon.userTransaction().commit();
    }
}
