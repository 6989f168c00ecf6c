package io.nemcon.xa.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.nemcon.agent.outbox.OutboxDelivery;
import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.NamedXa;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.innodb.undo.install.InnoDbUndoSchema;
import io.nemcon.xa.postgresql.undo.PostgresUndoSchema;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.TestMariaDb;
import io.nemcon.xa.testkit.TestPostgres;
import io.nemcon.xa.undo.install.UndoSchema;
import io.nemcon.xa.undo.install.UndoSchema.Capture;
import io.nemcon.xa.undo.install.UndoSchema.Choice;
import io.nemcon.xa.undo.install.UndoSchema.Script;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import jakarta.transaction.RollbackException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.Test;

/** In undo mode a message is in its table before its transaction is decided, and goes if that rolls back. */
class UndoOutboxIT {

    private static final Duration SOON = Duration.ofSeconds(30);

    private final List<String> received = new CopyOnWriteArrayList<>();

    @Test
    void onPostgresAnUndecidedMessageIsNotDelivered() throws Exception {
        TestPostgres.resetDatabase("outbox_undo");
        String url = TestPostgres.ownerUrl("outbox_undo", TestPostgres.port());
        execute(url, "drop schema if exists nemcon_messages cascade", "drop schema if exists nemcon cascade");
        anUndecidedMessageIsNotDelivered(url, "nemcon_messages.nemcon_outbox", new PostgresUndoSchema());
    }

    @Test
    void onMariaDbAnUndecidedMessageIsNotDelivered() throws Exception {
        TestMariaDb.resetDatabase("outbox_undo");
        String url = TestMariaDb.url("outbox_undo", TestMariaDb.port());
        anUndecidedMessageIsNotDelivered(url, "nemcon_outbox", new InnoDbUndoSchema());
    }

    private void anUndecidedMessageIsNotDelivered(String url, String table, UndoSchema schema) throws Exception {
        execute(url, "create table item (id int primary key)");
        guard(url, schema, "item");
        try (Nemcon nemcon = Nemcon.open(NemconConfig.inMemory().decidedBy(DecidedBy.GROUP));
                NemconDataSource orders = NemconDataSource.builder(nemcon, "orders")
                        .url(url)
                        .mode(Mode.UNDO)
                        .build()) {
            nemcon.userTransaction().begin();
            assertThatThrownBy(() -> nemcon.outbox(orders).send("orders", "a", "unguarded"))
                    .isInstanceOf(SQLException.class)
                    .hasMessageContaining("nemcon undo install --tables " + table);
            nemcon.userTransaction().rollback();

            try (OutboxDelivery delivery =
                    OutboxDelivery.start(nemcon, "orders", orders, message -> received.add(message.text()))) {
                await().atMost(SOON).until(() -> delivery.health().active()); // so it has seen the table unguarded
                guard(url, schema, "item", table);
                await().atMost(SOON).pollInSameThread().until(() -> acceptsMessages(nemcon, orders));
                nemcon.userTransaction().begin();
                nemcon.outbox(orders).send("orders", "a", "undone");
                nemcon.transactionManager().getTransaction().enlistResource(new NamedXa("other", refusing(() -> {
                    await().atMost(SOON).until(() -> count(url, table) == 1);
                    nemcon.outbox(orders).alsoWithoutTransaction().send("orders", "b", "meanwhile");
                    await().atMost(SOON).until(() -> received.contains("meanwhile"));
                })));
                assertThatThrownBy(() -> nemcon.userTransaction().commit()).isInstanceOf(RollbackException.class);

                nemcon.userTransaction().begin();
                nemcon.outbox(orders).send("orders", "a", "after");
                nemcon.userTransaction().commit();
                await().atMost(SOON).until(() -> received.contains("after"));
                assertThat(received).isEqualTo(List.of("meanwhile", "after"));
                assertThat(delivery.health().fault()).isEmpty();
            }
        }
    }

    /** A running data source notices an installation at its next check of the undo log, and refuses until then. */
    private static boolean acceptsMessages(Nemcon nemcon, NemconDataSource orders) throws Exception {
        nemcon.userTransaction().begin();
        try {
            nemcon.outbox(orders).send("orders", "a", "rolled back");
            return true;
        } catch (SQLException refused) {
            assertThat(refused.getMessage()).contains("new and not guarded");
            return false;
        } finally {
            nemcon.userTransaction().rollback();
        }
    }

    private interface Deed {
        void run() throws Exception;
    }

    /** A resource that votes no, after something was done on a thread without a transaction. */
    private static XAResource refusing(Deed before) throws XAException {
        XAResource resource = mock(XAResource.class);
        when(resource.prepare(any())).thenAnswer(call -> {
            Throwable[] failed = new Throwable[1];
            Thread apart = new Thread(() -> {
                try {
                    before.run();
                } catch (Exception | AssertionError e) {
                    failed[0] = e;
                }
            });
            apart.start();
            apart.join();
            if (failed[0] != null) {
                failed[0].printStackTrace();
            }
            throw new XAException(XAException.XA_RBROLLBACK);
        });
        return resource;
    }

    private static long count(String url, String table) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                var rows = statement.executeQuery("select count(*) from " + table)) {
            rows.next();
            return rows.getLong(1);
        }
    }

    private static void guard(String url, UndoSchema schema, String... tables) throws SQLException {
        try (Connection owner = DriverManager.getConnection(url);
                Statement statement = owner.createStatement()) {
            Script script = schema.install(owner, new Choice(List.of(tables), Capture.UNDO, List.of()));
            assertThat(script.refusals()).isEmpty();
            owner.setAutoCommit(false); // as PostgreSQL wants it
            for (Step step : script.steps()) {
                statement.execute(step.sql());
            }
            owner.commit();
        }
    }

    private static void execute(String url, String... statements) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }
}
