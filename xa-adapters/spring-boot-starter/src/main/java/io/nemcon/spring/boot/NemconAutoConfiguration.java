package io.nemcon.spring.boot;

import io.nemcon.client.Nemcon;
import io.nemcon.client.metrics.MetricSink;
import io.nemcon.spring.boot.joined.ParticipatingTransactionManager;
import io.nemcon.xa.NemconDataSource;
import java.nio.file.Path;
import javax.sql.DataSource;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ResourceLoader;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.jta.JtaTransactionManager;

/**
 * Creates the client, the databases, and the transaction manager behind {@code @Transactional}, each unless the
 * application has one of its own. Comes before Spring Boot's own configuration, which would create a pool that takes no
 * part in transactions.
 */
@AutoConfiguration(
        beforeName = {
            "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration",
            "org.springframework.boot.autoconfigure.transaction.jta.JtaAutoConfiguration",
            "org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration",
            "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
            "org.springframework.boot.transaction.jta.autoconfigure.JtaAutoConfiguration",
            "org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration"
        })
@ConditionalOnProperty(prefix = "nemcon", name = "enabled", matchIfMissing = true)
@EnableConfigurationProperties(NemconProperties.class)
@Import(NamedDatabases.class)
public class NemconAutoConfiguration {

    /** Name of the client's bean. */
    static final String CLIENT = "nemcon";

    @Bean
    static ClosedLast nemconClosedLast() {
        return new ClosedLast();
    }

    @Bean
    static ResourceNames nemconResourceNames(Environment environment) {
        return new ResourceNames(environment);
    }

    @Bean
    static LedgerFolders nemconLedgerFolders() {
        return new LedgerFolders(Path.of(NemconProperties.FOLDER));
    }

    @Bean
    static Recoverables nemconRecoverables() {
        return new Recoverables();
    }

    /** Does nothing if the ledger is not in one of these folders. */
    @Bean
    AbandonedLedgers nemconAbandonedLedgers(LedgerFolders folders, Recoverables recoverables, Nemcon nemcon) {
        return new AbandonedLedgers(folders, recoverables);
    }

    /** @param closedLast is closed after the client, because the client depends on it */
    @Bean(name = CLIENT)
    @ConditionalOnMissingBean
    public Nemcon nemcon(
            NemconProperties properties,
            Environment environment,
            ObjectProvider<MetricSink> sinks,
            LedgerFolders folders,
            ClosedLast closedLast) {
        String application = environment.getProperty("spring.application.name", "application");
        return Nemcon.open(properties
                .config(application, folders::take)
                .metrics(Measured.by(sinks.orderedStream().toList())));
    }

    @Bean
    ConfiguredDatabases nemconDatabases(
            Nemcon nemcon,
            Environment environment,
            ResourceLoader files,
            Recoverables recoverables,
            ClosedLast closedLast) {
        return new ConfiguredDatabases(nemcon, environment, files, recoverables, closedLast);
    }

    @Bean
    static PoolOfSpringBoot nemconPoolOfSpringBoot(ConfigurableListableBeanFactory beans) {
        return new PoolOfSpringBoot(beans);
    }

    @Bean
    static OtherTransactionManagers nemconOtherTransactionManagers(ListableBeanFactory beans) {
        return new OtherTransactionManagers(beans);
    }

    @Bean
    @ConditionalOnMissingBean(TransactionManager.class)
    public JtaTransactionManager transactionManager(Nemcon nemcon) {
        // Services with JPA need this class or a subclass of it, and do not start with another one.
        return new ParticipatingTransactionManager(nemcon);
    }

    /** The only database of an application, by Spring Boot's own properties. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnMissingBean(DataSource.class)
    @ConditionalOnProperty("spring.datasource.url")
    static class OneDatabase {

        @Bean(destroyMethod = "")
        NemconDataSource dataSource(ConfiguredDatabases databases, ResourceNames names) {
            return databases.open(names.database(), "spring.datasource");
        }
    }
}
