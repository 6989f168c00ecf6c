package io.nemcon.boot.stack;

import static org.awaitility.Awaitility.await;

import io.nemcon.fixtures.database.InnoDbServer;
import io.nemcon.fixtures.database.PostgresServer;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A kind of database server. Each is started when a test first needs it, and its databases belong to no superuser. */
enum Database {
    POSTGRESQL,
    POSTGRESQL_WITHOUT_PREPARE,
    MYSQL;

    private static final Map<Database, PostgresServer> POSTGRES = new EnumMap<>(Database.class);
    private static final AtomicInteger DATABASES = new AtomicInteger();

    private static final class MySql {
        static final InnoDbServer SERVER = InnoDbServer.startMySql();

        static {
            new JdbcTemplate(new DriverManagerDataSource(SERVER.url("")))
                    .batchUpdate(
                            "create user shop identified by 'secret'",
                            "grant xa_recover_admin, process on *.* to shop",
                            "grant select on performance_schema.data_lock_waits to shop",
                            "create user limited identified by 'secret'");
        }
    }

    private synchronized PostgresServer postgres() {
        return POSTGRES.computeIfAbsent(this, kind -> {
            PostgresServer server = PostgresServer.builder()
                    .setting("max_connections", "100")
                    .setting("max_prepared_transactions", kind == POSTGRESQL ? "100" : "0")
                    .start();
            new JdbcTemplate(server.admin()).execute("create role shop login");
            return server;
        });
    }

    JdbcTemplate admin() {
        return new JdbcTemplate(
                this == MYSQL
                        ? new DriverManagerDataSource(MySql.SERVER.url(""))
                        : postgres().admin());
    }

    /** Creates a database with an empty table of items. */
    Place create() {
        String name = "shop" + DATABASES.incrementAndGet();
        String url;
        if (this == MYSQL) {
            admin().batchUpdate("create database " + name, "grant all on " + name + ".* to shop, limited");
            // Many applications have autoReconnect in their URL.
            url = "jdbc:mysql://127.0.0.1:" + MySql.SERVER.port() + "/" + name
                    + "?autoReconnect=true&sslMode=DISABLED&allowPublicKeyRetrieval=true";
        } else {
            admin().execute("create database " + name + " owner shop");
            url = "jdbc:postgresql://127.0.0.1:" + postgres().port() + "/" + name;
        }
        Place place = new Place(this, name, url);
        place.direct().execute("create table item (id int primary key)");
        return place;
    }

    /** One database on the server. */
    record Place(Database server, String name, String url) {

        DataSource source() {
            return new DriverManagerDataSource(url, "shop", "secret");
        }

        /** Returns a way into it that bypasses the application. */
        JdbcTemplate direct() {
            return new JdbcTemplate(source());
        }

        /** Only for PostgreSQL. */
        JdbcTemplate asSuperuser() {
            return new JdbcTemplate(
                    new DriverManagerDataSource(server.postgres().url(PostgresServer.SUPERUSER, name)));
        }

        List<Integer> items() {
            return direct().queryForList("select id from item order by id", Integer.class);
        }

        /** Ends a session, and waits until it has gone. */
        void kill(long session) {
            JdbcTemplate admin = server.admin();
            if (server == MYSQL) {
                admin.execute("kill " + session);
                await().until(() -> admin.queryForList(
                                "select 1 from information_schema.processlist where id = ?", session)
                        .isEmpty());
            } else {
                admin.execute("select pg_terminate_backend(" + session + ", 10000)");
            }
        }

        long sessionOf(DataSource source) {
            return new JdbcTemplate(source)
                    .queryForObject(server == MYSQL ? "select connection_id()" : "select pg_backend_pid()", Long.class);
        }
    }
}
