package io.nemcon.client.joined;

import io.nemcon.client.context.JoinListener;
import io.nemcon.client.context.JoinRefusedException;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.context.Participant;
import io.nemcon.client.context.Propagation;
import io.nemcon.client.context.ServiceCall;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.transaction.Environment;
import io.nemcon.client.transaction.GlobalTransaction;
import io.nemcon.client.transaction.RollbackCause;
import io.nemcon.client.transaction.ServiceIdentity;
import io.nemcon.client.transaction.ThreadTransactions;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Propagates the transactions of this process's threads to other processes, and joins theirs. Thread-safe. */
public final class ThreadPropagation implements Propagation {

    private final Environment environment;
    private final Duration closeTimeout;
    private final List<JoinListener> listeners = new CopyOnWriteArrayList<>();
    private final ThreadTransactions threadTransactions;
    private final JoinedTransactions joinedTransactions;

    /**
     * The call for which each thread has joined a transaction; null if it has not joined one. Not static, because each
     * client has its own.
     */
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable ServedCall> servedCall = new ThreadLocal<>();

    /** The incoming call that a thread serves. */
    private record ServedCall(@Nullable Gtrid gtrid, long number, String target) {

        /** Stands for all calls that have no number. */
        static final ServedCall UNNUMBERED = new ServedCall(null, 0, "");
    }

    /** The transactions that began in this process and were propagated, so that a service may call back in them. */
    private final Map<Gtrid, GlobalTransaction> propagatedTransactions = new ConcurrentHashMap<>();

    public ThreadPropagation(Environment environment, JoinedTransactions joinedTransactions, Duration closeTimeout) {
        this.environment = environment;
        this.closeTimeout = closeTimeout;
        this.threadTransactions = environment.threadTransactions();
        this.joinedTransactions = joinedTransactions;
    }

    @Override
    public @Nullable TransactionContext current() {
        GlobalTransaction transaction = threadTransactions.current();
        if (transaction == null) {
            return null;
        }
        TransactionContext context = transaction.calls().propagate();
        if (!transaction.isJoined()) {
            propagatedTransactions.put(transaction.gtrid(), transaction);
        }
        return context;
    }

    @Override
    public @Nullable ServiceCall beginCall() {
        GlobalTransaction transaction = threadTransactions.current();
        if (transaction == null) {
            return null;
        }
        TransactionContext context = require();
        if (!transaction.isJoined() && transaction.calls().outgoing().noteFirstCall()) {
            Admission.describeCaller(environment, transaction, context);
        }
        return transaction.calls().outgoing().beginCall(context);
    }

    @Override
    public void setServiceName(String name) {
        if (name.isBlank()) {
            throw new IllegalArgumentException("the name of a service must not be blank");
        }
        environment.identity().setServiceName(name);
    }

    @Override
    public JoinedScope refuseWorkUntilJoined(String reason) {
        return new UnjoinedScope(threadTransactions, reason);
    }

    @Override
    public void addJoinListener(JoinListener listener) {
        listeners.add(listener);
    }

    @Override
    public void drain() {
        joinedTransactions.drain(closeTimeout);
    }

    @Override
    public ThreadScope join(TransactionContext context) {
        requireJoinKey(context);
        ServedCall before = servedCall.get();
        ThreadScope scope = enterTransaction(context, before == null ? ServedCall.UNNUMBERED : before, null);
        if (scope.transaction().calls().outgoing().hasServedNumberedCall()) {
            keepOtherInstancesOut(scope);
        }
        return scope;
    }

    private static void requireJoinKey(TransactionContext context) {
        if (!context.hasJoinKey()) {
            throw JoinRefusals.missingKey(context.gtrid());
        }
    }

    /** A call's work may continue on another thread after the call's own thread has let other instances in. */
    private void keepOtherInstancesOut(ThreadScope scope) {
        TransactionContext context = scope.context();
        try {
            SessionId self = Objects.requireNonNullElse(
                    sessionIn(context.gtrid()), context.gtrid().session());
            Admission admission = Admission.ofContinuedCall(environment, context, self);
            admission.keepUntilCompleted(scope.transaction());
            scope.setFinalCleanup(() -> admission.end(scope.transaction()));
        } catch (JoinRefusedException refused) {
            scope.transaction()
                    .markForRollback(new RollbackCause(Reason.APPLICATION, String.valueOf(refused.getMessage())));
            scope.close();
            throw refused;
        }
    }

    @Override
    public JoinedScope joinOnce(NumberedCall call, String target) {
        return joinOnce(call, target, null);
    }

    @Override
    public JoinedScope joinOnce(NumberedCall call, String target, @Nullable String participants) {
        requireJoinKey(call.context());
        List<Participant> known = ServiceCall.parseParticipants(participants, call);
        List<Participant> others = rejectIfWrongInstance(call.context().gtrid(), known);
        ServedCall served = new ServedCall(call.context().gtrid(), call.number(), target);
        ThreadScope scope;
        if (served.equals(servedCall.get())) {
            scope = enterTransaction(call.context(), served, null); // The request is passing through a second filter.
        } else {
            scope = admitCallAndEnterTransaction(call, served);
        }
        scope.setServedCall(call, known);
        scope.transaction().calls().setWrittenByUnnamedServices(writtenByUnnamedServices(others));
        return asWatchedCall(scope);
    }

    @Override
    public JoinedScope joinBroadcast(TransactionContext context) {
        return asWatchedCall(join(context));
    }

    private static JoinedScope asWatchedCall(ThreadScope scope) {
        if (scope.transaction() instanceof JoinedTransaction joined) {
            joined.onWatchedCall();
        }
        return scope;
    }

    /** Returns the session under which this process has begun or joined the transaction; null if it has done neither. */
    private @Nullable SessionId sessionIn(Gtrid gtrid) {
        return propagatedTransactions.containsKey(gtrid) ? gtrid.session() : joinedTransactions.joinedSessionOf(gtrid);
    }

    /**
     * Refuses a call that belongs to another instance of this service. Runs before the coordinator learns of
     * the call, so that the caller can send it elsewhere.
     *
     * @return the participants other than this process
     */
    private List<Participant> rejectIfWrongInstance(Gtrid gtrid, List<Participant> known) {
        SessionId self = sessionIn(gtrid);
        if (self == null) {
            joinedTransactions.requireNotDraining(gtrid);
        }
        List<Participant> others =
                known.stream().filter(one -> !one.session().equals(self)).toList();
        ServiceIdentity identity = environment.identity();
        if (others.stream().anyMatch(identity::isWritingInstance)) {
            throw JoinRefusals.wrongInstance(gtrid, identity);
        }
        return others;
    }

    /**
     * Returns the resources in which a process without a service name has written. That may be another instance of this
     * service, which can't be recognized as one.
     */
    private List<ResourceName> writtenByUnnamedServices(List<Participant> others) {
        List<ResourceName> resources = new ArrayList<>();
        for (Participant other : others) {
            environment.identity().resourceSharedWithUnnamedService(other).ifPresent(resources::add);
        }
        return resources;
    }

    private ThreadScope admitCallAndEnterTransaction(NumberedCall call, ServedCall served) {
        TransactionContext context = call.context();
        requireNoOtherTransaction(context.gtrid());
        SessionId self = sessionIn(context.gtrid());
        if (self == null) {
            joinedTransactions.requireJoinable(context);
        }
        Admission admission = Admission.ofCall(environment, call, served.target(), self);
        ThreadScope scope;
        try {
            scope = enterTransaction(context, served, admission);
        } catch (RuntimeException | Error refused) {
            admission.end(null);
            throw refused;
        }
        scope.setFinalCleanup(() -> admission.end(scope.transaction()));
        if (admission.isRepeat()) {
            try (scope) {
                throw JoinRefusals.repeated(scope.transaction(), served.target());
            }
        }
        return scope;
    }

    @Override
    public boolean isJoined() {
        return servedCall.get() != null;
    }

    private void requireNoOtherTransaction(Gtrid gtrid) {
        GlobalTransaction current = threadTransactions.current();
        if (current != null && !current.gtrid().equals(gtrid)) {
            throw new IllegalStateException(
                    "the thread has " + current + ", so it can't join tx " + gtrid + ": suspend it first");
        }
    }

    /** @param admission null unless the leader has just admitted a numbered call */
    private ThreadScope enterTransaction(TransactionContext context, ServedCall served, @Nullable Admission admission) {
        requireNoOtherTransaction(context.gtrid());
        GlobalTransaction begunHere = propagatedTransactions.get(context.gtrid());
        if (begunHere == null) {
            JoinedCommitDriver driver = admission == null
                    ? joinedTransactions.enterTransaction(context)
                    : joinedTransactions.enterTransaction(context, admission);
            return openScope(context, driver.transaction(), served, driver::leaveTransaction);
        }
        if (begunHere.isCompleted()) {
            throw new JoinRefusedException(JoinRefusedException.Kind.OVER, begunHere + " has already ended");
        }
        if (context.joinKey() != begunHere.calls().context().joinKey()) {
            throw JoinRefusals.wrongKey(context.gtrid());
        }
        if (admission != null) {
            admission.keepUntilCompleted(begunHere);
        }
        begunHere.calls().outgoing().markCallbackServed();
        return openScope(context, begunHere, served, () -> {});
    }

    private ThreadScope openScope(
            TransactionContext context, GlobalTransaction transaction, ServedCall served, Runnable onClose) {
        ServedCall before = servedCall.get();
        ThreadScope scope = new ThreadScope(threadTransactions, context, transaction, () -> {
            servedCall.set(before);
            onClose.run();
        });
        servedCall.set(served);
        threadTransactions.setWorkRefusalReason(null);
        scope.notifyOfJoin(listeners);
        return scope;
    }

    public boolean hasPropagatedTransactions() {
        return !propagatedTransactions.isEmpty();
    }

    /** Forgets completed transactions, so that they cannot be joined again. Called by a timer. */
    public void tick() {
        propagatedTransactions.values().removeIf(GlobalTransaction::isCompleted);
    }
}
