package io.nemcon.springcalls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import io.nemcon.spring.boot.services.ServicesAutoConfiguration;
import io.nemcon.springcalls.stock.StockApplication;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.circuitbreaker.resilience4j.Resilience4JCircuitBreakerFactory;
import org.springframework.cloud.client.circuitbreaker.CircuitBreaker;
import org.springframework.cloud.client.circuitbreaker.CircuitBreakerFactory;
import org.springframework.cloud.client.circuitbreaker.ConfigBuilder;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClient;

/** A service that is called in a transaction does what it does without Nemcon, once, and commits with its caller. */
class SpringServicesIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    private static Path folder;

    private static Teardown teardown;
    private static Stock withoutNemcon;
    private static Stock withOpenInView;
    private static Stock withoutOpenInView;
    private static ConfigurableApplicationContext caller;
    private static UserTransaction transaction;
    private static RestClient http;

    @EnableAutoConfiguration
    @EnableFeignClients(clients = FeignStock.class)
    static class Caller {}

    @FeignClient(name = "stock", url = "${stock.address}")
    interface FeignStock {

        @PostMapping("/take")
        String take();
    }

    /** @param database a connection of its own, which sees only what is committed */
    private record Stock(String address, JdbcTemplate database) {

        static Stock start(String name, String... properties) {
            String url = "jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1";
            ConfigurableApplicationContext service = teardown.add(application(StockApplication.class, name)
                    .web(WebApplicationType.SERVLET)
                    .properties("server.address=127.0.0.1", "server.port=0", "spring.jpa.hibernate.ddl-auto=create")
                    .properties("spring.datasource.url=" + url, "spring.datasource.username=sa")
                    .properties(properties)
                    .run());
            return new Stock(
                    "http://127.0.0.1:" + service.getEnvironment().getProperty("local.server.port"),
                    new JdbcTemplate(new DriverManagerDataSource(url, "sa", "")));
        }

        List<String> call(String steps) {
            return Stream.of(steps.split(" "))
                    .map(step ->
                            http.post().uri(address + "/" + step).retrieve().body(String.class))
                    .toList();
        }

        /** Waits until the service has learned the outcome and has ended its branch. */
        int pieces() {
            String open = "SELECT count(*) FROM information_schema.sessions WHERE contains_uncommitted";
            await().atMost(TIMEOUT).until(() -> database.queryForObject(open, Integer.class) == 0);
            return database.queryForObject("SELECT pieces FROM item WHERE id = 1", Integer.class);
        }
    }

    private static SpringApplicationBuilder application(Class<?> type, String name) {
        return new SpringApplicationBuilder(type)
                .properties(
                        "spring.application.name=" + name,
                        "spring.main.banner-mode=off",
                        "logging.level.root=warn",
                        "spring.cloud.inetutils.ignored-interfaces=.*");
    }

    @BeforeAll
    static void start() throws Exception {
        teardown = new Teardown();
        String group = "nemcon.group=" + teardown.add(TmGroup.start(folder, 1)).endpoints();
        String joins = "nemcon.services.join=supported";
        withoutNemcon = Stock.start("plain", "nemcon.enabled=false");
        withOpenInView = Stock.start("open", group, joins);
        withoutOpenInView = Stock.start("closed", group, joins, "spring.jpa.open-in-view=false");
        caller = teardown.add(application(Caller.class, "caller")
                .web(WebApplicationType.NONE)
                .properties(
                        group,
                        "nemcon.services.called=127.0.0.1",
                        "spring.datasource.url=jdbc:h2:mem:caller;DB_CLOSE_DELAY=-1",
                        "spring.data.jpa.repositories.enabled=false",
                        "stock.address=" + withOpenInView.address(),
                        "spring.cloud.openfeign.circuitbreaker.enabled=true",
                        "resilience4j.timelimiter.configs.default.timeout-duration=1m",
                        "resilience4j.timelimiter.configs.impatient.timeout-duration=2s")
                .run());
        transaction = caller.getBean(Nemcon.class).userTransaction();
        http = caller.getBean(RestClient.Builder.class).build();
    }

    @AfterAll
    static void stop() {
        teardown.close();
    }

    @BeforeEach
    void fillShelves() {
        for (Stock stock : List.of(withoutNemcon, withOpenInView, withoutOpenInView)) {
            stock.database().update("DELETE FROM item");
            stock.database().update("INSERT INTO item (id, name, pieces) VALUES (1, 'nail', 10)");
        }
    }

    @AfterEach
    void leaveNothingBehind() throws SystemException {
        if (transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
            transaction.rollback();
        }
        withOpenInView.pieces();
        withoutOpenInView.pieces();
    }

    /** Without open-in-view, an entity that the controller has read is detached, and changing it has no effect. */
    @ParameterizedTest
    @CsvSource({
        "take take take, 7, 7",
        "take-twice take-twice, 6, 6",
        "add count, 10, 10",
        "read-then-take read-then-take, 8, 8",
        "read-then-change read-then-change, 8, 10",
        "read-then-take-in-new, 9, 9",
        "take-by-listener take-by-listener, 8, 8",
        "take-nested take-nested, 8, 8",
        "take-read-only, 10, 10",
        "take-then-hide, 9, 9",
        "query-then-hide, 10, 10"
    })
    void jpaAnswersAndWritesWhatItDoesWithoutNemcon(String steps, int pieces, int piecesWithoutOpenInView)
            throws Exception {
        List<String> answers = withoutNemcon.call(steps);
        assertThat(withoutNemcon.pieces()).as("without Nemcon").isEqualTo(pieces);

        assertThat(withOpenInView.call(steps)).isEqualTo(answers);
        assertThat(withOpenInView.pieces()).as("in transactions of its own").isEqualTo(pieces);
        fillShelves();

        transaction.begin();
        assertThat(withOpenInView.call(steps)).isEqualTo(answers);
        assertThat(withoutOpenInView.call(steps)).isEqualTo(answers);
        transaction.commit();

        assertThat(withOpenInView.pieces()).as("with open-in-view").isEqualTo(pieces);
        assertThat(withoutOpenInView.pieces()).as("without open-in-view").isEqualTo(piecesWithoutOpenInView);
    }

    @Test
    void whatWasFlushedRollsBackWithTheCallerExceptForANewTransaction() throws Exception {
        transaction.begin();
        withOpenInView.call("read-then-take-in-new take take");
        withoutOpenInView.call("read-then-take-in-new take take");
        transaction.rollback();

        assertThat(withOpenInView.pieces()).isEqualTo(9);
        assertThat(withoutOpenInView.pieces()).isEqualTo(9);
    }

    @Test
    void anEntityManagerThatTheServiceOpensItselfWritesAtTheCommit() throws Exception {
        transaction.begin();
        withOpenInView.call("take-by-own-entity-manager");
        transaction.commit();

        assertThat(withOpenInView.pieces()).isEqualTo(9);
    }

    @Test
    void aViolatedConstraintIsThrownByTheServicesMethodAsItIsWithoutNemcon() throws Exception {
        List<String> answers = withoutNemcon.call("add-duplicate");
        assertThat(answers).containsExactly("DataIntegrityViolationException");

        transaction.begin();
        assertThat(withOpenInView.call("add-duplicate")).isEqualTo(answers);
        assertThat(withoutOpenInView.call("add-duplicate")).isEqualTo(answers);
        assertThatThrownBy(transaction::commit).isInstanceOf(RollbackException.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCallThatApachesClientRepeatsIsRefused(boolean atAnotherInstance) throws Exception {
        Stock second = atAnotherInstance ? withoutOpenInView : withOpenInView;
        transaction.begin();
        try (RepeatingProxy proxy = new RepeatingProxy(withOpenInView.address(), second.address())) {
            assertThatThrownBy(() -> http.post()
                            .uri(proxy.address() + "/take")
                            .retrieve()
                            .toBodilessEntity())
                    .isInstanceOf(HttpClientErrorException.Conflict.class);
            assertThat(proxy.statuses()).containsExactly(200, 409);
        }
        assertThatThrownBy(transaction::commit).isInstanceOf(RollbackException.class);
        assertThat(withOpenInView.pieces()).isEqualTo(10);
        assertThat(second.pieces()).isEqualTo(10);
    }

    @Test
    void feignCarriesTheTransactionThroughACircuitBreaker() throws Exception {
        FeignStock stock = caller.getBean(FeignStock.class);
        transaction.begin();
        assertThat(stock.take()).isEqualTo("done");
        transaction.rollback();
        assertThat(withOpenInView.pieces()).isEqualTo(10);

        transaction.begin();
        stock.take();
        stock.take();
        transaction.commit();
        assertThat(withOpenInView.pieces()).isEqualTo(8);
    }

    @Test
    void workThatACircuitBreakerHasGivenUpIsNotCommitted() throws Exception {
        CircuitBreaker impatient =
                caller.getBean(Resilience4JCircuitBreakerFactory.class).create("impatient");
        CompletableFuture<List<String>> called = new CompletableFuture<>();
        CompletableFuture<String> never = new CompletableFuture<>();
        Supplier<String> slow = () -> {
            called.completeAsync(() -> withOpenInView.call("take"), Runnable::run);
            return never.join();
        };
        transaction.begin();
        assertThat(impatient.run(slow, failure -> "fallback")).isEqualTo("fallback");

        assertThat(called).succeedsWithin(TIMEOUT);
        assertThatThrownBy(transaction::commit).isInstanceOf(RollbackException.class);
        assertThat(withOpenInView.pieces()).isEqualTo(10);
        never.complete("late");
    }

    static final class FinalFactory extends CircuitBreakerFactory<Object, ConfigBuilder<Object>> {

        @Override
        public CircuitBreaker create(String id) {
            throw new AssertionError("not called");
        }

        @Override
        protected ConfigBuilder<Object> configBuilder(String id) {
            return Object::new;
        }

        @Override
        public void configureDefault(Function<String, Object> configuration) {
            // nothing to configure
        }
    }

    @Test
    void aCallerWhoseCircuitBreakersCanNotCarryTheTransactionDoesNotStart() {
        new ApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(NemconAutoConfiguration.class, ServicesAutoConfiguration.class))
                .withPropertyValues("nemcon.in-memory=true", "nemcon.services.called=stock")
                .withBean("breakers", FinalFactory.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("The circuit breakers of the bean 'breakers'")
                        .hasStackTraceContaining("non-final"));
    }
}
