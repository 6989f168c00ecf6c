package io.nemcon.frameworks.tomcat;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.frameworks.testkit.OnTwoDatabases;
import io.nemcon.frameworks.testkit.TwoDatabases;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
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
        Tomcat tomcat = deploy(folder);
        try {
            tomcat.start();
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

        // The folder belongs to one client at a time, so this fails unless the web application has closed its own.
        Nemcon.open(NemconConfig.embedded(ledger)).close();
    }

    @Test
    void theManualShowsThisContextFile() throws Exception {
        assertThat(Path.of("../../../../docs/guides/frameworks.md"))
                .content()
                .contains(Files.readString(WEBAPP.resolve("META-INF/context.xml")));
    }

    private static Tomcat deploy(Path folder) {
        Tomcat tomcat = new Tomcat();
        tomcat.setBaseDir(folder.toString());
        tomcat.setPort(0);
        tomcat.getConnector().setProperty("address", "127.0.0.1");
        tomcat.enableNaming();
        tomcat.setAddDefaultWebXmlToWebapp(false);
        StandardJarScanner noJars = new StandardJarScanner();
        noJars.setScanClassPath(false);
        tomcat.addWebapp("", WEBAPP.toString()).setJarScanner(noJars);
        return tomcat;
    }

    private static int order(Tomcat tomcat) throws Exception {
        URI order = URI.create(
                "http://127.0.0.1:" + tomcat.getConnector().getLocalPort() + "/order?item=" + TwoDatabases.ITEM);
        HttpRequest request = HttpRequest.newBuilder(order)
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }
}
