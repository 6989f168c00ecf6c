package io.nemcon.wire.handshake;

import io.nemcon.wire.WireException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLogger;

/**
 * Holds an object made from certificates and keys, and makes it anew when their files have changed. Files that are not
 * usable, such as half-written ones, change nothing until they are. Thread-safe.
 */
final class RenewedFiles<T> {

    private final Logger log;
    private final List<Path> files;
    private final Supplier<T> maker;
    private final Function<T, X509Certificate[]> ownCertificates;
    private final Validity validity = new Validity();
    private List<Stamp> seen;
    private T made;

    /**
     * Time, size and identity of a file, to notice changes by. A renewed file may have the old one's size, and a copied
     * one the old one's time.
     */
    private record Stamp(Path file, String state) {
        static Stamp of(Path file) {
            try {
                BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
                return new Stamp(file, now.lastModifiedTime() + " " + now.size() + " " + now.fileKey());
            } catch (IOException gone) {
                return new Stamp(file, "gone");
            }
        }
    }

    /**
     * @param files the first one holds the own certificates, if there are any
     * @param ownCertificates what is warned about when it expires
     * @throws WireException if the files are not usable; the message says why in one sentence
     */
    RenewedFiles(List<Path> files, Supplier<T> maker, Function<T, X509Certificate[]> ownCertificates) {
        this(files, maker, ownCertificates, LoggerFactory.getLogger(RenewedFiles.class));
    }

    /** Creates one that logs nothing, for files about which the port that uses them logs already. */
    static <T> RenewedFiles<T> quiet(List<Path> files, Supplier<T> maker) {
        return new RenewedFiles<>(files, maker, made -> new X509Certificate[0], NOPLogger.NOP_LOGGER);
    }

    private RenewedFiles(
            List<Path> files, Supplier<T> maker, Function<T, X509Certificate[]> ownCertificates, Logger log) {
        this.log = log;
        this.files = files;
        this.maker = maker;
        this.ownCertificates = ownCertificates;
        this.seen = stamps();
        this.made = maker.get();
        validity.check(files.get(0), ownCertificates.apply(made));
    }

    private List<Stamp> stamps() {
        return files.stream()
                .flatMap(file -> Stream.of(file, Passwords.fileOf(file)))
                .map(Stamp::of)
                .toList();
    }

    /** Returns what the files say by now. */
    synchronized T current() {
        List<Stamp> now = stamps(); // before reading: what changes meanwhile is read again
        if (!now.equals(seen)) {
            seen = now;
            try {
                made = maker.get();
                log.info("reloaded {}; new connections use the new content", files);
                validity.renewed();
            } catch (WireException unusable) {
                log.warn(
                        "{} changed but can't be used, so the certificates read before stay in use: {}",
                        files,
                        unusable.getMessage());
            }
        }
        validity.check(files.get(0), ownCertificates.apply(made));
        return made;
    }

    /** Returns what was made last, without a look at the files. */
    synchronized T latest() {
        return made;
    }
}
