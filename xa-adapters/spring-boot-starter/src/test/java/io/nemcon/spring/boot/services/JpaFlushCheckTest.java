package io.nemcon.spring.boot.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import io.nemcon.client.Nemcon;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import jakarta.persistence.EntityManagerFactory;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class JpaFlushCheckTest {

    /** Only the presence of the entity manager factory counts. */
    private final ApplicationContextRunner service = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(NemconAutoConfiguration.class, ServicesAutoConfiguration.class))
            .withPropertyValues("nemcon.in-memory=true", "nemcon.risks=refuse", "nemcon.services.join=supported")
            .withBean(EntityManagerFactory.class, () -> mock(EntityManagerFactory.class));

    @Test
    void aServiceWithJpaStartsOnlyIfItSaysHowLongEntitiesStayManaged() {
        service.run(context -> assertThat(context)
                .getFailure()
                .hasStackTraceContaining("refused risk " + RiskKind.JOINED_PERSISTENCE_CONTEXT.id())
                .hasStackTraceContaining(JpaFlushCheck.PROPERTY));
        service.withPropertyValues(JpaFlushCheck.PROPERTY + "=method")
                .run(context ->
                        assertThat(context.getBean(Nemcon.class).risks().list()).isEmpty());
    }
}
