package io.nemcon.client.session;

import io.nemcon.core.calls.JoinSecret;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.retry.Backoff;
import io.nemcon.node.GroupException;
import io.nemcon.node.host.Host;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Opens one session. Each attempt has the same random key, so that a lost answer leaves no second session behind. Then
 * waits for the ledger version that this release needs, and asks for the group's id, which is a part of each gtrid.
 */
final class SessionOpener {

    private final Sessions sessions;
    private final Host host;
    private final SessionConfig config;
    private final JoinSecret secret;
    private final Command.OpenSession command;
    private final boolean endless;

    /**
     * Time of the first attempt. The lease counts from here: an attempt without an answer may have opened the session,
     * and the group's lease has run since.
     */
    private final long beganNanos;

    private final long giveUpNanos;
    private final Backoff backoff;
    private final CompletableFuture<ClientSession> opened = new CompletableFuture<>();
    private volatile @Nullable Throwable lastFailure;

    /** @param timeout time after which it gives up, as it does after a refusal; null to go on for ever */
    SessionOpener(Sessions sessions, SessionConfig config, @Nullable Duration timeout) {
        this.sessions = sessions;
        this.host = sessions.host();
        this.config = config;
        this.endless = timeout == null;
        this.beganNanos = host.nanoTime();
        this.giveUpNanos = timeout == null ? 0 : beganNanos + timeout.toNanos();
        this.backoff = new Backoff(host::randomLong, 10, 2_000);
        this.secret = new JoinSecret(host.randomLong(), host.randomLong());
        this.command = secret.openSession(
                config.kind(), config.name(), (int) config.ttl().toMillis());
    }

    /** Completes once the session is the current one. Fails with a {@link GroupException}. */
    CompletableFuture<ClientSession> opened() {
        return opened;
    }

    /** Returns why the last attempt failed; null if none has. */
    @Nullable
    Throwable lastFailure() {
        return lastFailure;
    }

    void attempt() {
        requestSession().whenComplete((result, failure) -> {
            if (result instanceof Result.SessionOpened done) {
                askGroup(done.session());
            } else if (result != null) {
                GroupException.Knowledge refused = GroupException.Knowledge.REFUSED;
                failed(new GroupException(refused, "the group refused to open a session: " + result));
            } else {
                failed(failure);
            }
        });
    }

    private CompletableFuture<Result> requestSession() {
        return sessions.group().propose(command);
    }

    private void askGroup(SessionId session) {
        requireVersion(session).thenCompose(inForce -> requestGroupId()).whenComplete((answer, failure) -> {
            if (answer instanceof Answer.Group group) {
                ClientSession made = new ClientSession(
                        session,
                        group.group(),
                        group.incarnation(),
                        secret,
                        new Lease(config.ttl().toNanos(), beganNanos),
                        config.transactionsMax());
                sessions.succession().adopt(made);
                opened.complete(made);
            } else {
                failed(failure);
            }
        });
    }

    private CompletableFuture<Answer> requestGroupId() {
        return sessions.group().query(new Query.Group());
    }

    /**
     * Fails while {@link LedgerVersions#OLDEST_PEER} is not in force, as in old data that was just opened. Join keys
     * prove that version, but they are also off as long as the ledger has a living session of an older client.
     */
    private CompletableFuture<?> requireVersion(SessionId session) {
        return sessions.group()
                .query(new Query.JoinKeys())
                .thenCompose(answer -> ((Answer.JoinKeys) answer).knownToAll()
                        ? CompletableFuture.completedFuture(null)
                        : tryVersion(session));
    }

    /** Sends a command that needs the version and changes nothing. The leader's refusal names the nodes in the way. */
    private CompletableFuture<Result> tryVersion(SessionId session) {
        RequestHeader header = new RequestHeader(session, RequestHeader.IDEMPOTENT, 0, 0);
        return sessions.group()
                .propose(new Command.FromSession(header, SessionCommand.DescribeService.NONE))
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(new GroupException(
                        GroupException.Knowledge.NOT_DONE,
                        "the group has not confirmed ledger version " + LedgerVersions.OLDEST_PEER
                                + ", which this client needs: "
                                + Sessions.knowledgeOf(failure).getMessage(),
                        failure)));
    }

    private void failed(@Nullable Throwable failure) {
        GroupException known = Sessions.knowledgeOf(failure);
        lastFailure = known;
        boolean refused = known.knowledge() == GroupException.Knowledge.REFUSED;
        boolean over = !endless && (refused || host.nanoTime() - giveUpNanos >= 0);
        if (over || sessions.channelClosed()) {
            opened.completeExceptionally(known);
        } else {
            sessions.later(this::attempt, backoff.nextMillis());
        }
    }
}
