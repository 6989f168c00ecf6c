package io.nemcon.spring.boot.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.nemcon.client.Nemcon;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.services.CalledServices;
import io.nemcon.services.spring.PropagatingRequests;
import io.nemcon.services.webflux.PropagatingWebClient;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.web.client.RestClientAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;

/** Requests of clients that the application has created without Spring Boot's builders. */
class UnpropagatedRequestsTest {

    /** The method of each request that has arrived, and whether it carried a transaction. */
    private final List<String> requests = new CopyOnWriteArrayList<>();

    private HttpServer server;
    private String service;
    private String address;
    private ApplicationContext beans;
    private JdbcTemplate jdbc;
    private TransactionTemplate transactions;

    static class Shop {
        private final RestTemplate template = new RestTemplate();
    }

    @BeforeEach
    void startServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            boolean carries = exchange.getRequestHeaders().containsKey(TransactionContext.HEADER);
            requests.add(exchange.getRequestMethod() + (carries ? " in a transaction" : ""));
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        service = "127.0.0.1:" + server.getAddress().getPort();
        address = "http://" + service;
    }

    @AfterEach
    void stopServer() {
        server.stop(0);
    }

    private void runCalling(String called, Runnable steps) {
        new ApplicationContextRunner()
                .withInitializer(context -> AutoConfigurationPackages.register(
                        (BeanDefinitionRegistry) context.getBeanFactory(), Shop.class.getPackageName()))
                .withConfiguration(AutoConfigurations.of(
                        NemconAutoConfiguration.class,
                        ServicesAutoConfiguration.class,
                        RestClientAutoConfiguration.class))
                .withBean(Shop.class)
                .withBean(RestTemplate.class, () -> new RestTemplate())
                .withBean(RestClient.class, () -> RestClient.create())
                .withBean(WebClient.class, () -> WebClient.create())
                .withPropertyValues(
                        "nemcon.in-memory=true",
                        "nemcon.services.called=" + called,
                        "nemcon.datasource.shop.mode=two-phase",
                        "nemcon.datasource.shop.url=jdbc:h2:mem:" + UUID.randomUUID())
                .run(context -> {
                    beans = context;
                    jdbc = new JdbcTemplate(context.getBean(DataSource.class));
                    transactions = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
                    jdbc.execute("create table booking (id int)");
                    steps.run();
                });
    }

    private void inTransaction(Runnable steps) {
        transactions.executeWithoutResult(status -> steps.run());
    }

    private List<String> risks() {
        return beans.getBean(Nemcon.class).risks().needingAttention().stream()
                .map(Risk::key)
                .toList();
    }

    private void post(RestClient client) {
        client.post().uri(address).retrieve().toBodilessEntity();
    }

    private void post(WebClient client) {
        client.post().uri(address).retrieve().toBodilessEntity().block();
    }

    private List<Runnable> modifyingCalls() {
        return List.of(
                () -> beans.getBean(RestTemplate.class).delete(address),
                () -> beans.getBean(Shop.class).template.delete(address),
                () -> post(beans.getBean(RestClient.class)),
                () -> post(beans.getBean(WebClient.class)));
    }

    @Test
    void aModifyingRequestToANamedServiceIsNotSentAndRollsBackEvenIfItsExceptionIsCaught() {
        runCalling(service, () -> {
            for (Runnable call : modifyingCalls()) {
                assertThatThrownBy(() -> inTransaction(() -> {
                            jdbc.update("insert into booking values (1)");
                            assertThatThrownBy(call::run).isInstanceOf(RiskRefusedException.class);
                        }))
                        .isInstanceOf(UnexpectedRollbackException.class);
            }
            assertThat(jdbc.queryForList("select id from booking")).isEmpty();
            assertThat(requests).isEmpty();
            assertThat(risks()).containsExactly("undeclared-service:" + service);
        });
    }

    @Test
    void requestsToOtherHostsAreSentWithoutTheTransaction() {
        runCalling("stock", () -> {
            modifyingCalls().forEach(this::inTransaction);
            inTransaction(() -> post(beans.getBean(RestClient.Builder.class).build()));
            assertThat(requests).containsExactly("DELETE", "DELETE", "POST", "POST", "POST");
            assertThat(risks()).isEmpty();
        });
    }

    @Test
    void readsAndCallsAfterTheCommitOrInAReadOnlyTransactionAreNoRisk() {
        runCalling(service, () -> {
            inTransaction(() -> beans.getBean(RestTemplate.class).getForEntity(address, Void.class));
            modifyingCalls().forEach(call -> inTransaction(() -> afterCommit(call)));
            transactions.setReadOnly(true);
            modifyingCalls().forEach(this::inTransaction);
            assertThat(requests).hasSize(9);
            assertThat(risks()).isEmpty();
        });
    }

    private static void afterCommit(Runnable steps) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                steps.run();
            }
        });
    }

    @Test
    void clientsThatPropagateAreNoRisk() {
        runCalling(service, () -> {
            CalledServices called = beans.getBean(CalledServices.class);
            inTransaction(() -> {
                post(beans.getBean(RestClient.Builder.class).build());
                post(beans.getBean(RestClient.class)
                        .mutate()
                        .requestInterceptor(new PropagatingRequests(called))
                        .build());
                post(beans.getBean(WebClient.class)
                        .mutate()
                        .apply(new PropagatingWebClient(called))
                        .build());
            });
            assertThat(requests).hasSize(3).containsOnly("POST in a transaction");
            assertThat(risks()).isEmpty();
        });
    }
}
