package io.nemcon.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.fixtures.database.BaseBackup;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.ServerDatabases;
import io.nemcon.harness.group.AgentProcess;
import io.nemcon.torture.indoubt.Balances;
import io.nemcon.torture.indoubt.InDoubtConfig;
import io.nemcon.torture.indoubt.InDoubtProcess;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Branches whose agent comes late: after another group's agent, after the time of outcomes, after a backup was
 * restored.
 */
class LateRecoveryIT extends EndToEnd {

    private static final int BRANCHES = 20;

    /** Each of the two databases has half of the branches, and every other transaction commits. */
    private static final int COMMITTED_IN_EACH = BRANCHES / 4;

    private ServerDatabases databases;

    @BeforeEach
    void createAccounts() throws Exception {
        databases = startDatabases();
        databases.create(BRANCHES, Balances.EACH);
    }

    // An agent leaves the branches of another group alone. The other group still knows their outcome when its own agent
    // comes after outcomes.retention.
    @Test
    @Tag("release")
    void anAgentOfOneGroupLeavesTheOthersBranchesAloneAndItsOwnComesAfterOutcomesTime() throws Exception {
        String ours = startNode("ours", "outcomes.retention=1s");
        String others = startNode("others", "outcomes.retention=7d");
        InDoubtProcess app = prepare(ours);
        app.decide();
        app.kill();

        List<BankLogin> othersLogins = databases.logins("others-agent");
        teardown.add(AgentProcess.start("others-agent", others, othersLogins, folder))
                .awaitActive(othersLogins);
        Nemcon.open(NemconConfig.group(others).name("passer-by")).close(); // a session's end asks for a full scan
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(NemconShell.json(others).expect(0, "resource", "list"))
                        .contains("\"resource\":\"bank-a\"", "\"resource\":\"bank-b\"")
                        .doesNotContain("\"lastFullScanAt\":null"));
        assertThat(databases.prepared()).as("left alone").isEqualTo(BRANCHES);

        teardown.add(AgentProcess.start("our-agent", ours, databases.logins("our-agent"), folder));
        await().atMost(TIMEOUT).until(() -> databases.prepared() == 0);
        assertThat(Balances.areAsDecided(databases, BRANCHES)).isTrue();
        assertThat(NemconShell.json(ours).expect(0, "incident", "list")).contains("\"incidents\":[]");
    }

    // The backup was made while branches were prepared. They are decided and finished since, and the restore brings
    // them back.
    @Test
    void aDatabaseThatIsSetBackToBeforeTheDecisionsIsBroughtToThemWhenAnOperatorSaysSo() throws Exception {
        String group = startNode("group", "outcomes.retention=7d");
        InDoubtProcess app = prepare(group);
        BankServer first = databases.servers().get(0);
        BaseBackup backup = BaseBackup.take(first.postgres());
        app.decide();
        app.kill();
        teardown.add(AgentProcess.start("agent", group, databases.logins("agent"), folder));
        await().atMost(TIMEOUT).until(() -> databases.prepared() == 0);
        assertThat(Balances.areAsDecided(databases, BRANCHES)).isTrue();
        NemconShell shell = NemconShell.json(group);
        eventually().until(() -> shell.expect(0, "tx", "list").contains("\"transactions\":[]"));

        backup.restore();
        eventually().until(() -> shell.incidents().size() == 1 + COMMITTED_IN_EACH);
        eventually().until(() -> databases.prepared() == COMMITTED_IN_EACH);
        String restore = shell.incidents().get(0);
        shell.expect(1, "incident", "close", restore, "--reason", "too early");

        shell.expect(0, "incident", "restored", restore, "--only-this-database", "--reason", "its disk failed");
        eventually().until(() -> databases.prepared() == 0 && Balances.areAsDecided(databases, BRANCHES));
        shell.expect(0, "incident", "close", restore, "--reason", "nothing that was decided is lost");
        assertThat(shell.incidents()).isEmpty();
    }

    private InDoubtProcess prepare(String group) throws Exception {
        return teardown.add(
                InDoubtProcess.start(new InDoubtConfig("app", group, databases.logins("app"), BRANCHES), folder));
    }
}
