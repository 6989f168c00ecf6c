package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.client.branch.BranchSettings;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import java.io.IOException;
import java.io.StringWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyOut;
import org.slf4j.LoggerFactory;

/** This timeout frees the rows of a vanished machine, but it also ends a COPY whose reader pauses. */
class TcpUserTimeoutIT extends PostgresTest {

    private static final String SHOW = "show tcp_user_timeout";

    private final HikariDataSource pool = new HikariDataSource();

    @AfterEach
    void closePool() {
        closeSources();
        pool.close();
    }

    private NemconDataSource openOnBorrowedPool() throws SQLException {
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(1);
        return open(builder("orders").borrowFrom(pool));
    }

    private Transaction begin(boolean readOnly) {
        Transaction transaction = transactions.begin();
        transaction.settings = new BranchSettings(BranchSettings.DEFAULT_ISOLATION, readOnly);
        return transaction;
    }

    private static String timeoutOfCopy(Connection connection) throws SQLException, IOException {
        try (connection) {
            StringWriter exported = new StringWriter();
            connection
                    .unwrap(PGConnection.class)
                    .getCopyAPI()
                    .copyOut("copy (select current_setting('tcp_user_timeout')) to stdout", exported);
            return exported.toString().strip();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onNemconsPoolOnlyTheCopyOfAReadOnlyTransactionIsExempt(boolean afterStatementAlone) throws Exception {
        NemconDataSource orders = open(builder("orders").maximumPoolSize(1));
        if (afterStatementAlone) {
            query(orders, "select 1");
        }
        begin(true);
        assertThat(timeoutOfCopy(orders.getConnection())).isEqualTo("0");
        transactions.commitOnePhase();

        begin(false);
        assertThat(timeoutOfCopy(orders.getConnection())).isEqualTo("20000");
        transactions.rollback();
    }

    @Test
    void aReadOnlyHintThatTheDriverIgnoresExemptsNothing() throws Exception {
        NemconDataSource orders = open(builder("orders").url(url + "&readOnlyMode=ignore"));
        begin(true);
        assertThat(timeoutOfCopy(orders.getConnection())).isEqualTo("20000");
        transactions.rollback();
    }

    @ParameterizedTest
    @CsvSource({"false, false, 0", "true, true, 0", "true, false, 20000"})
    void onABorrowedPoolOnlyACoordinatedTransactionThatMayWriteHasIt(
            boolean coordinated, boolean readOnly, String expected) throws Exception {
        NemconDataSource orders = openOnBorrowedPool();
        Transaction transaction = begin(readOnly);
        Connection handle = orders.getConnection();
        if (coordinated) {
            transaction.branch("orders").onCoordinated();
        }
        assertThat(timeoutOfCopy(handle)).isEqualTo(expected);
        transactions.commitOnePhase();

        assertThat(timeoutOfCopy(pool.getConnection()))
                .as("another user of the pool")
                .isEqualTo("0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStricterValueOfTheApplicationStays(boolean readOnly) throws Exception {
        pool.setConnectionInitSql("set tcp_user_timeout = 9000");
        NemconDataSource orders = openOnBorrowedPool();
        Transaction transaction = begin(readOnly);
        query(orders, "select 1");
        transaction.branch("orders").onCoordinated();

        assertThat(query(orders, SHOW)).isEqualTo("9000");
        transactions.rollback();
    }

    /** The test shortens the timeout, and then really stops reading until the server has given up. */
    @Test
    void aCopyThatItEndsIsExplained() throws Exception {
        Logger log = (Logger) LoggerFactory.getLogger("io.nemcon.xa.timeouts");
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        log.addAppender(logged);
        log.setLevel(Level.WARN);
        NemconDataSource orders = open("orders");
        withdrawTen(orders);
        execute(orders, "set local tcp_user_timeout = 500");
        try (Connection handle = orders.getConnection()) {
            PGConnection driver = handle.unwrap(PGConnection.class);
            CopyOut copy = driver.getCopyAPI()
                    .copyOut("copy (select repeat('x', 10000) from generate_series(1, 100000)) to stdout");
            String session = "select pid from pg_stat_activity where pid = " + driver.getBackendPID();
            await().atMost(Duration.ofSeconds(30)).until(() -> queryValue(session) == null);
            assertThatThrownBy(() -> {
                        while (copy.readFromCopy() != null) {
                            // What has arrived can still be read.
                        }
                    })
                    .isInstanceOf(SQLException.class);
            if (copy.isActive()) {
                copy.cancelCopy();
            }

            assertThatThrownBy(() -> query(orders, "select 1")).hasMessageContaining("tcp_user_timeout");
        } finally {
            transactions.rollback();
            log.detachAppender(logged);
            log.setLevel(null);
        }
        assertThat(logged.list).singleElement().asString().contains("tcp_user_timeout");
    }
}
