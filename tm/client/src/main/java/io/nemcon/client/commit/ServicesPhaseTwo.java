package io.nemcon.client.commit;

import io.nemcon.client.session.JoinRequests;
import io.nemcon.client.transaction.GlobalTransaction;
import io.nemcon.core.commit.Told;
import io.nemcon.core.protocol.Reason;
import io.nemcon.node.GroupException;
import io.nemcon.node.host.Host;
import io.nemcon.node.internal.PhaseTwo;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets the application wait until the services that joined its transaction have finished phase two. */
record ServicesPhaseTwo(GlobalTransaction transaction) {

    /**
     * The longest wait for the services. It equals the default time for which the outcome of a local branch is looked
     * up.
     */
    static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final Logger LOG = LoggerFactory.getLogger(ServicesPhaseTwo.class);

    /**
     * Waits for the services, and returns the result. It is a mixed outcome if a branch did not end as decided. If a
     * service caused a rollback, the message names it.
     */
    Told await(Told result) {
        PhaseTwo.Progress progress = awaitProgress();
        if (!progress.over()) {
            LOG.warn(
                    "{} is decided, but not all services have confirmed within {} s that they have finished their branches{}."
                            + " The services or the recovery agents will finish them; until then, reads in those"
                            + " services may show the earlier state",
                    transaction,
                    TimeUnit.NANOSECONDS.toSeconds(TIMEOUT_NANOS),
                    progress.detail().isEmpty() ? "" : ": " + progress.detail());
        }
        boolean asDecided = result.kind() == Told.Kind.COMMITTED || result.kind() == Told.Kind.ROLLED_BACK;
        if (asDecided && progress.over() && !progress.detail().isEmpty()) {
            return new Told(
                    Told.Kind.MIXED,
                    result.reason(),
                    "a branch ended contrary to the transaction's outcome " + result.kind() + ": " + progress.detail());
        }
        String cause = progress.cause();
        return result.kind() == Told.Kind.ROLLED_BACK && isCausedByService(result.reason()) && !cause.isEmpty()
                ? new Told(result.kind(), result.reason(), cause)
                : result;
    }

    private static boolean isCausedByService(Reason reason) {
        return reason == Reason.JOINED_VOTED_NO
                || reason == Reason.JOINED_UNANSWERED
                || reason == Reason.JOINED_SESSION_ENDED;
    }

    /** Returns the last answer of the coordinator, when the services have finished, the time is over or it refuses. */
    PhaseTwo.Progress awaitProgress() {
        Host host = transaction.environment().host();
        JoinRequests requests = transaction.environment().sessions().joinRequests();
        PhaseTwo.Wait request = new PhaseTwo.Wait(
                transaction.gtrid(),
                transaction.calls().outgoing().participants().otherSessions());
        long untilNanos = host.nanoTime() + TIMEOUT_NANOS;
        PhaseTwo.Progress last = new PhaseTwo.Progress(false, "", "");
        while (!last.over() && untilNanos - host.nanoTime() > 0 && !requests.isClosed()) {
            try {
                last = transaction.deadline().awaitUninterruptibly(requests.awaitPhaseTwo(request), untilNanos);
            } catch (ExecutionException failed) {
                if (failed.getCause() instanceof GroupException known
                        && known.knowledge() == GroupException.Knowledge.REFUSED) {
                    return new PhaseTwo.Progress(
                            false, "the group refused to wait for them: " + known.getMessage(), "");
                }
                transaction.deadline().sleepUntil(host.nanoTime() + RETRY_NANOS);
            } catch (TimeoutException timedOut) {
                break;
            }
        }
        return last;
    }
}
