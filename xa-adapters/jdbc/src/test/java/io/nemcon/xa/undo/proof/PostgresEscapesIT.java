package io.nemcon.xa.undo.proof;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.core.protocol.Vote;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Changes that PostgreSQL's triggers can't see are refused with a message, and not made. Only event triggers notice a
 * schema change in time, so the superuser installs for the tests of those.
 */
class PostgresEscapesIT {

    private GuardedShop shop;

    private void open(TestServer engine) {
        shop = new GuardedShop(
                engine,
                "escapes",
                "create table account (id int primary key, balance numeric not null)",
                "insert into account values (1, 100), (2, 50)",
                "create table order_line (no int primary key, account int references account)",
                "insert into order_line values (1, 1)");
    }

    @AfterEach
    void close() {
        if (shop != null) {
            shop.close();
        }
    }

    @Test
    void truncateAndSchemaChangesAreRefused() throws Exception {
        open(PostgresEngine.installedBySuperuser());
        assertThat(shop.refusalOf("truncate order_line")).contains("TRUNCATE");
        assertThat(shop.refusalOf("alter table account add note text")).isNotBlank();
        assertThat(shop.refusalOf("drop table order_line")).isNotBlank();
        assertThat(shop.refusalOf("create table late (id int primary key)", "insert into late values (1)"))
                .isNotBlank();
    }

    @Test
    void triggersSwitchedOffAreRefused() throws Exception {
        open(PostgresEngine.installedBySuperuser());
        assertThat(shop.refusalOf("alter table account disable trigger user", "update account set balance = 0"))
                .isNotBlank();
    }

    @Test
    void theReplicaRoleKeepsNothingFromBeingTakenBack() throws Exception {
        open(PostgresEngine.withTheRightToSilenceTriggers());
        shop.leavesNoTrace("set local session_replication_role = replica", "update account set balance = 0");
    }

    @Test
    void aSessionThatLostItsSettingIsRefused() throws Exception {
        open(new PostgresEngine());
        assertThat(shop.refusalOf("update account set balance = 0", "set nemcon.capture = 'off'"))
                .contains("nemcon.capture");
        assertThat(shop.refusalOf("set nemcon.capture = 'off'", "update account set balance = 0"))
                .contains("nemcon.capture");
        shop.leavesNoTrace("reset all", "update account set balance = 0");
    }

    @Test
    void serializableIsRefused() throws Exception {
        open(new PostgresEngine());
        assertThat(shop.refusalOf("set transaction isolation level serializable", "update account set balance = 0"))
                .contains("SERIALIZABLE");
    }

    @Test
    void aTableThatComesLaterIsGuardedFromItsBeginning() throws Exception {
        open(PostgresEngine.installedBySuperuser());
        shop.execute("create table late (id int primary key)");

        shop.leavesNoTrace("insert into late values (1)");
    }

    @Test
    void aTableThatWasLeftOutTakesNoWork() throws Exception {
        TestServer engine = new PostgresEngine();
        engine.make("partly");
        engine.execute(
                "partly", "create table account (id int primary key)", "create table unguarded (id int primary key)");
        engine.install("partly", "account");
        try (Application application = new Application(engine, "partly")) {
            application.run("insert into unguarded values (1)");
            PrepareAnswer answer = application.vote();
            application.branch().release();
            assertThat(answer.vote()).isEqualTo(Vote.NO);
            assertThat(answer.why()).contains("unguarded");
        }
        assertThat(engine.ask("partly", "select * from unguarded")).isEmpty();
    }

    @Test
    void largeObjectsAreRefused() throws Exception {
        open(new PostgresEngine());
        assertThat(shop.refusalOf("select lo_from_bytea(0, '\\x00')")).isNotBlank();
    }
}
