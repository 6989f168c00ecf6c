package io.nemcon.boot.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.spring.boot.test.ThrowAwayDatabases;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.ActiveProfiles;

/**
 * The starter in an application with JPA, migrations and a second database, with the libraries that Spring Boot brings.
 */
@SpringBootTest
@ThrowAwayDatabases
@ActiveProfiles("shop")
class ShopIT {

    @Autowired
    private Shop shop;

    @Autowired
    private OrderedItems orders;

    @Autowired
    @Qualifier("stock")
    private DataSource stock;

    private JdbcTemplate sql;

    @BeforeEach
    void onePieceIsThere() {
        sql = new JdbcTemplate(stock);
        sql.update("DELETE FROM item");
        sql.update("INSERT INTO item VALUES (42, 1)");
        orders.deleteAll();
    }

    @Test
    void anOrderIsInBothDatabasesOrInNone() {
        shop.order(42);
        assertThatThrownBy(() -> shop.order(42)).isInstanceOf(DataIntegrityViolationException.class);

        assertThat(orders.count()).isEqualTo(1);
        assertThat(sql.queryForObject("SELECT pieces FROM item", Integer.class)).isZero();
    }
}
