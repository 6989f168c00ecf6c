package io.nemcon.benchmarks.spring;

import io.nemcon.benchmarks.result.Json;
import io.nemcon.benchmarks.result.Row;
import io.nemcon.benchmarks.result.SpringSetup;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.fixtures.process.ParentPipe;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A process of {@link SpringMain}, which rests until it is asked to measure. Used by one thread. */
public final class SpringProcess implements AutoCloseable {

    /** Each thread needs items of its own, enough for a batch. */
    public static final int THREADS_MAX = 32;

    private static final int DEFAULT_POOL_SIZE = 10;
    private static final Duration END_TIMEOUT = Duration.ofSeconds(30);

    /** The jars of other benchmarks. Spring Boot and Nemcon would react to some of them. */
    private static final Pattern OTHER_PRODUCTS = Pattern.compile(
            "(narayana|agroal|artemis|atomikos|transactions|curator|zookeeper|jetcd|grpc|vertx|h2)-.*\\.jar");

    private final ChildProcess process;

    private SpringProcess(ChildProcess process) {
        this.process = process;
    }

    /**
     * Starts it, without waiting for Spring Boot.
     *
     * @param unused the second database, if the set-up has one
     * @param folder for its own files, which must be there
     */
    public static SpringProcess start(
            SpringSetup setup, BankLogin used, BankLogin unused, int threads, Path folder, JvmLaunch jvm)
            throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "--spring.application.name=" + setup,
                "--spring.main.banner-mode=off",
                "--spring.datasource.hikari.maximum-pool-size=" + Math.max(DEFAULT_POOL_SIZE, threads),
                "--nemcon.folder=" + folder.resolve("ledger-" + setup)));
        arguments.addAll(login("--spring.datasource.", used));
        if (setup == SpringSetup.TWO_DATABASES) {
            arguments.addAll(login("--nemcon.datasource.unused.", unused));
        }
        // Spring Boot's own logging would write to standard output, which carries the answers.
        JvmLaunch launch = jvm.with("-Dorg.springframework.boot.logging.LoggingSystem=none")
                .withClassPath(classPath(setup));
        return new SpringProcess(ChildProcess.start(
                setup.toString(), folder, launch, SpringMain.class, new SpringMain.Config(setup, threads, arguments)));
    }

    private static List<String> login(String prefix, BankLogin login) {
        return List.of(
                prefix + "url=" + login.url(),
                prefix + "username=" + login.user(),
                prefix + "password=" + login.password());
    }

    private static List<Path> classPath(SpringSetup setup) throws IOException {
        Path starter = locationOfStarter();
        List<Path> entries = new ArrayList<>();
        for (String name : System.getProperty("java.class.path").split(File.pathSeparator)) {
            Path entry = new File(name).getCanonicalFile().toPath();
            boolean isOtherProduct =
                    OTHER_PRODUCTS.matcher(String.valueOf(entry.getFileName())).matches();
            if (!isOtherProduct && !(setup == SpringSetup.PLAIN && entry.equals(starter))) {
                entries.add(entry);
            }
        }
        return entries;
    }

    private static Path locationOfStarter() throws IOException {
        String url = NemconAutoConfiguration.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString();
        return Path.of(URI.create(url)).toRealPath();
    }

    /** Waits for Spring Boot, and describes the process for people. */
    public String awaitStart() throws IOException {
        return process.name() + " is process " + process.pid() + ", with "
                + process.awaitRestOfLine(SpringMain.STARTED);
    }

    /** @throws IOException if the process ends instead; the message has the end of its log */
    public Row measure(SpringTurn turn) throws IOException {
        process.tell(Json.of(turn));
        return Json.read(process.awaitRestOfLine(SpringMain.MEASURED), Row.class);
    }

    /** Lets it end by itself, so that a profiler can write its file. */
    public void finish() throws IOException, InterruptedException {
        process.tell(ParentPipe.STOP);
        if (!process.awaitEnd(END_TIMEOUT)) {
            throw new IOException(process.obituary());
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
