package io.nemcon.agent;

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
final class ShippingWorker implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ShippingWorker.class);

    /**
     * Pause between two copies. Short, because locks wait for them; long enough that several transactions share one
     * forced write.
     */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final long STANDBY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long FAILED_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long CLOSE_WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Host host;
    private final AskedGroup group;
    private final String name;
    private final Shipping shipping;
    private final BooleanSupplier active;
    private final RepeatedFailure failure;
    private final Vitals vitals;
    private volatile Host.@Nullable Worker worker;
    private volatile boolean closed;

    /** Whether anything was copied since the last {@link Shipping#close}. Worker thread only. */
    private boolean working;

    private ShippingWorker(AgentPort port, String resource, Shipping shipping, BooleanSupplier active, Vitals vitals) {
        this.host = port.host();
        this.group = new AskedGroup(port);
        this.name = "nemcon-redo-" + resource;
        this.shipping = shipping;
        this.active = active;
        this.vitals = vitals;
        this.failure = new RepeatedFailure(host, LOG, "copying changes to the redo log of resource " + resource);
    }

    /** Returns null if nothing is to be copied out of this resource. */
    static @Nullable ShippingWorker of(
            AgentPort port, RecoverableResource resource, BooleanSupplier active, Vitals vitals) {
        Shipping shipping = resource.shipping();
        return shipping == null
                ? null
                : new ShippingWorker(port, resource.name().value(), shipping, active, vitals);
    }

    void start() {
        worker = host.start(name, this::run);
    }

    private void run() {
        try {
            while (!closed) {
                host.sleep(step());
            }
        } catch (InterruptedException closing) {
            LOG.debug("thread {} is stopping", name);
        } finally {
            shipping.close();
        }
    }

    /** Copies once if this agent is the active one. Returns the nanoseconds to wait before the next step. */
    private long step() throws InterruptedException {
        if (!active.getAsBoolean()) {
            rest();
            return STANDBY_NANOS;
        }
        try {
            Shipping.Copied copied = copy();
            report(copied.finished());
            failure.over();
            vitals.notCopied("");
            if (copied.more()) {
                return 0;
            }
            vitals.copied();
            return PAUSE_NANOS;
        } catch (ResourceUnreachableException | GroupUnreachableException | RuntimeException failed) {
            failure.happened(failed);
            vitals.notCopied(RepeatedFailure.message(failed));
            return FAILED_NANOS;
        }
    }

    private Shipping.Copied copy() throws ResourceUnreachableException {
        working = true;
        return shipping.copy();
    }

    private void rest() {
        if (working) {
            working = false;
            vitals.notCopied("");
            shipping.close();
        }
    }

    private void report(List<BranchId> finished) throws GroupUnreachableException, InterruptedException {
        for (int from = 0; from < finished.size(); from += CommandCodec.FINISHED_MAX) {
            int to = Math.min(finished.size(), from + CommandCodec.FINISHED_MAX);
            List<FinishedBranch> part =
                    finished.subList(from, to).stream().map(FinishedBranch::new).toList();
            RecoveryRound.report(group, new SessionCommand.Finished(part));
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
            started.awaitEnd(CLOSE_WAIT_NANOS);
        } catch (InterruptedException hurry) {
            Thread.currentThread().interrupt();
        }
    }
}
