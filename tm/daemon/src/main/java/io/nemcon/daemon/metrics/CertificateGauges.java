package io.nemcon.daemon.metrics;

import io.nemcon.wire.handshake.CertificateWatch;
import io.nemcon.wire.handshake.CertificateWatch.Expiry;
import java.nio.file.Path;
import java.time.Instant;
import java.util.function.ToDoubleFunction;

/** The gauges of each certificate that a node or an agent presents. */
final class CertificateGauges {

    private CertificateGauges() {}

    static void register(Meters meters, CertificateWatch watch) {
        for (Expiry first : watch.at(Instant.now())) {
            Path file = first.file();
            meters.gauge(
                    "certificate.expiry.timestamp",
                    "seconds",
                    "When this certificate, its chain or its authority expires, in seconds since 1970",
                    () -> read(watch, file, now -> now.expires().getEpochSecond()),
                    "file",
                    file.toString());
            meters.gauge(
                    "certificate.expiring",
                    "",
                    "1 while this certificate is not valid, or expires soon",
                    () -> read(watch, file, now -> now.warning().isEmpty() ? 0 : 1),
                    "file",
                    file.toString());
        }
    }

    private static double read(CertificateWatch watch, Path file, ToDoubleFunction<Expiry> value) {
        return watch.at(Instant.now()).stream()
                .filter(one -> one.file().equals(file))
                .mapToDouble(value)
                .findFirst()
                .orElse(Double.NaN);
    }
}
