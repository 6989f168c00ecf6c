package io.nemcon.benchmarks.recovery;

import io.nemcon.benchmarks.bank.LeftBranches;
import io.nemcon.benchmarks.result.RecoveryRow;
import io.nemcon.core.text.Plurals;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.ServerDatabases;
import io.nemcon.harness.group.AgentProcess;
import io.nemcon.torture.indoubt.Balances;
import io.nemcon.torture.indoubt.InDoubtConfig;
import io.nemcon.torture.indoubt.InDoubtProcess;
import io.nemcon.torture.indoubt.Site;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** Kills one application after another, each with so many branches in doubt. Used by one thread. */
public final class RecoveryRun {

    private static final String AGENT = "agent";
    private static final String OTHER = "other";
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(30);
    private static final long NANOS_A_MILLI = 1_000_000;

    private final Duration maxWait;
    private final Path folder;
    private final Consumer<String> talk;
    private final ServerDatabases databases;
    private final Site site;

    /**
     * Starts databases, nodes and agent; they end with the teardown.
     *
     * @param branchesMax what each database must be able to hold
     * @param maxWait after a kill
     */
    public RecoveryRun(
            int branchesMax, int nodes, Duration maxWait, Path folder, Teardown teardown, Consumer<String> talk)
            throws IOException, SQLException, InterruptedException {
        this.maxWait = maxWait;
        this.folder = folder;
        this.talk = talk;
        talk.accept("starting two PostgreSQL servers, " + Plurals.count(nodes, "coordinator node")
                + " and a standalone agent");
        this.site = teardown.add(Site.start(folder, branchesMax, nodes));
        this.databases = site.databases();
        AgentProcess agent =
                teardown.add(AgentProcess.start(AGENT, site.group().endpoints(), site.logins(AGENT), folder));
        agent.awaitActive(site.logins(AGENT));
        databases.create(branchesMax, Balances.EACH);
    }

    /** Kills an application that has so many branches. */
    public RecoveryRow run(int branches, int round) throws IOException, SQLException, InterruptedException {
        Balances.reset(databases);
        String name = "victim-" + branches + "-" + round;
        InDoubtConfig config = new InDoubtConfig(name, site.group().endpoints(), site.logins(name), branches);
        talk.accept(String.format(Locale.ROOT, "%d branches, round %d: being prepared", branches, round));
        try (InDoubtProcess victim = InDoubtProcess.start(config, folder);
                Writers writers = new Writers(site.logins(OTHER).get(0), config.transactions())) {
            writers.start(config.transactions(), LOCK_TIMEOUT);
            victim.decide();
            int inDoubt = databases.prepared();
            long killedNs = System.nanoTime();
            victim.kill();
            Long emptyMs = LeftBranches.awaitNone(databases, killedNs, maxWait, talk);
            if (emptyMs == null) {
                throw new IOException(Plurals.count(databases.prepared(), "branch is", "branches are")
                        + " still prepared " + maxWait.toSeconds() + " s after the kill");
            }
            List<Long> written = writers.awaitWritten(maxWait);
            return new RecoveryRow(
                    branches,
                    1,
                    inDoubt,
                    emptyMs,
                    (written.get(0) - killedNs) / NANOS_A_MILLI,
                    (written.get(written.size() - 1) - killedNs) / NANOS_A_MILLI,
                    Balances.areAsDecided(databases, branches));
        }
    }
}
