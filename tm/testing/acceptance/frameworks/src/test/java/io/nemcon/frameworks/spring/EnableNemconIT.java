package io.nemcon.frameworks.spring;

import static io.nemcon.frameworks.testkit.TwoDatabases.ITEM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.frameworks.contract.Entry;
import io.nemcon.frameworks.hibernate.ItemOrdered;
import io.nemcon.frameworks.testkit.OnTwoDatabases;
import io.nemcon.frameworks.testkit.TwoDatabases;
import io.nemcon.xa.hibernate.NemconJtaPlatform;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceUnitTransactionType;
import java.util.HashMap;
import java.util.Map;
import javax.sql.DataSource;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.JdbcSettings;
import org.hibernate.cfg.TransactionSettings;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.transaction.jta.platform.spi.JtaPlatform;
import org.hibernate.jpa.HibernatePersistenceConfiguration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.hibernate.LocalSessionFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** What the annotation adds to Spring's own manager for JTA, and what it refuses. */
@OnTwoDatabases
class EnableNemconIT {

    static class PlainPool {
        @Bean
        DataSource reports() {
            return new DriverManagerDataSource();
        }
    }

    private final TwoDatabases databases;

    EnableNemconIT(TwoDatabases databases) {
        this.databases = databases;
    }

    private AnnotationConfigApplicationContext open(Map<String, Object> more, Class<?> component) {
        Map<String, Object> properties = new HashMap<>(more);
        properties.put("nemcon.in-memory", "true");
        properties.put("nemcon.datasource.orders.url", databases.url("orders"));
        properties.put("nemcon.datasource.stock.url", databases.url("stock"));
        AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", properties));
        context.register(Application.class, component);
        context.refresh();
        return context;
    }

    @Test
    void isolationLevelsAndNestedTransactionsApply() throws Exception {
        try (var context = open(Map.of(), Shop.class)) {
            TransactionTemplate outer = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
            outer.setIsolationLevel(TransactionDefinition.ISOLATION_SERIALIZABLE);
            TransactionTemplate nested = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
            nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);

            String level = outer.execute(_ -> {
                context.getBean(Shop.class).order(ITEM);
                nested.executeWithoutResult(status -> {
                    context.getBean(Shop.class).order(ITEM);
                    status.setRollbackOnly();
                });
                return new JdbcTemplate(context.getBean("stock", DataSource.class))
                        .queryForObject("SHOW transaction_isolation", String.class);
            });

            assertThat(level).isEqualTo("serializable");
            assertThat(databases.ordersCommitted()).isEqualTo(1);
            assertThat(databases.piecesCommitted()).isEqualTo(TwoDatabases.PIECES - 1);
        }
    }

    /** As applications for Atomikos often do it. */
    static class UnitByHand {
        @Bean
        EntityManagerFactory unit(@Qualifier("orders") DataSource orders) {
            LocalContainerEntityManagerFactoryBean unit = new LocalContainerEntityManagerFactoryBean();
            unit.setDataSource(orders);
            unit.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
            unit.setManagedTypes(PersistenceManagedTypes.of(ItemOrdered.class.getName()));
            unit.setPersistenceXmlLocation("classpath*:META-INF/none.xml");
            unit.setJpaPropertyMap(Map.of("javax.persistence.transactionType", "jta"));
            unit.afterPropertiesSet();
            return unit.getObject();
        }
    }

    @Test
    void aUnitThatUsesJtaByAPropertyTakesPart() throws Exception {
        try (var context = open(Map.of(), UnitByHand.class)) {
            EntityManager entities =
                    SharedEntityManagerCreator.createSharedEntityManager(context.getBean(EntityManagerFactory.class));
            TransactionTemplate template = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));

            template.executeWithoutResult(_ -> entities.persist(new ItemOrdered(ITEM)));
            template.executeWithoutResult(status -> {
                entities.persist(new ItemOrdered(ITEM));
                entities.flush();
                status.setRollbackOnly();
            });

            assertThat(databases.ordersCommitted()).isEqualTo(1);
        }
    }

    static class NativeHibernate {
        @Bean
        LocalSessionFactoryBean sessions(
                @Qualifier("orders") DataSource orders, PlatformTransactionManager manager, Environment environment) {
            LocalSessionFactoryBean sessions = new LocalSessionFactoryBean();
            sessions.setDataSource(orders);
            sessions.setAnnotatedClasses(ItemOrdered.class);
            if (environment.getRequiredProperty("jta", Boolean.class)) {
                sessions.setJtaTransactionManager(manager);
            }
            return sessions;
        }
    }

    @Test
    void aSessionFactoryWithoutJtaFailsTheCommit() throws Exception {
        try (var context = open(Map.of("jta", false), NativeHibernate.class)) {
            SessionFactory sessions = context.getBean(SessionFactory.class);
            TransactionTemplate template = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));

            assertThatThrownBy(() -> template.executeWithoutResult(_ -> {
                        sessions.getCurrentSession().persist(new ItemOrdered(ITEM));
                        new JdbcTemplate(context.getBean("stock", DataSource.class))
                                .update("UPDATE item SET pieces = 0");
                    }))
                    .isInstanceOf(DataAccessException.class);

            assertThat(databases.piecesCommitted()).isEqualTo(TwoDatabases.PIECES);
        }
    }

    @Test
    void aSessionFactoryOfHibernateTakesPart() throws Exception {
        try (var context = open(Map.of("jta", true), NativeHibernate.class)) {
            SessionFactory sessions = context.getBean(SessionFactory.class);
            TransactionTemplate template = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));

            template.executeWithoutResult(_ -> sessions.getCurrentSession().persist(new ItemOrdered(ITEM)));
            template.executeWithoutResult(status -> {
                sessions.getCurrentSession().persist(new ItemOrdered(ITEM));
                sessions.getCurrentSession().flush();
                status.setRollbackOnly();
            });

            assertThat(databases.ordersCommitted()).isEqualTo(1);
        }
    }

    @Test
    void anotherPoolIsRefusedUnlessItIsMeantToStayOutside() {
        assertThatThrownBy(() -> open(Map.of(), PlainPool.class))
                .hasMessageContaining("nemcon.datasource.reports.enlist=false");

        try (var context = open(Map.of("nemcon.datasource.reports.enlist", "false"), PlainPool.class)) {
            assertThat(context.getBean("reports")).isInstanceOf(DriverManagerDataSource.class);
        }
    }

    @Test
    void aUnitMayNameThePlatformOnlyIfItUsesJta() {
        HibernatePersistenceConfiguration unit = new HibernatePersistenceConfiguration("named")
                .managedClasses(Entry.class)
                .property(TransactionSettings.JTA_PLATFORM, NemconJtaPlatform.class.getName());

        assertThatThrownBy(() -> unit.property(JdbcSettings.JAKARTA_NON_JTA_DATASOURCE, databases.orders())
                        .createEntityManagerFactory())
                .hasStackTraceContaining("does not use JTA");
        try (var opened = unit.transactionType(PersistenceUnitTransactionType.JTA)
                .property(JdbcSettings.JAKARTA_JTA_DATASOURCE, databases.orders())
                .createEntityManagerFactory()) {
            assertThat(opened.unwrap(SessionFactoryImplementor.class)
                            .getServiceRegistry()
                            .getService(JtaPlatform.class))
                    .isInstanceOf(NemconJtaPlatform.class);
        }
    }
}
