package io.nemcon.xa.undo.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Changes that H2's triggers can't see are refused with a message, and not made. */
class H2EscapesTest {

    private GuardedShop shop;

    @BeforeEach
    void open() {
        shop = new GuardedShop(
                new H2Engine(),
                "escapes",
                "create table account (id int primary key, balance bigint not null)",
                "insert into account values (1, 100), (2, 50)",
                "create table order_line (no int primary key, account int references account)",
                "insert into order_line values (1, 1)");
    }

    @AfterEach
    void close() {
        shop.close();
    }

    @Test
    void truncateAndSchemaChangesAreRefused() throws Exception {
        assertThat(shop.refusalOf("truncate table order_line")).containsIgnoringCase("truncate");
        assertThat(shop.refusalOf("alter table account add note varchar")).isNotBlank();
        assertThat(shop.refusalOf("drop table order_line")).isNotBlank();
    }

    @Test
    void nobodyTruncatesRowsThatAreNotDecided() throws Exception {
        Contents before = shop.contents();
        shop.application().run("update order_line set account = 2");
        shop.application().voteYes();

        assertThatThrownBy(() -> shop.execute("truncate table order_line")).isInstanceOf(SQLException.class);

        shop.application().undo();
        assertThat(shop.contents().unlike(before)).isEmpty();
    }

    @Test
    void aTableThatIsNotGuardedTakesNoWork() throws Exception {
        shop.execute("create table unguarded (id int primary key)");

        assertThat(shop.refusalOf("insert into unguarded values (1)")).containsIgnoringCase("unguarded");
    }
}
