package io.nemcon.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.process.Signals;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.ServerDatabases;
import io.nemcon.torture.indoubt.Balances;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.spi.Mode;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** In undo mode phase two is not forced to disk, so a crash brings back branches that the group has as finished. */
@Tag("release")
class FinishedBranchComesBackIT extends EndToEnd {

    private static final String UNDECIDED = "SELECT count(*) FROM nemcon.branch WHERE state = 'V'";

    @Test
    void aCrashThatUndoesPhaseTwoIsNotTakenForARestore() throws Exception {
        ServerDatabases databases = startDatabases();
        databases.create(1, Balances.EACH);
        BankServer first = databases.servers().get(0);
        List<BankLogin> logins = databases.logins("app");
        new NemconShell()
                .expect(
                        0,
                        "undo",
                        "install",
                        "--url",
                        logins.get(0).url(),
                        "--user",
                        logins.get(0).user(),
                        "--all");
        String node = startNode("node");
        NemconShell shell = NemconShell.json(node);
        OneByOne banks = application(node, logins);
        banks.transfer(1);
        String walWriter = "SELECT pid FROM pg_stat_activity WHERE backend_type = 'walwriter'";
        Signals.STOP.send(List.of((long) PlainSql.number(first.admin(), walWriter)));

        banks.transfer(1);
        eventually()
                .until(() -> PlainSql.number(first.bank().plain(), UNDECIDED) == 0
                        && shell.expect(0, "tx", "list").contains("\"transactions\":[]"));
        first.lives().crash();
        banks.from().close();
        banks.to().close();
        banks.nemcon().close();
        first.startAgain();
        assertThat(PlainSql.number(first.bank().plain(), UNDECIDED))
                .as("branches that are back")
                .isPositive();

        application(node, logins);
        eventually().until(() -> PlainSql.number(first.bank().plain(), UNDECIDED) == 0);
        assertThat(shell.incidents()).isEmpty();
        assertThat(first.bank().money() + databases.both().get(1).money()).isEqualTo(2 * Balances.EACH);
    }

    private OneByOne application(String node, List<BankLogin> logins) throws SQLException {
        Nemcon nemcon = teardown.add(Nemcon.open(
                NemconConfig.group(node).name("app").decidedBy(DecidedBy.GROUP).requestTimeout(TIMEOUT)));
        NemconDataSource from = teardown.add(logins.get(0)
                .dataSource(nemcon)
                .mode(Mode.UNDO)
                .maximumPoolSize(2)
                .build());
        NemconDataSource to =
                teardown.add(logins.get(1).dataSource(nemcon).maximumPoolSize(2).build());
        return new OneByOne(nemcon, from, to);
    }
}
