package io.nemcon.spring.boot.ledger;

import io.nemcon.agent.ParticipantAgent;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.agent.VitalSigns;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.core.id.ResourceName;
import io.nemcon.node.host.Host;
import io.nemcon.spring.boot.ledger.LedgerFolders.Held;
import io.nemcon.spring.boot.resource.Recoverables;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Finishes what killed instances of the application left prepared, by the ledgers in their folders. Otherwise rows
 * would stay locked until as many instances run on this machine again. Each instance looks for such ledgers every few
 * seconds. An application that has moved to a group does the same for the ledgers that it had before.
 */
public final class AbandonedLedgers implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(AbandonedLedgers.class);
    private static final long LOOK_EVERY_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(2);

    /** A branch may depend on a resource that is opened later, so the start does not wait for long. */
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(5);

    /** Longest wait for a call of a driver, which is never interrupted. */
    private static final long STOP_WAIT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final LedgerFolders folders;
    private final Recoverables recoverables;
    private final Nemcon nemcon;
    private final boolean hasGroup;
    private final Host host = Host.real();

    /** The folders that the log has named. A ledger is opened several times: for each resource, and after the start. */
    private final Set<Path> announced = ConcurrentHashMap.newKeySet();

    /** The folder in {@code nemcon.folder} of an application with a group, until its ledger is recovered. */
    private volatile @Nullable Path namedFolder;

    /** The last failure, so that a repeated one is logged once. */
    private volatile String lastFailure = "";

    private volatile Host.@Nullable Worker worker;

    /** Each start has a flag of its own, because the previous thread may still be running. */
    private volatile AtomicBoolean stopping = new AtomicBoolean();

    /** @param folder the value of {@code nemcon.folder}, if it is set */
    public AbandonedLedgers(
            LedgerFolders folders, Recoverables recoverables, Nemcon nemcon, boolean hasGroup, @Nullable Path folder) {
        this.nemcon = nemcon;
        this.hasGroup = hasGroup;
        this.namedFolder = hasGroup ? folder : null;
        this.folders = folders;
        this.recoverables = recoverables;
    }

    /**
     * Recovers the resources that are open so far, while the application starts. Otherwise a script or a migration
     * would wait for the locks of a prepared branch, and the start would fail before the branch is looked at.
     */
    public void recoverAtStartup() {
        if (isRunning() || !looksForLedgers()) {
            return;
        }
        try {
            Set<Path> seen = new HashSet<>();
            for (Held next = folders.abandonedExcept(seen); next != null; next = folders.abandonedExcept(seen)) {
                try (Held left = next) {
                    seen.add(left.folder());
                    recoverBriefly(left.folder());
                }
            }
            Path named = namedFolder;
            if (named != null && LedgerFolders.holdsLedger(named)) {
                recoverBriefly(named);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (IOException | ResourceUnreachableException | RuntimeException failed) {
            LOG.debug("a ledger could not be recovered at startup, and is tried again after it", failed);
        }
    }

    private void recoverBriefly(Path folder) throws ResourceUnreachableException, InterruptedException {
        try (Nemcon other = open(folder)) {
            ParticipantAgent agent = ParticipantAgent.of(other);
            if (!Collections.disjoint(agent.awaitRecovery(Duration.ZERO), ownResources())) {
                registerAll(agent);
                agent.awaitRecovery(STARTUP_TIMEOUT);
            }
        }
    }

    /** Returns false if the ledger is elsewhere, and so are those of other instances. */
    private boolean looksForLedgers() {
        return folders.isTaken() || hasGroup;
    }

    private Nemcon open(Path folder) {
        if (announced.add(folder)) {
            LOG.info(
                    "looking for unfinished transactions in the embedded ledger that an earlier run left in {}; new"
                            + " transactions use {}",
                    folder,
                    nemcon.describe());
        }
        return Nemcon.open(NemconConfig.embedded(folder).name("recovery").standingAgent());
    }

    private void registerAll(ParticipantAgent agent) throws ResourceUnreachableException {
        for (Recoverables.Opening one : recoverables.all()) {
            agent.register(one.open());
        }
    }

    @Override
    public void start() {
        if (!looksForLedgers()) {
            return;
        }
        AtomicBoolean stopped = new AtomicBoolean();
        stopping = stopped;
        worker = host.start("nemcon-abandoned", () -> look(stopped));
    }

    @Override
    public void stop() {
        Host.Worker stopped = worker;
        worker = null;
        stopping.set(true);
        if (stopped != null) {
            stopped.interrupt();
            try {
                stopped.awaitEnd(STOP_WAIT_NANOS);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public boolean isRunning() {
        return worker != null;
    }

    private void look(AtomicBoolean stop) {
        try {
            while (!stop.get()) {
                tryToFinishOne();
                host.sleep(LOOK_EVERY_NANOS);
            }
        } catch (InterruptedException stopped) {
            LOG.debug("the search for abandoned ledgers stops, because the application is shutting down", stopped);
        }
    }

    private void tryToFinishOne() throws InterruptedException {
        try {
            finishOne();
            lastFailure = "";
        } catch (InterruptedException stopped) {
            throw stopped;
        } catch (Exception failed) { // a bad folder must not end the search
            if (!failed.toString().equals(lastFailure)) {
                lastFailure = failed.toString();
                LOG.warn(
                        "transactions that a stopped instance of this application left behind could not be recovered;"
                                + " trying again",
                        failed);
            }
        }
    }

    private void finishOne() throws IOException, ResourceUnreachableException, InterruptedException {
        try (Held left = folders.abandoned()) {
            if (left != null && finish(left.folder())) {
                folders.settled(left);
            }
        }
        Path named = namedFolder;
        if (named != null && LedgerFolders.holdsLedger(named) && finish(named)) {
            namedFolder = null;
        }
    }

    /** Opens the ledger and has an agent finish its branches. Returns false if that has to be tried again. */
    private boolean finish(Path folder) throws ResourceUnreachableException, InterruptedException {
        try (Nemcon other = open(folder)) {
            ParticipantAgent agent = ParticipantAgent.of(other);
            Set<ResourceName> used = agent.awaitRecovery(Duration.ZERO);
            if (!used.isEmpty() && Collections.disjoint(used, ownResources())) {
                LOG.warn(
                        "the ledger in {} is not recovered, because this application has none of its resources {}",
                        folder,
                        used);
                return true;
            }
            registerAll(agent);
            Set<ResourceName> left = agent.awaitRecovery(RECOVERY_TIMEOUT);
            if (!left.isEmpty()) {
                LOG.warn(
                        "a stopped instance of this application may have left unfinished transactions in {}: keep its"
                                + " ledger in {}",
                        left,
                        folder);
            } else if (hasGroup) {
                LOG.info("the embedded ledger in {} has no unfinished transactions, and can be deleted", folder);
            }
            return agent.vitals().stream().map(VitalSigns::resource).noneMatch(left::contains);
        }
    }

    private List<ResourceName> ownResources() {
        return ParticipantAgent.of(nemcon).vitals().stream()
                .map(VitalSigns::resource)
                .toList();
    }
}
