package io.nemcon.boot.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

/** A pool whose login Nemcon cannot read, beside another database. */
class PoolSubclassIT {

    static class TokenPool extends HikariDataSource {}

    private static Shop start(Database.Place orders, Database.Place stock) {
        return new Shop(true, Shop.Access.JDBC_TEMPLATE, Map.of("dataSource", pool(orders), "stock", pool(stock)));
    }

    private static DataSource pool(Database.Place place) {
        HikariDataSource pool = new TokenPool();
        pool.setJdbcUrl(place.url());
        pool.setUsername("shop");
        pool.setPassword("secret");
        pool.setMaximumPoolSize(3);
        return pool;
    }

    private static void addToBoth(Shop shop, int id) {
        shop.add(id);
        new JdbcTemplate(shop.source("stock")).update("insert into item (id) values (?)", id);
    }

    @Test
    void mySqlPreparesSoThatAProcedureCannotCommitHalfOfATransaction() {
        Database.Place orders = Database.MYSQL.create();
        Database.Place stock = Database.MYSQL.create();
        orders.direct().execute("create procedure save() commit");
        try (Shop shop = start(orders, stock)) {
            shop.inTransaction(() -> addToBoth(shop, 1));

            assertThatThrownBy(() -> shop.inTransaction(() -> {
                        addToBoth(shop, 2);
                        shop.jdbc().execute("call save()");
                    }))
                    .isInstanceOf(DataAccessException.class);
        }

        assertThat(orders.items()).containsExactly(1);
        assertThat(stock.items()).containsExactly(1);
    }

    @Test
    void aPostgresThatCannotPrepareIsTheLastResourceAndNoRisk() {
        Database.Place orders = Database.POSTGRESQL_WITHOUT_PREPARE.create();
        Database.Place stock = Database.POSTGRESQL.create();
        try (Shop shop = start(orders, stock)) {
            shop.inTransaction(() -> addToBoth(shop, 1));

            assertThat(shop.risks()).isEmpty();
        }

        assertThat(orders.items()).containsExactly(1);
        assertThat(stock.items()).containsExactly(1);
    }
}
