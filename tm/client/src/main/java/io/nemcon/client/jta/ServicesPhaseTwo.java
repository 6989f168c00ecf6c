package io.nemcon.client.jta;

import io.nemcon.client.session.JoinRequests;
import io.nemcon.core.commit.Told;
import io.nemcon.core.protocol.Reason;
import io.nemcon.node.GroupException;
import io.nemcon.node.host.Host;
import io.nemcon.node.internal.PhaseTwo;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets the application wait until the services that joined its transaction have carried the decision out. */
record ServicesPhaseTwo(TransactionParts parts) {

    /** Limit of the wait. It equals the default time for which the outcome of a local branch is looked up. */
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final Logger LOG = LoggerFactory.getLogger(ServicesPhaseTwo.class);

    /** Returns the same result, with the service that caused it if it is a rollback. Never changes the outcome. */
    Told await(Told told) {
        String cause = awaitProgress().cause();
        return told.kind() == Told.Kind.ROLLED_BACK && isCausedByService(told.reason()) && !cause.isEmpty()
                ? new Told(told.kind(), told.reason(), cause)
                : told;
    }

    private static boolean isCausedByService(Reason reason) {
        return reason == Reason.JOINED_VOTED_NO
                || reason == Reason.JOINED_UNANSWERED
                || reason == Reason.JOINED_SESSION_ENDED;
    }

    private PhaseTwo.Progress awaitProgress() {
        NemconTransaction transaction = parts.transaction();
        Host host = parts.environment().host();
        JoinRequests requests = parts.environment().sessions().joinRequests();
        PhaseTwo.Wait request = new PhaseTwo.Wait(
                transaction.gtrid(), transaction.calls().participants().others());
        long untilNanos = host.nanoTime() + TIMEOUT_NANOS;
        PhaseTwo.Progress last = new PhaseTwo.Progress(false, "", "");
        while (!last.over() && untilNanos - host.nanoTime() > 0 && !requests.isClosed()) {
            try {
                last = parts.deadline().await(requests.awaitPhaseTwo(request), untilNanos);
            } catch (ExecutionException failed) {
                if (failed.getCause() instanceof GroupException known
                        && known.knowledge() == GroupException.Knowledge.REFUSED) {
                    warnOfRefusal(known);
                    return last;
                }
                pause(host.nanoTime() + RETRY_NANOS);
            } catch (TimeoutException over) {
                break;
            }
        }
        if (!last.over()) {
            LOG.warn(
                    "{} is decided, but not all services have confirmed within {} s that they have carried that out{}."
                            + " They or the recovery agents will; until then, reads there may show the earlier state",
                    transaction,
                    TimeUnit.NANOSECONDS.toSeconds(TIMEOUT_NANOS),
                    last.awaited().isEmpty() ? "" : ": " + last.awaited());
        }
        return last;
    }

    private void pause(long untilNanos) {
        CompletableFuture<Void> never = new CompletableFuture<>();
        try {
            parts.deadline().await(never, untilNanos);
        } catch (ExecutionException | TimeoutException expected) {
            LOG.trace("{}: asking the group again whether phase two is over", parts.transaction());
        }
    }

    private void warnOfRefusal(GroupException refusal) {
        if (parts.environment().warnings().isFirst("phase two")) {
            LOG.warn(
                    "commit() does not wait for the services of a transaction, so a read right after it may miss their"
                            + " work. Upgrade the group's nodes to this release: {}",
                    refusal.getMessage());
        }
    }
}
