package io.nemcon.boot.oldest;

import io.nemcon.fixtures.database.InnoDbServer;
import io.nemcon.fixtures.database.PostgresServer;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.boot.Banner;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Starts applications on empty databases that have a table of sales. */
final class Applications {

    private static final PostgresServer POSTGRES =
            PostgresServer.builder().setting("max_prepared_transactions", "100").start();
    private static final InnoDbServer MYSQL = InnoDbServer.startMySql();
    private static final AtomicInteger DATABASES = new AtomicInteger();

    private Applications() {}

    /** Returns its URL. */
    static String newDatabase(String kind) {
        String name = "shop" + DATABASES.incrementAndGet();
        String url = "jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1";
        if (kind.equals("MySQL")) {
            outside(MYSQL.url("")).execute("create database " + name);
            url = MYSQL.url(name);
        } else if (kind.equals("PostgreSQL")) {
            new JdbcTemplate(POSTGRES.admin()).execute("create database " + name);
            url = POSTGRES.url(PostgresServer.SUPERUSER, name);
        }
        outside(url).execute("create table sale (id int primary key, price int)");
        return url;
    }

    static JdbcTemplate outside(String url) {
        return new JdbcTemplate(new DriverManagerDataSource(url));
    }

    static List<Integer> sales(String url) {
        return outside(url).queryForList("select id from sale order by id", Integer.class);
    }

    static ConfigurableApplicationContext start(Class<?> application, String... properties) {
        return new SpringApplicationBuilder(application)
                .bannerMode(Banner.Mode.OFF)
                .properties("nemcon.in-memory=true", "spring.data.jpa.repositories.enabled=false")
                .properties(properties)
                .run();
    }
}
