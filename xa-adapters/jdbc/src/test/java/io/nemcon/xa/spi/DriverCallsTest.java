package io.nemcon.xa.spi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import org.junit.jupiter.api.Test;

class DriverCallsTest {

    /** Without an SQLState it is no refusal, so the connection is given up, which may have an answer left to read. */
    @Test
    void anErrorOfTheJvmInADriverIsOneAfterWhichNothingIsKnown() {
        assertThatThrownBy(() -> DriverCalls.run(() -> {
                    throw new StackOverflowError();
                }))
                .isInstanceOfSatisfying(
                        SQLException.class,
                        error -> assertThat(error.getSQLState()).isNull())
                .hasRootCauseInstanceOf(StackOverflowError.class);
    }
}
