package io.nemcon.client.jta;

import static io.nemcon.client.jta.CompletionResult.systemException;

import io.nemcon.client.branch.Enlister;
import io.nemcon.client.commit.LocalTerminator;
import io.nemcon.client.context.Propagation;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.joined.JoinedTransactions;
import io.nemcon.client.joined.ThreadPropagation;
import io.nemcon.client.lock.ThreadHolds;
import io.nemcon.client.metrics.MetricSink;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.client.session.SessionException;
import io.nemcon.client.session.Sessions;
import io.nemcon.client.session.TransactionSlot;
import io.nemcon.client.transaction.Environment;
import io.nemcon.client.transaction.GlobalTransaction;
import io.nemcon.client.transaction.JtaConfig;
import io.nemcon.client.transaction.RollbackCause;
import io.nemcon.client.transaction.ServiceIdentity;
import io.nemcon.client.transaction.ThreadTransactions;
import io.nemcon.client.transaction.TransactionDeadline;
import io.nemcon.client.transaction.TransactionWaits;
import io.nemcon.client.transaction.WaitReporter;
import io.nemcon.client.transaction.Workers;
import io.nemcon.core.protocol.Reason;
import io.nemcon.node.host.Host;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.InvalidTransactionException;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The JTA transaction manager, which associates transactions with threads (JTA 2.0, TransactionManager). Thread-safe.
 */
public final class NemconTransactionManager implements TransactionManager, AutoCloseable {

    private final Host host;
    private final Sessions sessions;
    private final JtaConfig config;
    private final Workers workers;
    private final ThreadTransactions threadTransactions;
    private final Environment environment;
    private final JoinedTransactions joinedTransactions;
    private final ThreadPropagation propagation;
    private final WaitReporter lockWaitReporter;

    /**
     * @param threadLocks the distributed locks that threads hold, on which their commits depend
     * @param closeTimeout how long {@link Propagation#drain} waits
     * @param inMemory whether the coordinator's state is only in memory, as in an application's tests
     */
    public NemconTransactionManager(
            Host host,
            Sessions sessions,
            ThreadHolds threadLocks,
            JtaConfig config,
            MetricSink metrics,
            Duration closeTimeout,
            boolean inMemory,
            RiskRegistry risks) {
        this.host = host;
        this.sessions = sessions;
        this.config = config;
        this.threadTransactions = new ThreadTransactions(threadLocks);
        this.workers = new Workers(host, config, this::needsTimerTicks, this::tick);
        MissingRecoveryAgentWarning missingAgentWarning = new MissingRecoveryAgentWarning(sessions, workers, risks);
        this.environment = new Environment(
                host,
                sessions,
                workers,
                threadTransactions,
                threadLocks,
                transaction -> new NemconTransaction(transaction, missingAgentWarning),
                config,
                metrics,
                new ServiceIdentity(config.name(), sessions),
                inMemory,
                risks);
        risks.writes().add(new ForeignTransactions(risks));
        this.joinedTransactions = new JoinedTransactions(environment);
        this.propagation = new ThreadPropagation(environment, joinedTransactions, closeTimeout);
        this.lockWaitReporter = new WaitReporter(environment, this::forEachOpenTransaction);
    }

    private boolean needsTimerTicks() {
        return sessions.open() > 0
                || joinedTransactions.hasTransactions()
                || propagation.hasPropagatedTransactions()
                || lockWaitReporter.hasPendingWork();
    }

    private void forEachOpenTransaction(Consumer<TransactionWaits> visitor) {
        sessions.forEachAttached(TransactionWaits.class, visitor);
        joinedTransactions.forEach(transaction -> visitor.accept(transaction.lockWaits()));
    }

    /**
     * Starts the rollback of every transaction whose commit has not reached the databases. Closing a pool does not end
     * them in every database, because some drivers ignore {@code Connection.abort}. Returns whether there was any.
     */
    public boolean rollBackOpenTransactions() {
        RollbackCause cause = new RollbackCause(Reason.SESSION_ENDED, "its client was closed");
        List<TransactionWaits> open = new ArrayList<>();
        sessions.forEachAttached(TransactionWaits.class, open::add);
        boolean any = false;
        for (TransactionWaits transaction : open) {
            any |= transaction.rollBackAsynchronously(cause);
        }
        return any;
    }

    private void tick() {
        workers.phaseExecutor().moveQueuedCallsToPool();
        sessions.ringAlarms(host.nanoTime());
        joinedTransactions.tick(host.nanoTime());
        propagation.tick();
        lockWaitReporter.tick();
    }

    @Override
    public void begin() throws NotSupportedException, SystemException {
        GlobalTransaction current = threadTransactions.current();
        if (current != null) {
            throw new NotSupportedException("the thread already has " + current
                    + (current.lifecycle().isRollingBack()
                            ? ", which can only roll back: call rollback() first"
                            : ", and transactions can't be nested: end it first, or suspend() it"));
        }
        String refusal = threadTransactions.workRefusalReason();
        if (refusal != null) {
            throw new SystemException(refusal);
        }
        // A transaction that a database decides needs no session, so the loss of that would not stop it.
        Risk changedGroup = environment.risks().refused(RiskKind.CHANGED_GROUP, "");
        if (changedGroup != null) {
            throw systemException(changedGroup.message(), new RiskRefusedException(changedGroup));
        }
        environment.risks().log().onTransactionBegun();
        int seconds = threadTransactions.timeoutSeconds();
        TransactionDeadline deadline = TransactionDeadline.fromNow(
                seconds == 0 ? config.timeout().toMillis() : TimeUnit.SECONDS.toMillis(seconds), host);
        try {
            TransactionSlot slot = sessions.begin(deadline.expiresAtNanos());
            workers.startPeriodicChecks();
            GlobalTransaction begun = LocalTerminator.begin(slot, deadline, environment);
            threadTransactions.setCurrent(begun);
            threadTransactions.guards().applyTo(begun);
        } catch (SessionException refused) {
            throw systemException(refused.getMessage(), refused);
        }
    }

    @Override
    public void commit()
            throws RollbackException, HeuristicMixedException, HeuristicRollbackException, SystemException {
        GlobalTransaction current = requireTransaction("commit");
        try {
            current.jta().commit();
        } finally {
            threadTransactions.dissociateIfCompleted();
        }
    }

    @Override
    public void rollback() throws SystemException {
        GlobalTransaction current = requireTransaction("roll back");
        try {
            current.jta().rollback();
        } finally {
            threadTransactions.dissociateIfCompleted();
        }
    }

    @Override
    public void setRollbackOnly() {
        requireTransaction("mark for rollback").setRollbackOnly();
    }

    @Override
    public int getStatus() {
        GlobalTransaction current = threadTransactions.current();
        return current == null
                ? Status.STATUS_NO_TRANSACTION
                : current.lifecycle().status();
    }

    @Override
    public @Nullable Transaction getTransaction() {
        GlobalTransaction current = threadTransactions.current();
        return current == null ? null : current.jta();
    }

    /** Sets the timeout of transactions that this thread begins from now on; 0 for the default. */
    @Override
    public void setTransactionTimeout(int seconds) throws SystemException {
        if (seconds < 0) {
            throw new SystemException("a transaction timeout must be 0 or more seconds, not " + seconds);
        }
        threadTransactions.setTimeoutSeconds(seconds);
    }

    @Override
    public @Nullable Transaction suspend() {
        GlobalTransaction current = threadTransactions.current();
        if (current == null) {
            return null;
        }
        threadTransactions.setCurrent(null);
        current.dissociateThread();
        return current.jta();
    }

    /** Resumes the transaction on the calling thread. Does nothing if the thread has it already. */
    @Override
    public void resume(@Nullable Transaction transaction) throws InvalidTransactionException {
        GlobalTransaction current = threadTransactions.current();
        if (current != null && current.jta() == transaction) {
            return;
        }
        if (current != null) {
            throw new IllegalStateException("the thread has " + current + ", so it can't resume " + transaction);
        }
        if (!(transaction instanceof NemconTransaction ours)
                || ours.global().environment().threadTransactions() != threadTransactions) {
            throw new InvalidTransactionException(transaction + " does not belong to this transaction manager");
        }
        GlobalTransaction resumed = ours.global();
        if (resumed.isResultDelivered()) {
            throw new InvalidTransactionException(resumed + " has ended and can't be resumed");
        }
        threadTransactions.setCurrent(resumed);
        resumed.associateThread();
    }

    GlobalTransaction requireTransaction(String purpose) {
        GlobalTransaction current = threadTransactions.current();
        if (current == null) {
            throw new IllegalStateException("the thread has no transaction to " + purpose
                    + ": none was begun on it, or it was ended already. To move a transaction between threads, call"
                    + " suspend() on the old thread and resume() on the new one");
        }
        return current;
    }

    /** See {@link OuterTransactions}. */
    public void takePartIn(TransactionManager outer, TransactionSynchronizationRegistry registry) {
        if (outer instanceof NemconTransactionManager || registry instanceof SynchronizationRegistry) {
            throw new IllegalArgumentException("give the container's transaction manager and registry, not Nemcon's");
        }
        threadTransactions.followOuterTransactions(new OuterTransactions(this, outer, registry));
    }

    ThreadTransactions threadTransactions() {
        return threadTransactions;
    }

    public NemconUserTransaction userTransaction() {
        return new NemconUserTransaction(this);
    }

    public SynchronizationRegistry synchronizationRegistry() {
        return new SynchronizationRegistry(this);
    }

    public Enlister enlister() {
        return new ThreadEnlister(
                threadTransactions,
                config.lastResourceCommit(),
                sessions.deciders(),
                environment.risks(),
                environment.threadLocks(),
                new GuardingTransactions(this));
    }

    public Propagation propagation() {
        return propagation;
    }

    /** Stops the background threads. Open transactions are left to the recovery agents. */
    @Override
    public void close() {
        joinedTransactions.close();
        workers.close();
        lockWaitReporter.close();
    }
}
