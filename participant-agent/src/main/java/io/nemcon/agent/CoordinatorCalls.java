package io.nemcon.agent;

import io.nemcon.client.AgentPort;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Query.RestoreQuery;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.text.Durations;
import io.nemcon.node.GroupException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Sends a recovery agent's requests and queries to the coordinator group, and waits for each response with a timeout.
 */
record CoordinatorCalls(AgentPort port, long timeoutMs) {

    /** A fallback timeout for one call. Normally the channel's own deadline expires first. */
    private static final long DEFAULT_TIMEOUT_MS = 60_000;

    private static final long RETRY_DELAY_MS = 50;

    CoordinatorCalls(AgentPort port) {
        this(port, DEFAULT_TIMEOUT_MS);
    }

    /**
     * @throws GroupUnreachableException if there is no response, the command is refused, or the session has ended
     */
    Result request(SessionCommand command) throws GroupUnreachableException, InterruptedException {
        Result result = await(port.request(command));
        if (result instanceof Result.SessionEnded ended) {
            throw new GroupUnreachableException("session " + ended.session() + " has ended");
        }
        if (result instanceof Result.Refused refused) {
            throw new GroupUnreachableException(
                    "the group refused: " + refused.why(),
                    new GroupException(GroupException.Knowledge.REFUSED, refused.why()));
        }
        return result;
    }

    void sleepBeforeRetry() throws InterruptedException {
        try {
            port.host().await(new CompletableFuture<Void>(), TimeUnit.MILLISECONDS.toNanos(RETRY_DELAY_MS));
        } catch (TimeoutException elapsed) {
            return; // The delay has elapsed.
        } catch (ExecutionException impossible) {
            throw new IllegalStateException("internal error: an asynchronous task failed unexpectedly", impossible);
        }
    }

    <A extends Answer> A query(Query query, Class<A> type) throws GroupUnreachableException, InterruptedException {
        return type.cast(await(port.query(query)));
    }

    /** Returns null if the group refuses the query, as nodes of a release that does not know it do. */
    @Nullable
    Answer queryIfKnown(Query query) throws GroupUnreachableException, InterruptedException {
        try {
            return query(query, Answer.class);
        } catch (GroupUnreachableException failed) {
            if (isRefusal(failed)) {
                return null;
            }
            throw failed;
        }
    }

    /**
     * Returns the decided but unfinished branches of a resource. The usual query is refused for a restored database, to
     * stop agents that would not hold its branches.
     */
    Answer.Unfinished queryUnfinished(ResourceName resource) throws GroupUnreachableException, InterruptedException {
        try {
            return query(new Query.Unfinished(resource), Answer.Unfinished.class);
        } catch (GroupUnreachableException failed) {
            if (!isRefusal(failed)) {
                throw failed;
            }
            return query(new RestoreQuery.UnfinishedWhileHeld(resource), Answer.Unfinished.class);
        }
    }

    /** Whether the group has answered with a refusal, as opposed to not answering. */
    static boolean isRefusal(GroupUnreachableException failed) {
        return failed.getCause() instanceof GroupException refused
                && refused.knowledge() == GroupException.Knowledge.REFUSED;
    }

    /** Reports this process's pending last resource commits to the coordinator, and waits for the response. */
    void reportCommits() throws GroupUnreachableException, InterruptedException {
        await(port.reportCommits());
    }

    void inquire(List<Gtrid> gtrids) {
        port.inquire(gtrids);
    }

    private <T> T await(CompletableFuture<T> future) throws GroupUnreachableException, InterruptedException {
        try {
            return port.host().await(future, TimeUnit.MILLISECONDS.toNanos(timeoutMs));
        } catch (ExecutionException failed) {
            Throwable cause = failed.getCause();
            boolean refused = cause instanceof GroupException groupFailure
                    && groupFailure.knowledge() == GroupException.Knowledge.REFUSED;
            throw new GroupUnreachableException(
                    refused
                            ? "the group refused the request: "
                                    + Objects.requireNonNull(cause).getMessage()
                            : "the group did not answer",
                    cause);
        } catch (TimeoutException timeout) {
            throw new GroupUnreachableException(
                    "the group did not answer within " + Durations.exact(timeoutMs), timeout);
        }
    }

    GroupId queryGroupId() throws GroupUnreachableException, InterruptedException {
        return query(new Query.Group(), Answer.Group.class).group();
    }
}
