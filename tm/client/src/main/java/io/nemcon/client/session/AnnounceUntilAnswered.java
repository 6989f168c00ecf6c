package io.nemcon.client.session;

import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.retry.Backoff;
import io.nemcon.node.GroupException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Repeats one announcement until the ledger has answered it, or until the caller cancels {@link #answer}. A repeat
 * changes nothing. A copy that comes after the decision is answered with the decision.
 *
 * <p>An announcement names branches whose work others see before the decision, so that the ledger keeps the
 * transaction's locks until such work is undone.
 */
final class AnnounceUntilAnswered {

    private final Sessions sessions;
    private final ClientSession session;
    private final LockCommand.Announce command;
    private final CompletableFuture<Result> answer = new CompletableFuture<>();
    private final Backoff backoff;

    private AnnounceUntilAnswered(Sessions sessions, ClientSession session, LockCommand.Announce command) {
        this.sessions = sessions;
        this.session = session;
        this.command = command;
        this.backoff = new Backoff(sessions.host()::randomLong, 10, 1_000);
    }

    /**
     * Completes with the ledger's answer. That is {@link Result.Refused} also if the group's version does not know
     * announcements. Cancel it to stop the repeating.
     */
    static CompletableFuture<Result> start(Sessions sessions, ClientSession session, LockCommand.Announce command) {
        AnnounceUntilAnswered announcement = new AnnounceUntilAnswered(sessions, session, command);
        announcement.send();
        return announcement.answer;
    }

    private void send() {
        if (answer.isDone()) {
            return;
        }
        if (sessions.channelClosed()) {
            answer.complete(new Result.Refused("the client is closed"));
            return;
        }
        try {
            sendOnce().whenComplete(this::heard);
        } catch (RuntimeException broken) { // outer edge of the loop: no failure may end the repeating
            heard(null, broken);
        }
    }

    private CompletableFuture<Result> sendOnce() {
        return sessions.group().propose(new Command.FromSession(session.header(), command));
    }

    private void heard(@Nullable Result result, @Nullable Throwable failure) {
        if (result instanceof Result.SessionEnded) {
            sessions.succession().ended(session);
        }
        if (result != null) {
            answer.complete(result);
            return;
        }
        GroupException known = Sessions.knowledgeOf(failure);
        if (known.knowledge() == GroupException.Knowledge.REFUSED) {
            answer.complete(new Result.Refused(String.valueOf(known.getMessage())));
        } else {
            sessions.later(this::send, backoff.nextMillis());
        }
    }
}
