package io.nemcon.cli.setup;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Generates keys and certificates with {@code keytool}, because the JDK has no API that signs a certificate. The
 * program belongs to the module {@code java.base}, so a runtime has it unless its commands were stripped, whereas a
 * library would make the archive half as large again.
 *
 * <p>Keys pass through a temporary key store. Its password is random, and is given to the program in its environment,
 * which other users cannot read. Immutable.
 */
record Keytool(Path program) {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String PASSWORD_VARIABLE = "KEY_STORE_PASSWORD";
    private static final String SIGNER = "signer";
    private static final String GENERATED = "generated";

    /** The validity begins an hour ago, for machines whose clocks are behind. */
    private static final List<String> OPTIONS = List.of(("-J-XX:TieredStopAtLevel=1 -genkeypair -keyalg EC -groupname"
                    + " secp256r1 -sigalg SHA256withECDSA -startdate -1H -storetype PKCS12 -storepass:env "
                    + PASSWORD_VARIABLE + " -alias " + GENERATED)
            .split(" "));

    static Keytool ofThisRuntime() {
        String name = File.separatorChar == '\\' ? "keytool.exe" : "keytool";
        return new Keytool(Path.of(System.getProperty("java.home"), "bin", name));
    }

    /**
     * @param extensions values of keytool's option {@code -ext}
     * @param signer null for a self-signed certificate
     */
    KeyAndCertificate generate(String subject, int days, List<String> extensions, @Nullable KeyAndCertificate signer)
            throws IOException {
        if (!Files.isExecutable(program)) {
            throw new IOException("certificates are made with " + program + ", which this Java runtime lacks; set"
                    + " JAVA_HOME to a complete JRE or JDK, or run this command on another machine");
        }
        Path folder = Files.createTempDirectory("nemcon-keytool-");
        Path store = folder.resolve("keys.p12");
        Path output = folder.resolve("output");
        String password = Secrets.next();
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(OPTIONS);
        command.addAll(List.of("-keystore", store.toString(), "-dname", subject, "-validity", String.valueOf(days)));
        extensions.forEach(extension -> command.addAll(List.of("-ext", extension)));
        try {
            if (signer != null) {
                write(signer, store, password.toCharArray());
                command.addAll(List.of("-signer", SIGNER));
            }
            run(command, password, output);
            return read(store, password.toCharArray());
        } catch (GeneralSecurityException failed) {
            throw new IOException("the certificate for " + subject + " can't be made: " + failed.getMessage(), failed);
        } finally {
            Files.deleteIfExists(store);
            Files.deleteIfExists(output);
            Files.deleteIfExists(folder);
        }
    }

    private void run(List<String> command, String password, Path output) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().put(PASSWORD_VARIABLE, password);
        Process process = builder.start();
        try {
            process.getOutputStream().close();
            if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                throw new IOException(program + " has not ended after " + TIMEOUT.toSeconds() + " s; try again");
            }
            if (process.exitValue() != 0) {
                throw new IOException(program + " failed with exit code " + process.exitValue() + ": "
                        + new String(Files.readAllBytes(output), Charset.defaultCharset()).strip());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for " + program, interrupted);
        } finally {
            process.destroyForcibly();
        }
    }

    private static void write(KeyAndCertificate signer, Path file, char[] password)
            throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, password);
        store.setKeyEntry(SIGNER, signer.key(), password, new Certificate[] {signer.certificate()});
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, password);
        }
    }

    private static KeyAndCertificate read(Path file, char[] password) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(file)) {
            store.load(in, password);
        }
        return new KeyAndCertificate(
                (PrivateKey) store.getKey(GENERATED, password), (X509Certificate) store.getCertificate(GENERATED));
    }
}
