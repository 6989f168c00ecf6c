package io.nemcon.boot.slices;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.Nemcon;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.test.autoconfigure.jdbc.JdbcTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.transaction.AfterTransaction;
import org.springframework.test.context.transaction.BeforeTransaction;

/** A test slice has Nemcon, and its transaction rolls back in the embedded database that replaces the real one. */
@JdbcTest(
        properties = {
            "spring.datasource.url=jdbc:postgresql://127.0.0.1:1/never-used",
            "spring.flyway.enabled=false",
            "spring.liquibase.enabled=false"
        })
class JdbcSliceIT {

    @SpringBootConfiguration
    static class Shop {}

    @Autowired
    private JdbcTemplate jdbc;

    @Autowired
    private Nemcon nemcon;

    @BeforeTransaction
    void createTable() {
        jdbc.execute("create table sale (id int)");
    }

    @Test
    void theTestRunsInATransactionOfNemcon() {
        jdbc.update("insert into sale values (1)");

        assertThat(nemcon.enlister().inTransaction()).isTrue();
    }

    @AfterTransaction
    void nothingIsLeft() {
        assertThat(jdbc.queryForObject("select count(*) from sale", Integer.class))
                .isZero();
    }
}
