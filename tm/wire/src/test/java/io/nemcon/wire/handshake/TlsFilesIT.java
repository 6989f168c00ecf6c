package io.nemcon.wire.handshake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.nemcon.wire.WireConnection;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.net.Certificates;
import io.nemcon.wire.net.Eventually;
import io.nemcon.wire.net.RecordingService;
import io.nemcon.wire.net.Wires;
import io.nemcon.wire.server.WireServer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** Certificates and keys as tools write them, most of them by openssl 3. */
class TlsFilesIT {

    private static final Path KEYS = Path.of("src/test/resources/keys");

    @TempDir
    Path folder;

    private final Wires wires = new Wires();

    @AfterEach
    void close() throws Exception {
        wires.close();
    }

    private static WireSecurity server(Path certificate, Path key) {
        return new WireSecurity(certificate, key, null, false, null);
    }

    private static Certificates of(String name) {
        return new Certificates(KEYS.resolve(name + ".crt"), KEYS.resolve(name + ".key"));
    }

    private static WireSecurity trusting(Path certificate) {
        return new WireSecurity(null, null, certificate, false, null);
    }

    @ParameterizedTest
    @CsvSource({
        "rsa-pkcs1.crt, rsa-pkcs1.key",
        "ec-sec1.crt, ec-sec1.key",
        "ed25519.crt, ed25519.key",
        "ec-both.pem, ec-both.pem",
        "ec-crt.der, ec-sec1.der"
    })
    void aConnectionIsMadeWithWhateverOpensslWrites(String certificate, String key) throws Exception {
        WireServer server = wires.server(server(KEYS.resolve(certificate), KEYS.resolve(key)), RecordingService.echo());

        wires.up(wires.connection(server.port(), trusting(KEYS.resolve(certificate))));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "encrypted-pkcs8.key | it is encrypted. Put its password on the first line of | openssl pkey -in FILE"
                        + " -out FILE.plain",
                "encrypted-sec1.key | it is encrypted. Put its password on the first line of | openssl pkey -in FILE"
                        + " -out FILE.plain",
                "ec.p12 | it is a PKCS 12 file or a Java key store. Put its password on | openssl pkcs12 -nodes -in"
                        + " FILE -out FILE.pem",
                "ec-sec1.crt | it contains a CERTIFICATE but no private key | private key FILE",
                "rsa-pkcs1.key | certificate | does not belong to it; openssl x509 -noout -pubkey -in"
            })
    void aKeyThatIsOfNoUseIsToldWithWhatMakesItSo(String key, String what, String command) {
        Path file = KEYS.resolve(key);

        assertThatThrownBy(() -> TlsContexts.server(server(KEYS.resolve("ec-sec1.crt"), file)))
                .isInstanceOf(WireException.class)
                .hasMessageContaining(what)
                .hasMessageContaining(command.replace("FILE", file.toString()));
    }

    @Test
    void whatIsEncryptedIsReadWithThePasswordBesideIt() throws Exception {
        Path key = Files.copy(KEYS.resolve("encrypted-pkcs8.key"), folder.resolve("node.key"));
        Path store = Files.copy(KEYS.resolve("ec.p12"), folder.resolve("node.p12"));
        Path javaStore = Files.copy(KEYS.resolve("ec.jks"), folder.resolve("node.jks"));
        Files.writeString(folder.resolve("node.jks.password"), "changeit");
        Files.writeString(folder.resolve("node.key.password"), "wrong\n");
        Files.writeString(folder.resolve("node.p12.password"), "changeit\n");
        assertThatThrownBy(() -> PrivateKeys.read(key))
                .hasMessageContaining("the password in " + folder.resolve("node.key.password") + " does not open it");

        Files.writeString(folder.resolve("node.key.password"), "changeit\n");

        assertThat(PrivateKeys.read(key)).isEqualTo(PrivateKeys.read(store));
        for (Path one : new Path[] {store, javaStore}) {
            WireServer server = wires.server(server(one, one), RecordingService.echo());
            wires.up(wires.connection(server.port(), trusting(one)));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "encrypted-aes256.key, schl\u00FCssel, rsa-pkcs1.key",
        "encrypted-des3.key, schl\u00FCssel, rsa-pkcs1.key",
        "encrypted-sec1.key, changeit, ec-sec1.key"
    })
    void soIsAKeyThatOpensslEncryptedInItsOldWay(String encrypted, String password, String plain) throws Exception {
        Path key = Files.copy(KEYS.resolve(encrypted), folder.resolve("node.key"));
        Path passwordFile = folder.resolve("node.key.password");
        for (int wrong = 0; wrong < 300; wrong++) { // one in 256 fits by chance as far as the cipher can tell
            Files.writeString(passwordFile, "wrong" + wrong);
            assertThatThrownBy(() -> PrivateKeys.read(key))
                    .hasMessageContaining("the password in " + passwordFile + " does not open it");
        }

        Files.writeString(passwordFile, password + "\n");

        assertThat(PrivateKeys.read(key)).isEqualTo(PrivateKeys.read(KEYS.resolve(plain)));
    }

    @Test
    void aCipherThatTheJdkDoesNotHaveIsNamedWithTheCommandThatDecrypts() throws Exception {
        Path key = Files.copy(KEYS.resolve("encrypted-camellia.key"), folder.resolve("node.key"));
        Files.writeString(folder.resolve("node.key.password"), "schl\u00FCssel");
        assertThatThrownBy(() -> PrivateKeys.read(key))
                .hasMessageContaining("CAMELLIA-256-CBC")
                .hasMessageContaining("openssl pkey -in " + key + " -out " + key + ".plain");
    }

    @Test
    void aStoreInPlaceOfCertificatesIsNamed() {
        assertThatThrownBy(() -> TlsContexts.client(trusting(KEYS.resolve("ec.p12"))))
                .hasMessageContaining("it is a PKCS 12 file")
                .hasMessageContaining("for a trust file add -nokeys");
    }

    @Test
    void aFileThatPowershellWroteIsReadToo() throws Exception {
        String pem = "\uFEFF" + Files.readString(KEYS.resolve("ec-sec1.key"));
        Path file = Files.write(folder.resolve("node.key"), pem.getBytes(StandardCharsets.UTF_16LE));

        assertThat(PrivateKeys.read(file)).isEqualTo(PrivateKeys.read(KEYS.resolve("ec-sec1.key")));
    }

    @Test
    void aRenewedCertificateIsThatOfNewConnections() throws Exception {
        Certificates old = of("ec-sec1");
        Certificates renewed = of("rsa-pkcs1");
        Path certificate = Files.copy(old.certificate(), folder.resolve("node.crt"));
        Path key = Files.copy(old.privateKey(), folder.resolve("node.key"));
        Path trust = Files.copy(old.certificate(), folder.resolve("trust.pem"));
        WireServer server = wires.server(server(certificate, key), RecordingService.echo());
        WireConnection before = wires.up(wires.connection(server.port(), trusting(trust)));

        Files.copy(renewed.certificate(), certificate, StandardCopyOption.REPLACE_EXISTING);
        wires.up(wires.connection(server.port(), trusting(old.certificate()))); // its key is not there yet
        Files.copy(renewed.privateKey(), key, StandardCopyOption.REPLACE_EXISTING);

        wires.up(wires.connection(server.port(), trusting(renewed.certificate())));
        WireConnection distrustful = wires.connection(server.port(), trusting(old.certificate()));
        Eventually.until(distrustful::lastFailure, distrustful::isRefused);
        assertThat(before.isUp()).isTrue();
    }

    @Test
    void aClientReadsItsFilesAgainToo() throws Exception {
        Certificates node = of("rsa-pkcs1");
        Path trust = Files.copy(KEYS.resolve("ec-sec1.crt"), folder.resolve("trust.pem"));
        WireServer server = wires.server(server(node.certificate(), node.privateKey()), RecordingService.echo());
        WireConnection connection = wires.connection(server.port(), trusting(trust));
        Eventually.until(connection::lastFailure, connection::isRefused);

        Files.copy(node.certificate(), trust, StandardCopyOption.REPLACE_EXISTING);

        wires.up(connection);
    }

    @Test
    void aNodeReadsWhomItTrustsAgainToo() throws Exception {
        Certificates node = of("rsa-pkcs1");
        Certificates client = of("ec-sec1");
        Path trust = Files.copy(node.certificate(), folder.resolve("trust.pem"));
        WireServer server = wires.server(
                new WireSecurity(node.certificate(), node.privateKey(), trust, true, null), RecordingService.echo());
        WireConnection connection = wires.connection(
                server.port(),
                new WireSecurity(client.certificate(), client.privateKey(), node.certificate(), false, null));
        Eventually.until(
                connection::lastFailure, () -> !connection.lastFailure().isEmpty());
        assertThat(connection.isUp()).isFalse();

        Files.write(trust, Files.readAllBytes(client.certificate()), StandardOpenOption.APPEND);

        wires.up(connection);
    }

    @Test
    void theEndOfACertificateIsToldThirtyDaysAhead() {
        X509Certificate yearly = CertificateFiles.read("certificate", KEYS.resolve("ec-sec1.crt"))
                .get(0);
        Instant end = yearly.getNotAfter().toInstant();

        assertThat(Validity.words(yearly, end.minus(Duration.ofDays(31)))).isEmpty();
        assertThat(Validity.words(yearly, end.minus(Duration.ofDays(29)))).isEqualTo("expires at " + end);
        assertThat(Validity.words(yearly, end.plusSeconds(1))).startsWith("expired at " + end);
        assertThat(Validity.words(yearly, yearly.getNotBefore().toInstant().minusSeconds(1)))
                .startsWith("is not valid before");
    }

    @Test
    void anExpiredCertificateIsWarnedOfAtTheStart() {
        Logger log = (Logger) LoggerFactory.getLogger(Validity.class);
        ListAppender<ILoggingEvent> heard = new ListAppender<>();
        heard.start();
        log.addAppender(heard);
        log.setLevel(Level.WARN);
        try {
            Path expired = KEYS.resolve("expired.pem");
            TlsContexts.server(server(expired, expired));

            assertThat(heard.list).singleElement().satisfies(line -> {
                assertThat(line.getLevel()).isEqualTo(Level.WARN);
                assertThat(line.getFormattedMessage()).contains("expired.pem", "2025-01-31");
            });
        } finally {
            log.setLevel(null); // as for all others
            log.detachAppender(heard);
        }
    }
}
