package io.nemcon.spring.jpa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.Risks;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WriteGuardTest {

    @Test
    void reportsOnceThatADatabaseHasNoReadOnlyTransactions() throws SQLException {
        Risks risks = RiskRegistry.of(Risks.NONE);
        WriteGuard guard = new WriteGuard("reports", risks);
        for (int i = 0; i < 2; i++) {
            try (Connection plain = DriverManager.getConnection("jdbc:h2:mem:");
                    Statement guarded = guard.around(plain, "takes no part").createStatement()) {
                assertThat(guarded.execute("select 1")).isTrue();
                assertThat(plain.getAutoCommit()).isTrue();
            }
        }

        assertThat(risks.list()).singleElement().satisfies(risk -> {
            assertThat(risk.status()).isEqualTo(Risk.Status.NOT_CHECKED);
            assertThat(risk.detail()).contains("'reports' has no read-only transactions");
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select id from final table (insert into item values (2))",
                "SELECT id FROM OLD TABLE ( DELETE FROM item)",
                "with changed as (update item set id = 2 returning id) select id from changed",
                "with source as (select 2) insert into item select * from source returning id",
                "explain analyze delete from item"
            })
    void refusesAChangeThatBeginsLikeAQuery(String sql) throws SQLException {
        try (Connection plain = DriverManager.getConnection("jdbc:h2:mem:");
                Statement setup = plain.createStatement();
                Statement guarded = new WriteGuard("unit", Risks.NONE)
                        .around(plain, "takes no part")
                        .createStatement()) {
            setup.execute("create table item (id int) as select 1");

            assertThatThrownBy(() -> guarded.executeQuery(sql)).hasMessage("takes no part");

            try (ResultSet rows = guarded.executeQuery("select id from item where (id > 0) for update")) {
                assertThat(rows.next()).isTrue();
                assertThat(rows.getInt(1)).isEqualTo(1);
                assertThat(rows.next()).isFalse();
            }
        }
    }
}
