package io.nemcon.node;

import io.nemcon.core.id.ForeignText;
import io.nemcon.node.host.Host;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs callers' actions on the apply thread, and keeps their exceptions from stopping the node. An exception fails only
 * the request that it came from: callers send a failed request to one node after the other, so it could stop them all.
 * Only an entry that can't be applied stops a node, by an error that is not caught here. Apply thread only.
 */
final class Asked {

    private static final Logger LOG = LoggerFactory.getLogger(Asked.class);

    /** Interval at which a repeated failure is logged again. */
    private static final long LOG_AGAIN_NS = TimeUnit.MINUTES.toNanos(1);

    private final Host host;
    private String logged = "";
    private long loggedNs;

    Asked(Host host) {
        this.host = host;
    }

    /**
     * Runs the action, and fails the answer if it throws.
     *
     * @param knowledge what the caller knows if the action fails
     */
    void run(CompletableFuture<?> answer, GroupException.Knowledge knowledge, Runnable action) {
        try {
            action.run();
        } catch (RuntimeException | VirtualMachineError | LinkageError failure) {
            log(failure);
            answer.completeExceptionally(new GroupException(
                    knowledge, "the node could not process this request, but continues to run: " + failure, failure));
        }
    }

    /** Runs an action that nobody waits for. A failure is only logged. */
    void run(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException | VirtualMachineError | LinkageError failure) {
            log(failure);
        }
    }

    private void log(Throwable failure) {
        long nowNs = host.nanoTime();
        if (!failure.toString().equals(logged) || nowNs - loggedNs >= LOG_AGAIN_NS) {
            logged = failure.toString();
            loggedNs = nowNs;
            LOG.error(
                    "a request failed with an unexpected error; the node continues to run", ForeignText.shown(failure));
        }
    }
}
