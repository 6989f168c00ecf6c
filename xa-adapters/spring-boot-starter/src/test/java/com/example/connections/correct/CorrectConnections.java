package com.example.connections.correct;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.stereotype.Component;

/** Creates pools that Nemcon manages. */
@Configuration(proxyBeanMethods = false)
public class CorrectConnections {
    private final HikariDataSource first = pool();

    /** Chooses the default target. */
    public static class Tenants extends AbstractRoutingDataSource {
        @Override
        protected Object determineCurrentLookupKey() {
            return null;
        }
    }

    /** Keeps what it was given, and a wrapper of it. */
    public record Store(DataSource source, JdbcTemplate wrapped) {}

    /** Adds a target at run time. */
    public record Onboarding(Tenants tenants) {
        public void add(String tenant) {
            tenants.setTargetDataSources(Map.of(tenant, pool()));
            tenants.afterPropertiesSet();
        }
    }

    /** Is no bean without its profile. */
    @Component
    @Profile("import")
    public static class Importer {
        public Connection connect() throws SQLException {
            return DriverManager.getConnection("jdbc:h2:mem:");
        }
    }

    @Bean
    @Primary
    DataSource orders() {
        return DataSourceBuilder.create()
                .url("jdbc:h2:mem:" + UUID.randomUUID())
                .build();
    }

    @Bean
    Tenants tenants() {
        Tenants tenants = new Tenants();
        tenants.setTargetDataSources(Map.of("first", first, "second", pool()));
        return tenants;
    }

    @Bean
    Store store(DataSource source) {
        return new Store(source, new JdbcTemplate(new TransactionAwareDataSourceProxy(source)));
    }

    static HikariDataSource pool() {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl("jdbc:h2:mem:" + UUID.randomUUID());
        return pool;
    }
}
