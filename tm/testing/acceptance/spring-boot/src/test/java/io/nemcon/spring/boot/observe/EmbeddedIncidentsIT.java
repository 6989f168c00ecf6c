package io.nemcon.spring.boot.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.incident.ChangeRefusedException;
import io.nemcon.client.incident.Incident;
import io.nemcon.client.incident.Incidents;
import io.nemcon.client.incident.Incidents.Restored;
import io.nemcon.client.incident.OperatorRequest;
import io.nemcon.client.metrics.Answered;
import io.nemcon.client.metrics.MetricSink;
import io.nemcon.client.metrics.TransactionMetrics;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.fixtures.database.BaseBackup;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.xa.NemconDataSource;
import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** An application with an embedded ledger sees and resolves the incidents of a restored database without a restart. */
class EmbeddedIncidentsIT {

    private static final String TABLE = "CREATE TABLE item (id INT PRIMARY KEY)";

    private final Logger ledgerLog = (Logger) LoggerFactory.getLogger("io.nemcon.node.EffectDispatcher");
    private final ListAppender<ILoggingEvent> logged = new ListAppender<>();
    private final BackupBeforeCommit backup = new BackupBeforeCommit();

    private PostgresServer server;
    private Nemcon nemcon;
    private NemconDataSource orders;
    private NemconDataSource stock;

    /** Leaves "orders" suspended, with the branch of order 1 held, and without order 2. */
    @BeforeEach
    void restoreABackupThatHasAPreparedBranch(@TempDir Path folder) throws Exception {
        logged.start();
        ledgerLog.addAppender(logged);
        server = PostgresServer.builder()
                .setting("max_prepared_transactions", "10")
                .start(folder, "orders");
        PlainSql.execute(server.admin(), TABLE);
        nemcon = Nemcon.open(NemconConfig.embedded(folder.resolve("ledger"))
                .decidedBy(DecidedBy.GROUP)
                .metrics(backup));
        orders = NemconDataSource.builder(nemcon, "orders")
                .url(server.url(PostgresServer.SUPERUSER, "postgres"))
                .build();
        stock = NemconDataSource.builder(nemcon, "stock")
                .url("jdbc:h2:" + folder.resolve("stock"))
                .build();
        PlainSql.execute(stock, TABLE);
        order(1);
        order(2);
        assertThat(nemcon.incidents().open()).isEmpty();
        assertThat(new ClientHealth().details(nemcon)).containsEntry("incidents", List.of());

        backup.taken.getNow(null).restore();

        eventually()
                .untilAsserted(() -> assertThatThrownBy(() -> order(3))
                        .hasMessageContainingAll("is suspended by incident", "nemcon.incidents()"));
        eventually()
                .untilAsserted(() -> assertThat(nemcon.incidents().open())
                        .extracting(Incident::kind)
                        .contains("RESOURCE_SET_BACK", "FORGOTTEN_BRANCH"));
    }

    @AfterEach
    void close() throws Exception {
        ledgerLog.detachAppender(logged);
        stock.close();
        orders.close();
        nemcon.close();
        server.close();
    }

    @Test
    void aRestoredDatabaseIsDeclaredRestoredThroughTheApiAndUsedAgain() throws Exception {
        long id = incident("RESOURCE_SET_BACK").id();
        assertThat(incident("RESOURCE_SET_BACK").advice())
                .contains("nemcon.incidents().close(" + id + "L, OperatorRequest.because(\"...\"))");
        assertThat(String.valueOf(new ClientHealth().details(nemcon).get("incidents")))
                .contains("incident " + id + " on resource orders: RESOURCE_SET_BACK");
        MeterRegistry meters = new SimpleMeterRegistry();
        new TransactionMeters(() -> nemcon).bindTo(meters);
        eventually().until(() -> embeddedIncidents(meters, "critical") >= 2);
        assertThat(embeddedIncidents(meters, "warning")).isZero();
        assertThat(List.copyOf(logged.list))
                .extracting(ILoggingEvent::getFormattedMessage)
                .anySatisfy(line -> assertThat(line).contains("RESOURCE_SET_BACK", "open() says what to do"));
        assertThatThrownBy(() -> nemcon.incidents().close(id, OperatorRequest.because("too early")))
                .isInstanceOf(ChangeRefusedException.class)
                .hasMessageContaining("First say what was restored");

        PlainSql.execute(server.admin(), "INSERT INTO item VALUES (2)");
        Incidents incidents = nemcon.incidents();
        incidents.declareRestored(id, Restored.ONLY_THIS_DATABASE, OperatorRequest.because("failover"));
        incidents.close(
                id, OperatorRequest.because("missing orders entered again").by("alice"));

        eventually().ignoreExceptions().untilAsserted(() -> order(3));
        eventually().untilAsserted(() -> assertThat(items(orders)).containsExactly("1", "2", "3"));
        assertThat(items(stock)).containsExactly("1", "2", "3");
        assertThat(incidents.open()).extracting(Incident::kind).doesNotContain("RESOURCE_SET_BACK", "FORGOTTEN_BRANCH");
    }

    @Test
    void aHeldTransactionIsRolledBackThroughTheEndpoint() throws Exception {
        WritableIncidentsEndpoint endpoint = new WritableIncidentsEndpoint(() -> nemcon);
        String id = String.valueOf(incident("RESOURCE_SET_BACK").id());
        String tx = incident("FORGOTTEN_BRANCH").transaction();
        assertThat(String.valueOf(endpoint.open())).contains("POST /actuator/nemconincidents/rollback/" + tx);
        assertThat(endpoint.change("rollback", tx, "alice", "too early", false).getStatus())
                .isEqualTo(409);

        assertThat(endpoint.change("restored-several-databases", id, "alice", "restore", false)
                        .getStatus())
                .isEqualTo(200);
        assertThat(endpoint.change("commit", tx, "alice", "trial", true).getStatus())
                .isEqualTo(200);
        assertThat(endpoint.change("rollback", tx, "alice", "cancelled", false).getStatus())
                .isEqualTo(200);
        eventually()
                .until(() ->
                        endpoint.change("close", id, "alice", "accepted", false).getStatus() == 200);

        eventually().ignoreExceptions().untilAsserted(() -> order(3));
        // The agent rolls the held branch back in the background.
        eventually().until(() -> PlainSql.number(server.admin(), "SELECT count(*) FROM pg_prepared_xacts") == 0);
        assertThat(items(orders)).containsExactly("3");
    }

    private Incident incident(String kind) {
        return nemcon.incidents().open().stream()
                .filter(one -> one.kind().equals(kind))
                .findFirst()
                .orElseThrow();
    }

    private static double embeddedIncidents(MeterRegistry meters, String severity) {
        return meters.get("nemcon.embedded.incidents")
                .tag("severity", severity)
                .gauge()
                .value();
    }

    private void order(int id) throws Exception {
        UserTransaction tx = nemcon.userTransaction();
        tx.begin();
        try {
            PlainSql.execute(orders, "INSERT INTO item VALUES (" + id + ")");
            PlainSql.execute(stock, "INSERT INTO item VALUES (" + id + ")");
            tx.commit();
        } finally {
            if (tx.getStatus() != Status.STATUS_NO_TRANSACTION) {
                tx.rollback();
            }
        }
    }

    private static List<String> items(DataSource database) throws SQLException {
        return PlainSql.texts(database, "SELECT id FROM item ORDER BY id");
    }

    private static ConditionFactory eventually() {
        return await().pollInSameThread().atMost(Duration.ofMinutes(2));
    }

    /** Backs the server up when its first branch is prepared and about to be committed. */
    private final class BackupBeforeCommit implements MetricSink, TransactionMetrics {

        final CompletableFuture<BaseBackup> taken = new CompletableFuture<>();

        @Override
        public TransactionMetrics begun(Gtrid transaction, boolean joined) {
            return this;
        }

        @Override
        public Answered step(ResourceName resource, String step) {
            if (!taken.isDone() && resource.value().equals("orders") && step.equals("commit")) {
                try {
                    taken.complete(BaseBackup.take(server));
                } catch (IOException | SQLException failed) {
                    taken.completeExceptionally(failed);
                }
            }
            return Answered.NOBODY;
        }
    }
}
