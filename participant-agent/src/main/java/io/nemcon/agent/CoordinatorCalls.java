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
final class CoordinatorCalls {

    /** A fallback timeout for one call. Normally the channel's own deadline expires first. */
    private static final long DEFAULT_TIMEOUT_MS = 60_000;

    /**
     * How long to wait for the ledger's version to be raised. The leader raises it within a second once every node
     * supports the new version.
     */
    private static final long VERSION_UPGRADE_TIMEOUT_MS = 10_000;

    private static final long RETRY_DELAY_MS = 50;

    private final AgentPort port;
    private final long timeoutMs;

    CoordinatorCalls(AgentPort port) {
        this(port, DEFAULT_TIMEOUT_MS);
    }

    CoordinatorCalls(AgentPort port, long timeoutMs) {
        this.port = port;
        this.timeoutMs = timeoutMs;
    }

    /**
     * @throws GroupUnreachableException if there is no response, the command is refused, or the session has ended
     */
    Result request(SessionCommand command) throws GroupUnreachableException, InterruptedException {
        Result result = requireLiveSession(await(port.request(command)));
        if (result instanceof Result.Refused refused) {
            throw new GroupUnreachableException("the group refused: " + refused.why());
        }
        return result;
    }

    /**
     * Like {@link #request}, but returns {@link Result.Refused} for a command that the ledger's version does not
     * support. Retries briefly if a version that supports it is about to take effect, as in an embedded ledger that an
     * older release has written.
     */
    Result requestIfKnown(SessionCommand command) throws GroupUnreachableException, InterruptedException {
        long sinceNanos = port.host().nanoTime();
        while (true) {
            try {
                return requireLiveSession(await(port.request(command)));
            } catch (GroupUnreachableException failed) {
                Throwable cause = failed.getCause();
                GroupException.Knowledge knowledge =
                        cause instanceof GroupException groupFailure ? groupFailure.knowledge() : null;
                if (knowledge == GroupException.Knowledge.REFUSED) {
                    return new Result.Refused(String.valueOf(failed.getMessage()));
                }
                boolean timedOut = port.host().nanoTime() - sinceNanos
                        >= TimeUnit.MILLISECONDS.toNanos(Math.min(VERSION_UPGRADE_TIMEOUT_MS, timeoutMs));
                if (knowledge != GroupException.Knowledge.NOT_DONE || timedOut) {
                    throw failed;
                }
            }
            sleepBeforeRetry();
        }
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

    private static Result requireLiveSession(Result result) throws GroupUnreachableException {
        if (result instanceof Result.SessionEnded ended) {
            throw new GroupUnreachableException("session " + ended.session() + " has ended");
        }
        return result;
    }

    <A extends Answer> A query(Query query, Class<A> type) throws GroupUnreachableException, InterruptedException {
        return type.cast(await(port.query(query)));
    }

    /** Like {@link #query}, but returns null if the nodes run an older release that does not support the query. */
    <A extends Answer> @Nullable A queryIfKnown(Query query, Class<A> type)
            throws GroupUnreachableException, InterruptedException {
        try {
            return query(query, type);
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
            Answer.Unfinished whileHeld = isRefusal(failed)
                    ? queryIfKnown(new RestoreQuery.UnfinishedWhileHeld(resource), Answer.Unfinished.class)
                    : null;
            if (whileHeld == null) {
                throw failed;
            }
            return whileHeld;
        }
    }

    private static boolean isRefusal(GroupUnreachableException failed) {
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
        Answer.Group response = queryIfKnown(new Query.Group(), Answer.Group.class);
        return response != null
                ? response.group()
                : query(new Query.Status(), Answer.Status.class).group();
    }
}
