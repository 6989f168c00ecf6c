package io.nemcon.client.joined;

import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.session.JoinRequests;
import io.nemcon.client.transaction.TransactionDeadline;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Result;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Puts a join into the log that the leader has admitted in its memory. The ledger takes locks and branches in undo mode
 * only from sessions whose joins it knows. Thread-safe.
 */
final class LoggedJoin {

    private final SessionId session;
    private final TransactionContext context;
    private final TransactionDeadline deadline;
    private final JoinRequests requests;
    private volatile boolean logged;

    LoggedJoin(SessionId session, TransactionContext context, TransactionDeadline deadline, JoinRequests requests) {
        this.session = session;
        this.context = context;
        this.deadline = deadline;
        this.requests = requests;
    }

    /** Waits until the join is in the log. Returns null then, and otherwise why it is not. */
    @Nullable
    Result awaitOrRefusal() {
        if (logged) {
            return null;
        }
        try {
            Result result = deadline.awaitUninterruptibly(
                    requests.join(session, context.gtrid(), context.joinKey()), deadline.expiresAtNanos());
            logged = result instanceof Result.Joined;
            return result instanceof Result.Joined ? null : result;
        } catch (ExecutionException failed) {
            return new Result.Refused("the group has not logged the join of this process: " + failed.getCause());
        } catch (TimeoutException timedOut) {
            return new Result.Refused(deadline.describe() + ", before the group logged the join of this process");
        }
    }
}
