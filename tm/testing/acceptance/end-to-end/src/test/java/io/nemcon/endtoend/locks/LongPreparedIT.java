package io.nemcon.endtoend.locks;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.endtoend.EndToEnd;
import io.nemcon.endtoend.NemconShell;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.ServerDatabases;
import io.nemcon.harness.group.AgentProcess;
import io.nemcon.harness.group.InProcessNode;
import io.nemcon.node.host.Host;
import io.nemcon.server.TmServer;
import io.nemcon.torture.clock.JumpingHost;
import java.net.ConnectException;
import java.net.http.HttpResponse;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Branches that stay prepared in real PostgreSQL servers, and hold their locks: agents report for how long, and never
 * end one because of its age. Application and agent are processes.
 */
@Timeout(value = 400, unit = TimeUnit.SECONDS)
class LongPreparedIT extends EndToEnd {

    /** An agent asks a branch's owner after five seconds, and again with each round. */
    private static final long LONGER_THAN_SOME_QUESTIONS_MS = 15_000;

    private static final long TWO_MINUTES_MS = 120_000;
    private static final Pattern OLDEST_PREPARED = Pattern.compile("\"oldestPreparedMs\":(\\d+)");

    private ServerDatabases databases;
    private String node;
    private AgentProcess agent;
    private final NemconShell shell = new NemconShell();

    @BeforeEach
    void start() throws Exception {
        databases = startDatabases();
        databases.create(1, 100);
        node = FreePorts.address();
    }

    private TmServer node(Host machine) throws Exception {
        return teardown.add(InProcessNode.start(machine, node, folder.resolve("node")));
    }

    private List<BankLogin> logins(String user) {
        return databases.both().stream()
                .map(bank -> databases.login(bank, user))
                .map(login -> new BankLogin(login.database(), login.url(), user, ""))
                .toList();
    }

    private void agentAs(String user) throws Exception {
        List<BankLogin> logins = logins(user);
        agent = teardown.add(AgentProcess.start("beside", node, logins, folder));
        agent.awaitActive(logins);
    }

    private Puppet shop() throws Exception {
        return teardown.add(Puppet.start("shop", node, databases.logins("shop"), folder))
                .ready();
    }

    private void execute(String sql) throws SQLException {
        for (BankServer server : databases.servers()) {
            PlainSql.execute(server.admin(), sql);
        }
    }

    private HttpResponse<String> health() throws Exception {
        return agent.health();
    }

    /** That of the first database; -1 if nothing is prepared there, or the agent does not answer yet. */
    private long oldestPreparedMs() throws Exception {
        try {
            Matcher age = OLDEST_PREPARED.matcher(health().body());
            return age.find() ? Long.parseLong(age.group(1)) : -1;
        } catch (ConnectException notYet) {
            return -1;
        }
    }

    @Test
    @Tag("release")
    void aBranchThatItsLivingOwnerLeavesPreparedIsLeftToItAndItsAgeIsTold() throws Exception {
        node(Host.real());
        Puppet shop = shop();
        agentAs(databases.logins("beside").get(0).user());
        assertThat(shop.does("begin")).isEqualTo("done");
        assertThat(shop.does("write 70")).isEqualTo("done");
        shop.arm("CLIENT_BEFORE_DECIDE", "PAUSE");
        CompletableFuture<String> commit = shop.asks("main", "commit");
        shop.awaitPassed();

        eventually().until(() -> oldestPreparedMs() > LONGER_THAN_SOME_QUESTIONS_MS);
        assertThat(databases.prepared()).isEqualTo(2);
        assertThat(commit).isNotDone();

        shop.resume();
        assertThat(shop.get(commit)).isEqualTo("done");
        assertThat(shop.does("read")).isEqualTo("70,70");
        eventually().until(() -> oldestPreparedMs() < 0);
        eventually().until(() -> health().statusCode() == 200);
    }

    /**
     * The agent's user may not finish what another one prepared. Two minutes pass in the moment in which the node is
     * started anew.
     */
    @Test
    @Tag("release")
    void aDecisionThatCanNotBeCarriedOutIsToldWithItsAgeUntilItCan() throws Exception {
        execute("CREATE ROLE clerk LOGIN");
        JumpingHost late = new JumpingHost(Host.real());
        late.hear(JumpingHost.command(-TWO_MINUTES_MS));
        TmServer before = node(late);
        Puppet shop = shop();
        agentAs("clerk");
        assertThat(shop.does("begin")).isEqualTo("done");
        assertThat(shop.does("write 70")).isEqualTo("done");
        shop.arm("CLIENT_DECIDED", "CRASH");
        shop.asks("main", "commit");
        shop.awaitPassed();
        before.close();
        node(Host.real());

        eventually().untilAsserted(() -> {
            assertThat(health().statusCode()).isEqualTo(503);
            assertThat(health().body()).contains("a superuser may commit them or roll them back: GRANT ");
        });
        assertThat(shell.expect(5, "resource", "list", "--check", "--nodes", node))
                .containsPattern("\\d min .*bank-a")
                .containsPattern("\\d min .*bank-b");
        assertThat(databases.prepared()).isEqualTo(2);

        execute("ALTER ROLE clerk SUPERUSER");
        eventually().until(() -> databases.prepared() == 0);
        eventually().until(() -> health().statusCode() == 200);
        eventually().untilAsserted(() -> shell.expect(0, "resource", "list", "--check", "--nodes", node));
        assertThat(databases.both().get(1).money()).isEqualTo(70);
    }
}
