package io.nemcon.client.transaction;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.context.Participant;
import io.nemcon.client.context.Receipt;
import io.nemcon.client.context.ServiceCall;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.internal.ServiceCallGuard;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.client.session.JoinRequests;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Reason;
import jakarta.transaction.Status;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the service calls that this process sends in one transaction. A service normally replies with a receipt, a
 * header that confirms its join. Without one, the header may have been lost, or the service may have worked outside the
 * transaction; the coordinator's list of joined sessions shows which. Thread-safe.
 */
public final class OutgoingCalls {

    private static final Logger LOG = LoggerFactory.getLogger(OutgoingCalls.class);

    private static final String NOT_JOINED_ADVICE =
            "Let that service join (nemcon.services.join, or Nemcon's filter), or do not name"
                    + " it in nemcon.services.called, CalledServices or the predicate of PropagatingHttpClient";

    /** What follows if the service of a call without a receipt has not joined, from the mildest to the strictest. */
    private enum IfNotJoined {
        NOTHING,
        RISK,
        ROLLBACK
    }

    private final GlobalTransaction transaction;
    private final TransactionDeadline deadline;
    private final Environment environment;
    private final Participants participants;
    private final Set<Call> unansweredCalls = ConcurrentHashMap.newKeySet();
    private final Set<String> unreachedCalls = ConcurrentHashMap.newKeySet();

    /**
     * The services whose join has been checked, each with the strictest check so far. Guarded by this, like the
     * fields below.
     */
    private final Map<String, IfNotJoined> checkedServices = new HashMap<>();

    /**
     * The sessions that joined without confirming it in a reply, and have already been attributed to an earlier call.
     */
    private final Set<SessionId> sessionsMatchedToCalls = new HashSet<>();

    private CompletableFuture<?> pendingJoinChecks = CompletableFuture.completedFuture(null);
    private boolean servedCallback;
    private boolean hasSentCall;
    private volatile boolean servedNumberedCall;

    OutgoingCalls(GlobalTransaction transaction, SessionId self) {
        this.transaction = transaction;
        this.deadline = transaction.deadline();
        this.environment = transaction.environment();
        this.participants = new Participants(self, environment.identity(), transaction.branches(), environment.risks());
    }

    public Participants participants() {
        return participants;
    }

    /**
     * Notes that a service has called back into the process that began the transaction, for which the coordinator logs
     * no join.
     */
    public synchronized void markCallbackServed() {
        servedCallback = true;
    }

    /** Notes that this process serves a call, and adds the participants that the caller knows of. */
    public void onIncomingCall(List<Participant> callerParticipants) {
        participants.add(callerParticipants);
        servedNumberedCall = true;
    }

    public boolean hasServedNumberedCall() {
        return servedNumberedCall;
    }

    /** Notes that a call is sent, and returns whether it is the transaction's first. */
    public synchronized boolean noteFirstCall() {
        boolean first = !hasSentCall;
        hasSentCall = true;
        return first;
    }

    public ServiceCall beginCall(TransactionContext context) {
        unreachedCalls.removeIf(CallNames::isRead); // They must not use up the limit of that set.
        Call call = new Call(new NumberedCall(context, environment.host().randomLong()));
        unansweredCalls.add(call);
        return call;
    }

    /** Reports a risk, and marks the transaction for rollback if it is refused. */
    private void report(RiskKind kind, String subject, String detail) {
        Risk risk = environment.risks().report(kind, subject, detail);
        if (risk.status() == Risk.Status.REFUSED) {
            transaction.markForRollback(
                    new RollbackCause(Reason.APPLICATION, risk.message(), new RiskRefusedException(risk)));
        }
    }

    /** Whether any call has had no reply, including one that has failed without a reply. */
    public boolean hasUnansweredCall() {
        return !unansweredCalls.isEmpty();
    }

    private void checkServiceJoined(String service, IfNotJoined consequence) {
        CompletableFuture<Void> checked = new CompletableFuture<>();
        synchronized (this) {
            IfNotJoined before = checkedServices.get(service);
            if (before != null && before.compareTo(consequence) >= 0) {
                return;
            }
            checkedServices.put(service, consequence);
            pendingJoinChecks = CompletableFuture.allOf(pendingJoinChecks, checked);
        }
        JoinRequests requests = environment.sessions().joinRequests();
        requests.listJoins(transaction.gtrid(), transaction.calls().context().startIndex())
                .whenComplete((joins, failure) -> {
                    try {
                        if (failure == null) {
                            joins.ifPresent(sessions -> evaluateJoinCheck(service, consequence, sessions));
                        } else {
                            reportUnconfirmed(service, consequence, "the group did not answer whether it has joined");
                        }
                    } finally {
                        checked.complete(null);
                    }
                });
    }

    /**
     * Marks the transaction for rollback if a service that had to join certainly has not, and reports a risk if that is
     * uncertain. Only the process that began the transaction can be certain, because any other may have called back to
     * it, which logs no join.
     */
    private void evaluateJoinCheck(String service, IfNotJoined consequence, List<SessionId> joined) {
        Set<SessionId> withoutReceipt = new HashSet<>(joined);
        participants.otherSessions().forEach(withoutReceipt::remove);
        withoutReceipt.remove(participants.ownSession());
        boolean certain;
        synchronized (this) {
            if (sessionsMatchedToCalls.addAll(withoutReceipt)) {
                checkedServices.put(service, IfNotJoined.ROLLBACK);
                return;
            }
            certain = withoutReceipt.isEmpty() && !servedCallback && !transaction.isJoined();
        }
        if (consequence != IfNotJoined.ROLLBACK || !certain) {
            reportUnconfirmed(service, consequence, "the group knows no join that belongs to that call");
            return;
        }
        String reason = service + " has not joined the transaction, so whatever it did is committed independently. "
                + NOT_JOINED_ADVICE;
        LOG.error("{} can only roll back: {}", transaction, reason);
        transaction.markForRollback(new RollbackCause(Reason.APPLICATION, reason));
    }

    private void reportUnconfirmed(String service, IfNotJoined consequence, String finding) {
        String detail = service + " did not confirm that it has joined, and " + finding;
        if (consequence == IfNotJoined.NOTHING) {
            LOG.debug("{}: {}", transaction, detail);
        } else if (environment.inMemoryLedger()) {
            environment
                    .risks()
                    .notChecked(
                            RiskKind.UNCONFIRMED_CALL,
                            CallNames.asSubject(service),
                            "No other process can join the transactions of a ledger in memory");
        } else {
            report(
                    RiskKind.UNCONFIRMED_CALL,
                    CallNames.asSubject(service),
                    detail + ", so its work may have committed by itself");
        }
    }

    /**
     * Refuses work in a database in which another process has written, before it misses those rows or waits for them.
     */
    void checkNotShared(ResourceName resource, Branch branch) throws SQLException {
        if (!participants.isWrittenByOthers(resource, branch)) {
            return;
        }
        try {
            environment.risks().checkStatement(RiskKind.SHARED_DATABASE, resource.value(), describeShared(resource));
        } catch (SQLException refused) {
            transaction.work().setRollbackOnly(String.valueOf(refused.getMessage()), refused);
            throw refused;
        }
    }

    /**
     * Called at the end of each call that this process serves, and of the transaction, because a connection may have
     * been taken before the other process wrote.
     */
    public void reportSharedDatabases() {
        for (ResourceName resource : participants.resourcesWrittenByOthers()) {
            report(RiskKind.SHARED_DATABASE, resource.value(), describeShared(resource));
        }
    }

    private static String describeShared(ResourceName resource) {
        return "Another service of this transaction has written in the same database as resource " + resource
                + ", and this process does not see those rows before the commit";
    }

    /** A fallback may be right to go on without the service, so this is a risk, and not always a rollback. */
    private void reportUnreachedCalls() {
        for (String call : unreachedCalls) {
            if (call.equals(ServiceCallGuard.FURTHER_CALLS)) {
                environment
                        .risks()
                        .notChecked(
                                RiskKind.IGNORED_FAILED_CALL,
                                call,
                                "more than " + ServiceCallGuard.UNREACHED_CALLS_MAX + " different calls of one"
                                        + " transaction could not connect, and the further ones are not remembered."
                                        + " Make fewer calls in a transaction");
            } else if (!CallNames.isRead(call)) {
                report(
                        RiskKind.IGNORED_FAILED_CALL,
                        CallNames.serviceOf(call),
                        "The transaction would commit without the work of the call " + call + ", which could not"
                                + " connect and was not repeated");
            }
        }
    }

    /**
     * Waits for the pending checks with the coordinator. Call it before the transaction completes, because the
     * coordinator then forgets who joined.
     */
    void awaitChecks(boolean commits) {
        reportSharedDatabases();
        if (commits
                && !unreachedCalls.isEmpty()
                && transaction.lifecycle().status() == Status.STATUS_ACTIVE
                && !transaction.work().requestedSettings().configured().readOnly()) {
            reportUnreachedCalls();
        }
        CompletableFuture<?> pending;
        synchronized (this) {
            pending = pendingJoinChecks;
        }
        try {
            if (!pending.isDone()) {
                deadline.awaitUninterruptibly(pending, deadline.expiresAtNanos());
            }
        } catch (ExecutionException | TimeoutException timedOut) {
            transaction.markForRollback(new RollbackCause(Reason.TIMEOUT, deadline.describe()));
        }
    }

    private final class Call implements ServiceCall, ServiceCallGuard.Factory {
        private final NumberedCall numbered;

        /** Whether one of Nemcon's clients sends the call. It then reports the result to its own guard. */
        private volatile boolean hasGuard;

        /** False once a reply has shown that the call only reads. */
        private volatile boolean modifies = true;

        private volatile boolean overHttp;

        private final Runnable onWork =
                transaction.work().savepoints().beginWorkBeyondSavepoints("the work of another service");

        Call(NumberedCall numbered) {
            this.numbered = numbered;
        }

        @Override
        public ServiceCallGuard newGuard() {
            hasGuard = true;
            return createGuard();
        }

        private ServiceCallGuard createGuard() {
            return new ServiceCallGuard(transaction.jta(), transaction.calls()::onFailedCall, unreachedCalls);
        }

        @Override
        public NumberedCall numbered() {
            return numbered;
        }

        @Override
        public List<Participant> participants() {
            return participants.all(environment.sessions().resources()); // A callback must reach this instance.
        }

        @Override
        public void repliedOverHttp(String service, String method, int status, @Nullable String receiptHeader) {
            overHttp = true;
            ServiceCall.super.repliedOverHttp(service, method, status, receiptHeader);
            if (!hasGuard) {
                createGuard().onHttpResponse(method + " " + service, status);
            }
        }

        @Override
        public void replied(String service, boolean succeeded, boolean mayWrite, @Nullable String receiptHeader) {
            unansweredCalls.remove(this);
            modifies = mayWrite;
            ServiceCall.super.replied(service, succeeded, mayWrite, receiptHeader);
        }

        @Override
        public void received(Receipt receipt) {
            if (participants.showWorkOfCall(receipt)) {
                onWork.run();
            }
            participants.add(receipt.participants());
            if (receipt.asksForAnotherInstance()) {
                String reason = receipt.kind() == Receipt.Kind.STOPPING
                        ? "a service has refused a call because it is shutting down, and no other instance was reached"
                        : "a service has refused a call: " + ServiceIdentity.WRONG_INSTANCE_MESSAGE;
                transaction.markForRollback(new RollbackCause(Reason.APPLICATION, reason));
                LOG.warn("{} can only roll back: {}", transaction, reason);
            }
        }

        @Override
        public void succeededWithoutReceipt(String service, boolean mustJoin) {
            if (mustJoin) {
                onWork.run();
            }
            if (mustJoin && !environment.inMemoryLedger()) { // Tests call stubs, which cannot join.
                reportIfReceiptWasDue(service);
                checkServiceJoined(service, IfNotJoined.ROLLBACK);
            } else {
                checkServiceJoined(service, modifies ? IfNotJoined.RISK : IfNotJoined.NOTHING);
            }
        }

        /**
         * Over HTTP, a join that the group knows is no proof, because the service may have redirected the request to a
         * host that has done the work by itself.
         */
        private void reportIfReceiptWasDue(String service) {
            if (overHttp) {
                report(
                        RiskKind.UNCONFIRMED_CALL,
                        CallNames.asSubject(service),
                        "The reply of " + service + " to a modifying request has no header " + Receipt.HEADER
                                + ", so its work may have committed by itself, there or at a host to which it was"
                                + " redirected");
            }
        }
    }
}
