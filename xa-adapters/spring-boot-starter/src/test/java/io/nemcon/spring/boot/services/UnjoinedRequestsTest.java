package io.nemcon.spring.boot.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.mockito.Mockito.mock;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import io.nemcon.client.Nemcon;
import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.context.Receipt;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import jakarta.servlet.Filter;
import jakarta.servlet.Servlet;
import jakarta.transaction.Transaction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.server.MockServerWebExchange;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.PatternMatchUtils;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/** Requests that carry a transaction, at a service with an H2 database that refuses risks. */
class UnjoinedRequestsTest {

    private static final AutoConfigurations NEMCON =
            AutoConfigurations.of(NemconAutoConfiguration.class, ServicesAutoConfiguration.class);
    private static final String IN_MEMORY = "nemcon.in-memory=true";

    private final WebApplicationContextRunner application = new WebApplicationContextRunner()
            .withConfiguration(NEMCON)
            .withPropertyValues(IN_MEMORY)
            .withBean("stock", DataSource.class, () -> {
                DataSource stock =
                        new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
                new JdbcTemplate(stock).execute("CREATE TABLE taken (item INT)");
                return stock;
            });

    /** The service, and the headers of a call in a transaction that the test's thread has suspended. */
    private static final class Service {

        final ApplicationContext context;
        final Nemcon nemcon;
        final JdbcTemplate database;
        final Map<String, String> headers = new HashMap<>();
        final MockHttpServletResponse response = new MockHttpServletResponse();

        Service(ApplicationContext context) throws Exception {
            this.context = context;
            this.nemcon = context.getBean(Nemcon.class);
            this.database = new JdbcTemplate(context.getBean(DataSource.class));
        }

        void write() {
            database.update("INSERT INTO taken VALUES (1)");
        }

        void writeInOwnTransaction() {
            TransactionTemplate own = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
            own.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
            own.executeWithoutResult(status -> write());
        }

        int rows() {
            return database.queryForObject("SELECT count(*) FROM taken", Integer.class);
        }

        /** Runs a call of a transaction that then rolls back. */
        void inCallersTransaction(ThrowingCallable call) throws Throwable {
            nemcon.transactionManager().begin();
            nemcon.propagation().beginCall().forEachHeader(headers::put);
            Transaction caller = nemcon.transactionManager().suspend();
            try {
                call.call();
            } finally {
                caller.rollback();
            }
        }

        /** Passes a request through the filters that a container would map to its path. */
        void serve(String method, String path, Runnable work) throws Throwable {
            inCallersTransaction(() -> {
                MockHttpServletRequest request = new MockHttpServletRequest(method, "/shop" + path);
                request.setContextPath("/shop");
                headers.forEach(request::addHeader);
                Stream<Filter> mapped = context.getBeansOfType(FilterRegistrationBean.class).values().stream()
                        .map(filter -> (FilterRegistrationBean<?>) filter)
                        .filter(filter -> filter.getUrlPatterns().isEmpty()
                                || PatternMatchUtils.simpleMatch(
                                        filter.getUrlPatterns().toArray(String[]::new), path))
                        .sorted(Comparator.comparingInt(filter -> filter.getOrder()))
                        .map(filter -> filter.getFilter());
                Filter last = (asked, answer, rest) -> work.run();
                new MockFilterChain(
                                mock(Servlet.class),
                                Stream.concat(mapped, Stream.of(last)).toArray(Filter[]::new))
                        .doFilter(request, response);
            });
        }

        Receipt receipt() {
            return Receipt.parse(
                    response.getHeader(Receipt.HEADER),
                    NumberedCall.parse(headers.get(TransactionContext.HEADER), headers.get(NumberedCall.HEADER)));
        }

        void assertNothingStoredBecauseOf(String subject) {
            assertThat(rows()).isZero();
            assertThat(nemcon.risks().list())
                    .extracting(Risk::kind, Risk::subject)
                    .containsExactly(tuple(RiskKind.UNJOINED_REQUEST, subject));
        }
    }

    @Test
    void aModifyingRequestThatIsNotJoinedStoresNothing() {
        application
                .withPropertyValues("nemcon.services.join=required", "nemcon.services.join-paths=/stock/*")
                .run(context -> {
                    Service service = new Service(context);

                    for (Runnable write : List.<Runnable>of(service::write, service::writeInOwnTransaction)) {
                        assertThatThrownBy(() -> service.serve("POST", "/returns/42", write))
                                .hasRootCauseInstanceOf(RiskRefusedException.class);
                    }

                    service.assertNothingStoredBecauseOf("/returns");
                });
    }

    @ParameterizedTest
    @CsvSource({
        "POST, nemcon.services.join=never, INDEPENDENT",
        "GET, nemcon.services.join=required, DECLINED",
        "GET, spring.application.name=stock, DECLINED"
    })
    void aReadingRequestAndAServiceThatNeverJoinsMayWrite(String method, String property, Receipt.Kind kind) {
        application
                .withPropertyValues(property, "nemcon.services.join-paths=/stock/*")
                .run(context -> {
                    Service service = new Service(context);

                    service.serve(method, "/returns/42", service::write);

                    assertThat(service.rows()).isOne();
                    assertThat(service.receipt().kind()).isEqualTo(kind);
                    assertThat(service.nemcon.risks().needingAttention()).isEmpty();
                });
    }

    @Test
    void aRequestThatIsNotJoinedMayReadAndAJoinedOneMayWriteBesideItsTransaction() {
        application
                .withPropertyValues("nemcon.services.join=required", "nemcon.services.join-paths=/stock/*")
                .run(context -> {
                    Service service = new Service(context);

                    service.serve("POST", "/search", service::rows);
                    service.write();
                    service.serve("GET", "/stock/take", service::write);
                    service.serve("POST", "/stock/take", service::writeInOwnTransaction);

                    assertThat(service.rows()).as("all but the joined write").isEqualTo(2);
                    assertThat(service.nemcon.risks().list()).isEmpty();
                });
    }

    @ParameterizedTest
    @EnumSource(names = {"UNARY", "CLIENT_STREAMING"})
    @SuppressWarnings("unchecked") // of the mock
    void aGrpcCallStoresNothingIfTheSettingToJoinIsMissing(MethodDescriptor.MethodType type) {
        application.run(context -> {
            Service service = new Service(context);
            MethodDescriptor.Marshaller<String> text = mock(MethodDescriptor.Marshaller.class);
            ServerCall<String, String> call = new UnansweredCall(MethodDescriptor.newBuilder(text, text)
                    .setType(type)
                    .setFullMethodName("shop.Stock/Take")
                    .build());
            ServerCallHandler<String, String> writing = (served, headers) -> new ServerCall.Listener<>() {
                @Override
                public void onMessage(String message) {
                    if (!type.clientSendsOneMessage()) {
                        service.write();
                    }
                }

                @Override
                public void onHalfClose() {
                    service.write();
                }
            };

            assertThatThrownBy(() -> service.inCallersTransaction(() -> {
                        Metadata headers = new Metadata();
                        service.headers.forEach((name, value) ->
                                headers.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value));
                        ServerCall.Listener<String> listener =
                                context.getBean(UnjoinedGrpcCalls.class).interceptCall(call, headers, writing);
                        listener.onMessage("an item");
                        listener.onHalfClose();
                    }))
                    .hasStackTraceContaining("nemcon.services.join");

            assertThat(service.rows()).isZero();
        });
    }

    @Test
    void aWebFluxServerRefusesOnlyModifyingRequestsWithATransaction() {
        new ReactiveWebApplicationContextRunner()
                .withConfiguration(NEMCON)
                .withPropertyValues(IN_MEMORY, "nemcon.services.join=supported")
                .run(context -> {
                    List<String> served = new ArrayList<>();
                    WebFilterChain handler = exchange -> Mono.fromRunnable(
                            () -> served.add(exchange.getRequest().getPath().value()));
                    Consumer<MockServerHttpRequest.BaseBuilder<?>> serve = request -> context.getBean(WebFilter.class)
                            .filter(MockServerWebExchange.from(request), handler)
                            .block();

                    serve.accept(MockServerHttpRequest.post("/outside"));
                    serve.accept(MockServerHttpRequest.get("/read").header(TransactionContext.HEADER, "any"));
                    assertThatThrownBy(() -> serve.accept(
                                    MockServerHttpRequest.post("/take").header(TransactionContext.HEADER, "any")))
                            .hasMessageContaining("refused risk unjoined-request:webflux");

                    assertThat(served).containsExactly("/outside", "/read");
                });
    }

    private static final class UnansweredCall extends ServerCall<String, String> {

        private final MethodDescriptor<String, String> method;

        UnansweredCall(MethodDescriptor<String, String> method) {
            this.method = method;
        }

        @Override
        public MethodDescriptor<String, String> getMethodDescriptor() {
            return method;
        }

        @Override
        public void request(int messages) {}

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void sendMessage(String message) {}

        @Override
        public void close(Status status, Metadata trailers) {}

        @Override
        public boolean isCancelled() {
            return false;
        }
    }
}
