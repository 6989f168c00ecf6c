package io.nemcon.spring.boot.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.tuple;

import com.example.clients.watched.WatchedClients;
import com.example.clients.wrong.WrongClients;
import com.example.connections.correct.CorrectConnections;
import com.example.connections.wrong.WrongConnections;
import com.sun.net.httpserver.HttpServer;
import io.nemcon.client.Nemcon;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import io.nemcon.spring.boot.services.ServicesAutoConfiguration;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The connections and clients that an application creates itself. */
class CodeRisksTest {

    static ApplicationContextRunner applicationIn(String name) {
        return new ApplicationContextRunner()
                .withInitializer(context ->
                        AutoConfigurationPackages.register((BeanDefinitionRegistry) context.getBeanFactory(), name))
                .withConfiguration(AutoConfigurations.of(
                        NemconAutoConfiguration.class,
                        ServicesAutoConfiguration.class,
                        TransactionAutoConfiguration.class))
                .withPropertyValues("nemcon.in-memory=true");
    }

    private static ApplicationContextRunner application(Class<?> main, String policy) {
        return applicationIn(main.getPackageName())
                .withUserConfiguration(main)
                .withPropertyValues("nemcon.risks=" + policy);
    }

    static List<Risk> risks(ApplicationContext context) {
        return context.getBean(Nemcon.class).risks().list();
    }

    @Test
    void eachClassWithConnectionsOfItsOwnIsListed() {
        application(WrongConnections.class, "warn")
                .withBean(
                        WrongConnections.InField.class,
                        () -> new WrongConnections.InField(
                                new JdbcTemplate(new DriverManagerDataSource("jdbc:h2:mem:"))))
                .run(context -> assertThat(risks(context))
                        .allMatch(risk ->
                                risk.kind() == RiskKind.UNMANAGED_CONNECTION && risk.status() == Risk.Status.OPEN)
                        .extracting(Risk::subject)
                        .containsExactlyInAnyOrder(
                                WrongConnections.class.getName(),
                                WrongConnections.Direct.class.getName(),
                                WrongConnections.ByReference.class.getName(),
                                WrongConnections.InMethod.class.getName(),
                                WrongConnections.ThroughHelper.class.getName(),
                                WrongConnections.InField.class.getName()));
    }

    @Test
    void aRefusedConnectionStopsTheStart() {
        application(WrongConnections.class, "refuse").run(context -> assertThat(context)
                .getFailure()
                .rootCause()
                .isInstanceOf(RiskRefusedException.class)
                .hasMessageContaining("unmanaged-connection:" + WrongConnections.class.getName()));
    }

    @Test
    void poolsThatBecomeBeansOrTargetsOfARouterAreNoRisk() {
        application(CorrectConnections.class, "refuse")
                .run(context -> assertThat(risks(context)).isEmpty());
    }

    @Test
    void aPackageWithoutClassFilesIsNotCheckedAndStopsNothing() {
        applicationIn("com.example.absent")
                .withPropertyValues("nemcon.risks=refuse")
                .run(context -> assertThat(risks(context))
                        .extracting(Risk::kind, Risk::status)
                        .containsExactly(
                                tuple(RiskKind.UNMANAGED_CONNECTION, Risk.Status.NOT_CHECKED),
                                tuple(RiskKind.UNDECLARED_SERVICE, Risk.Status.NOT_CHECKED),
                                tuple(RiskKind.SWALLOWED_EXCEPTION, Risk.Status.NOT_CHECKED)));
    }

    private static byte[] bytesOf(Class<?> type) throws IOException {
        try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            return file.readAllBytes();
        }
    }

    @Test
    void aClassFileOfAFutureVersionIsRead() throws IOException {
        byte[] bytes = bytesOf(WrongConnections.Direct.class);
        bytes[7] = 120;

        assertThat(ClassFile.parse(bytes).uses(List.of("java.sql.DriverManager")))
                .isTrue();
    }

    @Test
    void aTruncatedClassFileIsAnError() throws IOException {
        byte[] half = Arrays.copyOf(bytesOf(WrongConnections.Direct.class), 100);

        assertThatIOException().isThrownBy(() -> ClassFile.parse(half));
    }

    @Test
    void allClassFilesOfALibraryAreUnderstood() throws IOException {
        Resource[] files =
                new PathMatchingResourcePatternResolver().getResources("classpath*:org/springframework/**/*.class");

        assertThat(files).hasSizeGreaterThan(500).allSatisfy(file -> assertThat(
                        ClassFile.parse(file.getContentAsByteArray()).name())
                .startsWith("org.springframework."));
    }

    @Test
    void eachTransactionalMethodThatModifiesThroughAClientOfItsOwnIsListed() {
        application(WrongClients.class, "warn").run(context -> assertThat(risks(context))
                .allMatch(risk -> risk.kind() == RiskKind.UNDECLARED_SERVICE)
                .extracting(risk -> risk.subject().replace(WrongClients.class.getName() + ".", ""))
                .containsExactlyInAnyOrder("templateInMethod", "clientInHelper", "webClient", "otherClass"));
    }

    @Test
    void aRefusedClientStopsTheStart() {
        application(WrongClients.class, "refuse").run(context -> assertThat(context)
                .getFailure()
                .rootCause()
                .isInstanceOf(RiskRefusedException.class)
                .hasMessageContaining("undeclared-service:" + WrongClients.class.getName()));
    }

    @ParameterizedTest
    @CsvSource({"warn, OPEN, 2", "refuse, REFUSED, 1"})
    void aRestTemplateInAFieldIsWatched(String policy, Risk.Status status, int arrived) throws IOException {
        AtomicInteger requests = new AtomicInteger();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            requests.incrementAndGet();
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        String service = "localhost:" + server.getAddress().getPort();
        try {
            application(WatchedClients.class, policy)
                    .withBean(WatchedClients.Mailbox.class)
                    .run(context -> {
                        WatchedClients clients = context.getBean(WatchedClients.class);
                        clients.post(URI.create("http://" + service));
                        assertThat(risks(context)).isEmpty();

                        Throwable failure =
                                catchThrowable(() -> clients.postInTransaction(URI.create("http://" + service)));

                        assertThat(failure instanceof RiskRefusedException).isEqualTo(status == Risk.Status.REFUSED);
                        assertThat(requests).hasValue(arrived);
                        assertThat(risks(context))
                                .extracting(Risk::kind, Risk::subject, Risk::status)
                                .containsExactly(tuple(RiskKind.UNDECLARED_SERVICE, service, status));
                    });
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource({"warn, OPEN, 2", "refuse, REFUSED, 1"})
    void anEmailIsARiskOnlyInATransaction(String policy, Risk.Status status, int sent) {
        application(WatchedClients.class, policy)
                .withBean("mailSender", WatchedClients.Mailbox.class)
                .run(context -> {
                    WatchedClients clients = context.getBean(WatchedClients.class);
                    clients.mail();
                    assertThat(risks(context)).isEmpty();

                    Throwable failure = catchThrowable(clients::mailInTransaction);

                    assertThat(failure instanceof RiskRefusedException).isEqualTo(status == Risk.Status.REFUSED);
                    assertThat(context.getBean(WatchedClients.Mailbox.class).count())
                            .isEqualTo(sent);
                    assertThat(risks(context))
                            .extracting(Risk::kind, Risk::subject, Risk::status)
                            .containsExactly(tuple(RiskKind.UNDECLARED_SERVICE, "mailSender", status));
                });
    }
}
