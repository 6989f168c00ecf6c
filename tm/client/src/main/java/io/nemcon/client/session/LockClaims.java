package io.nemcon.client.session;

import io.nemcon.client.metrics.MetricSink;
import io.nemcon.core.id.LockName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.LockAnswer;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockQuery;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.retry.Backoff;
import io.nemcon.node.GroupException;
import io.nemcon.node.LockNews;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * This process's claims on locks. A claim is sent until it is answered, which its number makes safe. The group tells of
 * grants; in case that gets lost, waiting claims are also looked up every second. Thread-safe. {@link #claim} may
 * block, while a new session is opened.
 */
public final class LockClaims {

    /** Limit of claims in one query. Further ones are in the next. */
    private static final int ASKED_MAX = 10_000;

    /** Interval at which a claim without a session looks for a new one. */
    private static final long SESSION_AWAITED_MS = 50;

    /** Time for which releases that nobody waits for are gathered, to write them to the log as one entry. */
    private static final long RELEASES_GATHERED_MS = 100;

    private final Sessions sessions;
    private final Queue<LockClaim> unreleased = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean releaseScheduled = new AtomicBoolean();

    private volatile MetricSink metrics = MetricSink.NONE;
    private volatile Runnable check = () -> {};

    LockClaims(Sessions sessions) {
        this.sessions = sessions;
    }

    /** Sets what measures how long threads wait. Until then nothing does. */
    public void measuredBy(MetricSink sink) {
        metrics = sink;
    }

    /** Sets what {@link #requireAllowed} runs. */
    public void checkedBy(Runnable check) {
        this.check = check;
    }

    /**
     * Has to precede each claim of the application. May block until it has passed once.
     *
     * @throws io.nemcon.client.risk.RiskRefusedException if this ledger's locks would not exclude another instance
     */
    public void requireAllowed() {
        check.run();
    }

    /** Returns the number of claims that are held. */
    public int held() {
        return sessions.succession().all().stream()
                .mapToInt(session -> (int) session.claims().values().stream()
                        .filter(LockClaim::isHeld)
                        .count())
                .sum();
    }

    /** Whether there are claims to look up. */
    boolean any() {
        return sessions.succession().all().stream()
                .anyMatch(session -> !session.claims().isEmpty());
    }

    /**
     * Claims locks under the current session.
     *
     * @throws SessionException if there is none, or if the limit of unanswered claims is reached
     */
    public LockClaim claim(LockCommand.Acquire acquire) throws SessionException {
        return claim(sessions.succession().alive(), acquire);
    }

    LockClaim claim(ClientSession session, LockCommand.Acquire acquire) throws SessionException {
        return open(new LockClaim(this, session, acquire, acquire));
    }

    LockClaim claim(ClientSession session, LockCommand.AcquireJoined command) throws SessionException {
        return open(new LockClaim(this, session, command.acquire(), command));
    }

    private LockClaim open(LockClaim claim) throws SessionException {
        ClientSession session = claim.session();
        if (claim.acquire().thread() > 0) { // others may wait for ever, as candidates do
            claim.answeredTo(metrics.lockAsked());
        }
        if (!session.requests().open(claim)) {
            throw new SessionException("session " + session.id() + " has too many unanswered lock requests");
        }
        session.claims().put(claim.number(), claim);
        sessions.claimed();
        new Sending(claim).send();
        if (session.ended()) {
            ended(session); // it may have ended before this claim was in its map
        }
        return claim;
    }

    /**
     * Claims locks without blocking. Completes with the claim when it is made, under whichever session there is then.
     */
    public CompletableFuture<LockClaim> claimSoon(LockCommand.Acquire acquire) {
        CompletableFuture<LockClaim> made = new CompletableFuture<>();
        claimSoon(acquire, made);
        return made;
    }

    private void claimSoon(LockCommand.Acquire acquire, CompletableFuture<LockClaim> made) {
        ClientSession session = sessions.succession().current();
        if (sessions.closing()) {
            made.completeExceptionally(new SessionException("the client is closed"));
        } else if (session.ended()) {
            sessions.later(() -> claimSoon(acquire, made), SESSION_AWAITED_MS);
        } else {
            try {
                made.complete(claim(session, acquire));
            } catch (SessionException full) {
                made.completeExceptionally(full);
            }
        }
    }

    /** Asks the holder to give up the lock. Completes with whether anybody was asked. */
    public CompletableFuture<Boolean> askBack(LockName lock) {
        ClientSession session = sessions.succession().current();
        Command ask = new Command.FromSession(session.header(), new LockCommand.AskBack(lock));
        return send(ask).thenApply(result -> result instanceof Result.Done);
    }

    /** Lists locks, with their holders. */
    public CompletableFuture<LockAnswer.Locks> locks(LockQuery.Locks query) {
        return ask(query).thenApply(answer -> (LockAnswer.Locks) answer);
    }

    /** See {@link LockClaim#reserve}. */
    CompletableFuture<Result> reserve(LockClaim claim, long minimumMs) {
        Reserving reserving = new Reserving(claim, minimumMs);
        reserving.send();
        return reserving.answer;
    }

    void release(LockClaim claim) {
        new Releasing(List.of(claim)).send();
    }

    /** Releases the claim together with the others that are given up within a short time. */
    private void releaseLater(LockClaim claim) {
        unreleased.add(claim);
        if (releaseScheduled.compareAndSet(false, true)) {
            sessions.later(this::releaseTogether, RELEASES_GATHERED_MS);
        }
    }

    private void releaseTogether() {
        releaseScheduled.set(false);
        List<LockClaim> batch = new ArrayList<>();
        for (LockClaim next = unreleased.poll(); next != null; next = unreleased.poll()) {
            if (batch.size() == LockCommand.Release.CLAIMS_MAX
                    || !batch.isEmpty() && batch.get(0).session() != next.session()) {
                new Releasing(batch).send();
                batch.clear();
            }
            batch.add(next);
        }
        if (!batch.isEmpty()) {
            new Releasing(batch).send();
        }
    }

    private CompletableFuture<Result> send(Command release) {
        return sessions.group().propose(release);
    }

    private CompletableFuture<Answer> ask(LockQuery query) {
        return sessions.group().query(query);
    }

    /** Handles the notification of a claim, which the group sends unasked. */
    void heard(LockNews event) {
        ClientSession session = sessions.succession().find(event.session());
        LockClaim claim = session == null ? null : session.claims().get(event.claim());
        if (claim == null) {
            return;
        }
        switch (event.kind()) {
            case GRANTED -> claim.granted(event.token());
            case LOST -> forget(claim, new Result.NotApplicable());
            case ASKED_BACK -> claim.askedBack();
        }
    }

    /** The session has ended, so all its claims are lost. */
    void ended(ClientSession session) {
        for (LockClaim claim : session.claims().values()) {
            forget(claim, new Result.SessionEnded(session.id()));
        }
    }

    private void forget(LockClaim claim, Result why) {
        claim.session().claims().remove(claim.number());
        claim.session().requests().close(claim);
        claim.lost(why);
    }

    /** Asks the group about waiting claims, in case the notification of a grant was lost. */
    void look() {
        for (ClientSession session : sessions.succession().all()) {
            List<Long> waiting = new ArrayList<>();
            Set<Long> queued = new HashSet<>(); // queued before the query is sent, so the answer must know them
            for (LockClaim claim : session.claims().values()) {
                if (claim.token() == 0 && !claim.isGivenUp() && waiting.size() < ASKED_MAX) {
                    waiting.add(claim.number());
                    if (claim.isQueued()) {
                        queued.add(claim.number());
                    }
                }
            }
            if (!waiting.isEmpty() && !session.ended()) {
                ask(new LockQuery.Claims(session.id(), waiting)).thenAccept(answer -> {
                    if (answer instanceof LockAnswer.Claims stand) {
                        stand.claims().forEach(info -> found(session, info, queued.contains(info.claim())));
                    }
                });
            }
        }
    }

    /**
     * @param wasQueued whether the ledger had it in its queue before. Otherwise a claim that is missing may not have
     *     arrived yet; its sender goes on, and is told
     */
    private static void found(ClientSession session, LockAnswer.ClaimInfo info, boolean wasQueued) {
        LockClaim claim = session.claims().get(info.claim());
        if (claim != null && info.token() != 0) {
            claim.granted(info.token());
        } else if (claim != null && info.state() == LockAnswer.ClaimState.NONE && wasQueued) {
            claim.session().claims().remove(claim.number());
            claim.lost(new Result.NotApplicable());
        }
    }

    /** A request that is repeated until it is answered or its session has ended. */
    private abstract class Repeated {
        final LockClaim claim;
        private final Backoff backoff = new Backoff(sessions.host()::randomLong, 10, 1_000);

        Repeated(LockClaim claim) {
            this.claim = claim;
        }

        final void send() {
            if (claim.session().ended() || sessions.channelClosed()) {
                forget(claim, new Result.SessionEnded(claim.session().id()));
                return;
            }
            request().whenComplete((result, failure) -> {
                if (result != null) {
                    onResult(result);
                } else {
                    onFailure(Sessions.knowledgeOf(failure));
                }
            });
        }

        abstract CompletableFuture<Result> request();

        abstract void onResult(Result result);

        void onFailure(GroupException failure) {
            if (failure.knowledge() == GroupException.Knowledge.REFUSED) {
                onResult(new Result.Refused(String.valueOf(failure.getMessage())));
            } else if (!claim.isGivenUp()) {
                repeatLater();
            }
        }

        final void repeatLater() {
            sessions.later(this::send, backoff.nextMillis());
        }

        final void onSessionEnded(Result result) {
            if (result instanceof Result.SessionEnded) {
                sessions.succession().ended(claim.session());
            }
        }
    }

    private final class Sending extends Repeated {

        Sending(LockClaim claim) {
            super(claim);
        }

        @Override
        CompletableFuture<Result> request() {
            return sessions.group()
                    .propose(new Command.FromSession(claim.session().header(claim), claim.command()));
        }

        @Override
        void onResult(Result result) {
            if (!claim.isGivenUp()) {
                claim.session().requests().close(claim); // else when the release is acknowledged
            }
            if (result instanceof Result.LockGranted granted) {
                claim.granted(granted.token());
            } else if (result instanceof Result.LockQueued) {
                claim.queued();
            } else {
                claim.session().claims().remove(claim.number());
                claim.refused(result);
                if (result instanceof Result.Refused) {
                    // A refusal for lack of memory is not in the log, so the next leader would grant a late copy.
                    releaseLater(claim);
                }
                onSessionEnded(result);
            }
        }
    }

    private final class Reserving extends Repeated {

        private final CompletableFuture<Result> answer = new CompletableFuture<>();
        private final LockCommand.Reserve command;

        Reserving(LockClaim claim, long minimumMs) {
            super(claim);
            this.command = new LockCommand.Reserve(claim.requestNumber(), minimumMs);
            claim.removed().thenRun(() -> answer.complete(new Result.NotApplicable()));
        }

        @Override
        CompletableFuture<Result> request() {
            return LockClaims.this.send(new Command.FromSession(claim.session().header(), command));
        }

        @Override
        void onResult(Result result) {
            onSessionEnded(result);
            answer.complete(result);
        }
    }

    private final class Releasing extends Repeated {

        private final List<LockClaim> released;

        /** @param released claims of one session */
        Releasing(List<LockClaim> released) {
            super(released.get(0));
            this.released = List.copyOf(released);
        }

        @Override
        CompletableFuture<Result> request() {
            return LockClaims.this.send(new Command.FromSession(
                    claim.session().header(),
                    new LockCommand.Release(
                            released.stream().map(LockClaim::requestNumber).toList())));
        }

        /** The claims are given up already, and only an answer ends their release. */
        @Override
        void onFailure(GroupException failure) {
            repeatLater();
        }

        @Override
        void onResult(Result result) {
            for (LockClaim one : released) {
                one.session().claims().remove(one.number());
                one.session().requests().close(one);
                one.refused(new Result.NotApplicable());
            }
        }
    }
}
