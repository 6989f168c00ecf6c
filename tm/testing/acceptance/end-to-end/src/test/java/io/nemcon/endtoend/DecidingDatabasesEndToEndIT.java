package io.nemcon.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.DecidedBy;
import io.nemcon.demo.TransferProcess;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.Signals;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.database.ServerDatabases;
import io.nemcon.harness.group.AgentProcess;
import io.nemcon.harness.group.TmGroup;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Applications whose databases decide, killed and left without a group, in processes of their own. */
class DecidingDatabasesEndToEndIT extends EndToEnd {

    private static final int ACCOUNTS = 200;
    private static final long BALANCE_EACH = 1_000;
    private static final int KILLS = 2;

    /** A kill may come at a moment when no branch is prepared, so there are more until one has left a branch. */
    private static final int KILLS_MAX = 15;

    private static final int MORE = 200;

    @Test
    void whatKilledAppsLeftIsFinishedAndNobodyWaitsForAGroupThatIsAway() throws Exception {
        ServerDatabases databases =
                teardown.add(ServerDatabases.start(folder, 32, DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB));
        databases.create(ACCOUNTS, BALANCE_EACH);
        TmGroup group = teardown.add(TmGroup.start(folder, 1));
        List<BankLogin> logins = databases.logins("agent");
        teardown.add(AgentProcess.start("agent", group.endpoints(), logins, List.of("session.ttl=2s"), folder))
                .awaitActive(logins);

        int left = 0;
        for (int i = 0; i < KILLS || (left == 0 && i < KILLS_MAX); i++) {
            TransferProcess app = startTransfers("app-" + i, group, databases, ACCOUNTS, DecidedBy.AUTO);
            await().atMost(TIMEOUT).until(() -> app.counts().committed() > MORE);
            app.process().kill();
            long killedNs = System.nanoTime();
            int prepared = databases.prepared();
            left += prepared;
            await().pollInterval(Duration.ofMillis(50)).atMost(TIMEOUT).until(() -> databases.prepared() == 0);
            System.out.printf(
                    "%d branches were left prepared, and none %.1f s after SIGKILL%n",
                    prepared, (System.nanoTime() - killedNs) / 1e9);
            assertThat(databases.money()).isEqualTo(2L * ACCOUNTS * BALANCE_EACH);
        }
        assertThat(left).as("kills that hit nothing prove nothing").isPositive();

        TransferProcess app = startTransfers("app-without-a-group", group, databases, ACCOUNTS, DecidedBy.AUTO);
        await().atMost(TIMEOUT).until(() -> app.counts().committed() > MORE);
        List<Long> nodes = group.processes().stream().map(ChildProcess::pid).toList();
        Signals.STOP.send(nodes);
        try {
            long before = app.counts().committed();
            await().atMost(TIMEOUT).until(() -> app.counts().committed() > before + MORE);
        } finally {
            Signals.CONT.send(nodes);
        }
        app.process().kill();
        await().atMost(TIMEOUT).until(() -> databases.prepared() == 0);
        assertThat(databases.money()).isEqualTo(2L * ACCOUNTS * BALANCE_EACH);
    }
}
