package io.nemcon.boot.comparison;

import io.nemcon.fixtures.database.PostgresServer;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Starts an application with or without Nemcon. Each start has two empty PostgreSQL databases, whose URLs are the
 * properties {@code first.url} and {@code second.url}, and whose owner is no superuser.
 */
final class Applications {

    static final String WITHOUT_JPA = "spring.autoconfigure.exclude="
            + "org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration,"
            + "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration,${brokers}";

    private static final String BROKERS = "org.springframework.boot.autoconfigure.jms.artemis.ArtemisAutoConfiguration,"
            + "org.springframework.boot.artemis.autoconfigure.ArtemisAutoConfiguration";

    private static final PostgresServer SERVER = startServer();

    private Applications() {}

    private static PostgresServer startServer() {
        PostgresServer server = PostgresServer.builder()
                .setting("max_connections", "100")
                .setting("max_prepared_transactions", "100")
                .start();
        JdbcTemplate admin = new JdbcTemplate(server.admin());
        admin.execute("create role shop login");
        for (String name : List.of("first_true", "first_false", "second_true", "second_false")) {
            admin.execute("create database " + name + " owner shop");
        }
        return server;
    }

    static ConfigurableApplicationContext start(Class<?> application, boolean nemcon, String... properties) {
        List<String> all = new ArrayList<>(List.of(
                "nemcon.enabled=" + nemcon,
                "nemcon.in-memory=true",
                "first.url=" + emptyDatabase("first_" + nemcon),
                "second.url=" + emptyDatabase("second_" + nemcon),
                "brokers=" + BROKERS,
                "spring.autoconfigure.exclude=${brokers}",
                "spring.flyway.enabled=false",
                "spring.liquibase.enabled=false",
                "spring.data.jpa.repositories.enabled=false"));
        all.addAll(List.of(properties));
        return new SpringApplicationBuilder(application)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .properties(all.toArray(String[]::new))
                .run();
    }

    /** Creates a further database without tables, which outlives each start, and returns its URL. */
    static String newDatabase(String name) {
        new JdbcTemplate(SERVER.admin()).execute("create database " + name + " owner shop");
        return SERVER.url("shop", name);
    }

    private static String emptyDatabase(String name) {
        String url = SERVER.url("shop", name);
        JdbcTemplate owner = new JdbcTemplate(new DriverManagerDataSource(url));
        owner.execute("drop schema if exists north cascade; drop table if exists sale");
        owner.execute("create table sale (id int primary key, version int not null default 0, price int not null"
                + " default 0, receipt int unique deferrable initially deferred)");
        return url;
    }

    /** Returns a way into one of the application's databases that bypasses its data sources. */
    static JdbcTemplate outside(ConfigurableApplicationContext application, String database) {
        return new JdbcTemplate(
                new DriverManagerDataSource(application.getEnvironment().getRequiredProperty(database + ".url")));
    }

    /** Returns the committed sales of a database, each as its id and price. */
    static List<String> sales(ConfigurableApplicationContext application, String database) {
        return outside(application, database)
                .queryForList("select id || ':' || price from sale order by id", String.class);
    }
}
