package io.nemcon.programs;

import io.nemcon.client.http.PropagatingHttpClient;
import io.nemcon.programs.Program.Stack;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.transaction.RollbackException;
import jakarta.transaction.UserTransaction;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.apache.ibatis.cache.Cache;
import org.apache.ibatis.session.ExecutorType;
import org.apache.ibatis.session.SqlSessionFactory;
import org.mybatis.spring.SqlSessionTemplate;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.PlatformTransactionManager;

/** A running application of one stack, with or without the starter, and its databases. */
final class Site implements AutoCloseable {

    private static final List<String> DATABASES = List.of("first", "second");

    private static final String SCHEMA = """
            create table item (id int primary key, version int not null default 0, stamp int not null);
            create table price (id int primary key, stamp int not null);
            create table note (id int primary key, stamp int not null);
            create table tag (item int, name text);
            insert into tag select id, 'new' from generate_series(1, %d) id;
            create function stamp_item(int, int) returns int language sql
                as 'update item set stamp = $1, version = version + 1 where id = $2 returning id';
            create table scheduled_once (name varchar(100) primary key, last_due bigint not null)
            """.formatted(Generator.ROWS);

    private static final String FIRST_ROWS = """
            delete from item; delete from price; delete from note;
            insert into item select id, 0, %2$d from generate_series(1, %1$d) id;
            insert into price select id, %2$d from generate_series(1, %1$d) id
            """;

    /** The job of the starter has missed so many runs that it is always due. */
    private static final int MISSED_RUNS = 9_000;

    /** What a method of one manager can use. */
    record Access(
            PlatformTransactionManager manager, JdbcTemplate jdbc, EntityManagerFactory unit, EntityManager entities) {}

    final boolean hasStarter;
    final ConfigurableApplicationContext context;
    final SqlSessionTemplate myBatis;
    final SqlSessionTemplate myBatisBatches;

    private final Servers servers;
    private final String name;
    private final List<Access> accesses = new ArrayList<>();
    private final HttpClient http;

    /** Connections that bypass the application, and see only what is committed. */
    private final List<SingleConnectionDataSource> outside = new ArrayList<>();

    Site(Servers servers, Stack stack, boolean hasStarter) {
        this.servers = servers;
        this.hasStarter = hasStarter;
        this.name = stack.name().toLowerCase(Locale.ROOT) + (hasStarter ? "_with" : "_without");
        List<String> properties = properties(stack);
        for (String database : DATABASES.subList(0, stack.databases)) {
            String url = servers.newDatabase(name + "_" + database);
            outside.add(new SingleConnectionDataSource(url, true));
            outside(outside.size() - 1).execute(SCHEMA + "; set synchronous_commit = off");
            properties.add((stack == Stack.JPA ? "spring.datasource" : database) + ".url=" + url);
        }
        long lastDue = Instant.now().minusSeconds(MISSED_RUNS).toEpochMilli();
        outside(0).update("insert into scheduled_once values (?, ?)", name, lastDue);
        context = start(stack, properties);

        for (String database : DATABASES.subList(0, stack == Stack.JOINED ? 2 : 1)) {
            accesses.add(access(stack, stack == Stack.JOINED ? database : null));
        }
        myBatis = new SqlSessionTemplate(context.getBean(SqlSessionFactory.class));
        myBatisBatches = new SqlSessionTemplate(myBatis.getSqlSessionFactory(), ExecutorType.BATCH);
        HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        http = PropagatingHttpClient.of(client, servers.caller.propagation(), address -> true);
    }

    private List<String> properties(Stack stack) {
        List<String> properties = new ArrayList<>(List.of(
                "spring.application.name=" + name,
                "spring.main.banner-mode=off",
                "logging.level.root=" + System.getProperty("nemcon.log", "off"),
                "server.address=127.0.0.1",
                "server.port=0",
                "spring.jpa.open-in-view=false",
                "spring.data.jpa.repositories.enabled=false",
                "spring.artemis.mode=native",
                "spring.artemis.embedded.enabled=false",
                "spring.artemis.broker-url=" + servers.brokerUrl,
                "job.database=" + (stack == Stack.JPA ? "" : "first"),
                "nemcon.enabled=" + hasStarter,
                "nemcon.group=" + servers.group,
                "nemcon.services.join=supported"));
        if (stack == Stack.JOINED) {
            properties.add("nemcon.transaction-managers=join");
        } else if (!stack.hasJpa) {
            properties.add("spring.autoconfigure.exclude="
                    + "org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration,"
                    + "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration");
        }
        return properties;
    }

    private ConfigurableApplicationContext start(Stack stack, List<String> properties) {
        SpringApplicationBuilder builder =
                new SpringApplicationBuilder(hasStarter ? Application.NemconsJob.class : Application.SpringsJob.class);
        if (stack != Stack.JPA) {
            builder.sources(stack.hasRouter() ? Application.Routed.class : Application.TwoManagers.class);
        }
        return builder.sources(Application.class)
                .properties(properties.toArray(String[]::new))
                .run();
    }

    /** @param database null if there is one bean of each kind */
    private Access access(Stack stack, String database) {
        EntityManagerFactory unit = stack.hasJpa ? bean(database, "Unit", EntityManagerFactory.class) : null;
        return new Access(
                bean(database, "Manager", PlatformTransactionManager.class),
                new JdbcTemplate(bean(database, "", DataSource.class)),
                unit,
                unit == null ? null : SharedEntityManagerCreator.createSharedEntityManager(unit));
    }

    private <T> T bean(String database, String suffix, Class<T> type) {
        return database == null ? context.getBean(type) : context.getBean(database + suffix, type);
    }

    Access access(int manager) {
        return accesses.get(manager);
    }

    JdbcTemplate outside(int database) {
        return new JdbcTemplate(outside.get(database));
    }

    /** Runs the program on the first rows, through its entry point. */
    Observation run(Program program) throws Exception {
        for (int database = 0; database < outside.size(); database++) {
            outside(database).execute(FIRST_ROWS.formatted(Generator.ROWS, database));
        }
        myBatis.getConfiguration().getCaches().forEach(Cache::clear);
        Run run = new Run(this, program);
        context.getBean(Application.Entries.class).current = run;
        switch (program.entry()) {
            case DIRECT -> run.enterAndCatch();
            case LISTENER -> context.getBean(JmsTemplate.class).convertAndSend(name, "run");
            case JOB -> context.getBean(Application.Job.class).runs.add(run);
            case WEB, WEB_WITH_VIEW -> request(program);
            case SERVICE, SERVICE_WITH_VIEW -> callAsService(program);
        }
        return run.awaitEnd();
    }

    /** Returns whether all requests have succeeded. */
    private boolean request(Program program) throws Exception {
        String address = "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port")
                + (program.entry().hasView() ? "/view/" : "/plain/");
        for (int number = 0; number < program.requests().size(); number++) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(address + number))
                    .POST(HttpRequest.BodyPublishers.noBody())
                    .build();
            if (http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() != 200) {
                return false;
            }
        }
        return true;
    }

    private void callAsService(Program program) throws Exception {
        if (!hasStarter) {
            request(program);
            return;
        }
        UserTransaction transaction = servers.caller.userTransaction();
        transaction.begin();
        if (!request(program)) {
            transaction.rollback();
            return;
        }
        try {
            transaction.commit();
        } catch (RollbackException rolledBack) {
            // The rows show that.
        }
    }

    /** Returns the committed rows of all databases, each ending with its stamp. */
    List<String> rows() {
        return IntStream.range(0, outside.size())
                .boxed()
                .flatMap(database -> outside(database).queryForList("""
                                select 'item ' || id || ' v' || version || ' =' || stamp from item
                                union select 'price ' || id || ' =' || stamp from price
                                union select 'note ' || id || ' =' || stamp from note order by 1""", String.class).stream()
                        .map(row -> "db" + database + " " + row))
                .toList();
    }

    /** Whether MyBatis's second-level cache has only committed rows. */
    boolean isCacheRight() {
        return IntStream.rangeClosed(1, Generator.ROWS)
                .allMatch(row -> myBatis.getMapper(Mappers.Prices.class).read(row)
                        == outside(0).queryForObject("select stamp from price where id = ?", int.class, row));
    }

    @Override
    public void close() {
        context.close();
        outside.forEach(SingleConnectionDataSource::destroy);
    }
}
