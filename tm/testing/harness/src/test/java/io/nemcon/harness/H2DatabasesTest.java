package io.nemcon.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.harness.database.BankDatabase;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.H2Databases;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class H2DatabasesTest {

    @Test
    void closingTheSessionsOfAKilledAppFreesItsRowsAndSparesOtherApps(@TempDir Path folder) throws Exception {
        try (H2Databases databases = H2Databases.start(folder)) {
            databases.create(1, 100);
            databases.useUndoLog("account", "transfer");
            BankDatabase bank = databases.both().get(0);
            try (Connection leftOpen = connect(databases.login(bank, "killed"));
                    Connection survivor = connect(databases.login(bank, "survivor"))) {
                lockAccounts(leftOpen);
                assertThat(databases.nothingLeftOf("killed", Set.of())).isFalse();

                assertThat(databases.closeIdleSessionsOf("killed")).isOne();

                assertThat(databases.nothingLeftOf("killed", Set.of())).isTrue();
                lockAccounts(survivor);
            }
        }
    }

    private static Connection connect(BankLogin login) throws SQLException {
        return DriverManager.getConnection(login.url(), login.user(), login.password());
    }

    private static void lockAccounts(Connection connection) throws SQLException {
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            statement.execute("SELECT * FROM account FOR UPDATE");
        }
    }
}
