package io.nemcon.webcode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.net.httpserver.HttpServer;
import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.webcode.WebService.Methods;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClient;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/** Ordinary web code around a call leaves no half work. */
class WebCodeIT {

    private static final int POOL_SIZE = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final AtomicInteger STEPS = new AtomicInteger();

    private static Teardown teardown;
    private static Service orders;
    private static Service stock;
    private static Service billing;

    /** Has the same database as {@link #stock}. */
    private static Service shipping;

    /** @param database a connection of its own, which sees only what is committed */
    private record Service(ConfigurableApplicationContext context, JdbcTemplate database) {

        Methods methods() {
            return context.getBean(Methods.class);
        }

        JdbcTemplate jdbc() {
            return context.getBean(JdbcTemplate.class);
        }

        int book() {
            return jdbc().update("insert into booking default values");
        }

        Integer count() {
            return jdbc().queryForObject("select count(*) from booking", Integer.class);
        }

        Integer committed() {
            return database.queryForObject("select count(*) from booking", Integer.class);
        }

        String call(Service other, Callable<?> work) {
            return call("127.0.0.1", other, work);
        }

        String call(String host, Service other, Callable<?> work) {
            String step = "step" + STEPS.incrementAndGet();
            other.context.getBean(WebService.Controller.class).steps.put(step, work);
            String port = other.context.getEnvironment().getProperty("local.server.port");
            return context.getBean(RestClient.class)
                    .post()
                    .uri("http://" + host + ":" + port + "/" + step)
                    .retrieve()
                    .body(String.class);
        }
    }

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        teardown = new Teardown();
        String group = teardown.add(TmGroup.start(folder, 1)).endpoints();
        PostgresServer server = teardown.add(PostgresServer.builder()
                .setting("max_prepared_transactions", "20")
                .setting("max_connections", "100")
                .start());
        JdbcTemplate admin = new JdbcTemplate(server.admin());
        admin.execute("create role shop login");
        for (String name : List.of("orders", "stock", "billing")) {
            admin.execute("create database " + name + " owner shop");
            new JdbcTemplate(new DriverManagerDataSource(server.url("shop", name))).execute("""
                    create table booking (id serial);
                    create function book() returns int language sql as 'insert into booking default values returning id'""");
        }
        orders = start("orders", group, server.url("shop", "orders"));
        stock = start("stock", group, server.url("shop", "stock"));
        billing = start("billing", group, server.url("shop", "billing"));
        shipping = start("shipping", group, server.url("shop", "stock"));
    }

    private static Service start(String name, String group, String url) {
        ConfigurableApplicationContext context = teardown.add(new SpringApplicationBuilder(WebService.class)
                .properties(
                        "spring.application.name=" + name,
                        "spring.main.banner-mode=off",
                        "spring.main.web-application-type=servlet",
                        "logging.level.root=warn",
                        "server.address=127.0.0.1",
                        "server.port=0",
                        "spring.cloud.inetutils.ignored-interfaces=.*",
                        "spring.cloud.discovery.enabled=false",
                        "spring.data.jpa.repositories.enabled=false",
                        "spring.datasource.url=" + url,
                        "spring.datasource.hikari.maximum-pool-size=" + POOL_SIZE,
                        "nemcon.group=" + group,
                        "nemcon.services.called=127.0.0.1",
                        "nemcon.services.join=supported",
                        "nemcon.services.persistence-context=method")
                .run());
        return new Service(context, new JdbcTemplate(new DriverManagerDataSource(url)));
    }

    @AfterAll
    static void stop() {
        teardown.close();
    }

    @BeforeEach
    void deleteBookings() {
        List.of(orders, stock, billing).forEach(service -> service.database().execute("delete from booking"));
    }

    private static Object order(Callable<?> work) throws Exception {
        return orders.methods().required(() -> {
            orders.book();
            return work.call();
        });
    }

    private static Callable<?> thenThrow(Callable<?> work, Supplier<Exception> failure) {
        return () -> {
            work.call();
            throw failure.get();
        };
    }

    private static List<Integer> committed() {
        return List.of(orders.committed(), stock.committed(), billing.committed());
    }

    @Test
    void aWriteBeforeAnExceptionThatIsAnsweredWithSuccessRollsBack() {
        List<Callable<?>> failures = List.of(
                thenThrow(stock::book, IllegalStateException::new),
                () -> stock.methods().required(thenThrow(stock::book, IOException::new)),
                thenThrow(() -> stock.jdbc().queryForObject("select book()", Integer.class), IOException::new),
                thenThrow(() -> stock.call(billing, billing::book), IllegalStateException::new),
                thenThrow(() -> stock.methods().tolerant(stock::book), IllegalStateException::new));
        for (Callable<?> failure : failures) {
            assertThatThrownBy(() -> order(() -> orders.call(stock, failure)))
                    .as("failure %d", failures.indexOf(failure))
                    .isInstanceOf(UnexpectedRollbackException.class)
                    .hasMessageContaining("status 200, although it had written");
            assertThat(committed()).containsExactly(0, 0, 0);
        }
    }

    @Test
    void anExceptionWithoutAWriteAClientErrorAndNoRollbackForLeaveTheTransactionAlone() throws Exception {
        order(() -> {
            orders.call(
                    stock,
                    thenThrow(() -> stock.jdbc().queryForObject("select random()", Double.class), IOException::new));
            orders.call(stock, stock::book);
            assertThat(orders.call(stock, thenThrow(stock::count, IllegalStateException::new)))
                    .startsWith("code 500");
            orders.call(stock, thenThrow(() -> stock.call(billing, billing::count), IllegalStateException::new));
            orders.call(stock, () -> stock.methods().tolerant(thenThrow(stock::book, IllegalStateException::new)));
            orders.call(stock, () -> stock.methods().tolerant(thenThrow(stock::book, IOException::new)));
            return assertThatThrownBy(() -> orders.call(stock, thenThrow(stock::book, IllegalArgumentException::new)))
                    .isInstanceOf(HttpClientErrorException.BadRequest.class);
        });
        assertThat(committed()).containsExactly(1, 4, 0);
    }

    @Test
    void copiedHeadersMakeNeitherASuspendedCallNorOneOfAnUnnamedServiceJoin() {
        Callable<?> calls = () -> {
            stock.call(billing, billing::book);
            stock.call("localhost", billing, billing::book);
            return stock.methods().notSupported(() -> stock.call(billing, billing::book));
        };
        assertThatThrownBy(
                        () -> order(thenThrow(() -> orders.call(stock, calls), () -> new IllegalStateException("no"))))
                .hasMessage("no");
        assertThat(committed()).containsExactly(0, 0, 2);
    }

    @Test
    void theOutermostMethodGetsItsIsolationLevelEvenAfterItsControllerHasRead() throws Exception {
        Callable<?> level = () -> stock.jdbc().queryForObject("show transaction_isolation", String.class);
        assertThat(order(() -> orders.call(stock, () -> {
                    stock.count();
                    return stock.methods().serializable(level);
                })))
                .isEqualTo("serializable");
        assertThat(order(() -> orders.call(stock, () -> stock.methods().required(level))))
                .isEqualTo("read committed");
    }

    @Test
    void aRequestThatAJoinedServiceRedirectsToAnUndeclaredHostRollsBack() throws Exception {
        HttpServer elsewhere = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        elsewhere.createContext("/", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        elsewhere.start();
        try {
            Callable<?> redirect = () -> {
                HttpServletResponse response =
                        ((ServletRequestAttributes) RequestContextHolder.currentRequestAttributes()).getResponse();
                response.setStatus(307);
                response.setHeader(
                        "Location", "http://localhost:" + elsewhere.getAddress().getPort());
                return "";
            };
            assertThatThrownBy(() -> order(() -> orders.call(billing, redirect)))
                    .isInstanceOf(UnexpectedRollbackException.class)
                    .hasStackTraceContaining("refused risk unconfirmed-call");
            assertThat(committed()).containsExactly(0, 0, 0);
        } finally {
            elsewhere.stop(0);
        }
    }

    @Test
    void aServiceGetsNoConnectionToADatabaseInWhichAnotherHasWritten() throws Exception {
        order(() -> orders.call(stock, stock::count) + orders.call(shipping, shipping::count));
        order(() -> orders.call(stock, stock::book) + orders.call(billing, billing::book));

        assertThatThrownBy(() -> order(() -> {
                    orders.call(stock, stock::book);
                    return assertThat(orders.call(shipping, shipping::count))
                            .contains("refused risk shared-database:shipping");
                }))
                .isInstanceOf(UnexpectedRollbackException.class)
                .hasStackTraceContaining("same database as resource shipping");
        assertThat(committed()).containsExactly(2, 1, 1);
    }

    @Test
    void requestsThatReadInOppositeOrderDoNotDrainThePools() {
        assertThat(crossingRequests(service -> service::count)).containsOnly("committed");
    }

    @Test
    void requestsThatWriteInOppositeOrderAreADeadlockOfThePools() {
        assertThat(crossingRequests(service -> service::book))
                .contains("committed")
                .anyMatch(end -> end.contains("connection pool of"))
                .noneMatch(end -> end.contains("timed out"));
    }

    /** Runs as many requests as both pools have connections. Each calls its second service when all have called one. */
    private static List<String> crossingRequests(Function<Service, Callable<?>> firstWork) {
        CyclicBarrier all = new CyclicBarrier(2 * POOL_SIZE);
        List<CompletableFuture<String>> ends = IntStream.range(0, all.getParties())
                .mapToObj(number -> CompletableFuture.supplyAsync(
                        () -> {
                            Service first = number % 2 == 0 ? stock : billing;
                            Service second = number % 2 == 0 ? billing : stock;
                            Throwable failure =
                                    catchThrowable(() -> orders.methods().required(() -> {
                                        orders.call(first, firstWork.apply(first));
                                        all.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
                                        String answer = orders.call(second, second::book);
                                        if (!answer.equals("1")) {
                                            throw new IllegalStateException(answer);
                                        }
                                        return answer;
                                    }));
                            return failure == null ? "committed" : failure.toString();
                        },
                        task -> new Thread(task).start()))
                .toList();
        return ends.stream().map(CompletableFuture::join).toList();
    }
}
