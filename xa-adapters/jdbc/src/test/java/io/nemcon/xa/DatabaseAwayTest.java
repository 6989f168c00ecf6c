package io.nemcon.xa;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.FakeRegistrar;
import io.nemcon.xa.testkit.FakeTransactions;
import java.io.IOException;
import java.sql.SQLException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DatabaseAwayTest {

    @ParameterizedTest
    @EnumSource(Mode.class)
    void whoeverStartsBeforeItsDatabaseIsToldSo(Mode mode) throws IOException {
        int closed = FreePorts.port();

        assertThatThrownBy(() -> NemconDataSource.builder(new FakeTransactions(), new FakeRegistrar(), "orders")
                        .url("jdbc:postgresql://127.0.0.1:" + closed + "/orders?password=secret")
                        .mode(mode)
                        .build())
                .isInstanceOf(SQLException.class)
                .hasMessageContaining("orders")
                .hasMessageContaining("refused")
                .hasMessageNotContaining("secret");
    }
}
