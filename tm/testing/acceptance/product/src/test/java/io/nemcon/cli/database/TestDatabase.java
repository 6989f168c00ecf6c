package io.nemcon.cli.database;

import io.nemcon.client.Nemcon;
import io.nemcon.fixtures.database.InnoDbServer;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A new database, to which the test keeps no connection open.
 *
 * @param address the part of the URL that {@code --confirm} repeats
 */
record TestDatabase(Kind kind, String name, String url, String address) {

    /** The kinds of servers. Each has a query for all of a database's objects that knows nothing of Nemcon. */
    enum Kind {
        POSTGRESQL("""
                select relname::text from pg_class c where oid >= 16384 and relkind not in ('i', 't')
                  and not exists (select from pg_depend where objid = c.oid and deptype = 'i')
                union all select nspname from pg_namespace where oid >= 16384 and nspname not like 'pg\\_%'
                union all select proname from pg_proc where oid >= 16384
                union all select typname from pg_type where oid >= 16384 and typtype in ('d', 'e')
                union all select tgname from pg_trigger where not tgisinternal
                union all select evtname from pg_event_trigger"""),
        MARIADB(Kind.INNODB),
        MYSQL(Kind.INNODB),
        H2("""
                SELECT TABLE_NAME FROM INFORMATION_SCHEMA.TABLES WHERE TABLE_SCHEMA <> 'INFORMATION_SCHEMA'
                UNION ALL SELECT SCHEMA_NAME FROM INFORMATION_SCHEMA.SCHEMATA
                UNION ALL SELECT SEQUENCE_NAME FROM INFORMATION_SCHEMA.SEQUENCES
                UNION ALL SELECT CONSTANT_NAME FROM INFORMATION_SCHEMA.CONSTANTS
                UNION ALL SELECT DOMAIN_NAME FROM INFORMATION_SCHEMA.DOMAINS
                UNION ALL SELECT ROUTINE_NAME FROM INFORMATION_SCHEMA.ROUTINES
                UNION ALL SELECT TRIGGER_NAME FROM INFORMATION_SCHEMA.TRIGGERS""");

        private static final String INNODB = """
                SELECT TABLE_NAME FROM information_schema.TABLES WHERE TABLE_SCHEMA = DATABASE()
                UNION ALL SELECT ROUTINE_NAME FROM information_schema.ROUTINES WHERE ROUTINE_SCHEMA = DATABASE()
                UNION ALL SELECT TRIGGER_NAME FROM information_schema.TRIGGERS WHERE TRIGGER_SCHEMA = DATABASE()
                UNION ALL SELECT EVENT_NAME FROM information_schema.EVENTS WHERE EVENT_SCHEMA = DATABASE()
                UNION ALL SELECT CONCAT(TABLE_NAME, '.', COLUMN_NAME) FROM information_schema.COLUMNS
                  WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME IN ('account', 'entry', 'note')""";

        private final String catalogQuery;

        Kind(String catalogQuery) {
            this.catalogQuery = catalogQuery;
        }

        boolean isInnoDb() {
            return this == MARIADB || this == MYSQL;
        }
    }

    private static final AtomicInteger NUMBERS = new AtomicInteger();
    private static final Map<Kind, InnoDbServer> INNODB_SERVERS = new EnumMap<>(Kind.class);
    private static PostgresServer postgres;

    /** Creates a database with a few tables, and starts its server if necessary. H2 keeps its file in the folder. */
    static TestDatabase create(Kind kind, Path folder) throws SQLException {
        TestDatabase database = empty(kind, folder, "");
        database.execute(
                "CREATE TABLE account (id INT PRIMARY KEY, owner VARCHAR(20) UNIQUE, balance INT NOT NULL)",
                "CREATE TABLE entry (id INT PRIMARY KEY, account INT, FOREIGN KEY (account) REFERENCES account (id)"
                        + (kind == Kind.H2 ? ")" : " ON DELETE CASCADE)"),
                "CREATE TABLE note (id INT PRIMARY KEY)",
                "INSERT INTO account VALUES (1, 'ann', 100)");
        return database;
    }

    static TestDatabase empty(Kind kind, Path folder, String options) throws SQLException {
        String name = "shop" + NUMBERS.incrementAndGet();
        if (kind == Kind.H2) {
            String file = folder.resolve(name).toString();
            return new TestDatabase(kind, name, "jdbc:h2:" + file + ";WRITE_DELAY=0", file);
        }
        if (kind == Kind.POSTGRESQL) {
            if (postgres == null) {
                postgres = PostgresServer.builder()
                        .setting("max_prepared_transactions", "10")
                        .start();
            }
            PlainSql.execute(postgres.admin(), "CREATE DATABASE " + name + options);
            return new TestDatabase(
                    kind,
                    name,
                    postgres.url(PostgresServer.SUPERUSER, name),
                    "localhost:" + postgres.port() + "/" + name);
        }
        InnoDbServer server = INNODB_SERVERS.computeIfAbsent(
                kind, first -> first == Kind.MYSQL ? InnoDbServer.startMySql() : InnoDbServer.startMariaDb());
        server.execute("CREATE DATABASE " + name);
        return new TestDatabase(kind, name, server.url(name), "localhost:" + server.port() + "/" + name);
    }

    /** Returns the server of the databases of this kind, one of which has been created. */
    static InnoDbServer innoDbServer(Kind kind) {
        return INNODB_SERVERS.get(kind);
    }

    static PostgresServer postgresServer() {
        return postgres;
    }

    /** Returns the same database with a part of its URL replaced, such as the port or the user. */
    TestDatabase via(String part, String replacement) {
        return new TestDatabase(kind, name, url.replace(part, replacement), address.replace(part, replacement));
    }

    static void stopServers() throws IOException {
        INNODB_SERVERS.values().forEach(InnoDbServer::close);
        INNODB_SERVERS.clear();
        if (postgres != null) {
            postgres.close();
            postgres = null;
        }
    }

    NemconDataSourceBuilder dataSource(Nemcon nemcon, String resource) {
        return NemconDataSource.builder(nemcon, resource)
                .url(url)
                .maximumPoolSize(3)
                .examine(false);
    }

    Connection connect() throws SQLException {
        return DriverManager.getConnection(url);
    }

    void execute(String... statements) throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    List<String> texts(String query) throws SQLException {
        List<String> texts = new ArrayList<>();
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                texts.add(rows.getString(1));
            }
        }
        return texts;
    }

    /** Returns the names of all objects, sorted and in lower case. */
    List<String> catalog() throws SQLException {
        return texts(kind.catalogQuery).stream()
                .map(one -> one.toLowerCase(Locale.ROOT))
                .sorted()
                .toList();
    }

    int balance() throws SQLException {
        return Integer.parseInt(texts("SELECT balance FROM account").get(0));
    }

    int waitingMessages() throws SQLException {
        return texts("SELECT id FROM " + (kind == Kind.POSTGRESQL ? "nemcon_messages." : "") + "nemcon_outbox")
                .size();
    }
}
