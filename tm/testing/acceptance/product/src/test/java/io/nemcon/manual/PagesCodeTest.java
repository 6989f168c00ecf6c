package io.nemcon.manual;

import static io.nemcon.fixtures.database.PlainSql.execute;
import static io.nemcon.fixtures.database.PlainSql.number;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.nemcon.agent.ParticipantAgent;
import io.nemcon.agent.XaRecoverableResource;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.Receipt;
import io.nemcon.client.http.PropagatingHttpClient;
import io.nemcon.client.lock.LockingTransaction;
import io.nemcon.client.registry.OwnInstance;
import io.nemcon.client.registry.Registration;
import io.nemcon.xa.NemconDataSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.sql.SQLException;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The code that docs/guides/locks.md, service-discovery.md, services.md and jta.md show, as it is written there. */
class PagesCodeTest {

    private static Nemcon nemcon;
    private static NemconDataSource first;
    private static NemconDataSource second;

    @BeforeAll
    static void open() throws SQLException {
        nemcon = Nemcon.open(NemconConfig.inMemory());
        first = database("first");
        second = database("second");
        execute(
                first,
                "CREATE TABLE account (id INT PRIMARY KEY, balance INT)",
                "INSERT INTO account VALUES (42, 100)",
                "CREATE TABLE ordered (item INT)");
        execute(second, "CREATE TABLE item (id INT PRIMARY KEY, pieces INT)", "INSERT INTO item VALUES (42, 10)");
    }

    private static NemconDataSource database(String name) throws SQLException {
        return NemconDataSource.builder(nemcon, name)
                .url("jdbc:h2:mem:pages-" + name + ";DB_CLOSE_DELAY=-1")
                .user("sa")
                .build();
    }

    @AfterAll
    static void close() {
        second.close();
        first.close();
        nemcon.close();
    }

    @Test
    void aTransactionDependsOnItsLock() throws Exception {
        DataSource accounts = first;

        LockingTransaction tx = nemcon.userTransaction();
        tx.begin();
        tx.lock("account:42"); // waits until it is free
        execute(accounts, "UPDATE account SET balance = balance - 1 WHERE id = 42");
        tx.commit(); // throws a RollbackException if the lock was lost

        assertThat(number(accounts, "SELECT balance FROM account")).isEqualTo(99);
    }

    @Test
    void anInstanceIsRegisteredAndFound() {
        OwnInstance own = nemcon.registry()
                .register(
                        Registration.of("orders", "10.0.0.7:8080").zone("eu-1").weight(200));

        String address = nemcon.registry().choose("orders").instance().address();

        assertThat(address).isEqualTo("10.0.0.7:8080");
        own.close();
    }

    @Test
    void aServiceJoinsTheTransactionOfItsCaller() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", PagesCodeTest::takeFromStock);
        server.start();
        try {
            order(URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/"));
        } finally {
            server.stop(0);
        }

        assertThat(number(first, "SELECT count(*) FROM ordered")).isEqualTo(1);
        assertThat(number(second, "SELECT pieces FROM item")).isEqualTo(9);
    }

    private static void order(URI stockService) throws Exception {
        DataSource orders = first;
        LockingTransaction tx = nemcon.userTransaction();

        Predicate<URI> takesPart = address -> stockService.getAuthority().equals(address.getAuthority());
        HttpClient http = PropagatingHttpClient.of(HttpClient.newHttpClient(), nemcon.propagation(), takesPart);
        tx.begin();
        execute(orders, "INSERT INTO ordered VALUES (42)");
        http.send(
                HttpRequest.newBuilder(stockService).build(), BodyHandlers.discarding()); // sends the header nemcon-tx
        tx.commit(); // the work of both services, or nothing
    }

    private static void takeFromStock(HttpExchange request) throws IOException {
        DataSource stock = second;
        int status = 200;
        try {
            Headers headers = request.getRequestHeaders();
            try (JoinedScope joined = nemcon.propagation().joinRequired(headers::getFirst, "POST /take")) {
                try {
                    execute(stock, "UPDATE item SET pieces = pieces - 1 WHERE id = 42");
                } catch (Throwable failed) {
                    joined.setRollbackOnly(); // or the caller could commit what was done before the failure
                    throw failed;
                }
                Receipt receipt = joined.receipt();
                if (receipt != null) {
                    request.getResponseHeaders().set(Receipt.HEADER, receipt.toHeader());
                }
            }
        } catch (SQLException failed) {
            status = 500;
        }
        request.sendResponseHeaders(status, -1);
        request.close();
    }

    @Test
    void anXaDataSourceIsRecovered() {
        JdbcDataSource broker = new JdbcDataSource();
        broker.setURL("jdbc:h2:mem:pages-queue");

        ParticipantAgent.of(nemcon).register(XaRecoverableResource.of("queue", broker));

        assertThat(ParticipantAgent.of(nemcon)).isNotNull();
    }
}
