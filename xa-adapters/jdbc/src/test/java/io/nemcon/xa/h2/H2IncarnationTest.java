package io.nemcon.xa.h2;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** Cases in which the group has to be asked again whether a database was set back. */
class H2IncarnationTest {

    private final H2Incarnation incarnation = new H2Incarnation();

    private static Connection connect() throws SQLException {
        return DriverManager.getConnection("jdbc:h2:mem:life", "sa", "");
    }

    /** A pool replaces its connections one by one, also while the group does not answer. */
    @Test
    void aDatabaseIsTheSameUntilItIsClosed() throws SQLException {
        String first;
        try (Connection oldest = connect()) {
            first = incarnation.of(oldest);
            try (Connection next = connect()) {
                assertThat(incarnation.of(next)).isEqualTo(first);
                oldest.close();
                try (Connection last = connect()) {
                    assertThat(incarnation.of(last)).isEqualTo(first);
                }
            }
        }
        try (Connection reopened = connect()) {
            assertThat(incarnation.of(reopened)).isNotEqualTo(first);
        }
    }
}
