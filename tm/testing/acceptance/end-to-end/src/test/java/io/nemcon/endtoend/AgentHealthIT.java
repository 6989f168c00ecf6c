package io.nemcon.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.group.AgentProcess;
import io.nemcon.torture.indoubt.Site;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

/** A standalone agent's process is asked how it is while a real server's prepared transactions run short. */
class AgentHealthIT extends EndToEnd {

    @Test
    void anAgentIsUnwellWhileTooManyTransactionsArePreparedAndWarnsOnce() throws Exception {
        Site site = teardown.add(Site.start(folder, 20, 1));
        List<BankLogin> logins = site.logins("agent");
        AgentProcess agent = teardown.add(AgentProcess.start(
                "agent", site.group().endpoints(), logins, List.of("health.preparedWarning=10"), folder));
        agent.awaitActive(logins);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(agent.health().body())
                        .contains("\"healthy\":true,\"resources\"", "\"active\":true")
                        .doesNotContain("\"active\":false", "\"preparedMax\":null"));
        assertThat(agent.health().statusCode()).isEqualTo(200);

        DataSource database = site.databases().both().get(0).plain();
        int prepared = prepareATenth(database);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(agent.health().statusCode()).isEqualTo(503));
        assertThat(agent.health().body())
                .contains("\"prepared\":" + prepared, "the warning threshold is 10 %", "\"agent\":\"agent\"");

        rollbackAll(database, prepared);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(agent.health().statusCode()).isEqualTo(200));
        assertThat(Files.readAllLines(agent.log()))
                .filteredOn(line -> line.contains("the warning threshold is 10 %"))
                .hasSize(1);
    }

    /** By somebody else: an agent does not touch them. */
    private static int prepareATenth(DataSource database) throws SQLException {
        int limit = PlainSql.number(database, "select current_setting('max_prepared_transactions')");
        int count = (limit + 9) / 10;
        for (int i = 0; i < count; i++) {
            PlainSql.execute(
                    database,
                    "begin",
                    "create table scratch_" + i + " (id int)",
                    "prepare transaction 'somebody-" + i + "'");
        }
        return count;
    }

    private static void rollbackAll(DataSource database, int count) throws SQLException {
        for (int i = 0; i < count; i++) {
            PlainSql.execute(database, "rollback prepared 'somebody-" + i + "'");
        }
    }
}
