package io.nemcon.simulation.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.nemcon.simulation.planted.MutationTester;
import io.nemcon.simulation.planted.PlantedBug;
import io.nemcon.simulation.run.Campaign;
import io.nemcon.simulation.run.SeedRun;
import io.nemcon.simulation.run.Shrinker;
import io.nemcon.simulation.world.Scenario;
import java.io.PrintWriter;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code nemcon simulate}: runs one world for each seed, for a number of seeds, for some time, or without end. */
@Command(
        name = "nemcon simulate",
        description = {
            "Runs Nemcon in simulated worlds with random faults, and checks what docs/internals/correctness.md promises.",
            "",
            "A world has nodes, applications, databases, a network and clocks of its own, and runs the product's"
                    + " code. The same seed always gives the same world."
        },
        mixinStandardHelpOptions = true,
        footer = {"", "Exit codes: 0 every promise was kept, 1 one was broken, 2 wrong usage."})
public final class SimulateCommand implements Callable<Integer> {

    private static final long DEFAULT_SEEDS = 2_000;

    /** Number of failing seeds after which it stops. */
    private static final int FAILURES_MAX = 20;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            description = "Number of seeds (default: 2000, or as many as --minutes allows).")
    private @Nullable Long seeds;

    @Option(names = "--first-seed", paramLabel = "S", description = "First seed (default ${DEFAULT-VALUE}).")
    private long firstSeed = 1;

    @Option(names = "--minutes", paramLabel = "M", description = "Stop after this many minutes of real time.")
    private @Nullable Double minutes;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Run only this seed. If it fails, reduce its faults to those needed.")
    private @Nullable Long seed;

    @Option(names = "--trace", description = "With --seed: print one line per event.")
    private boolean trace;

    @Option(
            names = "--tree",
            description = "Run worlds in which applications also use the tree of ZooKeeper's clients.")
    private boolean tree;

    @Option(names = "--contended", description = "Run worlds whose transactions deadlock across databases.")
    private boolean contended;

    @Option(
            names = "--planted",
            description = "Test the simulation: run a directed scenario for each known bug, with and without the bug."
                    + " Fails unless every bug is found, by default within " + MutationTester.SEEDS_MAX + " seeds.")
    private boolean planted;

    @Option(names = "--only", paramLabel = "NAME", description = "With --planted: only the bug with this name.")
    private @Nullable String only;

    @Option(
            names = "--exhaustive",
            description = "Instead of random seeds, visit every state that small models of the core can reach.")
    private boolean exhaustive;

    @Option(names = "--long", description = "With --exhaustive: larger models too, which takes minutes.")
    private boolean longOnes;

    @Option(names = "--scope", paramLabel = "NAME", description = "With --exhaustive: only the model with this name.")
    private @Nullable String scope;

    @Option(names = "--json", description = "Print the result as one JSON object on the last line.")
    private boolean json;

    @Spec
    private @Nullable CommandSpec spec;

    /** Exits with the command's code. */
    public static void main(String[] arguments) {
        System.exit(commandLine().execute(arguments));
    }

    static CommandLine commandLine() {
        if (LoggerFactory.getLogger("io.nemcon") instanceof Logger logger) {
            logger.setLevel(
                    Level.toLevel(System.getProperty("nemcon.log.level"), Level.OFF)); // faults are expected here
        }
        return new CommandLine(new SimulateCommand());
    }

    @Override
    public Integer call() {
        CommandLine commandLine = Objects.requireNonNull(spec).commandLine();
        PrintWriter out = commandLine.getOut();
        PrintWriter talk = commandLine.getErr();
        if (only != null && !planted) {
            throw new ParameterException(commandLine, "--only requires --planted");
        }
        if (seeds != null && seeds < 1) {
            throw new ParameterException(commandLine, "--seeds must be at least 1, but is " + seeds);
        }
        if (planted) {
            return plantedBugs(commandLine);
        }
        if (exhaustive) {
            return new ExhaustiveReport(out, talk, json).run(longOnes, scope);
        }
        Long one = seed;
        if (one != null) {
            return oneSeed(one, out);
        }
        return manySeeds(out, talk);
    }

    private int plantedBugs(CommandLine commandLine) {
        List<PlantedBug> plantedBugs =
                only == null ? List.of(PlantedBug.values()) : List.of(plantedBugNamed(only, commandLine));
        PlantedReport report = new PlantedReport(commandLine.getOut(), json, trace);
        Long one = seed;
        if (one != null) {
            return report.run(plantedBugs, one, 1);
        }
        return report.run(plantedBugs, firstSeed, seeds == null ? MutationTester.SEEDS_MAX : seeds);
    }

    private static PlantedBug plantedBugNamed(String name, CommandLine commandLine) {
        List<String> names =
                Stream.of(PlantedBug.values()).map(PlantedBug::name).sorted().toList();
        if (!names.contains(name)) {
            throw new ParameterException(
                    commandLine,
                    "There is no planted bug named " + name + ". The names are:\n  " + String.join("\n  ", names));
        }
        return PlantedBug.valueOf(name);
    }

    private Scenario scenario() {
        return tree ? Scenario.TREE : contended ? Scenario.CONTENDED : Scenario.TRANSACTIONS;
    }

    private int oneSeed(long number, PrintWriter out) {
        Campaign campaign = new Campaign(scenario());
        SeedRun run = campaign.run(number);
        if (run.violation() != null) {
            run = new Shrinker(campaign.crew()).shrink(run);
        }
        if (trace) {
            SeedRun.of(run.scenario(), number, run.schedule(), campaign.crew(), true)
                    .trace()
                    .forEach(out::println);
        }
        new CampaignReport(campaign).tell(run, out);
        if (json) {
            out.println(new CampaignReport(campaign).json());
        }
        out.flush();
        return run.violation() == null ? 0 : 1;
    }

    private int manySeeds(PrintWriter out, PrintWriter talk) {
        Double forMinutes = minutes;
        long most = seeds != null ? seeds : forMinutes == null ? DEFAULT_SEEDS : Long.MAX_VALUE;
        double untilSeconds = forMinutes == null ? Double.MAX_VALUE : forMinutes * TimeUnit.MINUTES.toSeconds(1);
        Campaign campaign = new Campaign(scenario());
        CampaignReport report = new CampaignReport(campaign);
        Progress progress = new Progress(campaign, talk, most);
        for (long number = firstSeed;
                campaign.seeds() < most
                        && campaign.realSeconds() < untilSeconds
                        && campaign.failing().size() < FAILURES_MAX;
                number++) {
            SeedRun run = campaign.run(number);
            if (run.violation() != null) {
                progress.clear();
                report.tell(new Shrinker(campaign.crew()).shrink(run), out);
                out.flush();
            }
            progress.show();
        }
        progress.clear();
        report.summary(out);
        if (json) {
            out.println(report.json());
        }
        out.flush();
        return campaign.failing().isEmpty() ? 0 : 1;
    }
}
