package io.nemcon.likelocal;

import static org.awaitility.Awaitility.await;

import io.nemcon.calls.DubboOnLoopback;
import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.group.TmGroup;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A group, a database, two instances of each service with nginx before them, and one application without Nemcon. */
final class Site implements AutoCloseable {

    /** The manual shows the same settings. */
    private static final String UPSTREAM = """
            upstream %1$s {
                hash $http_nemcon_tx_id consistent;
                server 127.0.0.1:%2$d max_fails=0;
                server 127.0.0.1:%3$d max_fails=0;
            }
            server {
                listen 127.0.0.1:%4$d;
                location / {
                    proxy_pass http://%1$s;
                    proxy_next_upstream error http_503 non_idempotent;
                }
            }
            """;

    private final Teardown teardown = new Teardown();
    private final Addresses addresses = Addresses.forTwoInstancesEach();
    private final Map<String, ConfigurableApplicationContext> instances = new HashMap<>();
    private final String group;
    private final String url;
    private final JdbcTemplate database;
    private final ConfigurableApplicationContext withoutNemcon;

    Site(Path folder) throws Exception {
        DubboOnLoopback.configure();
        group = teardown.add(TmGroup.start(folder, 1)).endpoints();
        PostgresServer server = teardown.add(PostgresServer.builder()
                .setting("max_prepared_transactions", "20")
                .setting("max_connections", "100")
                .start());
        JdbcTemplate admin = new JdbcTemplate(server.admin());
        admin.execute("create role shop login");
        admin.execute("create database shop owner shop");
        url = server.url("shop", "shop");
        database = new JdbcTemplate(new DriverManagerDataSource(url));
        database.execute("create table item (id text primary key, pieces int)");
        withoutNemcon = teardown.add(start(Shop.class, "orders", 0, "nemcon.enabled=false"));
        for (String service : Addresses.SERVICES) {
            startInstance(service, 0);
            startInstance(service, 1);
        }
        startNginx(folder);
    }

    /** Starts an application that is not one of the listed instances. The caller closes it. */
    ConfigurableApplicationContext start(Class<?> type, String name, int port, String... properties) {
        return new SpringApplicationBuilder(type)
                .initializers(context -> context.getBeanFactory().registerSingleton("addresses", addresses))
                .properties(addresses.discoveryProperties().toArray(String[]::new))
                .properties(
                        "spring.application.name=" + name,
                        "spring.main.banner-mode=off",
                        "spring.main.web-application-type=servlet",
                        "logging.level.root=warn",
                        "logging.level.org.apache.dubbo=error",
                        "server.address=127.0.0.1",
                        "server.port=" + port,
                        "spring.cloud.inetutils.ignored-interfaces=.*",
                        "spring.data.jpa.repositories.enabled=false",
                        "spring.jpa.open-in-view=" + name.equals("stock"),
                        "spring.datasource.url=" + url,
                        "spring.datasource.hikari.maximum-pool-size=3",
                        "nemcon.group=" + group,
                        "nemcon.discovery.enabled=false",
                        "nemcon.close-timeout=2m",
                        "nemcon.accepted-risks=shared-database", // Each service has its own rows in the one table.
                        "nemcon.services.called=127.0.0.1,orders1,orders2,stock1,stock2,billing1,billing2,"
                                + Grpc.SERVICE + "," + Remote.class.getName())
                .properties(properties)
                .run();
    }

    /** Only the instances of "stock" have names of their own, and one persistence context for each transaction. */
    void startInstance(String service, int number) throws IOException {
        Addresses.Ports ports = ports(service, number);
        ConfigurableApplicationContext instance = teardown.add(start(
                Shop.class,
                service,
                ports.http(),
                "nemcon.services.join=supported",
                "nemcon.name=" + (service.equals("stock") ? service + number : service),
                "nemcon.services.persistence-context=" + (service.equals("stock") ? "transaction" : "method")));
        instance.setId(service);
        instance.getBean(Clients.class).listen(ports);
        instances.put(service + number, instance);
    }

    private void startNginx(Path folder) throws IOException {
        StringBuilder config =
                new StringBuilder("daemon off; master_process off; pid nginx.pid; events {} http { access_log off;\n");
        Stream.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
                .forEach(kind ->
                        config.append(kind).append("_temp_path ").append(kind).append(";\n"));
        for (String service : Addresses.SERVICES) {
            config.append(UPSTREAM.formatted(
                    service,
                    ports(service, 0).http(),
                    ports(service, 1).http(),
                    addresses.proxies().get(service)));
        }
        Path file = Files.writeString(folder.resolve("nginx.conf"), config.append("}"));
        String nginx = Files.exists(Path.of("/usr/sbin/nginx")) ? "/usr/sbin/nginx" : "nginx";
        teardown.add(ChildProcess.startProgram(
                "nginx",
                folder.resolve("nginx.log"),
                List.of(nginx, "-p", folder.toString(), "-e", "stderr", "-c", file.toString())));
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .untilAsserted(() -> new Socket("127.0.0.1", addresses.proxies().get("stock")).close());
    }

    Addresses.Ports ports(String service, int number) {
        return addresses.of(service, 2).get(number);
    }

    ConfigurableApplicationContext instance(String service, int number) {
        return instances.get(service + number);
    }

    /** Returns the application in which transactions begin. */
    ConfigurableApplicationContext caller(Transport transport) {
        return transport == Transport.LOCAL ? withoutNemcon : instance("orders", 0);
    }

    void fillShelves() {
        database.execute("delete from item; insert into item select service || suffix, 10"
                + " from unnest(array['orders', 'stock', 'billing'])"
                + " service, unnest(array['', '_spare']) suffix");
    }

    /** Returns the committed rows that differ from those of {@link #fillShelves}. */
    List<String> changedRows() {
        return database.queryForList(
                "select id || '=' || pieces from item where pieces <> 10 order by id", String.class);
    }

    @Override
    public void close() {
        teardown.close();
    }
}
