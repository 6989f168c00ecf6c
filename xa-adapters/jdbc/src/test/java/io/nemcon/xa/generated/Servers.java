package io.nemcon.xa.generated;

import io.nemcon.fixtures.database.FirebirdServer;
import io.nemcon.fixtures.database.InnoDbServer;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.xa.testkit.TestDerby;
import io.nemcon.xa.testkit.TestH2Server;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** The servers of one run, each started at its first use. Thread-safe. */
final class Servers implements AutoCloseable {
    private static final AtomicInteger DATABASES = new AtomicInteger();

    private final Object postgresStart = new Object();
    private final Map<Product, InnoDbServer> innoDb = new EnumMap<>(Product.class);
    private PostgresServer postgres;
    private FirebirdServer firebird;

    /** Creates an empty database. */
    Database createDatabase(Product product) throws SQLException, IOException {
        String name = "generated" + DATABASES.incrementAndGet();
        return switch (product) {
            case POSTGRESQL -> {
                PlainSql.execute(postgres().admin(), "create database " + name);
                yield new Database(
                        product,
                        name,
                        postgres().url(PostgresServer.SUPERUSER, name) + "&sslmode=disable",
                        postgres().port());
            }
            case MYSQL, MARIADB -> {
                InnoDbServer server = innoDb(product);
                server.execute("create database " + name);
                yield new Database(product, name, server.url(name), server.port());
            }
            case H2, UNKNOWN ->
                new Database(
                        product,
                        name,
                        TestH2Server.url(name, TestH2Server.port()) + ";WRITE_DELAY=0",
                        TestH2Server.port());
            case FIREBIRD -> {
                FirebirdServer server = firebird();
                String login = "&user=" + FirebirdServer.USER + "&password=" + FirebirdServer.PASSWORD;
                yield new Database(
                        product,
                        name,
                        FirebirdServer.url(server.createDatabase(name), server.port()) + login,
                        server.port());
            }
            case DERBY -> new Database(product, name, TestDerby.url("memory:" + name + ";create=true"), 0);
        };
    }

    private PostgresServer postgres() {
        synchronized (postgresStart) {
            if (postgres == null) {
                postgres = PostgresServer.builder()
                        .setting("max_prepared_transactions", "200")
                        .start();
            }
            return postgres;
        }
    }

    private synchronized FirebirdServer firebird() {
        if (firebird == null) {
            firebird = FirebirdServer.start();
        }
        return firebird;
    }

    private synchronized InnoDbServer innoDb(Product product) {
        return innoDb.computeIfAbsent(product, Servers::startInnoDb);
    }

    private static InnoDbServer startInnoDb(Product product) {
        List<String> options = new ArrayList<>(
                List.of("--innodb-rollback-on-timeout", "--log-bin-trust-function-creators", "--max-connections=300"));
        if (product == Product.MARIADB) {
            return InnoDbServer.startMariaDb(options.toArray(String[]::new));
        }
        options.addAll(List.of("--gtid-mode=ON", "--enforce-gtid-consistency"));
        return InnoDbServer.startMySql(options.toArray(String[]::new));
    }

    @Override
    public void close() {
        innoDb.values().forEach(InnoDbServer::close);
        if (firebird != null) {
            firebird.close();
        }
        if (postgres != null) {
            postgres.close();
        }
    }
}
