package io.nemcon.wire.handshake;

import io.nemcon.wire.WireException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says when the certificates that a process presents expire. It follows their files as the ports do, so a renewal
 * counts only once certificate and key match. Thread-safe.
 */
public final class CertificateWatch {

    private static final Logger LOG = LoggerFactory.getLogger(CertificateWatch.class);

    private static final Comparator<X509Certificate> BY_END = Comparator.comparing(X509Certificate::getNotAfter);

    /**
     * The files of one port.
     *
     * @param certificate null if it has none
     * @param trust the authorities, among which the certificate's issuer is looked for
     */
    public record Source(
            @Nullable Path certificate,
            @Nullable Path key,
            @Nullable Path trust) {}

    /**
     * The state of one certificate file.
     *
     * @param expires the earliest end of the certificate, its chain and the authority that issued it
     * @param valid whether all of these are valid now
     * @param warning says which of them is not valid, or not for long; empty if there is none
     */
    public record Expiry(Path file, Instant expires, boolean valid, String warning) {}

    private record Stored(Path file, X509Certificate certificate) {}

    private final Map<Path, RenewedFiles<List<Stored>>> watched = new LinkedHashMap<>();

    /** Reads the files. If several sources have the same certificate, the first one counts. */
    public CertificateWatch(List<Source> sources) {
        for (Source source : sources) {
            Path certificate = source.certificate();
            Path key = source.key();
            if (certificate != null && key != null && !watched.containsKey(certificate)) {
                watch(certificate, key, source.trust());
            }
        }
    }

    private void watch(Path certificate, Path key, @Nullable Path trust) {
        List<Path> files = Stream.of(certificate, key, trust)
                .flatMap(Stream::ofNullable)
                .distinct()
                .toList();
        try {
            watched.put(certificate, RenewedFiles.quiet(files, () -> read(certificate, key, trust)));
        } catch (WireException unusable) {
            LOG.debug("{} is not watched; a port that needs it does not open, and says why", certificate, unusable);
        }
    }

    /** A trust file may have other authorities, and an older certificate of this one, whose ends do not matter. */
    private static List<Stored> read(Path certificate, Path key, @Nullable Path trust) {
        X509Certificate[] chain = TlsContexts.Identity.read(certificate, key).chain();
        List<Stored> needed = new ArrayList<>();
        Stream.of(chain).forEach(one -> needed.add(new Stored(certificate, one)));
        if (trust != null) {
            CertificateFiles.read("trust file", trust).stream()
                    .filter(one ->
                            one.getSubjectX500Principal().equals(chain[chain.length - 1].getIssuerX500Principal()))
                    .max(BY_END)
                    .ifPresent(issuer -> needed.add(new Stored(trust, issuer)));
        }
        needed.sort(Comparator.comparing(Stored::certificate, BY_END));
        return needed;
    }

    /** Returns the state of each certificate file at this moment. Reads the files that have changed. */
    public List<Expiry> at(Instant now) {
        return watched.entrySet().stream()
                .map(one -> expiry(one.getKey(), one.getValue().current(), now))
                .toList();
    }

    private static Expiry expiry(Path file, List<Stored> earliestFirst, Instant now) {
        Instant expires = earliestFirst.get(0).certificate().getNotAfter().toInstant();
        String warning = "";
        for (Stored one : earliestFirst) {
            X509Certificate certificate = one.certificate();
            String fault = Validity.words(certificate, now);
            String message =
                    one.file() + " (" + certificate.getSubjectX500Principal().getName() + ") " + fault;
            if (now.isBefore(certificate.getNotBefore().toInstant())
                    || now.isAfter(certificate.getNotAfter().toInstant())) {
                return new Expiry(file, expires, false, message);
            }
            if (warning.isEmpty() && !fault.isEmpty()) {
                warning = message;
            }
        }
        return new Expiry(file, expires, true, warning);
    }
}
