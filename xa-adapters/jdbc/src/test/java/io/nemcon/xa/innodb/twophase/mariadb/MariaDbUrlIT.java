package io.nemcon.xa.innodb.twophase.mariadb;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.xa.NemconDataSource;
import java.sql.SQLException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** URLs as people have them. */
class MariaDbUrlIT extends MariaDbTest {

    @ParameterizedTest
    @ValueSource(strings = {"autocommit=0", "sessionVariables=autocommit=0"})
    void autoCommitMayBeOffInTheUrl(String parameter) throws SQLException {
        NemconDataSource orders = open(builder("orders").url(url + "&" + parameter));
        withdrawTen(orders);
        transactions.commit();
        withdrawTen(orders);
        transactions.commitOnePhase();
        update(orders, WITHDRAW_TEN); // outside of transactions

        assertThat(balance(1)).isEqualTo("70");
    }
}
