package io.nemcon.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.DecidedBy;
import io.nemcon.demo.TransferProcess;
import io.nemcon.fixtures.process.Signals;
import io.nemcon.harness.database.BankDatabase;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.ServerDatabases;
import io.nemcon.harness.group.AgentProcess;
import io.nemcon.harness.group.TmGroup;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Agents in processes of their own, real databases, and no application that survives. */
@Tag("release")
class StandingAgentEndToEndIT extends EndToEnd {

    private static final int ACCOUNTS = 200;
    private static final long BALANCE_EACH = 1_000;
    private static final int INCARNATIONS_MAX = 10;

    private ServerDatabases databases;
    private TmGroup group;
    private int incarnations;

    // No application is left, the active agent dies too, and the waiting one takes over.
    @Test
    void whatKilledAppsLeftIsFinishedByAgentsAloneAlsoAfterTheActiveOneWasKilledOrPaused() throws Exception {
        databases = startDatabases();
        databases.create(ACCOUNTS, BALANCE_EACH);
        group = teardown.add(TmGroup.start(folder, 1));
        AgentProcess first = teardown.add(agent("agent-1"));
        awaitActive("agent-1");
        AgentProcess second = teardown.add(agent("agent-2"));
        awaitRegistered("agent-2");

        killAppsUntilOneLeavesSomething();
        awaitQuiet();

        long killedNs = System.nanoTime();
        first.process().kill();
        awaitActive("agent-2");
        System.out.printf(
                "the next agent is active %.1f s after SIGKILL of the active one%n",
                (System.nanoTime() - killedNs) / 1e9);
        killAppsUntilOneLeavesSomething();
        awaitQuiet();

        // the active agent is paused, the next one takes over, and the old one wakes up while that one works
        AgentProcess third = teardown.add(agent("agent-3"));
        awaitRegistered("agent-3");
        Signals.STOP.send(List.of(second.process().pid()));
        awaitActive("agent-3");
        killAppsUntilOneLeavesSomething();
        Signals.CONT.send(List.of(second.process().pid()));
        awaitQuiet();
        killAppsUntilOneLeavesSomething();
        awaitQuiet();
        assertThat(second.process().isAlive()).isTrue();
        assertThat(third.process().isAlive()).isTrue();
        assertThat(databases.money()).isEqualTo(2L * ACCOUNTS * BALANCE_EACH);
        new NemconShell("--nodes", group.endpoints())
                .expect(0, "incident", "list", "--check"); // nobody is called for a person
    }

    private AgentProcess agent(String name) throws IOException {
        List<BankLogin> logins = databases.logins(name);
        return AgentProcess.start(name, group.endpoints(), logins, List.of("session.ttl=2s"), folder);
    }

    private void awaitActive(String agent) {
        awaitShownOfBoth("\"activeAgent\":\\{[^}]*\"name\":\"" + agent + "\"");
    }

    private void awaitRegistered(String agent) {
        awaitShownOfBoth("\"name\":\"" + agent + "\"");
    }

    /** Waits until the group's description of each database, in JSON, matches. */
    private void awaitShownOfBoth(String pattern) {
        NemconShell shell = NemconShell.json(group.endpoints());
        for (BankDatabase bank : databases.both()) {
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(shell.expect(0, "resource", "show", bank.name()))
                            .containsPattern(pattern));
        }
    }

    /** A kill may hit a moment at which nothing is prepared. */
    private void killAppsUntilOneLeavesSomething() throws Exception {
        for (int i = 0; i < INCARNATIONS_MAX; i++) {
            TransferProcess app = startTransfers("app-" + ++incarnations, group, databases, ACCOUNTS, DecidedBy.GROUP);
            await().atMost(TIMEOUT).until(() -> app.counts().committed() > 20);
            app.process().kill();
            if (databases.prepared() > 0) {
                return;
            }
        }
        throw new AssertionError("none of " + INCARNATIONS_MAX + " killed apps left a prepared branch");
    }

    private void awaitQuiet() {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(databases.prepared())
                        .as("branches left prepared")
                        .isZero());
    }
}
