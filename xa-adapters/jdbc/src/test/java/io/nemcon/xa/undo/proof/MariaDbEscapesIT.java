package io.nemcon.xa.undo.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Changes that MariaDB's triggers can't see are refused with a message, and not made. */
class MariaDbEscapesIT {

    private static final TestServer ENGINE = new MariaDbEngine();

    private GuardedShop shop;

    @BeforeEach
    void open() {
        shop = new GuardedShop(
                ENGINE,
                "escapes",
                "create table account (id int primary key, balance bigint not null)",
                "insert into account values (1, 100), (2, 50)",
                "create table order_line (no int primary key, account int)",
                "insert into order_line values (1, 1)");
    }

    @AfterEach
    void close() {
        shop.close();
    }

    @Test
    void truncateAndSchemaChangesAreRefused() throws Exception {
        assertThat(shop.refusalOf("truncate order_line")).containsIgnoringCase("truncate");
        assertThat(shop.refusalOf("alter table account add note text")).isNotBlank();
        assertThat(shop.refusalOf("drop table order_line")).isNotBlank();
        assertThat(shop.refusalOf("drop trigger if exists nemcon_1_au")).isNotBlank();
    }

    @Test
    void nobodyTruncatesRowsThatAreNotDecided() throws Exception {
        Contents before = shop.contents();
        shop.application().run("update order_line set account = 7");
        shop.application().voteYes();

        assertThatThrownBy(() -> shop.execute("truncate order_line")).isInstanceOf(java.sql.SQLException.class);

        shop.application().undo();
        assertThat(shop.contents().unlike(before)).isEmpty();
    }

    @Test
    void aStatementThatWouldCascadeIsRefused() throws Exception {
        ENGINE.make("cascades");
        ENGINE.execute(
                "cascades",
                "create table parent (id int primary key)",
                "create table child (id int primary key, p int, foreign key (p) references parent (id) on delete cascade)",
                "insert into parent values (1)",
                "insert into child values (1, 1)");
        ENGINE.install("cascades");

        try (Application application = new Application(ENGINE, "cascades")) {
            assertThatThrownBy(() -> application.run("delete from parent")).hasMessageContainingAll("child", "cascade");
            application.undo();
        }
        assertThat(ENGINE.ask("cascades", "select id from child")).containsExactly("1");
    }

    @Test
    void tablesWithoutAKeyOrWithoutTransactionsAreNotTaken() throws Exception {
        ENGINE.make("odd");
        ENGINE.execute(
                "odd", "create table keyless (id int)", "create table myisam (id int primary key) engine=MyISAM");

        assertThatThrownBy(() -> ENGINE.install("odd", "keyless", "myisam"))
                .hasMessageContainingAll("keyless", "myisam", "MyISAM");
        assertThatThrownBy(() -> ENGINE.install("odd")).hasMessageContainingAll("myisam", "MyISAM");
    }

    @Test
    void aTableThatWasLeftOutTakesNoWork() throws Exception {
        ENGINE.make("partly");
        ENGINE.execute(
                "partly", "create table account (id int primary key)", "create table unguarded (id int primary key)");
        ENGINE.install("partly", "account");
        try (Application application = new Application(ENGINE, "partly")) {
            assertThatThrownBy(() -> application.run("insert into unguarded values (1)"))
                    .hasMessageContaining("unguarded");
            application.undo();
        }
        assertThat(ENGINE.ask("partly", "select * from unguarded")).isEmpty();
    }
}
