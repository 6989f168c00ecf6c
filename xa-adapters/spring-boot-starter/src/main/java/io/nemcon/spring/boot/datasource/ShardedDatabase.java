package io.nemcon.spring.boot.datasource;

import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The data source of a {@code spring.datasource.url} of ShardingSphere. {@link OwnDataSources} enlists its shards. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnMissingBean(
        type = {"javax.sql.DataSource", BootTypes.CONNECTION_DETAILS_3, BootTypes.CONNECTION_DETAILS_4})
@Conditional(ShardedDatabase.OnItsUrl.class)
public class ShardedDatabase {

    private static final String URL = OnlyDatabase.PREFIX + ".url";

    @Bean(name = OnlyDatabase.BEAN)
    DataSource dataSource(Environment environment) {
        return new DriverManagerDataSource(environment.getRequiredProperty(URL));
    }

    static final class OnItsUrl implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            // Placeholders may be resolved only later, for example by a test.
            return ShardedDataSource.isItsUrl(context.getEnvironment().resolvePlaceholders("${" + URL + ":}"));
        }
    }
}
