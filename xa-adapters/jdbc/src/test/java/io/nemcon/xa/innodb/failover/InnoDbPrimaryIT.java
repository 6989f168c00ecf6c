package io.nemcon.xa.innodb.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.xa.testkit.TestMariaDb;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InnoDbPrimaryIT {

    /** A server tells its start only to the second, and a fast machine restarts it in less than that. */
    @Test
    void serverIdentityChangesWithEveryRestartHoweverQuick() throws Exception {
        List<String> names = new ArrayList<>();
        for (int run = 0; run < 4; run++) {
            try (Connection connection = DriverManager.getConnection(TestMariaDb.url("", TestMariaDb.port()))) {
                names.add(InnoDbPrimary.of(connection));
            }
            TestMariaDb.crash();
        }

        assertThat(names).doesNotContain("").doesNotHaveDuplicates();
    }
}
