package io.nemcon.spring.boot.datasource;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.spring.boot.resource.ResourceNames;
import io.nemcon.xa.NemconDataSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.jdbc.DatabaseDriver;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/**
 * Opens the database of {@code spring.datasource.url} like a named one, where Spring Boot cannot create its pool. As a
 * rule it can, and {@link OwnDataSources} enlists that pool like any other.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnMissingBean(
        type = {"javax.sql.DataSource", BootTypes.CONNECTION_DETAILS_3, BootTypes.CONNECTION_DETAILS_4})
@ConditionalOnProperty(OnlyDatabase.PREFIX + ".url")
@Conditional(OnlyDatabase.NotByBoot.class)
public class OnlyDatabase {

    static final String PREFIX = "spring.datasource";

    /** The name of its bean, as in Spring Boot. */
    static final String BEAN = ResourceNames.ONLY_DATA_SOURCE;

    private static final Logger LOG = LoggerFactory.getLogger(OnlyDatabase.class);

    /** The keys below the prefix that take effect, in Spring Boot's uniform notation. */
    private static final Set<String> APPLIED = Set.of(
            "url",
            "username",
            "password",
            "name",
            "driverclassname",
            "hikari",
            "mode",
            "undotables",
            "xadatasource",
            "properties",
            "flyway",
            "liquibase",
            "verifytimeout",
            "answertimeout",
            "onephasewitness",
            "servertimeouts",
            "witnessschema");

    /** The keys that only a pool of Nemcon's can honour. */
    private static final Set<String> NEED_OWN_POOL =
            Set.of("undotables", "xadatasource", "properties", "flyway", "liquibase");

    /** The keys below which Spring Boot has the settings of other pools than HikariCP, by their classes. */
    private static final Map<String, String> KEYS_OF_POOLS = Map.of(
            "org.apache.tomcat.jdbc.pool.DataSource", "tomcat",
            "org.apache.commons.dbcp2.BasicDataSource", "dbcp2",
            "oracle.ucp.jdbc.PoolDataSourceImpl", "oracleucp");

    @Bean(name = BEAN, destroyMethod = "")
    NemconDataSource dataSource(
            Nemcon nemcon, ConfiguredDatabases databases, ResourceNames names, Environment environment) {
        boolean hikari = HikariDataSource.class.getName().equals(environment.getProperty(PREFIX + ".type"));
        List<ConfigurationPropertyName> ignored = PropertyNames.below(environment, PREFIX).stream()
                .filter(name -> !APPLIED.contains(keyOf(name)))
                .filter(name -> !(hikari && keyOf(name).equals("type")))
                .distinct()
                .toList();
        for (ConfigurationPropertyName name : ignored) {
            if (isOfChosenPool(name, environment) && PropertyNames.isVitalPoolSetting(name.subName(3))) {
                RiskRegistry.of(nemcon.risks())
                        .check(
                                RiskKind.UNKNOWN_PROPERTY,
                                name.toString(),
                                "the property " + name + " has no effect, because Nemcon creates this pool itself. Move"
                                        + " the setting to " + PREFIX + ".hikari.*");
            }
        }
        if (!ignored.isEmpty()) {
            LOG.warn(
                    "{} have no effect: Nemcon creates this pool itself, from the URL and {}.hikari.*",
                    ignored,
                    PREFIX);
        }
        return databases.open(names.database(), PREFIX);
    }

    /** Whether the property would take effect without Nemcon, on the pool that the application has selected. */
    private static boolean isOfChosenPool(ConfigurationPropertyName name, Environment environment) {
        String type = environment.getProperty(PREFIX + ".type", "");
        return keyOf(name).equals(KEYS_OF_POOLS.get(type));
    }

    private static String keyOf(ConfigurationPropertyName name) {
        return name.getElement(2, Form.UNIFORM);
    }

    static final class NotByBoot implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            Environment environment = context.getEnvironment();
            return NamedDatabases.areDeclared(environment) // Spring Boot creates no pool beside other data sources.
                    || PropertyNames.below(environment, PREFIX).stream()
                            .anyMatch(name -> NEED_OWN_POOL.contains(keyOf(name)))
                    || !isBootsConfigurationExcluded(context)
                            && !(isBootsConfigurationImported(context) && findsDriver(context));
        }

        private static boolean isBootsConfigurationExcluded(ConditionContext context) {
            ConditionEvaluationReport report = ConditionEvaluationReport.find(context.getBeanFactory());
            return report != null
                    && Stream.of(BootTypes.DATA_SOURCE_3, BootTypes.DATA_SOURCE_4)
                            .anyMatch(report.getExclusions()::contains);
        }

        private static boolean isBootsConfigurationImported(ConditionContext context) {
            ConditionEvaluationReport report = ConditionEvaluationReport.find(context.getBeanFactory());
            return report != null
                    && Stream.of(BootTypes.DATA_SOURCE_3, BootTypes.DATA_SOURCE_4)
                            .anyMatch(name -> report.getUnconditionalClasses().contains(name)
                                    || report.getConditionAndOutcomesBySource().containsKey(name)
                                            && report.getConditionAndOutcomesBySource()
                                                    .get(name)
                                                    .isFullMatch());
        }

        /** Spring Boot needs the class of the driver, whereas Nemcon takes any that accepts the URL. */
        private static boolean findsDriver(ConditionContext context) {
            Environment environment = context.getEnvironment();
            String url = environment.resolvePlaceholders("${" + PREFIX + ".url}");
            if (!url.startsWith("jdbc:")
                    || Binder.get(environment)
                            .bind(PREFIX + ".driver-class-name", String.class)
                            .isBound()) {
                return true;
            }
            String driver = DatabaseDriver.fromJdbcUrl(url).getDriverClassName();
            return driver != null && ClassUtils.isPresent(driver, context.getClassLoader());
        }
    }
}
