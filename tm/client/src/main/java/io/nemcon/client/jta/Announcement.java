package io.nemcon.client.jta;

import io.nemcon.core.commit.Step;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Result;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/**
 * Waits until the group has taken an announcement. From then on it keeps the transaction's locks for work that others
 * see before the group has decided: that of branches in undo mode, or of a last resource.
 */
record Announcement(Step.Answers protocol, TransactionDeadline deadline) {

    private static final String NOT_REGISTERED =
            "its locks or its branches in undo mode could not be registered with the group: ";

    /** Waits for the answer, at most until the transaction's timeout, and hands it on. Returns the next steps. */
    List<Step> await(CompletableFuture<Result> answer) {
        try {
            return taken(deadline.await(answer, deadline.atNanos()));
        } catch (TimeoutException over) {
            return protocol.notAnnounced(
                    Reason.TIMEOUT,
                    deadline.describe()
                            + ", before its locks or its branches in undo mode were registered with the group");
        } catch (ExecutionException broken) {
            return protocol.notAnnounced(Reason.OWNER_FAILED, NOT_REGISTERED + broken.getCause());
        } finally {
            answer.cancel(false); // ends the repeating
        }
    }

    private List<Step> taken(Result result) {
        if (result instanceof Result.Done) {
            return protocol.announced();
        } else if (result instanceof Result.NotApplicable) {
            return protocol.notAnnounced(Reason.LOCK_LOST, "a lock that it relies on was lost");
        } else if (result instanceof Result.Decided decided) {
            return protocol.notAnnounced(
                    decided.reason(),
                    "the group has already recorded it as " + decided.outcome() + ": " + decided.reason());
        } else if (result instanceof Result.SessionEnded ended) {
            return protocol.notAnnounced(Reason.SESSION_ENDED, "session " + ended.session() + " has ended");
        } else if (result instanceof Result.Refused refused) {
            return protocol.notAnnounced(Reason.LIMIT_REACHED, NOT_REGISTERED + refused.why());
        }
        throw new IllegalStateException(
                "internal error: unexpected answer to the registration of undo branches: " + result);
    }
}
