package io.nemcon.spring.boot.risk;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.HandedTask;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.internal.WriteChecks;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.Risks;
import io.nemcon.spring.boot.code.ApplicationPackages;
import io.nemcon.spring.boot.code.CatchBlocks;
import io.nemcon.spring.boot.risk.CommittedTables.Statement;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.sql.SQLException;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.util.ClassUtils;

/**
 * Reports {@link Work} of the application that has committed in part. Outside of a web request, an {@code @Async} method or a job, each transaction with
 * its callbacks is one piece of work. Nothing here refuses or throws. Thread-safe.
 */
public final class PartialCommits {
    private static final Logger LOG = LoggerFactory.getLogger(Risks.class);

    private final RiskRegistry risks;
    private final TransactionManager transactions;
    private final ApplicationPackages application;
    private final Callers callers;
    private final CatchBlocks catchBlocks;
    private final IndependentWrites independent;
    private final UnfinishedTransactions unfinished;

    @SuppressWarnings("ThreadLocalUsage") // Each application context has a client of its own.
    private final ThreadLocal<@Nullable Work> ofThread = new ThreadLocal<>();

    /** Begins to watch the writes of this client. */
    public PartialCommits(Nemcon nemcon, ApplicationPackages application, IndependentWrites independent) {
        this.risks = RiskRegistry.of(nemcon.risks());
        this.transactions = nemcon.transactionManager();
        this.application = application;
        this.callers = new Callers(application);
        this.catchBlocks = new CatchBlocks(application);
        this.independent = independent;
        this.unfinished = new UnfinishedTransactions(nemcon);
        if (application.areKnown()) {
            risks.writes().addInTransaction(this::beforeWriteInTransaction);
            risks.writes().addResults(new Results());
        }
    }

    public UnfinishedTransactions unfinished() {
        return unfinished;
    }

    /** Called before a web request, an {@code @Async} method or a job runs. */
    void beforeCall(Object owner, BooleanSupplier isHandlingFailure) {
        unfinished.beforeCall(owner);
        begin(owner, isHandlingFailure);
    }

    /** @param handler null if it is not known */
    void afterCall(Object owner, @Nullable String handler, Ending ending) {
        unfinished.afterCall(owner, handler == null ? "servlet" : handler);
        end(owner, handler, ending);
    }

    /** Begins the calling thread's work, unless it has some. */
    private void begin(Object owner, BooleanSupplier isHandlingFailure) {
        if (application.areKnown() && ofThread.get() == null) {
            ofThread.set(new Work(owner, isHandlingFailure, catchBlocks::isInOne));
        }
    }

    /**
     * Ends the calling thread's work, if this owner has begun it.
     *
     * @param handler null to name the method that has committed first
     * @param ending how the work has ended
     */
    @SuppressWarnings("ReferenceEquality") // The owner is an identity.
    private void end(Object owner, @Nullable String handler, Ending ending) {
        Work work = ofThread.get();
        if (work == null || work.owner != owner) {
            return;
        }
        ofThread.remove();
        String partial = work.describeIfPartial(ending);
        if (partial != null && !(ending.runsAgain() && work.isBatchWithFailedItem())) {
            report(handler, work.committers(), partial);
        }
    }

    /** The risk can be accepted for the handler, or for a method that commits by itself in many handlers. */
    private void report(@Nullable String handler, List<String> committers, String partial) {
        boolean areAccepted = !committers.isEmpty()
                && committers.stream().allMatch(method -> risks.accepts(RiskKind.PARTIAL_COMMIT, method));
        String unaccepted = committers.stream()
                .filter(method -> areAccepted || !risks.accepts(RiskKind.PARTIAL_COMMIT, method))
                .findFirst()
                .orElse("");
        String called = handler == null ? unaccepted : handler;
        String subject = areAccepted ? unaccepted : called;
        String detail = "a call of " + called + " " + partial;
        if (!areAccepted && !unaccepted.isEmpty() && !unaccepted.equals(called)) {
            detail += ". If the first part is meant to commit by itself, accept " + RiskKind.PARTIAL_COMMIT.id() + ":"
                    + unaccepted;
        }
        if (!risks.isWorthChecking(RiskKind.PARTIAL_COMMIT, subject)) {
            LOG.debug("{} again: {}", RiskKind.PARTIAL_COMMIT.id(), detail);
        }
        risks.report(RiskKind.PARTIAL_COMMIT, subject, detail);
    }

    /** Runs an {@code @Async} method, on its executor's thread, as one piece of work. */
    public @Nullable Object runAsyncMethod(MethodInvocation call) throws Throwable {
        beforeCall(call, () -> false);
        Throwable thrown = null;
        try {
            return call.proceed();
        } catch (Exception | Error failed) {
            thrown = failed;
            throw failed;
        } finally {
            HandedTask task = HandedTask.ofThread(risks);
            boolean callerCannotKnow =
                    call.getMethod().getReturnType() == void.class && task != null && !task.isSubmitterRollingBack();
            afterCall(
                    call,
                    ClassUtils.getQualifiedMethodName(call.getMethod()),
                    new Ending(thrown, 0, callerCannotKnow, false));
        }
    }

    /**
     * Called when Spring has begun a transaction that may write. It is noted now, because JPA has sent nothing when a
     * method fails.
     *
     * @param scope Spring's object for the transaction
     */
    public void onBegin(Object scope, TransactionDefinition definition) {
        begin(scope, () -> false);
        Work work = current();
        Transaction transaction = Transactions.ofThread(transactions);
        if (work == null || transaction == null) {
            return;
        }
        String method = callers.ofTransaction(definition);
        if (method != null) {
            boolean meantToSurvive =
                    definition.getPropagationBehavior() == TransactionDefinition.PROPAGATION_REQUIRES_NEW
                            && risks.accepts(RiskKind.INDEPENDENT_WRITE, method)
                            && !work.isInCallback();
            work.add(transaction, meantToSurvive ? null : method);
        }
    }

    /** Called when Spring has committed a transaction, before it runs the callbacks. */
    public void beforeCallbacks(Transaction committed) {
        Work work = current();
        Work.Part part = work == null ? null : work.partOf(committed);
        if (work != null && part != null && part.method != null && part.hasWritten()) {
            CommitCallbacks.watch(work, application);
        }
    }

    /** Called when the callbacks of a transaction of Spring have run. */
    public void afterCallbacks(Object scope) {
        unfinished.onEnd(scope);
        end(scope, null, Ending.NORMAL);
    }

    /** Called when a method's rules say that its transaction commits despite this exception. */
    void onCommitDespite(Throwable thrown) {
        Work work = current();
        if (work != null) {
            work.onCommitDespite(thrown);
        }
    }

    /** Work beside a suspended transaction is a library's, or is a risk of its own. */
    private @Nullable Work current() {
        Work work = ofThread.get();
        return work == null || independent.isBesideTransaction() ? null : work;
    }

    /** Notes a transaction that no method of the application has begun through Spring. */
    private void beforeWriteInTransaction() {
        Work work = current();
        Transaction transaction = work == null ? null : Transactions.ofThread(transactions);
        if (work != null && transaction != null && work.partOf(transaction) == null) {
            work.add(transaction, callers.ofWrite());
        }
    }

    private final class Results implements WriteChecks.Results {
        @Override
        public void onWritten(String resource, String sql, boolean autoCommit) {
            Work work = current();
            if (work == null) {
                return;
            }
            Transaction transaction = Transactions.ofThread(transactions);
            if (autoCommit) {
                String method = transaction == null ? callers.ofWrite() : null;
                if (method != null) {
                    work.onAutoCommit(method, new Statement(resource, sql));
                }
            } else {
                Work.Part part = transaction == null ? null : work.partOf(transaction);
                if (part != null) {
                    part.onWritten(new Statement(resource, sql));
                }
            }
        }

        /** The message is left out, because it may quote the values of a row. */
        @Override
        public void onAutoCommitFailed(String resource, SQLException failure) {
            Work work = current();
            String method = work == null || Transactions.ofThread(transactions) != null ? null : callers.ofWrite();
            if (work != null && method != null) {
                work.onFailure(
                        method,
                        "a write of " + method + " to " + resource + " has failed with SQLSTATE "
                                + failure.getSQLState());
            }
        }
    }
}
