package io.nemcon.seata.systems;

import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.DatabaseKind;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Map;

/** A store for Seata's server that survives the loss of a disk, as three nodes do: PostgreSQL with a synchronous standby. */
final class ReplicatedStore {

    /** The columns that the server writes, and the keys by which it looks rows up. */
    private static final String[] TABLES = {
        """
        CREATE TABLE global_table (
            xid VARCHAR PRIMARY KEY, transaction_id BIGINT, status SMALLINT, application_id VARCHAR,
            transaction_service_group VARCHAR, transaction_name VARCHAR, timeout INT, begin_time BIGINT,
            application_data VARCHAR, gmt_create TIMESTAMP, gmt_modified TIMESTAMP)""",
        "CREATE INDEX ON global_table (status, gmt_modified)",
        "CREATE INDEX ON global_table (transaction_id)",
        """
        CREATE TABLE branch_table (
            branch_id BIGINT PRIMARY KEY, xid VARCHAR, transaction_id BIGINT, resource_group_id VARCHAR,
            resource_id VARCHAR, branch_type VARCHAR, status SMALLINT, client_id VARCHAR, application_data VARCHAR,
            gmt_create TIMESTAMP, gmt_modified TIMESTAMP)""",
        "CREATE INDEX ON branch_table (xid)",
        """
        CREATE TABLE lock_table (
            row_key VARCHAR PRIMARY KEY, xid VARCHAR, transaction_id BIGINT, branch_id BIGINT, resource_id VARCHAR,
            table_name VARCHAR, pk VARCHAR, status SMALLINT DEFAULT 0, gmt_create TIMESTAMP, gmt_modified TIMESTAMP)""",
        "CREATE INDEX ON lock_table (xid)",
        "CREATE INDEX ON lock_table (branch_id)",
        "CREATE TABLE distributed_lock (lock_key VARCHAR PRIMARY KEY, lock_value VARCHAR, expire BIGINT)"
    };

    private ReplicatedStore() {}

    /** Starts both servers, and returns the properties with which Seata's server uses them. */
    static Map<String, String> start(BootLauncher launcher, Setup setup) throws IOException, SQLException {
        BankServer server = launcher.teardown()
                .add(DatabaseKind.POSTGRESQL.start("seata-store", launcher.folder(), setup.connections()));
        PlainSql.execute(server.bank().plain(), TABLES);
        launcher.teardown().add(server.standby(true));
        BankLogin login = server.login("seata");
        return Map.of(
                "seata.store.mode",
                "db",
                "seata.store.db.datasource",
                "hikari",
                "seata.store.db.db-type",
                "postgresql",
                "seata.store.db.driver-class-name",
                "org.postgresql.Driver",
                "seata.store.db.url",
                login.url(),
                "seata.store.db.user",
                login.user(),
                "seata.store.db.password",
                login.password().isEmpty() ? "unused" : login.password(),
                "seata.store.db.min-conn",
                String.valueOf(setup.connections()),
                "seata.store.db.max-conn",
                String.valueOf(setup.connections()));
    }
}
