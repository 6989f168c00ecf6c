package io.nemcon.boot.oldest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.Map;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.batch.BatchAutoConfiguration;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.vendor.EclipseLinkJpaVendorAdapter;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Two persistence units commit together, with each provider, and with and without managers of their own. */
class TwoDatabasesIT {

    @EnableAutoConfiguration(exclude = BatchAutoConfiguration.class)
    static class Units {
        @Value("${provider}")
        private String provider;

        @Bean
        @Primary
        DataSource first(@Value("${first.url}") String url) {
            return DataSourceBuilder.create().url(url).build();
        }

        @Bean
        @Primary
        LocalContainerEntityManagerFactoryBean firstUnit(@Qualifier("first") DataSource source) {
            return unit(source, "first");
        }

        @Bean
        LocalContainerEntityManagerFactoryBean secondUnit(@Qualifier("second") DataSource source) {
            return unit(source, "second");
        }

        private LocalContainerEntityManagerFactoryBean unit(DataSource source, String name) {
            LocalContainerEntityManagerFactoryBean unit = new LocalContainerEntityManagerFactoryBean();
            unit.setDataSource(source);
            unit.setPersistenceUnitName(name);
            unit.setPackagesToScan(Sale.class.getPackageName());
            unit.setJpaVendorAdapter(
                    provider.equals("Hibernate") ? new HibernateJpaVendorAdapter() : new EclipseLinkJpaVendorAdapter());
            unit.setJpaPropertyMap(Map.of("eclipselink.weaving", "false"));
            return unit;
        }
    }

    static class Managers extends Units {
        @Bean
        @Primary
        PlatformTransactionManager firstManager(@Qualifier("firstUnit") EntityManagerFactory unit) {
            return new JpaTransactionManager(unit);
        }

        @Bean
        PlatformTransactionManager secondManager(@Qualifier("secondUnit") EntityManagerFactory unit) {
            return new JpaTransactionManager(unit);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Hibernate, false, H2",
        "Hibernate, true, MySQL",
        "EclipseLink, false, PostgreSQL",
        "EclipseLink, true, H2"
    })
    void bothCommitOrNeitherDoes(String provider, boolean ownManagers, String secondKind) {
        String first = Applications.newDatabase("PostgreSQL");
        String second = Applications.newDatabase(secondKind);
        try (ConfigurableApplicationContext shop = Applications.start(
                ownManagers ? Managers.class : Units.class,
                "provider=" + provider,
                "first.url=" + first,
                "nemcon.datasource.second.url=" + second,
                "nemcon.transaction-managers=join")) {
            Applications.outside(first).update("insert into sale values (2, 0)");
            TransactionTemplate outer = new TransactionTemplate(shop.getBean(PlatformTransactionManager.class));
            TransactionTemplate inner = ownManagers
                    ? new TransactionTemplate(shop.getBean("secondManager", PlatformTransactionManager.class))
                    : outer;
            Consumer<Integer> sell = id -> outer.executeWithoutResult(status -> {
                inner.executeWithoutResult(same -> {
                    entities(shop, "secondUnit").persist(new Sale(id));
                    entities(shop, "secondUnit").flush();
                });
                entities(shop, "firstUnit").persist(new Sale(id));
            });

            sell.accept(1);
            assertThatThrownBy(() -> sell.accept(2)).hasStackTraceContaining("duplicate key");
        }

        assertThat(Applications.sales(first)).containsExactly(1, 2);
        assertThat(Applications.sales(second)).containsExactly(1);
    }

    private static EntityManager entities(ConfigurableApplicationContext shop, String unit) {
        return SharedEntityManagerCreator.createSharedEntityManager(shop.getBean(unit, EntityManagerFactory.class));
    }
}
