package io.nemcon.frameworks.tomcat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.frameworks.contract.Integration;
import io.nemcon.frameworks.testkit.OnTwoDatabases;
import io.nemcon.frameworks.testkit.TwoDatabases;
import io.nemcon.jndi.NemconListener;
import io.nemcon.jndi.NemconResources;
import jakarta.servlet.GenericServlet;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.naming.CompositeName;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.naming.Reference;
import javax.naming.StringRefAddr;
import javax.sql.DataSource;
import org.apache.catalina.Context;
import org.apache.catalina.startup.Tomcat;
import org.apache.tomcat.util.scan.StandardJarScanner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deploys {@code src/main/webapp} in a real Tomcat. */
@OnTwoDatabases
class TomcatIT {
    private static final Path WEBAPP = Path.of("src/main/webapp").toAbsolutePath();

    @Test
    void aServletChangesBothDatabasesOrNone(TwoDatabases databases, @TempDir Path folder) throws Exception {
        Path ledger = folder.resolve("ledger");
        Map<String, String> settings = Map.of(
                "orders.url", databases.url("orders"),
                "stock.url", databases.url("stock"),
                "shop.password", "unused",
                "nemcon.folder", ledger.toString());
        settings.forEach(System::setProperty);
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        Tomcat tomcat = deploy(folder);
        try {
            tomcat.start();
            assertThat(post(tomcat, "/careless")).isEqualTo(200);
            assertThat(order(tomcat)).isEqualTo(200);
            assertThat(databases.ordersCommitted()).isEqualTo(1);
            assertThat(databases.piecesCommitted()).isEqualTo(TwoDatabases.PIECES - 1);

            databases.execute("stock", "UPDATE item SET pieces = 0");
            assertThat(order(tomcat)).isEqualTo(500);
            assertThat(databases.ordersCommitted()).isEqualTo(1);
        } finally {
            tomcat.stop();
            tomcat.destroy();
            settings.keySet().forEach(System::clearProperty);
        }

        await().untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(
                        thread -> !before.contains(thread) && thread.getName().matches("(?i).*(nemcon|hikari).*"))
                .isEmpty());
        // The folder belongs to one client at a time, so this fails unless the web application has closed its own.
        Nemcon.open(NemconConfig.embedded(ledger)).close();
    }

    @Test
    void theFactoryProvidesEachTypeAndRefusesAnUnknownAttribute(TwoDatabases databases) throws Exception {
        System.setProperty("nemcon.in-memory", "true");
        NemconListener application = new NemconListener();
        application.contextInitialized(null);
        try {
            for (Class<?> type : List.of(
                    UserTransaction.class, TransactionManager.class, TransactionSynchronizationRegistry.class)) {
                assertThat(lookUp(new Reference(type.getName()))).isInstanceOf(type);
            }
            Reference database =
                    new Reference(DataSource.class.getName(), new StringRefAddr("url", databases.url("orders")));
            database.add(new StringRefAddr("maxTotal", "5"));
            assertThatThrownBy(() -> lookUp(database)).hasMessageContaining("maxTotal");
        } finally {
            application.contextDestroyed(null);
            System.clearProperty("nemcon.in-memory");
        }
    }

    private static Object lookUp(Reference resource) throws NamingException {
        return new NemconResources().getObjectInstance(resource, new CompositeName("orders"), null, null);
    }

    @Test
    void theManualShowsTheseFiles() throws Exception {
        assertThat(Path.of("../../../../docs/guides/frameworks.md"))
                .content()
                .contains(Files.readString(WEBAPP.resolve("META-INF/context.xml")))
                .contains(Files.readString(WEBAPP.resolve("WEB-INF/jetty-ee11-env.xml")));
    }

    private static Tomcat deploy(Path folder) {
        Tomcat tomcat = new Tomcat();
        tomcat.setBaseDir(folder.toString());
        tomcat.setPort(0);
        tomcat.getConnector().setProperty("address", "127.0.0.1");
        tomcat.getConnector().setProperty("maxThreads", "1"); // Each request gets what the last one has left.
        tomcat.enableNaming();
        tomcat.setAddDefaultWebXmlToWebapp(false);
        StandardJarScanner noJars = new StandardJarScanner();
        noJars.setScanClassPath(false);
        Context application = tomcat.addWebapp("", WEBAPP.toString());
        application.setJarScanner(noJars);
        Tomcat.addServlet(application, "careless", Careless.class.getName());
        application.addServletMappingDecoded("/careless", "careless");
        return tomcat;
    }

    /** Leaves its transaction open. */
    @SuppressWarnings({"serial", "BanJNDI"}) // The names are constants, and local to the container.
    public static final class Careless extends GenericServlet {

        @Override
        public void service(ServletRequest request, ServletResponse response) throws ServletException {
            try {
                InitialContext.<UserTransaction>doLookup("java:comp/UserTransaction")
                        .begin();
                Integration.execute(
                        InitialContext.doLookup("java:comp/env/jdbc/orders"),
                        "INSERT INTO item_ordered(item) VALUES (1)");
            } catch (Exception failed) {
                throw new ServletException(failed);
            }
        }
    }

    private static int order(Tomcat tomcat) throws Exception {
        return post(tomcat, "/order?item=" + TwoDatabases.ITEM);
    }

    private static int post(Tomcat tomcat, String path) throws Exception {
        URI order = URI.create("http://127.0.0.1:" + tomcat.getConnector().getLocalPort() + path);
        HttpRequest request = HttpRequest.newBuilder(order)
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }
}
