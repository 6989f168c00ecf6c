package io.nemcon.agent;

import io.nemcon.client.AgentPort;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Query;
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

/** Sends an agent's requests and queries to the group and waits for the answers, with a timeout. */
final class AskedGroup {

    /** Last resort: the channel has deadlines of its own. */
    private static final long WAIT_MS = 60_000;

    /**
     * How long to wait for a newer version of the ledger: a leader puts it in force within a second once every member
     * knows it.
     */
    private static final long SOON_MS = 10_000;

    private static final long PAUSE_MS = 50;

    private final AgentPort port;
    private final long timeoutMs;

    AskedGroup(AgentPort port) {
        this(port, WAIT_MS);
    }

    AskedGroup(AgentPort port, long timeoutMs) {
        this.port = port;
        this.timeoutMs = timeoutMs;
    }

    /** @throws GroupUnreachableException also if the group refused the command, or the session has ended */
    Result request(SessionCommand command) throws GroupUnreachableException, InterruptedException {
        Result result = taken(await(port.request(command)));
        if (result instanceof Result.Refused refused) {
            throw new GroupUnreachableException("the group refused: " + refused.why());
        }
        return result;
    }

    /**
     * Like {@link #request}, but returns {@link Result.Refused} for a command that the ledger does not know. Waits a
     * little where a version that knows it is about to come in force, as in an embedded ledger that an older release
     * has written.
     */
    Result requestIfKnown(SessionCommand command) throws GroupUnreachableException, InterruptedException {
        long sinceNanos = port.host().nanoTime();
        while (true) {
            try {
                return taken(await(port.request(command)));
            } catch (GroupUnreachableException failed) {
                Throwable cause = failed.getCause();
                GroupException.Knowledge known = cause instanceof GroupException told ? told.knowledge() : null;
                if (known == GroupException.Knowledge.REFUSED) {
                    return new Result.Refused(String.valueOf(failed.getMessage()));
                }
                boolean late = port.host().nanoTime() - sinceNanos
                        >= TimeUnit.MILLISECONDS.toNanos(Math.min(SOON_MS, timeoutMs));
                if (known != GroupException.Knowledge.NOT_DONE || late) {
                    throw failed;
                }
            }
            pause();
        }
    }

    void pause() throws InterruptedException {
        try {
            port.host().await(new CompletableFuture<Void>(), TimeUnit.MILLISECONDS.toNanos(PAUSE_MS));
        } catch (TimeoutException over) {
            return; // the pause is over
        } catch (ExecutionException impossible) {
            throw new IllegalStateException("internal error: an asynchronous task failed unexpectedly", impossible);
        }
    }

    private static Result taken(Result result) throws GroupUnreachableException {
        if (result instanceof Result.SessionEnded ended) {
            throw new GroupUnreachableException("session " + ended.session() + " has ended");
        }
        return result;
    }

    <A extends Answer> A query(Query query, Class<A> type) throws GroupUnreachableException, InterruptedException {
        return type.cast(await(port.query(query)));
    }

    /** Like {@link #query}, but returns null if the nodes are of an older release that does not know the query. */
    <A extends Answer> @Nullable A queryIfKnown(Query query, Class<A> type)
            throws GroupUnreachableException, InterruptedException {
        try {
            return query(query, type);
        } catch (GroupUnreachableException failed) {
            if (failed.getCause() instanceof GroupException refused
                    && refused.knowledge() == GroupException.Knowledge.REFUSED) {
                return null;
            }
            throw failed;
        }
    }

    /** Has this process report the commits that databases have decided for it, and waits for the answer. */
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
            boolean refused =
                    cause instanceof GroupException known && known.knowledge() == GroupException.Knowledge.REFUSED;
            throw new GroupUnreachableException(
                    refused
                            ? "the group refused the request: "
                                    + Objects.requireNonNull(cause).getMessage()
                            : "the group did not answer",
                    cause);
        } catch (TimeoutException silent) {
            throw new GroupUnreachableException(
                    "the group did not answer within " + Durations.exact(timeoutMs), silent);
        }
    }
}
