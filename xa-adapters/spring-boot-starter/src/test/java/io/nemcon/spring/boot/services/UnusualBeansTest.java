package io.nemcon.spring.boot.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verifyNoInteractions;

import com.example.clients.watched.LateClients;
import com.example.clients.watched.WatchedClients.Mailbox;
import com.sun.net.httpserver.HttpServer;
import io.nemcon.client.Nemcon;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.task.AsyncTaskExecutor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mail.MailSender;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.AsyncAnnotationAdvisor;
import org.springframework.scheduling.config.TaskExecutorFactoryBean;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;

/** A client or an executor that is no ordinary singleton is checked too, or is listed as not checked. */
class UnusualBeansTest {
    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withInitializer(context -> AutoConfigurationPackages.register(
                    (BeanDefinitionRegistry) context.getBeanFactory(), LateClients.class.getPackageName()))
            .withConfiguration(AutoConfigurations.of(NemconAutoConfiguration.class, ServicesAutoConfiguration.class))
            .withPropertyValues(
                    "nemcon.in-memory=true",
                    "nemcon.risks=refuse",
                    "nemcon.datasource.shop.url=jdbc:h2:mem:" + UUID.randomUUID());

    private HttpServer server;
    private String address;

    @BeforeEach
    void startServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        address = "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @AfterEach
    void stopServer() {
        server.stop(0);
    }

    private static void assertRefused(ApplicationContext context, String risk, Runnable work) {
        TransactionTemplate transaction = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
        assertThatThrownBy(() -> transaction.executeWithoutResult(status -> work.run()))
                .hasStackTraceContaining("refused risk " + risk);
    }

    private static List<String> risks(ApplicationContext context) {
        return context.getBean(Nemcon.class).risks().list().stream()
                .map(risk -> risk.status() + " " + risk.key())
                .toList();
    }

    private ApplicationContextRunner withFinishedObject(String name, Object bean) {
        return application.withInitializer(context -> context.getBeanFactory().registerSingleton(name, bean));
    }

    private record Product<T>(Class<T> type, Supplier<T> product) implements FactoryBean<T> {
        @Override
        public T getObject() {
            return product.get();
        }

        @Override
        public Class<T> getObjectType() {
            return type;
        }
    }

    static class Products {
        @Bean
        FactoryBean<RestTemplate> template() {
            return new Product<>(RestTemplate.class, RestTemplate::new);
        }

        @Bean
        FactoryBean<RestClient> restClient() {
            return new Product<>(RestClient.class, RestClient::create);
        }

        @Bean
        FactoryBean<WebClient> webClient() {
            return new Product<>(WebClient.class, WebClient::create);
        }

        @Bean
        TaskExecutorFactoryBean pool() {
            return new TaskExecutorFactoryBean();
        }
    }

    @Test
    void theProductsOfFactoryBeansAreChecked() {
        application.withUserConfiguration(Products.class).run(context -> {
            JdbcTemplate jdbc = new JdbcTemplate(context.getBean(DataSource.class));
            jdbc.execute("CREATE TABLE item(id INT)");

            assertRefused(context, "undeclared-service", () -> context.getBean(RestTemplate.class)
                    .delete(address));
            assertRefused(context, "undeclared-service", () -> context.getBean(RestClient.class)
                    .delete()
                    .uri(address)
                    .retrieve()
                    .toBodilessEntity());
            assertRefused(context, "undeclared-service", () -> context.getBean(WebClient.class)
                    .delete()
                    .uri(address)
                    .retrieve()
                    .toBodilessEntity()
                    .block());
            assertRefused(context, "work-on-other-thread:pool", () -> context.getBean("pool", AsyncTaskExecutor.class)
                    .submitCompletable(() -> jdbc.update("INSERT INTO item VALUES (1)"))
                    .join());
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"singleton", "prototype"})
    void aTemplateInAFieldOfABeanThatIsCreatedAfterTheStartIsChecked(String scope) {
        application
                .withBean("late", LateClients.class, LateClients::new, bean -> {
                    bean.setScope(scope);
                    bean.setLazyInit(true);
                })
                .run(context -> assertRefused(context, "undeclared-service", () -> context.getBean(LateClients.class)
                        .delete(address)));
    }

    static class Eager {
        @Bean
        static BeanPostProcessor needsBeans(RestClient client, MailSender mail) {
            return new BeanPostProcessor() {};
        }

        @Bean
        static RestClient client() {
            return RestClient.create();
        }

        @Bean
        static Mailbox mail() {
            return new Mailbox();
        }
    }

    @Test
    void theBeansThatAnotherPostProcessorNeedsAreChecked() {
        application.withUserConfiguration(Eager.class).run(context -> {
            assertThat(risks(context)).isEmpty();
            assertRefused(context, "undeclared-service:mail", () -> context.getBean(MailSender.class)
                    .send(new SimpleMailMessage()));
            assertRefused(context, "undeclared-service", () -> context.getBean(RestClient.class)
                    .delete()
                    .uri(address)
                    .retrieve()
                    .toBodilessEntity());
        });
    }

    @Test
    void aFinishedObjectIsCheckedIfItCanBeChanged() {
        RestTemplate template = new RestTemplate();
        withFinishedObject("template", template).run(context -> {
            assertThat(risks(context)).isEmpty();
            assertRefused(context, "undeclared-service", () -> template.delete(address));
        });
    }

    @Test
    void aFinishedObjectThatCannotBeChangedIsListed() {
        for (Object bean : List.of(RestClient.create(), WebClient.create(), new Mailbox())) {
            withFinishedObject("client", bean).run(context -> assertThat(risks(context))
                    .containsExactly("NOT_CHECKED undeclared-service:client"));
        }
    }

    @Test
    void aMockOfATestIsNeitherCalledNorListed() {
        for (Object bean : List.of(mock(RestClient.class), mock(MailSender.class))) {
            withFinishedObject("client", bean)
                    .run(context -> assertThat(risks(context)).isEmpty());
            verifyNoInteractions(bean);
        }
    }

    @Test
    void theBeansOfAParentAndOfAChildContextAreChecked() {
        try (GenericApplicationContext parent = new GenericApplicationContext()) {
            parent.registerBean(RestTemplate.class, () -> new RestTemplate());
            parent.refresh();
            application.withParent(parent).run(context -> {
                try (GenericApplicationContext child =
                        new GenericApplicationContext(context.getSourceApplicationContext())) {
                    child.registerBean("own", RestTemplate.class, () -> new RestTemplate());
                    child.refresh();

                    assertRefused(context, "undeclared-service", () -> parent.getBean(RestTemplate.class)
                            .delete(address));
                    assertRefused(context, "undeclared-service", () -> child.getBean("own", RestTemplate.class)
                            .delete(address));
                }
            });
        }
    }

    static class Scoped {
        @Bean
        @Scope(value = "request", proxyMode = ScopedProxyMode.TARGET_CLASS)
        RestTemplate ofRequest() {
            return new RestTemplate();
        }
    }

    @Test
    void theProxyOfAScopeThatIsNotActiveIsLeftAlone() {
        application.withUserConfiguration(Scoped.class).run(context -> {
            context.getBean("ofRequest");
            assertThat(risks(context)).isEmpty();
        });
    }

    static final class FinalMailbox extends Mailbox {}

    @Test
    void aFinalMailSenderIsListed() {
        application.withBean("mail", FinalMailbox.class).run(context -> assertThat(risks(context))
                .containsExactly("NOT_CHECKED undeclared-service:mail"));
    }

    @Test
    void aWrapperAroundAClientWithoutTheCheckIsListed() {
        for (Object client : List.of(RestClient.create(), WebClient.create())) {
            application
                    .withBean("wrapper", Object.class, () -> new ProxyFactory(client).getProxy())
                    .run(context ->
                            assertThat(risks(context)).containsExactly("NOT_CHECKED undeclared-service:wrapper"));
        }
    }

    static class Tasks {
        @Async
        public CompletableFuture<Integer> run(Supplier<Integer> work) {
            return CompletableFuture.completedFuture(work.get());
        }
    }

    private static Tasks asyncProxy(boolean frozen) {
        ProxyFactory proxy = new ProxyFactory(new Tasks());
        proxy.addAdvisor(
                new AsyncAnnotationAdvisor(task -> new Thread(task).start(), (thrown, method, arguments) -> {}));
        proxy.setFrozen(frozen);
        return (Tasks) proxy.getProxy();
    }

    @Test
    void aFrozenProxyWithAsyncMethodsIsListed() {
        application.withBean("tasks", Tasks.class, () -> asyncProxy(true)).run(context -> assertThat(risks(context))
                .containsExactly("NOT_CHECKED work-on-other-thread:tasks"));
    }

    @Test
    void theAsyncMethodsOfAFinishedObjectAreChecked() {
        Tasks tasks = asyncProxy(false);
        withFinishedObject("tasks", tasks).run(context -> {
            JdbcTemplate jdbc = new JdbcTemplate(context.getBean(DataSource.class));
            jdbc.execute("CREATE TABLE item(id INT)");
            assertRefused(context, "work-on-other-thread:" + Tasks.class.getName() + ".run", () -> tasks.run(
                            () -> jdbc.update("INSERT INTO item VALUES (1)"))
                    .join());
        });
    }

    static class MailsAtTheStart {
        @Bean
        InitializingBean greeting(PlatformTransactionManager manager, MailSender mail) {
            return () ->
                    new TransactionTemplate(manager).executeWithoutResult(status -> mail.send(new SimpleMailMessage()));
        }
    }

    @Test
    void aTransactionThatRunsWhileBeansAreCreatedIsChecked() {
        application
                .withBean("mail", Mailbox.class)
                .withUserConfiguration(MailsAtTheStart.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("refused risk undeclared-service:mail"));
    }
}
