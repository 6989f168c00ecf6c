package io.nemcon.spring.boot.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.Mockito.mock;

import io.nemcon.client.Nemcon;
import io.nemcon.services.CalledServices;
import io.nemcon.services.JoinedCalls;
import io.nemcon.services.feign.PropagatingFeign;
import io.nemcon.services.grpc.PropagatingGrpcCalls;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import io.nemcon.spring.boot.failure.RefusalAnalyzer;
import jakarta.persistence.EntityManagerFactory;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.web.client.RestClientAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;

class ServicesAutoConfigurationTest {

    private final WebApplicationContextRunner application = new WebApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    NemconAutoConfiguration.class, ServicesAutoConfiguration.class, RestClientAutoConfiguration.class))
            .withPropertyValues("nemcon.in-memory=true");

    @Test
    void nothingIsSentOrJoinedByDefault() {
        application.run(context -> assertThat(context)
                .hasNotFailed()
                .doesNotHaveBean(CalledServices.class)
                .doesNotHaveBean(JoinedCalls.class)
                .doesNotHaveBean("nemconTransactionFilter"));
    }

    @Test
    void theClientsThatSpringGivesOutCarryTransactionsToTheServicesThatAreNamed() {
        application
                .withPropertyValues("nemcon.services.called[0]=stock", "nemcon.services.called[1]=payment")
                .run(context -> {
                    assertThat(context)
                            .hasNotFailed()
                            .hasSingleBean(PropagatingFeign.class)
                            .hasSingleBean(PropagatingGrpcCalls.class);
                    List<String> sent = new ArrayList<>();
                    RestClient http = context.getBean(RestClient.Builder.class)
                            .requestInterceptor((request, body, next) -> {
                                sent.add(request.getHeaders().getFirst("nemcon-tx"));
                                throw new IOException("no network");
                            })
                            .build();
                    UserTransaction transaction = context.getBean(Nemcon.class).userTransaction();
                    transaction.begin();
                    for (String address : List.of("http://weather/today", "http://stock/take")) {
                        assertThatExceptionOfType(ResourceAccessException.class)
                                .isThrownBy(
                                        () -> http.get().uri(address).retrieve().toBodilessEntity());
                    }
                    transaction.rollback();
                    assertThat(sent).hasSize(2).first().isNull();
                    assertThat(sent.get(1)).startsWith("02-");
                });
    }

    @Test
    void aNameThatCanNotBeOneStopsTheApplication() {
        application
                .withPropertyValues("nemcon.services.called=http://stock")
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining(
                                "nemcon.services.called: 'http://stock' is not a valid name for a service"));
    }

    static class OwnManagerWithJpa {

        @Bean
        JtaTransactionManager ownManager(Nemcon nemcon) {
            return new JtaTransactionManager(nemcon.userTransaction(), nemcon.transactionManager());
        }

        /** Only its presence counts. */
        @Bean(destroyMethod = "")
        EntityManagerFactory entityManagerFactory() {
            return mock(EntityManagerFactory.class);
        }
    }

    @Test
    void aServiceWithJpaAndATransactionManagerThatDoesNotFlushDoesNotStart() {
        application
                .withPropertyValues("nemcon.services.join=supported")
                .withUserConfiguration(OwnManagerWithJpa.class)
                .run(context -> {
                    FailureAnalysis analysis = new RefusalAnalyzer().analyze(context.getStartupFailure());
                    assertThat(analysis.getDescription()).contains("'ownManager'", "does not flush JPA");
                    assertThat(analysis.getAction()).contains("Remove the bean 'ownManager'");
                });
    }

    @Test
    void aRequestJoinsItsCallersTransactionAndAServerErrorRollsItBack() {
        application.withPropertyValues("nemcon.services.join=required").run(context -> {
            Nemcon nemcon = context.getBean(Nemcon.class);
            nemcon.userTransaction().begin();
            String header = nemcon.propagation().require().toHeader();

            assertThat(answer(
                            context.getBeansOfType(FilterRegistrationBean.class).values(), header, 404))
                    .isEqualTo(404);
            assertThat(nemcon.userTransaction().getStatus()).isEqualTo(Status.STATUS_ACTIVE);
            assertThat(answer(
                            context.getBeansOfType(FilterRegistrationBean.class).values(), header, 500))
                    .isEqualTo(500);
            assertThat(nemcon.userTransaction().getStatus()).isEqualTo(Status.STATUS_MARKED_ROLLBACK);
            nemcon.userTransaction().rollback();

            assertThat(answer(
                            context.getBeansOfType(FilterRegistrationBean.class).values(), null, 200))
                    .as("a request without a transaction")
                    .isEqualTo(428);
        });
    }

    @SuppressWarnings("rawtypes")
    private static int answer(Collection<FilterRegistrationBean> filters, String header, int status) throws Exception {
        MockHttpServletRequest request = new MockHttpServletRequest("POST", "/take");
        if (header != null) {
            request.addHeader("nemcon-tx", header);
        }
        MockHttpServletResponse response = new MockHttpServletResponse();
        HttpServlet work = new HttpServlet() {
            private static final long serialVersionUID = 1L;

            @Override
            protected void service(HttpServletRequest asked, HttpServletResponse answer) {
                answer.setStatus(status);
            }
        };
        Filter[] inOrder = filters.stream()
                .sorted(Comparator.comparingInt(FilterRegistrationBean::getOrder))
                .map(FilterRegistrationBean::getFilter)
                .toArray(Filter[]::new);
        new MockFilterChain(work, inOrder).doFilter(request, response);
        return response.getStatus();
    }
}
