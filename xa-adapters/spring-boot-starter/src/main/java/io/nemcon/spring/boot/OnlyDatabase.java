package io.nemcon.spring.boot;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.xa.NemconDataSource;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * The database of {@code spring.datasource.url}. Connection details, as Testcontainers and Docker Compose provide them,
 * go before that URL: then Spring Boot creates the pool, and {@link OwnDataSources} enlists it.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnMissingBean(
        type = {"javax.sql.DataSource", BootTypes.CONNECTION_DETAILS_3, BootTypes.CONNECTION_DETAILS_4})
@ConditionalOnProperty(OnlyDatabase.PREFIX + ".url")
class OnlyDatabase {

    static final String PREFIX = "spring.datasource";

    /** The name of its bean, as in Spring Boot. */
    static final String BEAN = "dataSource";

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
            "liquibase");

    @Bean(name = BEAN, destroyMethod = "")
    NemconDataSource dataSource(ConfiguredDatabases databases, ResourceNames names, Environment environment) {
        boolean hikari = HikariDataSource.class.getName().equals(environment.getProperty(PREFIX + ".type"));
        List<ConfigurationPropertyName> ignored = PropertyNames.below(environment, PREFIX).stream()
                .filter(name -> !APPLIED.contains(keyOf(name)))
                .filter(name -> !(hikari && keyOf(name).equals("type")))
                .distinct()
                .toList();
        if (!ignored.isEmpty()) {
            LOG.warn(
                    "{} have no effect: Nemcon creates this pool itself, from the URL and {}.hikari.*",
                    ignored,
                    PREFIX);
        }
        return databases.open(names.database(), PREFIX);
    }

    private static String keyOf(ConfigurationPropertyName name) {
        return name.getElement(2, Form.UNIFORM);
    }
}
