package io.nemcon.client.commit;

import io.nemcon.client.transaction.TransactionDeadline;
import io.nemcon.core.commit.Step;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Result;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/**
 * Waits until the coordinator has registered a transaction's locks and undo-mode branches. From then on the coordinator
 * retains the locks to protect changes that become visible before it knows the decision: those of undo-mode branches or
 * of a last resource.
 */
record LockAnnouncement(Step.Answers protocol, TransactionDeadline deadline) {

    private static final String NOT_REGISTERED_MESSAGE =
            "its locks or its branches in undo mode could not be registered with the group: ";

    /**
     * Waits for the coordinator's response until the transaction times out, passes it to the protocol, and returns the
     * next steps.
     */
    List<Step> awaitResponse(CompletableFuture<Result> response) {
        try {
            return onResponse(deadline.awaitUninterruptibly(response, deadline.expiresAtNanos()));
        } catch (TimeoutException timedOut) {
            return protocol.onAnnouncementFailed(
                    Reason.TIMEOUT,
                    deadline.describe()
                            + ", before its locks or its branches in undo mode were registered with the group");
        } catch (ExecutionException failure) {
            return protocol.onAnnouncementFailed(Reason.OWNER_FAILED, NOT_REGISTERED_MESSAGE + failure.getCause());
        } finally {
            response.cancel(false); // Stops the retries of the request.
        }
    }

    private List<Step> onResponse(Result result) {
        return switch (result) {
            case Result.Done _ -> protocol.onAnnouncementAccepted();
            case Result.NotApplicable _ ->
                protocol.onAnnouncementFailed(Reason.LOCK_LOST, "a lock that it relies on was lost");
            case Result.Decided decided ->
                protocol.onAnnouncementFailed(
                        decided.reason(),
                        "the group has already recorded it as " + decided.outcome() + ": " + decided.reason());
            case Result.SessionEnded ended ->
                protocol.onAnnouncementFailed(Reason.SESSION_ENDED, "session " + ended.session() + " has ended");
            case Result.Refused refused ->
                protocol.onAnnouncementFailed(Reason.LIMIT_REACHED, NOT_REGISTERED_MESSAGE + refused.why());
            default ->
                throw new IllegalStateException(
                        "internal error: unexpected answer to the registration of undo branches: " + result);
        };
    }
}
