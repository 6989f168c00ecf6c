package io.nemcon.client.session;

import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.retry.Backoff;
import io.nemcon.node.GroupException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats one DECIDE until the ledger has told the outcome. Repeating is safe: the first decision in the log holds,
 * whoever sends what how often.
 *
 * <p>One attempt is under way at a time. Each step runs on the channel's or the timer's thread and does not block.
 */
final class DecideUntilKnown {

    private static final Logger LOG = LoggerFactory.getLogger(DecideUntilKnown.class);

    private final Sessions sessions;
    private final ClientSession session;
    private final SessionCommand.Decide command;
    private final CompletableFuture<Result> outcome = new CompletableFuture<>();
    private final Backoff backoff;

    /**
     * Time until which the leader may ask joined sessions for their votes, by the host's clock; null if none can have
     * joined.
     */
    private volatile @Nullable Long votesUntilNanos;

    /** See {@link TransactionSlot#decideWithJoined}. */
    private final long startIndex;

    private boolean warned;

    DecideUntilKnown(
            Sessions sessions,
            ClientSession session,
            SessionCommand.Decide command,
            @Nullable Long votesUntilNanos,
            long startIndex) {
        this.startIndex = startIndex;
        this.votesUntilNanos = votesUntilNanos;
        this.sessions = sessions;
        this.session = session;
        this.command = command;
        this.backoff = new Backoff(sessions.host()::randomLong, 10, 2_000);
    }

    CompletableFuture<Result> outcome() {
        return outcome;
    }

    void send() {
        if (sessions.channelClosed()) {
            fail(null);
            return;
        }
        CompletableFuture<Result> sent;
        try {
            sent = sendOnce();
        } catch (RuntimeException broken) { // outer edge of the loop: no failure may end the repeating
            retry(new GroupException(
                    GroupException.Knowledge.UNKNOWN, "the channel to the group failed: " + broken, broken));
            return;
        }
        sent.whenComplete((result, failure) -> {
            if (result == null) {
                retry(failure);
            } else {
                onResult(result);
            }
        });
    }

    private CompletableFuture<Result> sendOnce() {
        Command.FromSession decide = new Command.FromSession(session.header(), command);
        Long untilNanos = votesUntilNanos;
        if (untilNanos == null) {
            return sessions.group().propose(decide);
        }
        long leftMs = TimeUnit.NANOSECONDS.toMillis(untilNanos - sessions.host().nanoTime());
        return sessions.group().commitJoined(decide, Math.max(0, leftMs), startIndex);
    }

    private void onResult(Result result) {
        switch (result) {
            // votes are still being collected: the leader has to be asked again
            case Result.Decided decided when decided.outcome() == Outcome.PENDING -> sessions.retryLater(this, 0);
            case Result.JoinsDiffer _ -> {
                votesUntilNanos =
                        sessions.host().nanoTime(); // a session has joined all the same, so its vote is needed
                sessions.retryLater(this, 0);
            }
            case Result.Decided decided -> outcome.complete(decided);
            case Result.Refused refused -> {
                if (command.decision() == Decision.COMMIT) {
                    outcome.complete(refused);
                } else {
                    retry(new GroupException(GroupException.Knowledge.NOT_DONE, refused.why()));
                }
            }
            default -> {
                if (result instanceof Result.SessionEnded) {
                    sessions.succession().ended(session);
                }
                askOutcome(); // it was not carried out now; an earlier attempt may have been
            }
        }
    }

    private void askOutcome() {
        requestOutcome().whenComplete((answer, failure) -> {
            if (answer instanceof Answer.Outcomes asked && asked.outcomes().size() == 1) {
                onOutcome(asked.outcomes().get(0));
            } else {
                retry(failure);
            }
        });
    }

    private CompletableFuture<Answer> requestOutcome() {
        return sessions.group().query(new Query.Outcomes(List.of(command.gtrid())));
    }

    private void onOutcome(Answer.OutcomeOf found) {
        if (found.outcome() == Outcome.PENDING) {
            retry(null);
            return;
        }
        boolean endedWithSession = found.outcome() == Outcome.ABORTED && found.reason() == Reason.NONE;
        outcome.complete(new Result.Decided(
                found.outcome(), endedWithSession && session.ended() ? Reason.SESSION_ENDED : found.reason()));
    }

    private void retry(@Nullable Throwable failure) {
        if (sessions.channelClosed()) {
            fail(failure);
            return;
        }
        if (!warned && failure != null) {
            warned = true;
            LOG.warn(
                    "tx {}: the group has not answered the request to record the decision {}; retrying until it does:"
                            + " {}",
                    command.gtrid(),
                    command.decision(),
                    Sessions.knowledgeOf(failure).getMessage());
        }
        sessions.retryLater(this, backoff.nextMillis());
    }

    /** Fails the outcome: the client is closed, so nobody here will know it. */
    void fail(@Nullable Throwable cause) {
        String message = "tx " + command.gtrid()
                + ": the client was closed before the group answered the request to record the decision "
                + command.decision();
        GroupException.Knowledge unknown = GroupException.Knowledge.UNKNOWN;
        outcome.completeExceptionally(
                cause == null ? new GroupException(unknown, message) : new GroupException(unknown, message, cause));
    }
}
