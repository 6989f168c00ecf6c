package io.nemcon.spring.boot.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.mockito.Mockito.mock;

import com.sun.net.httpserver.HttpServer;
import feign.Capability;
import feign.Feign;
import feign.RequestLine;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.nemcon.client.Nemcon;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.services.CalledServices;
import io.nemcon.services.ThreadHandOff;
import io.nemcon.services.spring.PropagatingRequests;
import io.nemcon.services.webflux.PropagatingWebClient;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.autoconfigure.web.client.RestClientAutoConfiguration;
import org.springframework.boot.autoconfigure.web.client.RestTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.web.client.RestTemplateBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.task.AsyncTaskExecutor;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.AsyncConfigurer;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;

/** An application without settings for services finds the calls and tasks that leave its transactions. */
class IndependentWorkTest {

    private static final String REFUSE = "nemcon.risks=refuse";
    private static final String WARN = "nemcon.risks=warn";

    /** The method of each request that has arrived, and whether it carried a transaction. */
    private final List<String> requests = new CopyOnWriteArrayList<>();

    private HttpServer server;
    private String service;
    private String address;
    private ApplicationContext beans;
    private Nemcon nemcon;
    private JdbcTemplate jdbc;
    private TransactionTemplate transactions;

    interface Stock {
        @RequestLine("POST /")
        void take();
    }

    static class Mailer {
        @Async
        public CompletableFuture<Object> send(Callable<?> work) throws Exception {
            return CompletableFuture.completedFuture(work.call());
        }
    }

    @EnableAsync
    @Import(Mailer.class)
    static class Application implements AsyncConfigurer {
        final AtomicInteger decorated = new AtomicInteger();
        final List<Runnable> rejected = new CopyOnWriteArrayList<>();

        /** Is not a bean. */
        @Override
        public Executor getAsyncExecutor() {
            return task -> new Thread(task).start();
        }

        @Bean
        ThreadPoolTaskExecutor pool() {
            ThreadPoolTaskExecutor pool = new ThreadPoolTaskExecutor();
            pool.setTaskDecorator(task -> () -> {
                decorated.incrementAndGet();
                task.run();
            });
            return pool;
        }

        @Bean
        ThreadPoolTaskExecutor oneAtATime() {
            ThreadPoolTaskExecutor pool = new ThreadPoolTaskExecutor();
            pool.setMaxPoolSize(1);
            pool.setQueueCapacity(0);
            pool.setRejectedExecutionHandler((task, full) -> rejected.add(task));
            return pool;
        }

        @Bean
        SimpleAsyncTaskExecutor simple() {
            return new SimpleAsyncTaskExecutor();
        }

        @Bean
        RestTemplate template() {
            return new RestTemplate();
        }

        @Bean
        RestClient restClient() {
            return RestClient.create();
        }

        @Bean
        WebClient webClient() {
            return WebClient.create();
        }
    }

    /** Records each call that is started as a request. */
    private final class RecordingChannel extends Channel {
        @Override
        public String authority() {
            return "stock-by-grpc";
        }

        @Override
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            return new ForwardingClientCall<>() {
                @Override
                protected ClientCall<Q, A> delegate() {
                    requests.add(method.getFullMethodName());
                    throw new IllegalStateException("there is no server");
                }
            };
        }
    }

    private interface Steps {
        void run() throws Exception;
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

    private void run(List<String> properties, Steps steps) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        NemconAutoConfiguration.class,
                        ServicesAutoConfiguration.class,
                        TaskExecutionAutoConfiguration.class,
                        RestClientAutoConfiguration.class,
                        RestTemplateAutoConfiguration.class))
                .withUserConfiguration(Application.class)
                .withPropertyValues(
                        "nemcon.in-memory=true",
                        "nemcon.accepted-risks=in-memory-ledger",
                        "spring.task.execution.mode=force",
                        "nemcon.datasource.shop.mode=two-phase",
                        "nemcon.datasource.shop.url=jdbc:h2:mem:" + UUID.randomUUID())
                .withPropertyValues(properties.toArray(String[]::new))
                .run(context -> {
                    beans = context;
                    nemcon = context.getBean(Nemcon.class);
                    jdbc = new JdbcTemplate(context.getBean(DataSource.class));
                    transactions = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
                    jdbc.execute("create table booking (id int)");
                    steps.run();
                });
    }

    private void inTransaction(Steps steps) {
        transactions.executeWithoutResult(
                status -> assertThat(catchThrowable(steps::run)).isNull());
    }

    private int book() {
        return jdbc.update("insert into booking values (1)");
    }

    private Integer bookings() {
        return jdbc.queryForObject("select count(*) from booking", Integer.class);
    }

    private List<String> risks() {
        return nemcon.risks().needingAttention().stream().map(Risk::key).toList();
    }

    private AsyncTaskExecutor executor(String name) {
        return beans.getBean(name, AsyncTaskExecutor.class);
    }

    private void post(RestClient client) {
        client.post().uri(address).retrieve().toBodilessEntity();
    }

    private void post(WebClient client) {
        client.post().uri(address).retrieve().toBodilessEntity().block();
    }

    private List<Steps> modifyingCalls() {
        return List.of(
                () -> beans.getBean(RestTemplate.class).delete(address),
                () -> beans.getBean(RestTemplateBuilder.class).build().delete(address),
                () -> post(beans.getBean(RestClient.class)),
                () -> post(beans.getBean(RestClient.Builder.class).build()),
                () -> post(beans.getBean(WebClient.class)),
                () -> Feign.builder()
                        .addCapability(beans.getBean(Capability.class))
                        .target(Stock.class, address)
                        .take());
    }

    /** The application swallows the refusal, and tries to commit. */
    private void assertRefusedAndRolledBack(RiskKind kind, Steps work) {
        assertThatThrownBy(() -> inTransaction(() -> {
                    book();
                    assertThat(RiskRegistry.refusalIn(catchThrowable(work::run)))
                            .isNotNull();
                }))
                .isInstanceOf(UnexpectedRollbackException.class)
                .hasStackTraceContaining(kind.id());
        assertThat(bookings()).isZero();
        assertThat(requests).isEmpty();
    }

    @Test
    void noClientSendsARefusedRequest() {
        for (String called : List.of("", "stock")) {
            run(List.of(REFUSE, "nemcon.services.called=" + called), () -> {
                modifyingCalls().forEach(call -> assertRefusedAndRolledBack(RiskKind.UNDECLARED_SERVICE, call));
                assertThat(risks()).containsExactly(RiskKind.UNDECLARED_SERVICE.id() + ":" + service);
            });
        }
    }

    @Test
    void aRefusedGrpcCallIsNotStarted() {
        for (String called : List.of("", "stock")) {
            run(List.of(REFUSE, "nemcon.services.called=" + called), () -> {
                MethodDescriptor<Object, Object> take = MethodDescriptor.<Object, Object>newBuilder(mock(), mock())
                        .setType(MethodDescriptor.MethodType.UNARY)
                        .setFullMethodName("shop.Stock/Take")
                        .build();
                Channel channel =
                        ClientInterceptors.intercept(new RecordingChannel(), beans.getBean(ClientInterceptor.class));
                assertRefusedAndRolledBack(RiskKind.UNDECLARED_SERVICE, () -> channel.newCall(take, CallOptions.DEFAULT)
                        .start(new ClientCall.Listener<>() {}, new Metadata()));
                assertThat(risks()).containsExactly("undeclared-service:shop.Stock");
            });
        }
    }

    @Test
    void byDefaultEveryRequestIsSentWithoutTheTransaction() {
        run(List.of(WARN), () -> {
            modifyingCalls().forEach(this::inTransaction);
            assertThat(requests).containsExactly("DELETE", "DELETE", "POST", "POST", "POST", "POST");
            assertThat(risks()).containsExactly(RiskKind.UNDECLARED_SERVICE.id() + ":" + service);
            assertThat(beans.getBean(RestTemplate.class).getInterceptors()).isEmpty();
        });
    }

    @Test
    void readsAndCallsAfterTheCommitOrInAReadOnlyTransactionAreNoRisk() {
        run(List.of(REFUSE), () -> {
            inTransaction(() -> beans.getBean(RestTemplate.class).getForEntity(address, Void.class));
            modifyingCalls().forEach(call -> inTransaction(() -> afterCommit(call)));
            transactions.setReadOnly(true);
            modifyingCalls().forEach(this::inTransaction);
            assertThat(requests).hasSize(13);
            assertThat(risks()).isEmpty();
        });
    }

    private static void afterCommit(Steps steps) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                assertThat(catchThrowable(steps::run)).isNull();
            }
        });
    }

    @Test
    void clientsThatPropagateByHandAreNoRisk() {
        run(List.of(REFUSE), () -> {
            CalledServices called = CalledServices.named(nemcon, service);
            inTransaction(() -> {
                post(beans.getBean(RestClient.Builder.class)
                        .requestInterceptor(new PropagatingRequests(called))
                        .build());
                post(beans.getBean(WebClient.class)
                        .mutate()
                        .apply(new PropagatingWebClient(called))
                        .build());
            });
            assertThat(requests).containsExactly("POST in a transaction", "POST in a transaction");
            assertThat(risks()).isEmpty();
        });
    }

    @Test
    void aDeclaredServiceIsARiskIfTheClientDoesNotPropagateOrRunsInATask() {
        run(List.of(REFUSE, "nemcon.services.called=" + service), () -> {
            RestClient propagating = beans.getBean(RestClient.Builder.class).build();
            assertRefusedAndRolledBack(RiskKind.UNDECLARED_SERVICE, () -> post(beans.getBean(RestClient.class)));
            assertRefusedAndRolledBack(
                    RiskKind.WORK_ON_OTHER_THREAD,
                    () -> executor("pool").submit(() -> post(propagating)).get());
            assertRefusedAndRolledBack(RiskKind.WORK_ON_OTHER_THREAD, () -> {
                try (ThreadHandOff handOff = beans.getBean(CalledServices.class).handOff()) {
                    CompletableFuture.supplyAsync(handOff.wrap(this::book)).join();
                }
            });
            inTransaction(() -> post(propagating));
            assertThat(requests).containsExactly("POST in a transaction");
        });
    }

    @Test
    void aRefusedWriteOfATaskRollsTheSubmittingTransactionBack() {
        run(List.of(REFUSE), () -> {
            Callable<?> inOwnTransaction = () -> transactions.execute(status -> book());
            Callable<?> handedOn = () -> executor("simple").submit(this::book).get();
            for (Callable<?> work : List.<Callable<?>>of(this::book, inOwnTransaction, handedOn)) {
                for (String name : List.of("pool", "simple", "applicationTaskExecutor")) {
                    assertRefusedAndRolledBack(
                            RiskKind.WORK_ON_OTHER_THREAD,
                            () -> executor(name).submit(work).get());
                }
                assertRefusedAndRolledBack(
                        RiskKind.WORK_ON_OTHER_THREAD,
                        () -> beans.getBean(Mailer.class).send(work).get());
            }
            assertThat(risks())
                    .containsExactly(
                            "work-on-other-thread:pool",
                            "work-on-other-thread:simple",
                            "work-on-other-thread:applicationTaskExecutor",
                            "work-on-other-thread:" + Mailer.class.getName() + ".send");
            assertThat(executor("pool").submit(this::book).get())
                    .as("a later task of the same thread")
                    .isOne();
        });
    }

    @Test
    void byDefaultATaskWritesAndItsExecutorBehavesAsBefore() {
        run(List.of(WARN), () -> {
            Application application = beans.getBean(Application.class);
            CountDownLatch done = new CountDownLatch(1);
            executor("oneAtATime").submit(() -> {
                done.await();
                return null;
            });
            FutureTask<Integer> tooMany = new FutureTask<>(this::book);
            inTransaction(() -> {
                executor("pool").submit(this::book).get();
                executor("oneAtATime").execute(tooMany);
            });
            done.countDown();
            assertThat(bookings()).isOne();
            assertThat(risks()).containsExactly("work-on-other-thread:pool");
            assertThat(executor("pool")).isExactlyInstanceOf(ThreadPoolTaskExecutor.class);
            assertThat(application.decorated).hasValue(1);
            assertThat(application.rejected).containsExactly(tooMany);
        });
    }

    @Test
    @SuppressWarnings("try") // The scope only has to be closed.
    void tasksThatReadCarryTheTransactionOrStartAfterTheCommitAreNoRisk() {
        run(List.of(REFUSE), () -> {
            TransactionManager manager = nemcon.transactionManager();
            inTransaction(() -> {
                Transaction own = manager.getTransaction();
                TransactionContext context = nemcon.propagation().require();
                List<Callable<?>> tasks = new ArrayList<>();
                tasks.add(this::bookings);
                tasks.add(() -> {
                    manager.resume(own);
                    try {
                        return book();
                    } finally {
                        manager.suspend();
                    }
                });
                tasks.add(() -> {
                    try (JoinedScope joined = nemcon.propagation().join(context)) {
                        return book();
                    }
                });
                for (Callable<?> task : tasks) {
                    executor("pool").submit(task).get();
                }
                afterCommit(() -> beans.getBean(Mailer.class).send(this::book).get());
            });
            assertThat(bookings()).isEqualTo(3);
            assertThat(risks()).isEmpty();
        });
    }
}
