package io.nemcon.wire.handshake;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.wire.handshake.CertificateWatch.Expiry;
import io.nemcon.wire.handshake.CertificateWatch.Source;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateWatchTest {

    private static final Path KEYS = Path.of("src/test/resources/keys");
    private static final Path CERTIFICATE = KEYS.resolve("ec-sec1.crt");
    private static final Path KEY = KEYS.resolve("ec-sec1.key");

    private final X509Certificate own =
            CertificateFiles.read("certificate", CERTIFICATE).get(0);
    private final Instant start = own.getNotBefore().toInstant();
    private final Instant end = own.getNotAfter().toInstant();

    @TempDir
    private Path folder;

    @Test
    void aCertificateHasAWarningInItsLastThirtyDaysAndIsNotValidOutsideItsTime() {
        CertificateWatch watch =
                new CertificateWatch(List.of(new Source(CERTIFICATE, KEY, null), new Source(CERTIFICATE, KEY, null)));

        assertThat(watch.at(end.minus(Duration.ofDays(31)))).containsExactly(new Expiry(CERTIFICATE, end, true, ""));
        assertThat(watch.at(end.minus(Duration.ofDays(29))))
                .containsExactly(new Expiry(CERTIFICATE, end, true, CERTIFICATE + " (CN=test) expires at " + end));
        assertThat(watch.at(end.plusSeconds(1))).extracting(Expiry::valid).containsExactly(false);
        assertThat(watch.at(start.minusSeconds(1))).extracting(Expiry::valid).containsExactly(false);
    }

    @Test
    void anExpiredAuthorityThatDidNotIssueTheCertificateDoesNotCount() {
        CertificateWatch watch =
                new CertificateWatch(List.of(new Source(CERTIFICATE, KEY, KEYS.resolve("expired.pem"))));

        assertThat(watch.at(start)).containsExactly(new Expiry(CERTIFICATE, end, true, ""));
    }

    /** Both files have the issuer's name as their subject, and the RSA certificate ends a second earlier. */
    @Test
    void theIssuerCountsUntilTheTrustFileHasALaterCertificateOfIt() throws Exception {
        Path trust = Files.copy(KEYS.resolve("rsa-pkcs1.crt"), folder.resolve("ca.pem"));
        CertificateWatch watch = new CertificateWatch(List.of(new Source(CERTIFICATE, KEY, trust)));
        assertThat(watch.at(end).get(0).warning()).startsWith(trust + " (CN=test) expired");

        Files.writeString(trust, Files.readString(trust) + Files.readString(CERTIFICATE));

        assertThat(watch.at(end)).extracting(Expiry::valid).containsExactly(true);
    }

    @Test
    void aNewCertificateDoesNotCountWhileTheKeyIsStillTheOldOne() throws Exception {
        Path file = Files.copy(CERTIFICATE, folder.resolve("node.pem"));
        CertificateWatch watch = new CertificateWatch(List.of(new Source(file, KEY, null)));

        Files.write(file, Files.readAllBytes(KEYS.resolve("expired.pem")));

        assertThat(watch.at(start)).containsExactly(new Expiry(file, end, true, ""));
    }
}
