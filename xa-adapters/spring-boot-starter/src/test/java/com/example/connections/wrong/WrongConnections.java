package com.example.connections.wrong;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Classes with connections that Nemcon has no part in. */
@Configuration(proxyBeanMethods = false)
public class WrongConnections {
    private static final String URL_OF_DATABASE = "jdbc:h2:mem:";

    @Bean
    JdbcTemplate reports() {
        return new JdbcTemplate(new DriverManagerDataSource(URL_OF_DATABASE));
    }

    /** Its other instructions have lengths that vary. */
    public static class Direct {
        public Connection connect(int kind, String name) throws SQLException {
            long wait =
                    switch (kind) {
                        case 1 -> 10_000_000_000L;
                        case 2 -> 20;
                        case 3 -> 30;
                        default -> 0;
                    };
            int attempts =
                    switch (name) {
                        case "a" -> 1;
                        case "zz" -> 2;
                        default -> 3;
                    };
            attempts += 1000;
            return DriverManager.getConnection(URL_OF_DATABASE + wait + attempts);
        }
    }

    /** Has only a method reference. */
    public static class ByReference {
        /** Opens a connection. */
        public interface Opener {
            Connection open(String url) throws SQLException;
        }

        public Opener opener() {
            return DriverManager::getConnection;
        }
    }

    /** Creates a pool for each call. */
    public static class InMethod {
        public void export() {
            try (HikariDataSource pool = new HikariDataSource()) {
                new JdbcTemplate(pool).update("DELETE FROM item");
            }
        }
    }

    /** Is no risk itself, because its callers decide what becomes of the pool. */
    public static final class Pools {
        private Pools() {}

        static DataSource create() {
            return DataSourceBuilder.create().url(URL_OF_DATABASE).build();
        }
    }

    /** Gets its pool from another class. */
    public static class ThroughHelper {
        public void export() {
            new JdbcTemplate(Pools.create()).update("DELETE FROM item");
        }
    }

    /** Only its field shows where its data source comes from. */
    public record InField(JdbcTemplate jdbc) {}
}
