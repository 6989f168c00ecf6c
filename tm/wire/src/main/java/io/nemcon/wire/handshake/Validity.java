package io.nemcon.wire.handshake;

import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs warnings about certificates that are not valid, or not for long. No connection is refused for that here, and a
 * node whose certificate has expired reads the new one as soon as it is there. Not thread-safe.
 */
final class Validity {

    private static final Logger LOG = LoggerFactory.getLogger(Validity.class);
    private static final Duration AHEAD = Duration.ofDays(30);
    /** A certificate that is valid for weeks only is renewed late: the warning comes in the last third of its time. */
    private static final int PARTS = 3;

    private static final Duration AGAIN = Duration.ofDays(1);

    private Instant next = Instant.MIN;

    /** Called when certificates were replaced: the new ones are checked at once. */
    void renewed() {
        next = Instant.MIN;
    }

    /** Checks the certificates, once a day at most. */
    void check(@Nullable Path file, X509Certificate[] chain) {
        Instant now = Instant.now();
        if (now.isBefore(next)) {
            return;
        }
        next = now.plus(AGAIN);
        for (X509Certificate one : chain) {
            String message = words(one, now);
            if (!message.isEmpty()) {
                LOG.warn(
                        "certificate {} ({}) {}; replace the file, and the new certificate is loaded without a restart",
                        file,
                        one.getSubjectX500Principal().getName(),
                        message);
            }
        }
    }

    /** The warning about this certificate at this moment; empty if there is none. */
    static String words(X509Certificate certificate, Instant now) {
        Instant from = certificate.getNotBefore().toInstant();
        Instant to = certificate.getNotAfter().toInstant();
        if (now.isBefore(from)) {
            return "is not valid before " + from + ", and peers that verify it refuse connections until then";
        }
        if (now.isAfter(to)) {
            return "expired at " + to + ", and peers that verify it refuse connections";
        }
        Duration left = Duration.between(now, to);
        boolean late = left.compareTo(AHEAD) < 0 && left.multipliedBy(PARTS).compareTo(Duration.between(from, to)) < 0;
        return late ? "expires at " + to : "";
    }
}
