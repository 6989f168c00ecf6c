package io.nemcon.seata.systems;

import static org.awaitility.Awaitility.await;

import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.seata.service.Accounts;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The PostgreSQL servers of one system, one for each service. The harness checks that they force commits to disk. */
public final class Databases {

    private static final long BALANCE = 1_000_000;
    private static final Duration SECOND_PHASE_TIMEOUT = Duration.ofMinutes(3);

    /** Has the columns that Seata's AT mode writes, and the key by which it finds a branch. Other systems ignore it. */
    private static final String UNDO_LOG = """
            CREATE TABLE undo_log (
                id BIGSERIAL, xid TEXT, branch_id BIGINT, context TEXT, rollback_info BYTEA,
                log_status INT, log_created TIMESTAMP, log_modified TIMESTAMP,
                PRIMARY KEY (xid, branch_id))""";

    /** Rows with another status only mark a branch as rolled back, and stay for days. */
    private static final String PENDING_UNDO_RECORDS = "SELECT count(*) FROM undo_log WHERE log_status = 0";

    private final List<BankServer> servers;

    private Databases(List<BankServer> servers) {
        this.servers = servers;
    }

    static Databases start(List<String> names, Path folder, int connections, Teardown teardown)
            throws IOException, SQLException {
        List<BankServer> servers = new ArrayList<>();
        for (String name : names) {
            BankServer server = teardown.add(DatabaseKind.POSTGRESQL.start(name + "-database", folder, connections));
            server.bank().create(Accounts.COUNT, BALANCE);
            PlainSql.execute(server.bank().plain(), UNDO_LOG, "ANALYZE account");
            servers.add(server);
        }
        return new Databases(servers);
    }

    void useUndoLog() throws SQLException {
        for (BankServer server : servers) {
            server.useUndoLog("account");
        }
    }

    BankLogin login(int service, String application) {
        return servers.get(service).login(application);
    }

    public String version() throws SQLException {
        return PlainSql.text(servers.get(0).bank().plain(), "SHOW server_version");
    }

    /** Waits until no branch is prepared and no undo record is left, and returns the money in each database. */
    public List<Long> settledMoney() throws SQLException {
        await("the second phase of all transactions")
                .atMost(SECOND_PHASE_TIMEOUT)
                .until(this::areSettled);
        List<Long> money = new ArrayList<>();
        for (BankServer server : servers) {
            money.add(server.bank().money());
        }
        return money;
    }

    private boolean areSettled() throws SQLException {
        for (BankServer server : servers) {
            if (!server.prepared().isEmpty() || PlainSql.number(server.bank().plain(), PENDING_UNDO_RECORDS) > 0) {
                return false;
            }
        }
        return true;
    }
}
