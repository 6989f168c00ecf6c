package io.nemcon.agent;

import io.nemcon.agent.internal.OtherLedgers;
import io.nemcon.agent.internal.SoleGroupCheck;
import io.nemcon.client.AgentPort;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.node.host.Host;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a resource's {@link Shipping} on its own thread while this agent is the active one, and reports branches
 * finished once they are copied. A lost report costs only time: the agent's next round finds these branches committed.
 */
final class RedoShippingWorker implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RedoShippingWorker.class);

    /**
     * The pause between two batches. It is short because the release of locks waits for the copy, but long enough that
     * several transactions share one forced write.
     */
    private static final long COPY_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final long STANDBY_POLL_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long RETRY_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long CLOSE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Host host;
    private final CoordinatorCalls coordinator;
    private final String threadName;
    private final Shipping shipping;
    private final SoleGroupCheck soleGroup;
    private final BooleanSupplier agentActive;
    private final RepeatedFailureLogger failureLogger;
    private final AgentHealthTracker health;
    private volatile Host.@Nullable Worker worker;
    private volatile boolean closed;

    /** Whether anything was copied since the last {@link Shipping#close}. Worker thread only. */
    private boolean shippingOpen;

    private RedoShippingWorker(
            AgentPort port,
            String resource,
            Shipping shipping,
            SoleGroupCheck soleGroup,
            BooleanSupplier agentActive,
            AgentHealthTracker health) {
        this.host = port.host();
        this.coordinator = new CoordinatorCalls(port);
        this.threadName = "nemcon-redo-" + resource;
        this.shipping = shipping;
        this.soleGroup = soleGroup;
        this.agentActive = agentActive;
        this.health = health;
        this.failureLogger =
                new RepeatedFailureLogger(host, LOG, "copying changes to the redo log of resource " + resource);
    }

    /** Returns null if nothing is to be copied out of this resource. */
    static @Nullable RedoShippingWorker of(
            AgentPort port,
            RecoverableResource resource,
            @Nullable OtherLedgers otherLedgers,
            BooleanSupplier agentActive,
            AgentHealthTracker health) {
        Shipping shipping = resource.shipping();
        if (shipping == null) {
            return null;
        }
        SoleGroupCheck soleGroup = SoleGroupCheck.ofRedoLog(port, resource.name(), otherLedgers);
        return new RedoShippingWorker(port, resource.name().value(), shipping, soleGroup, agentActive, health);
    }

    void start() {
        worker = host.start(threadName, this::run);
    }

    private void run() {
        try {
            while (!closed) {
                host.sleep(copyIfActive());
            }
        } catch (InterruptedException closing) {
            LOG.debug("thread {} is stopping", threadName);
        } finally {
            shipping.close();
        }
    }

    /** Copies once if this agent is the active one. Returns the nanoseconds to wait before the next step. */
    private long copyIfActive() throws InterruptedException {
        if (!agentActive.getAsBoolean()) {
            suspendShipping();
            return STANDBY_POLL_INTERVAL_NANOS;
        }
        try {
            soleGroup.require();
            Shipping.Copied copied = copyNextBatch();
            reportFinishedBranches(copied.finished());
            failureLogger.onSuccess();
            health.setRedoShippingFailure("");
            if (copied.more()) {
                return 0;
            }
            health.recordRedoCaughtUp();
            return COPY_INTERVAL_NANOS;
        } catch (ResourceUnreachableException | GroupUnreachableException | RuntimeException failed) {
            failureLogger.onFailure(failed);
            health.setRedoShippingFailure(RepeatedFailureLogger.messageWithCause(failed));
            return RETRY_DELAY_NANOS;
        }
    }

    private Shipping.Copied copyNextBatch() throws ResourceUnreachableException {
        shippingOpen = true;
        return shipping.copy();
    }

    private void suspendShipping() {
        if (shippingOpen) {
            shippingOpen = false;
            health.setRedoShippingFailure("");
            shipping.close();
        }
    }

    private void reportFinishedBranches(List<BranchId> finished)
            throws GroupUnreachableException, InterruptedException {
        for (int from = 0; from < finished.size(); from += CommandCodec.FINISHED_MAX) {
            int to = Math.min(finished.size(), from + CommandCodec.FINISHED_MAX);
            List<FinishedBranch> part =
                    finished.subList(from, to).stream().map(FinishedBranch::new).toList();
            RecoveryRound.sendToCoordinator(coordinator, new SessionCommand.Finished(part));
        }
    }

    @Override
    public void close() {
        closed = true;
        Host.Worker started = worker;
        if (started == null) {
            return;
        }
        started.interrupt();
        try {
            started.awaitEnd(CLOSE_TIMEOUT_NANOS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
