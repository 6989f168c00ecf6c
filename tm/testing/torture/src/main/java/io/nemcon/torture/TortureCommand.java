package io.nemcon.torture;

import io.nemcon.client.DecidedBy;
import io.nemcon.core.text.Plurals;
import io.nemcon.fixtures.database.PgBouncer;
import io.nemcon.harness.FolderRun;
import io.nemcon.harness.ModeFlags;
import io.nemcon.harness.QuietLogs;
import io.nemcon.harness.Screen;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.torture.beside.ParticipantCell;
import io.nemcon.torture.beside.ParticipantKind;
import io.nemcon.torture.matrix.CellSelection;
import io.nemcon.torture.plan.FaultPlan;
import io.nemcon.torture.plan.Round;
import io.nemcon.torture.plan.Setup;
import io.nemcon.torture.world.RunSetting;
import io.nemcon.xa.spi.Mode;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code nemcon torture}: checks that Nemcon is correct under faults of every kind. */
@Command(
        name = "nemcon torture",
        mixinStandardHelpOptions = true,
        description = {
            "Tests Nemcon with killed processes, crashing databases and a faulty network.",
            "",
            "Runs transactions over several databases under these faults, then repairs everything and checks that each"
                    + " transaction ended as its application was told. The same seed gives the same plan of faults,"
                    + " but not the same timing: a failure may need several runs to appear again. Needs Linux or"
                    + " macOS (MariaDB: Linux).",
            "",
            "A run consists of rounds of at most two minutes, and ends with the first one that fails. Each has new"
                    + " processes and databases in one set-up, and takes about 30 seconds to start and to check."
                    + " Twenty minutes cover all set-ups, and twice as long each with both ways of deciding. With"
                    + " --stay or --http-port there is only one round."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:every check passed",
            "1:a check failed, too little was tested, or a process did not start or ended by itself",
            "2:wrong usage"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  nemcon torture --matrix --cells CLIENT_PREPARED/crash",
            "  nemcon torture --matrix --mode undo --sample 10",
            "  nemcon torture --matrix --setup embedded",
            "  nemcon torture",
            "  nemcon torture --seconds 600 --seed 17",
            "  nemcon torture --setup sync-standby",
            "  nemcon torture --setup embedded",
            "  nemcon torture --db mixed",
            "  nemcon torture --db mysql --setup switchover,async-standby,restore --seconds 360",
            "  nemcon torture --mode undo",
            "  nemcon torture --decided-by auto",
            "  nemcon torture --seconds 20 --json"
        })
public final class TortureCommand implements Callable<Integer> {

    static final int SECONDS_MIN = 5;
    static final int SECONDS_MAX = 86_400;

    /** Message about a run that says nothing about Nemcon. */
    static final String NOTHING_CHECKED =
            "Nothing was committed in this run, so nothing was checked: the machine is too busy, or the run too short.";

    private static final int FAILED = 1;
    /** Room for the ports of three nodes. */
    private static final int PORT_MAX = 65_533;

    private static final int SEEDS = 1_000_000;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "60",
            description = "How long faults are injected (default ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(
            names = "--seed",
            paramLabel = "S",
            description = "Seed of the plan of faults (default: random, and printed).")
    private @Nullable Long seed;

    @Option(
            names = "--db",
            defaultValue = "postgres",
            description = "Databases: ${COMPLETION-CANDIDATES} (default ${DEFAULT-VALUE}). With mixed the second one is"
                    + " MariaDB. MySQL has to be installed: set NEMCON_MYSQL to its folder, and NEMCON_CLASSPATH to the"
                    + " jar of Connector/J.")
    private Db db = Db.postgres;

    @Option(
            names = "--setup",
            paramLabel = "NAME",
            split = ",",
            description = "Set-ups that take turns, in an order that the seed determines: ${COMPLETION-CANDIDATES}"
                    + " (default: all that the databases allow). Switchovers need MySQL or MariaDB; sync-standby and"
                    + " PgBouncer need PostgreSQL. With embedded, a single application keeps the ledger in a folder and"
                    + " restarts on it; this set-up also works with --matrix.")
    private List<Setup> chosenSetups = new ArrayList<>();

    @Option(
            names = "--fault-percent",
            paramLabel = "N",
            defaultValue = "100",
            description = "Inject only about N percent of the faults, so that a slow machine has time for commits."
                    + " The faults that a set-up is about are all kept (default ${DEFAULT-VALUE}).")
    private int faultPercent;

    @Mixin
    private ModeFlags modes = new ModeFlags();

    @Option(
            names = "--matrix",
            description =
                    "Instead of a plan of faults, stop or pause each process at each step of the protocol, or let the"
                            + " step fail (docs/internals/correctness.md). --mode undo adds the steps of undo logs. Runs transactions that"
                            + " the group decides and those that a database decides, unless --decided-by is given.")
    private boolean matrix;

    @Option(
            names = "--beside",
            paramLabel = "WHAT",
            description = "With --matrix: the cells of transactions with something beside the databases, one of"
                    + " ${COMPLETION-CANDIDATES}.")
    private @Nullable ParticipantKind beside;

    @Option(
            names = "--cells",
            paramLabel = "REGEX",
            defaultValue = "",
            description = "With --matrix: only cells whose name POINT/ACTION/ROLE matches.")
    private Pattern cells = Pattern.compile("");

    @Option(
            names = "--sample",
            paramLabel = "N",
            defaultValue = "1",
            description = "With --matrix: one cell in N, chosen by --seed.")
    private int sample;

    @Option(names = "--list", description = "With --matrix: print the cells and do nothing.")
    private boolean list;

    @Option(
            names = "--http-port",
            paramLabel = "PORT",
            defaultValue = "0",
            description = "Console and metrics of the three nodes listen on this port of 127.0.0.1 and the next two.")
    private int httpPort;

    @Option(names = "--stay", description = "After the checks keep everything running until standard input ends.")
    private boolean stay;

    @Option(names = "--plan", description = "Print the plan and do nothing.")
    private boolean planOnly;

    @Option(names = "--keep", description = "Keep the folder with logs and histories even if every check passed.")
    private boolean keep;

    @Option(names = "--json", description = "Write the result to standard output as one JSON object on the last line.")
    private boolean json;

    @Spec
    private @Nullable CommandSpec spec;

    private final List<String> jvmOptions;

    public TortureCommand() {
        this(List.of());
    }

    /** Creates the command with additional options for the JVMs of all nodes and apps. */
    TortureCommand(List<String> jvmOptions) {
        this.jvmOptions = List.copyOf(jvmOptions);
    }

    /** Exits with 0 if every check holds. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new TortureCommand()).execute(arguments));
    }

    @Override
    public Integer call() throws InterruptedException {
        CommandLine command = Objects.requireNonNull(spec).commandLine();
        requireMode(command);
        if (matrix && !chosenSetups.isEmpty() && (!isEmbeddedOnly() || beside != null)) {
            throw new ParameterException(command, "--matrix takes no --setup but embedded, and none with --beside");
        }
        if (matrix) {
            return runMatrix(command);
        }
        if (beside != null) {
            throw new ParameterException(command, "--beside takes --matrix, too");
        }
        if (seconds < SECONDS_MIN || seconds > SECONDS_MAX) {
            throw new ParameterException(
                    command, "--seconds takes " + SECONDS_MIN + " to " + SECONDS_MAX + ", not " + seconds);
        }
        if (faultPercent < 0 || faultPercent > FaultPlan.ALL_PERCENT) {
            throw new ParameterException(command, "--fault-percent takes 0 to 100, not " + faultPercent);
        }
        if (httpPort < 0 || httpPort > PORT_MAX) {
            throw new ParameterException(command, "--http-port takes 1 to " + PORT_MAX + ", not " + httpPort);
        }
        long drawn = seed == null ? ThreadLocalRandom.current().nextInt(SEEDS) : seed;
        Screen progress = new Screen(command.getErr());
        int roundSecondsMax = stay || httpPort != 0 ? seconds : Round.SECONDS_MAX; // who watches needs one group
        List<RunSetting> rounds = Round.draw(drawn, seconds, roundSecondsMax, setups(command, progress)).stream()
                .map(this::setting)
                .toList();
        if (rounds.size() < chosenSetups.size()) {
            throw new ParameterException(
                    command,
                    "--setup names " + chosenSetups.size() + " set-ups, but --seconds " + seconds + " gives only "
                            + rounds.size() + " of the rounds that they need");
        }
        if (planOnly) {
            print(command.getOut(), rounds);
            return 0;
        }
        QuietLogs.ofLostConnections("com.zaxxer.hikari");
        List<TortureResult> results = new Rounds(progress, keep, stay, this::commandOf).run(rounds);
        if (results.isEmpty()) {
            return FAILED;
        }
        TortureResult total = results.stream().reduce(TortureResult::plus).orElseThrow();
        List<Setup> setups = rounds.stream()
                .limit(results.size())
                .map(one -> one.round().setup())
                .toList();
        report(total, setups, command.getOut());
        return total.ok() ? 0 : FAILED;
    }

    private boolean isEmbeddedOnly() {
        return chosenSetups.equals(List.of(Setup.EMBEDDED));
    }

    private void requireMode(CommandLine command) {
        try {
            modes.typed();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command, String.valueOf(e.getMessage()), e);
        }
    }

    private int runMatrix(CommandLine command) throws InterruptedException {
        Set<DecidedBy> deciders = command.getParseResult().hasMatchedOption("--decided-by")
                ? EnumSet.of(modes.decidedBy())
                : EnumSet.allOf(DecidedBy.class);
        if (beside != null) {
            return runBeside(command, new ParticipantMatrixRun(beside, deciders));
        }
        if (db != Db.postgres && (db.second() != DatabaseKind.MYSQL || modes.mode() == Mode.UNDO)) {
            throw new ParameterException(command, "--matrix runs on PostgreSQL, and in two-phase mode on MySQL too");
        }
        if (db.first() != DatabaseKind.POSTGRESQL) {
            deciders.remove(DecidedBy.AUTO); // no other database is the last resource
        }
        long drawn = seed == null ? ThreadLocalRandom.current().nextInt(SEEDS) : seed;
        CellSelection choice = new CellSelection(cells, sample, drawn, Integer.MAX_VALUE);
        MatrixRun run =
                new MatrixRun(choice, new Screen(command.getErr()), modes.mode(), deciders, db, isEmbeddedOnly());
        if (list) {
            run.printCells(command.getOut());
            return 0;
        }
        if (sample < 1 || run.isSelectionEmpty()) {
            throw new ParameterException(command, "no cell name matches " + cells + ", or --sample is below 1");
        }
        QuietLogs.ofLostConnections("com.zaxxer.hikari");
        return run.run(jvmOptions, json, keep, command.getOut()) ? 0 : FAILED;
    }

    private int runBeside(CommandLine command, ParticipantMatrixRun run) throws InterruptedException {
        if (db != Db.postgres) {
            throw new ParameterException(command, "--beside runs on PostgreSQL only");
        }
        if (list) {
            run.printCells(command.getOut());
            return 0;
        }
        List<ParticipantCell> chosen = sample < 1 ? List.of() : run.selectCells(cells, sample, seed == null ? 0 : seed);
        if (chosen.isEmpty() || modes.mode() != Mode.TWO_PHASE) {
            throw new ParameterException(
                    command,
                    chosen.isEmpty()
                            ? "no cell name matches " + cells + ", or --sample is below 1"
                            : "--beside takes no --mode: its databases prepare by themselves");
        }
        QuietLogs.ofLostConnections("com.zaxxer.hikari");
        FolderRun folders = new FolderRun("nemcon torture", new Screen(command.getErr()), keep);
        return run.run(chosen, json, folders, command.getOut()) ? 0 : FAILED;
    }

    /** Returns the set-ups that can be run here with these options, and says which are left out. */
    private List<Setup> setups(CommandLine command, Screen progress) {
        List<Setup> possible = new ArrayList<>();
        for (Setup one : chosenSetups.isEmpty() ? List.of(Setup.values()) : chosenSetups) {
            String whyNot = whyNot(one);
            if (whyNot.isEmpty()) {
                possible.add(one);
            } else if (chosenSetups.isEmpty()) {
                progress.say("The set-up " + one + " is left out: " + whyNot + ".");
            } else {
                throw new ParameterException(command, "--setup " + one + " cannot be run: " + whyNot);
            }
        }
        return possible;
    }

    private String whyNot(Setup one) {
        if (one == Setup.EMBEDDED && httpPort != 0) {
            return "an embedded ledger has no HTTP port";
        }
        if (one.needsPostgres() && db.first() != DatabaseKind.POSTGRESQL) {
            return "it needs PostgreSQL";
        }
        if (one == Setup.SWITCHOVER && db.first() == DatabaseKind.POSTGRESQL) {
            return "it needs MySQL or MariaDB for both databases";
        }
        if (one == Setup.OWN_DATA_SOURCE && modes.mode() == Mode.UNDO) {
            return "an application's own DataSource has no undo mode";
        }
        if (one == Setup.OWN_DATA_SOURCE && modes.decidedBy(DecidedBy.AUTO) == DecidedBy.GROUP) {
            return "an application's own DataSource cannot prepare, so the group cannot decide";
        }
        return one.hasPooler() && !PgBouncer.isInstalled() ? PgBouncer.NOT_INSTALLED : "";
    }

    private RunSetting setting(Round round) {
        DecidedBy decidedBy = modes.decidedBy(round.groupDecides() ? DecidedBy.GROUP : DecidedBy.AUTO);
        return new RunSetting(
                round, db.first(), db.second(), modes.mode(), decidedBy, faultPercent, httpPort, jvmOptions);
    }

    /** Returns the command that runs this round alone. */
    private String commandOf(RunSetting setting) {
        Round round = setting.round();
        return "./nemcon torture --seconds " + round.seconds() + " --seed " + round.seed() + " --setup " + round.setup()
                + " --decided-by " + setting.decidedBy().name().toLowerCase(Locale.ROOT)
                + (db == Db.postgres ? "" : " --db " + db)
                + (setting.mode() == Mode.TWO_PHASE
                        ? ""
                        : " --mode " + setting.mode().name().toLowerCase(Locale.ROOT))
                + (faultPercent == FaultPlan.ALL_PERCENT ? "" : " --fault-percent " + faultPercent)
                + (round.seconds() > Round.SECONDS_MAX ? " --stay" : "");
    }

    private void print(PrintWriter out, List<RunSetting> rounds) {
        for (RunSetting round : rounds) {
            if (rounds.size() > 1) {
                out.println(commandOf(round));
            }
            round.plan().faults().forEach(out::println);
        }
        out.flush();
    }

    private void report(TortureResult result, List<Setup> setups, PrintWriter out) {
        if (json) {
            out.println(TortureJson.of(result, setups));
        } else {
            out.printf(
                    Locale.ROOT,
                    "%s: %,d committed, %,d rolled back, %,d unknown; %s, of which %s, %s and %s%n"
                            + "Lost disks: %d. Partial partitions: %d. Full memory budgets: %d.%n"
                            + "Balance errors: %d. Wrongly reported outcomes: %d. No order of all transactions: %d. "
                            + "Locks wrong: %d, of %s. Left prepared: %d. "
                            + "Left unfinished: %d. Incidents: %d. Idle apps: %d. Locks left: %d. "
                            + "Prepared and hidden until a restart: %d.%n"
                            + "Longest from a leader's end to the next commit: %s; from an app's end to nothing left"
                            + " of it: %s; the same from the end of the last fault that may have hindered it: %s.%n",
                    result.ok() ? "OK" : "NOT OK",
                    result.committed(),
                    result.rolledBack(),
                    result.unknown(),
                    Plurals.count(
                            result.faults().values().stream()
                                    .mapToInt(count -> count)
                                    .sum(),
                            "fault"),
                    Plurals.count(result.switchovers(), "switchover"),
                    Plurals.count(result.failovers(), "failover"),
                    Plurals.count(result.restores(), "restore"),
                    result.lostDisks(),
                    result.partialPartitions(),
                    result.fullBudgets(),
                    result.bankSum(),
                    result.toldVersusThere(),
                    result.cycles(),
                    result.locks(),
                    Plurals.count(result.grants(), "grant"),
                    result.aftermath().preparedLeft(),
                    result.aftermath().unfinished(),
                    result.aftermath().incidents(),
                    result.aftermath().idle().size(),
                    result.aftermath().locks().size(),
                    result.aftermath().hidden(),
                    ms(result.failoverMaxMs()),
                    ms(result.resolveMaxMs()),
                    ms(result.unhinderedResolveMaxMs()));
        }
        out.flush();
    }

    private static String ms(OptionalLong value) {
        return value.isPresent() ? String.format(Locale.ROOT, "%,d ms", value.getAsLong()) : "not seen";
    }
}
