package io.nemcon.daemon.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.server.config.HttpConfig;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.handshake.HttpsCertificate;
import io.nemcon.wire.server.CredentialStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ports as they are configured. */
class HttpPortsTest {

    private static final Path KEYS = Path.of("..", "wire", "src", "test", "resources", "keys");

    /** Made by openssl for no host in particular. */
    private static final X509TrustManager ANY = new X509TrustManager() {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String kind) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String kind) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    };

    private static final CredentialStore NO_SECRET = CredentialStore.ofPasswords(WireSecurity.none());

    @TempDir
    Path folder;

    private static HttpConfig config(
            String host, int port, boolean isDefault, @Nullable Path certificate, @Nullable String password) {
        Path key = certificate == null ? null : certificate.resolveSibling("port.key");
        return new HttpConfig(
                new WireEndpoint(host, port),
                isDefault,
                certificate,
                key,
                certificate != null,
                password,
                List.of(),
                null);
    }

    @Test
    void beyondThisMachineItNeedsTlsAndAPassword() {
        assertThatThrownBy(() -> HttpPorts.check(config("0.0.0.0", 7660, false, null, null), WireSecurity.none()))
                .hasMessageContaining("http.listen=0.0.0.0:7660: other machines can connect there")
                .hasMessageContaining("set http.certificate and http.privateKey")
                .hasMessageContaining("set http.passwordFile");
        assertThatThrownBy(() -> HttpPorts.check(
                        config("0.0.0.0", 7660, false, folder.resolve("none.pem"), "secret"), WireSecurity.none()))
                .hasMessageContaining("none.pem");
    }

    @Test
    void anOccupiedPortMattersOnlyToWhomChoseIt() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = taken.getLocalPort();
            assertThat(HttpPorts.open(config("127.0.0.1", port, true, null, null), NO_SECRET, Map.of())
                            .main())
                    .isNull();
            assertThatThrownBy(() -> HttpPorts.open(config("127.0.0.1", port, false, null, null), NO_SECRET, Map.of()))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("http.listen=127.0.0.1:" + port);
        }
        assertThat(HttpPorts.open(HttpConfig.OFF, NO_SECRET, Map.of()).main()).isNull();
    }

    @Test
    void probesMayHaveAPortThatNeedsNeitherTlsNorPassword() throws Exception {
        WireEndpoint probes = new WireEndpoint("127.0.0.1", FreePorts.find(1).get(0));
        HttpConfig config = new HttpConfig(null, false, null, null, false, "correct horse", List.of(), probes);
        HttpRoute page = ask -> HttpAnswer.text(200, "the page");
        try (HttpPorts ports =
                HttpPorts.open(config, NO_SECRET, Map.of("/livez", new HealthRoute(Map.of()), "/", page))) {
            URI at = URI.create("http://" + probes);
            assertThat(statusOf(at.resolve("/livez"))).isEqualTo(200);
            assertThat(statusOf(at.resolve("/"))).isEqualTo(404);
        }
    }

    @Test
    void anUnknownHostOfTheProbesIsReportedWithTheirKey() {
        WireEndpoint probes = new WireEndpoint("no.such.host.invalid", 7661);
        HttpConfig config = new HttpConfig(null, false, null, null, false, null, List.of(), probes);

        assertThatThrownBy(() -> HttpPorts.open(config, NO_SECRET, Map.of()))
                .hasMessage("http.probes=no.such.host.invalid:7661: unknown host");
    }

    private static int statusOf(URI uri) throws Exception {
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    @Test
    void aRenewedCertificateIsThatOfNewConnections() throws Exception {
        replace("ec-sec1");
        SSLContext tls = HttpsCertificate.context(folder.resolve("port.pem"), folder.resolve("port.key"));
        try (HttpPort port = new HttpPort(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                new HttpAccess("correct horse", null, tls),
                Map.of("/livez", new HealthRoute(Map.of())))) {
            assertThat(port.uri()).hasScheme("https");
            assertThat(keyKindOf(port)).isEqualTo("EC");

            replace("rsa-pkcs1");

            assertThat(keyKindOf(port)).isEqualTo("RSA");
        }
    }

    private void replace(String name) throws IOException {
        Files.copy(KEYS.resolve(name + ".crt"), folder.resolve("port.pem"), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(KEYS.resolve(name + ".key"), folder.resolve("port.key"), StandardCopyOption.REPLACE_EXISTING);
    }

    /** Sends a request over TLS. Returns the kind of the key that the port showed. */
    private static String keyKindOf(HttpPort port) throws Exception {
        SSLContext client = SSLContext.getInstance("TLS");
        client.init(null, new TrustManager[] {ANY}, null);
        try (SSLSocket socket = (SSLSocket) client.getSocketFactory()
                .createSocket(port.address().getAddress(), port.address().getPort())) {
            socket.getOutputStream()
                    .write("GET /livez HTTP/1.1\r\nHost: any.example\r\nConnection: close\r\n\r\n"
                            .getBytes(StandardCharsets.US_ASCII));
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("HTTP/1.1 200")
                    .endsWith("ok\n");
            return socket.getSession().getPeerCertificates()[0].getPublicKey().getAlgorithm();
        }
    }
}
