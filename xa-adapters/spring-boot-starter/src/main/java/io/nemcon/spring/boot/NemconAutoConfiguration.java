package io.nemcon.spring.boot;

import io.nemcon.client.Nemcon;
import io.nemcon.client.jta.internal.UnfinishedTransactions;
import io.nemcon.client.lock.LockingTransaction;
import io.nemcon.client.metrics.MetricSink;
import io.nemcon.spring.boot.NemconProperties.OwnManagers;
import io.nemcon.spring.boot.datasource.BootTypes;
import io.nemcon.spring.boot.datasource.ConfiguredDatabases;
import io.nemcon.spring.boot.datasource.EnlistedPoolMetadata;
import io.nemcon.spring.boot.datasource.NamedDatabases;
import io.nemcon.spring.boot.datasource.OnlyDatabase;
import io.nemcon.spring.boot.datasource.OnlyResource;
import io.nemcon.spring.boot.datasource.OwnDataSources;
import io.nemcon.spring.boot.datasource.PropertyNames;
import io.nemcon.spring.boot.datasource.ShardedDatabase;
import io.nemcon.spring.boot.ledger.AbandonedLedgers;
import io.nemcon.spring.boot.ledger.LedgerFolders;
import io.nemcon.spring.boot.ledger.NeedlessLedger;
import io.nemcon.spring.boot.locking.TransactionLockPostProcessor;
import io.nemcon.spring.boot.migration.BootMigrations;
import io.nemcon.spring.boot.migration.Migrations;
import io.nemcon.spring.boot.resource.ClosedLast;
import io.nemcon.spring.boot.resource.Recoverables;
import io.nemcon.spring.boot.resource.ResourceNames;
import io.nemcon.spring.boot.risk.WatchedAsyncMethods;
import io.nemcon.spring.boot.risk.WatchedJobs;
import io.nemcon.spring.boot.risk.WatchedRequests;
import io.nemcon.spring.jpa.PersistenceUnits;
import io.nemcon.spring.jpa.SharedConnections;
import io.nemcon.spring.mybatis.SqlSessionFactories;
import io.nemcon.spring.routing.Routers;
import io.nemcon.spring.transaction.JdbcManagerAdapter;
import io.nemcon.spring.transaction.JoiningManagers;
import io.nemcon.spring.transaction.SpringTransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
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
            BootTypes.DATA_SOURCE_3,
            "org.springframework.boot.autoconfigure.transaction.jta.JtaAutoConfiguration",
            "org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration",
            BootTypes.DATA_SOURCE_4,
            "org.springframework.boot.transaction.jta.autoconfigure.JtaAutoConfiguration",
            "org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration"
        })
@ConditionalOnProperty(prefix = "nemcon", name = "enabled", matchIfMissing = true)
@EnableConfigurationProperties(NemconProperties.class)
@Import({ShardedDatabase.class, OnlyDatabase.class, NamedDatabases.class})
public class NemconAutoConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(NemconAutoConfiguration.class);

    @Bean(name = ClosedLast.BEAN)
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

    /** Does nothing unless the ledger is in one of these folders, or the application has a group. */
    @Bean
    AbandonedLedgers nemconAbandonedLedgers(
            LedgerFolders folders, Recoverables recoverables, Nemcon nemcon, NemconProperties properties) {
        AbandonedLedgers ledgers =
                new AbandonedLedgers(folders, recoverables, nemcon, properties.group() != null, properties.folder());
        recoverables.onAdded(ledgers::recoverAtStartup);
        return ledgers;
    }

    /** @param closedLast is closed after the client, because the client depends on it */
    @Bean(name = NamedDatabases.CLIENT_BEAN)
    @ConditionalOnMissingBean
    Nemcon nemcon(
            NemconProperties properties,
            Environment environment,
            ObjectProvider<MetricSink> sinks,
            LedgerFolders folders,
            ClosedLast closedLast) {
        String application = environment.getProperty("spring.application.name", "application");
        try {
            return Nemcon.open(properties
                    .config(application, folders::take)
                    .metrics(Measured.by(sinks.orderedStream().toList())));
        } catch (RuntimeException failed) {
            // A typing error may be the cause.
            UnknownProperties.find(environment).forEach(unknown -> LOG.warn(unknown.message()));
            throw failed;
        }
    }

    @Bean
    static StartupSummary nemconStartupSummary(BeanFactory beans) {
        return new StartupSummary(beans);
    }

    @Bean
    @Lazy(false)
    ConfigurationRisks nemconConfigurationRisks(
            Nemcon nemcon,
            NemconProperties properties,
            Environment environment,
            ConfigurableListableBeanFactory beans) {
        return new ConfigurationRisks(nemcon, properties, environment, beans);
    }

    @Bean
    UnfinishedTransactions nemconUnfinishedTransactions(Nemcon nemcon) {
        return new UnfinishedTransactions(nemcon.transactionManager(), nemcon.risks());
    }

    @Bean
    WatchedJobs nemconWatchedJobs(Nemcon nemcon, UnfinishedTransactions unfinished, BeanFactory beans) {
        return new WatchedJobs(nemcon, unfinished, beans);
    }

    @Bean
    static WatchedAsyncMethods nemconWatchedAsyncMethods(BeanFactory beans) {
        return new WatchedAsyncMethods(beans);
    }

    @Bean
    NeedlessLedger nemconNeedlessLedger(Nemcon nemcon, ConfiguredDatabases databases, LedgerFolders folders) {
        return new NeedlessLedger(nemcon, databases::isInMemory, folders);
    }

    @Bean(name = ConfiguredDatabases.BEAN)
    @DependsOn({"nemconConfigurationRisks", "nemconAbandonedLedgers"})
    ConfiguredDatabases nemconDatabases(
            Nemcon nemcon,
            Environment environment,
            ResourceLoader files,
            Recoverables recoverables,
            ClosedLast closedLast,
            BootMigrations bootMigrations,
            ConfigurableListableBeanFactory beans,
            ResourceNames names) {
        return new ConfiguredDatabases(
                nemcon,
                environment,
                new Migrations(files),
                bootMigrations,
                recoverables,
                closedLast,
                new OnlyResource(beans, environment, names));
    }

    @Bean
    static BootMigrations nemconBootMigrations(ConfigurableListableBeanFactory beans) {
        return new BootMigrations(beans);
    }

    @Bean
    static Routers nemconRouters() {
        return new Routers();
    }

    @Bean
    static OwnDataSources nemconOwnDataSources(ConfigurableListableBeanFactory beans, Environment environment) {
        return new OwnDataSources(beans, OwnManagers.join(environment));
    }

    @Bean
    static BeanFactoryPostProcessor nemconDataSourceInjection() {
        return OwnDataSources::offerBootsPoolIn;
    }

    /** Spring would otherwise warn of each of these beans if a post-processor of the application needs a data source. */
    @Bean
    static BeanFactoryPostProcessor nemconInfrastructureRoles() {
        return beans -> Stream.of(beans.getBeanDefinitionNames())
                .map(beans::getBeanDefinition)
                .filter(bean ->
                        (bean.getBeanClassName() + " " + bean.getFactoryBeanName()).contains("io.nemcon.spring.boot."))
                .forEach(bean -> bean.setRole(BeanDefinition.ROLE_INFRASTRUCTURE));
    }

    @Bean
    static SharedConnections nemconSharedConnections() {
        return new SharedConnections();
    }

    @Bean
    static JoiningManagers nemconJoiningManagers(
            ConfigurableListableBeanFactory beans, Environment environment, OwnDataSources dataSources) {
        return new JoiningManagers(beans, dataSources, OwnManagers.join(environment));
    }

    @Bean
    static OtherTransactionManagers nemconOtherTransactionManagers(
            ConfigurableListableBeanFactory beans, Environment environment) {
        return new OtherTransactionManagers(beans, environment);
    }

    @Bean
    static TransactionLockPostProcessor nemconTransactionLocks(BeanFactory beans, Environment environment) {
        return new TransactionLockPostProcessor(beans, environment);
    }

    @Bean
    static BeanFactoryPostProcessor nemconJdbcManagerAdapter() {
        return JdbcManagerAdapter::offerIn;
    }

    /** Yields to the manager of another store too, as Spring Boot's does. See {@link OtherTransactionManagers}. */
    @Bean(name = "transactionManager")
    @ConditionalOnMissingBean(TransactionManager.class)
    JtaTransactionManager customizedTransactionManager(
            Nemcon nemcon, ListableBeanFactory beans, Environment environment) {
        List<ConfigurationPropertyName> ignored = PropertyNames.below(environment, "spring.jta");
        if (!ignored.isEmpty()) {
            LOG.warn("{} have no effect: Nemcon manages transactions, and is configured by nemcon.*", ignored);
        }
        JtaTransactionManager manager = new SpringTransactionManager(nemcon, beans);
        ManagerCustomizers.customize(manager, beans);
        return manager;
    }

    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean(UserTransaction.class)
    LockingTransaction nemconUserTransaction(Nemcon nemcon) {
        return nemcon.userTransaction();
    }

    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean
    jakarta.transaction.TransactionManager nemconJakartaTransactionManager(Nemcon nemcon) {
        return nemcon.transactionManager();
    }

    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean
    TransactionSynchronizationRegistry nemconSynchronizationRegistry(Nemcon nemcon) {
        return nemcon.synchronizationRegistry();
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean")
    static class Jpa {

        @Bean
        static PersistenceUnits nemconOwnPersistenceUnits(
                ConfigurableListableBeanFactory beans, Environment environment, OwnDataSources dataSources) {
            return new PersistenceUnits(beans, dataSources, OwnManagers.join(environment));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider")
    static class PoolMetadata {
        @Bean
        static EnlistedPoolMetadata nemconPoolMetadata() {
            return new EnlistedPoolMetadata();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.web.method.HandlerMethod")
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    static class Requests {

        /** Comes last, because the filters before it keep sessions and the like. */
        @Bean
        FilterRegistrationBean<WatchedRequests> nemconWatchedRequests(UnfinishedTransactions unfinished) {
            FilterRegistrationBean<WatchedRequests> filter =
                    new FilterRegistrationBean<>(new WatchedRequests(unfinished));
            filter.setOrder(Ordered.LOWEST_PRECEDENCE);
            return filter;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.mybatis.spring.SqlSessionTemplate")
    static class MyBatis {

        @Bean
        static SqlSessionFactories nemconSqlSessionFactories(BeanFactory beans) {
            return new SqlSessionFactories(beans);
        }
    }
}
