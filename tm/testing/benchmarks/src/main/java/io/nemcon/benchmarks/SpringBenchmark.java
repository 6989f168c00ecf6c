package io.nemcon.benchmarks;

import io.nemcon.benchmarks.load.MeasuringProcess;
import io.nemcon.benchmarks.result.BenchResult;
import io.nemcon.benchmarks.result.Row;
import io.nemcon.benchmarks.result.SpringSetup;
import io.nemcon.benchmarks.result.SpringWork;
import io.nemcon.benchmarks.spring.Item;
import io.nemcon.benchmarks.spring.SpringProcess;
import io.nemcon.benchmarks.spring.SpringTurn;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.DatabaseKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code nemcon bench spring}. */
@Command(
        name = "spring",
        mixinStandardHelpOptions = true,
        description = {
            "Measures what the Spring Boot starter costs ordinary work in one database.",
            "",
            "The same application runs without the starter (plain), with it (nemcon-one), and with it and a second"
                    + " database that the work does not use (nemcon-two). Each has its own JVM, and they take turns on"
                    + " one table. Takes about five minutes for each database with the defaults. Run nothing else"
                    + " meanwhile."
        })
final class SpringBenchmark extends Benchmark {

    /** Spring and Hibernate have so much code that the JVM would compile for minutes at its usual thresholds. */
    private static final JvmLaunch JVM =
            MeasuringProcess.JVM.with("-Xms512m", "-Xmx512m", "-XX:CompileThresholdScaling=0.2");

    /** The compilers see all kinds of work early, and can catch up while the other applications have their turns. */
    private static final int WARM_UP_PASSES = 5;

    /** For the pool of an idle application and for its agent. */
    private static final int SPARE_CONNECTIONS = 12;

    @Option(
            names = "--db",
            split = ",",
            paramLabel = "NAME",
            defaultValue = "postgresql",
            description = "Databases: postgresql, mysql, mariadb (default ${DEFAULT-VALUE}). For MySQL, set"
                    + " NEMCON_MYSQL to an installed server, and NEMCON_CLASSPATH to the jar of Connector/J.")
    private List<DatabaseKind> databases = List.of();

    @Option(
            names = "--work",
            split = ",",
            paramLabel = "NAME",
            description = "Kinds of work: ${COMPLETION-CANDIDATES} (default: all).")
    private EnumSet<SpringWork> works = EnumSet.allOf(SpringWork.class);

    @Option(
            names = "--systems",
            split = ",",
            paramLabel = "NAME",
            description = "Applications: ${COMPLETION-CANDIDATES} (default: all).")
    private EnumSet<SpringSetup> setups = EnumSet.allOf(SpringSetup.class);

    @Option(
            names = "--threads",
            split = ",",
            paramLabel = "N",
            defaultValue = "1,8",
            description = "Numbers of threads (default ${DEFAULT-VALUE}).")
    private List<Integer> threads = List.of();

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "15",
            description = "Turns of each application with each load; results are medians (default ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(
            names = "--millis",
            paramLabel = "N",
            defaultValue = "150",
            description = "Length of a turn in milliseconds (default ${DEFAULT-VALUE}).")
    private int millis;

    @Option(
            names = "--warmup",
            paramLabel = "N",
            defaultValue = "40",
            description = "Seconds of the same work for each application before its first turn (default"
                    + " ${DEFAULT-VALUE}).")
    private int warmup;

    @Option(
            names = "--jvm-option",
            paramLabel = "OPTION",
            description = "A further option for the JVMs of the applications. It can be repeated. Example:"
                    + " --jvm-option=-XX:StartFlightRecording=filename=FOLDER")
    private List<String> jvmOptions = new ArrayList<>();

    @Override
    void check() {
        require(
                threads.stream().allMatch(count -> count >= 1 && count <= SpringProcess.THREADS_MAX),
                "--threads takes 1 to " + SpringProcess.THREADS_MAX + ", not " + threads);
        require(rounds >= 1 && millis >= 1 && warmup >= 0, "--rounds and --millis are at least 1, --warmup at least 0");
    }

    @Override
    BenchResult measure(Path scratch, Teardown teardown) throws Exception {
        if (isShort()) {
            rounds = 1;
            millis = 1;
            warmup = 0;
        }
        List<Row> turns = new ArrayList<>();
        for (DatabaseKind database : databases.stream().distinct().toList()) {
            try (Teardown ofDatabase = new Teardown()) {
                Path folder = Files.createDirectory(scratch.resolve(database.message()));
                List<SpringProcess> applications = start(database, folder, ofDatabase);
                warmUp(database, applications);
                turns.addAll(takeTurns(database, applications));
                for (SpringProcess application : applications) {
                    application.finish();
                }
            }
        }
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("rounds", Integer.toString(rounds));
        settings.put("warmupSeconds", Integer.toString(warmup));
        settings.put("seconds", Double.toString(millis / 1_000.0));
        return BenchResult.ofRounds(turns, null, MachineFacts.of(scratch, MachineFacts.SPRING), settings);
    }

    private List<SpringProcess> start(DatabaseKind database, Path folder, Teardown teardown) throws Exception {
        say("Starting " + DatabaseKind.describe(database, database) + ", and the applications ...");
        int threadsMax = Collections.max(threads);
        int clients = setups.size() * (threadsMax + SPARE_CONNECTIONS);
        BankServer used = teardown.add(database.start("used", folder, clients));
        BankServer unused = teardown.add(database.start("unused", folder, clients));
        Item.createTable(used.bank().plain());
        JvmLaunch jvm = (isShort() ? MeasuringProcess.QUICK_JVM : JVM).with(jvmOptions);
        List<SpringProcess> applications = new ArrayList<>();
        for (SpringSetup setup : setups) {
            String name = setup.toString();
            applications.add(teardown.add(
                    SpringProcess.start(setup, used.login(name), unused.login(name), threadsMax, folder, jvm)));
        }
        for (SpringProcess application : applications) {
            say(application.awaitStart());
        }
        return applications;
    }

    /** All passes but the last have one thread, which leaves a processor to the compilers. */
    private void warmUp(DatabaseKind database, List<SpringProcess> applications) throws IOException {
        int turnMillis = warmup * 1_000 / WARM_UP_PASSES / works.size();
        for (int pass = 1; pass <= WARM_UP_PASSES && turnMillis > 0; pass++) {
            say("Warming up, pass " + pass + " of " + WARM_UP_PASSES + " ...");
            int count = pass < WARM_UP_PASSES ? 1 : Collections.max(threads);
            for (SpringWork work : works) {
                for (SpringProcess application : applications) {
                    application.measure(new SpringTurn(work.workloadOn(database.message()), work, count, turnMillis));
                }
            }
        }
    }

    private List<Row> takeTurns(DatabaseKind database, List<SpringProcess> applications) throws IOException {
        List<Row> turns = new ArrayList<>();
        for (int round = 1; round <= rounds; round++) {
            say(database.message() + ", round " + round + " of " + rounds + " ...");
            for (SpringWork work : works) {
                for (int count : threads) {
                    SpringTurn turn = new SpringTurn(work.workloadOn(database.message()), work, count, millis);
                    for (SpringProcess application : SpeedBenchmark.inOrder(round, applications)) {
                        turns.add(application.measure(turn));
                    }
                }
            }
        }
        return turns;
    }
}
