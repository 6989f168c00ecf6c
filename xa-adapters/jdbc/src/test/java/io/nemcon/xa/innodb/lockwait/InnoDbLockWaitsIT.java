package io.nemcon.xa.innodb.lockwait;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.startsWith;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;

import io.nemcon.core.id.ResourceName;
import io.nemcon.fixtures.database.InnoDbServer;
import io.nemcon.xa.decision.Door;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.TestMariaDb;
import io.nemcon.xa.testkit.TestMySql;
import io.nemcon.xa.waits.DatabaseLockWaits;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server that answers the query for lock waits, but would not show any, is reported. */
class InnoDbLockWaitsIT {

    private static DatabaseLockWaits waits(boolean mySql, String url, Door connections) {
        AdapterSettings settings = new AdapterSettings(
                new ResourceName("orders"),
                url,
                null,
                null,
                Map.of(),
                AdapterSettings.VERIFY_TIMEOUT,
                AdapterSettings.ANSWER_TIMEOUT,
                false);
        return new DatabaseLockWaits(settings, connections, new InnoDbLockWaits(mySql));
    }

    @Test
    void mySqlWithoutThePerformanceSchemaIsReportedToTheDoctorAndTheApplication() {
        try (InnoDbServer server = InnoDbServer.startMySql("--performance-schema=OFF", "--innodb-flush-method=nosync");
                DatabaseLockWaits waits =
                        waits(true, server.url(""), withinMs -> DriverManager.getConnection(server.url("")))) {

            assertThat(waits.check(Mode.TWO_PHASE).map(Finding::mend))
                    .contains("set performance_schema = ON and restart the server");
            assertThatThrownBy(() -> waits.read(List.of(1L)))
                    .hasMessageContainingAll("performance_schema is OFF", "restart the server");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theCheckPassesOnlyIfTheServerShowsItsOwnTransaction(boolean mySql) {
        String url =
                mySql ? TestMySql.url("", TestMySql.port()) + "&user=root" : TestMariaDb.url("", TestMariaDb.port());
        try (DatabaseLockWaits seeing = waits(mySql, url, withinMs -> DriverManager.getConnection(url));
                DatabaseLockWaits blind = waits(mySql, url, withinMs -> withoutTransactions(url))) {

            assertThat(seeing.check(Mode.TWO_PHASE)).isEmpty();
            assertThat(blind.check(Mode.TWO_PHASE).map(Finding::sentence))
                    .hasValueSatisfying(
                            sentence -> assertThat(sentence).contains("does not show the current transactions"));
        }
    }

    /** Acts like a proxy that begins transactions on another server than the one that answers queries. */
    private static Connection withoutTransactions(String url) throws SQLException {
        Connection real = DriverManager.getConnection(url);
        Connection proxied = mock(Connection.class, delegatesTo(real));
        doAnswer(call -> {
                    Statement statement = mock(Statement.class, delegatesTo(real.createStatement()));
                    doReturn(false).when(statement).execute(startsWith("START TRANSACTION"));
                    return statement;
                })
                .when(proxied)
                .createStatement();
        return proxied;
    }
}
