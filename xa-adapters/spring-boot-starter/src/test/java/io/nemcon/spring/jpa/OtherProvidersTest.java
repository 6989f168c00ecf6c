package io.nemcon.spring.jpa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.nemcon.client.Nemcon;
import io.nemcon.client.risk.Risk;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.spi.PersistenceProvider;
import jakarta.persistence.spi.PersistenceUnitInfo;
import java.util.UUID;
import java.util.function.Function;
import javax.sql.DataSource;
import org.eclipse.persistence.sessions.DatabaseLogin;
import org.eclipse.persistence.sessions.JNDIConnector;
import org.eclipse.persistence.sessions.Session;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;

class OtherProvidersTest {

    private static ApplicationContextRunner application(
            String providerName, Function<DataSource, EntityManagerFactory> factory) {
        PersistenceProvider provider = mock(PersistenceProvider.class, providerName);
        when(provider.createContainerEntityManagerFactory(any(), any()))
                .then(call ->
                        factory.apply(call.<PersistenceUnitInfo>getArgument(0).getJtaDataSource()));
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(NemconAutoConfiguration.class))
                .withBean(PersistenceProvider.class, () -> provider)
                .withUserConfiguration(Unit.class)
                .withPropertyValues(
                        "nemcon.in-memory=true", "nemcon.datasource.shop.url=jdbc:h2:mem:" + UUID.randomUUID());
    }

    static class Unit {
        @Bean
        LocalContainerEntityManagerFactoryBean orders(DataSource database, PersistenceProvider provider) {
            LocalContainerEntityManagerFactoryBean unit = new LocalContainerEntityManagerFactoryBean();
            unit.setPersistenceProvider(provider);
            unit.setDataSource(database);
            unit.setPackagesToScan("com.example.orders");
            return unit;
        }
    }

    private static void assertListed(ApplicationContextRunner application) {
        application.run(
                context -> assertThat(context.getBean(Nemcon.class).risks().list())
                        .extracting(Risk::key, Risk::status)
                        .containsExactly(tuple("connection-outside-transaction:orders", Risk.Status.NOT_CHECKED)));
    }

    private static EntityManagerFactory eclipseLinkWith(DatabaseLogin login) {
        Session session = mock(Session.class);
        when(session.getDatasourceLogin()).thenReturn(login);
        EntityManagerFactory factory = mock(EntityManagerFactory.class);
        when(factory.unwrap(Session.class)).thenReturn(session);
        return factory;
    }

    @Test
    void theConnectionsOfAnUnknownProviderAreListedAsNotChecked() {
        assertListed(application("com.example.Provider", source -> mock(EntityManagerFactory.class)));
    }

    @Test
    void eclipseLinkIsListedOnlyIfItDoesNotConnectThroughTheUnitsDataSource() {
        String name = "org.eclipse.persistence.jpa.PersistenceProvider";
        assertListed(application(name, source -> eclipseLinkWith(new DatabaseLogin())));

        application(name, source -> {
                    DatabaseLogin login = new DatabaseLogin();
                    login.setConnector(new JNDIConnector(source));
                    return eclipseLinkWith(login);
                })
                .run(context ->
                        assertThat(context.getBean(Nemcon.class).risks().list()).isEmpty());
    }
}
