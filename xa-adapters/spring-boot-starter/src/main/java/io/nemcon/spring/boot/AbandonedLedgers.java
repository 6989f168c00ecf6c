package io.nemcon.spring.boot;

import io.nemcon.agent.ParticipantAgent;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.agent.VitalSigns;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.node.host.Host;
import io.nemcon.spring.boot.LedgerFolders.Held;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Finishes what killed instances of the application left prepared, by the ledgers in their folders. Otherwise rows
 * would stay locked until as many instances run on this machine again. Each instance looks for such ledgers every few
 * seconds.
 */
final class AbandonedLedgers implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(AbandonedLedgers.class);
    private static final long LOOK_EVERY_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long SETTLED_WITHIN_NANOS = TimeUnit.MINUTES.toNanos(2);
    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** Longest wait for a call of a driver, which is never interrupted. */
    private static final long STOP_WAIT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final LedgerFolders folders;
    private final Recoverables recoverables;
    private final Host host = Host.real();
    private volatile Host.@Nullable Worker worker;

    /** Each start has a flag of its own, because the previous thread may still be running. */
    private volatile AtomicBoolean stopping = new AtomicBoolean();

    AbandonedLedgers(LedgerFolders folders, Recoverables recoverables) {
        this.folders = folders;
        this.recoverables = recoverables;
    }

    @Override
    public void start() {
        if (!folders.isTaken()) {
            return; // the ledger is elsewhere, and so are those of other instances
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
        } catch (InterruptedException stopped) {
            throw stopped;
        } catch (Exception failed) { // a bad folder must not end the search
            LOG.warn(
                    "transactions that a stopped instance of this application left behind could not be recovered;"
                            + " trying again",
                    failed);
        }
    }

    private void finishOne() throws IOException, ResourceUnreachableException, InterruptedException {
        try (Held left = folders.abandoned()) {
            if (left != null) {
                if (finish(left)) {
                    folders.settled(left);
                } else {
                    LOG.warn(
                            "a stopped instance of this application left transactions that are not finished yet: its"
                                    + " ledger is in {}",
                            left.folder());
                }
            }
        }
    }

    /** Opens the ledger and has an agent finish its branches. Returns whether nothing is left. */
    private boolean finish(Held left) throws ResourceUnreachableException, InterruptedException {
        NemconConfig config =
                NemconConfig.embedded(left.folder()).name("recovery").standingAgent();
        try (Nemcon other = Nemcon.open(config)) {
            ParticipantAgent agent = ParticipantAgent.of(other);
            for (Recoverables.Opening one : recoverables.all()) {
                agent.register(one.open());
            }
            long untilNanos = System.nanoTime() + SETTLED_WITHIN_NANOS;
            while (System.nanoTime() - untilNanos < 0) {
                if (agent.vitals().stream().allMatch(AbandonedLedgers::isSettled)) {
                    return true;
                }
                host.sleep(STEP_NANOS);
            }
            return false;
        }
    }

    private static boolean isSettled(VitalSigns resource) {
        return resource.active()
                && resource.resourceAnswers()
                && resource.scannedAgoMs() != VitalSigns.NEVER
                && resource.unfinished() == 0
                && resource.oldestPreparedMs() == VitalSigns.NEVER;
    }
}
