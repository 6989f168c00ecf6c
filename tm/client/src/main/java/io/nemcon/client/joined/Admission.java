package io.nemcon.client.joined;

import io.nemcon.client.context.JoinRefusedException;
import io.nemcon.client.context.JoinRefusedException.Kind;
import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.session.JoinRequests;
import io.nemcon.client.session.ServiceSession;
import io.nemcon.client.session.SessionException;
import io.nemcon.client.transaction.Environment;
import io.nemcon.client.transaction.GlobalTransaction;
import io.nemcon.client.transaction.RollbackCause;
import io.nemcon.client.transaction.TransactionDeadline;
import io.nemcon.core.calls.CallAnswer;
import io.nemcon.core.calls.CallRequest;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Result;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The leader's permission for one call to work in a transaction. One request joins the transaction, and refuses a
 * repeated call or a second instance. {@link #end} must follow each admission. Used by the call's thread only.
 */
final class Admission {

    /** The pause after an admission by a deposed leader, in which this process may find the new one. */
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** An odd number, so that different targets of one call get different ids. */
    private static final long TARGET_FACTOR = 0x9E37_79B9_7F4A_7C15L;

    private final Environment environment;
    private final ServiceSession service;
    private final TransactionContext context;
    private final Gtrid gtrid;
    private final TransactionDeadline deadline;
    private int place;
    private boolean repeat;

    private Admission(Environment environment, ServiceSession service, TransactionContext context) {
        this.environment = environment;
        this.service = service;
        this.context = context;
        this.gtrid = context.gtrid();
        this.deadline = TransactionDeadline.fromNow(JoinedTransactions.cappedRemainingMs(context), environment.host());
    }

    /**
     * Admits a numbered call. The target is part of its id, because a redirected call keeps its number.
     *
     * @param known the session under which this process takes part in the transaction; null if it does not yet
     * @throws JoinRefusedException if the call must do no work, except that a repeat is admitted as such
     */
    static Admission ofCall(Environment environment, NumberedCall call, String target, @Nullable SessionId known) {
        return admit(environment, call.context(), known, call.number() + TARGET_FACTOR * target.hashCode(), true);
    }

    /** Admits further work of a numbered call, for which the other instances have to stay out again. */
    static Admission ofContinuedCall(Environment environment, TransactionContext context, SessionId known) {
        return admit(environment, context, known, null, true);
    }

    /** Admits a call without a number, which only joins. */
    static Admission ofJoin(Environment environment, TransactionContext context) {
        return admit(environment, context, null, null, false);
    }

    private static Admission admit(
            Environment environment,
            TransactionContext context,
            @Nullable SessionId known,
            @Nullable Long call,
            boolean exclusive) {
        Gtrid gtrid = context.gtrid();
        ServiceSession service;
        try {
            service = environment.sessions().joinRequests().service();
        } catch (SessionException noSession) {
            throw JoinRefusals.unanswered(gtrid, noSession);
        }
        if (known != null && !known.equals(service.id())) {
            throw JoinRefusals.sessionEnded(gtrid);
        }
        if (!service.arrive(gtrid)) {
            throw JoinRefusals.stopping(gtrid);
        }
        Admission admission = new Admission(environment, service, context);
        boolean admitted = false;
        try {
            if (call != null || !exclusive || !service.isExclusive(gtrid)) {
                admission.ask(call, exclusive);
            }
            admitted = true;
            return admission;
        } finally {
            if (!admitted) {
                admission.end(null);
            }
        }
    }

    private void ask(@Nullable Long call, boolean exclusive) {
        Result described = await(service.describe(true, hashesOf(environment)));
        if (!(described instanceof Result.Done)) {
            throw JoinRefusals.of(gtrid, described);
        }
        JoinRequests requests = environment.sessions().joinRequests();
        CallRequest.Admit request = service.request(gtrid, context.joinKey(), context.startIndex(), call, exclusive);
        while (!isAdmittedBy(await(requests.admit(request)), request)) {
            if (deadline.nanosLeft() <= 0) {
                throw new JoinRefusedException(
                        Kind.UNREACHABLE,
                        "tx " + gtrid + " can't be joined: the group has a new leader, which has not heard from all"
                                + " services in time");
            }
        }
    }

    /** Returns false if the request has to be repeated. */
    private boolean isAdmittedBy(CallAnswer answer, CallRequest.Admit request) {
        return switch (answer) {
            case CallAnswer.Joined joined -> {
                place = joined.place();
                repeat = joined.repeat();
                boolean accepted = service.accept(request, joined);
                if (!accepted) {
                    deadline.sleepUntil(environment.host().nanoTime() + RETRY_NANOS);
                }
                yield accepted;
            }
            case CallAnswer.OtherInstance _ ->
                throw request.call() == null
                        ? JoinRefusals.continuedAtWrongInstance(gtrid)
                        : JoinRefusals.wrongInstance(gtrid, environment.identity());
            case CallAnswer.Closed closed ->
                throw new JoinRefusedException(Kind.OVER, "tx " + gtrid + " takes no more work: " + closed.why());
            case CallAnswer.Refused refused -> throw JoinRefusals.of(gtrid, refused.result());
            case CallAnswer.NotYet _, CallAnswer.Joins _, CallAnswer.Done _ -> false;
        };
    }

    private <T> T await(CompletableFuture<T> answer) {
        return JoinRefusals.await(environment.host(), gtrid, answer, deadline.nanosLeft());
    }

    /**
     * Lets the group know this process's service before it sends a call in its own transaction, so that no other instance
     * serves a call back. Only the first transaction waits for that.
     */
    static void describeCaller(Environment environment, GlobalTransaction transaction, TransactionContext context) {
        try {
            CompletableFuture<Result> described =
                    environment.sessions().joinRequests().service().describe(false, hashesOf(environment));
            long timeoutNanos = TimeUnit.MILLISECONDS.toNanos(JoinedTransactions.cappedRemainingMs(context));
            JoinRefusals.await(environment.host(), context.gtrid(), described, timeoutNanos);
        } catch (SessionException | JoinRefusedException unanswered) {
            transaction.markForRollback(
                    new RollbackCause(Reason.SESSION_ENDED, String.valueOf(unanswered.getMessage())));
        }
    }

    /** A service with a ledger of its own has no other instances in its group. */
    private static List<Integer> hashesOf(Environment environment) {
        return environment.inMemoryLedger() || environment.config().embeddedLedger()
                ? List.of()
                : environment.identity().hashesForAdmission();
    }

    SessionId session() {
        return service.id();
    }

    /** Returns the session's place among those that have joined; 0 if it began the transaction. */
    int place() {
        return place;
    }

    /** Whether the call was admitted before, here or at another instance. */
    boolean isRepeat() {
        return repeat;
    }

    /** Whether the transaction has completed in this process while the call waited for its admission. */
    boolean isTooLate() {
        return service.hasCompleted(gtrid);
    }

    /** Keeps the admission for a new leader until the transaction has completed. Has to precede the call's work. */
    void keepUntilCompleted(GlobalTransaction transaction) {
        if (service.beginWork(gtrid)) {
            transaction.whenCompleted(() -> service.completed(gtrid));
        }
    }

    /** Ends the call. Other instances stay out of the transaction if this process has written in it. */
    void end(@Nullable GlobalTransaction served) {
        service.leave(
                gtrid,
                served != null && served.calls().outgoing().participants().hasWritten());
    }
}
