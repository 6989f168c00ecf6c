package io.nemcon.services;

import io.nemcon.client.Nemcon;
import io.nemcon.client.context.Propagation;
import io.nemcon.client.internal.HandedTask;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.jta.TransactionControl;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskRefusedException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds work that a transaction starts, but that commits independently: modifying calls that do not carry the
 * transaction, and the writes of tasks on other threads. It reports them as the risks {@code undeclared-service} and
 * {@code work-on-other-thread}. Work that a read-only transaction starts, or that starts after the commit, is no risk.
 * The Spring Boot starter applies it to Spring's clients and executors. Thread-safe.
 */
public final class IndependentWork {

    private static final Logger LOG = LoggerFactory.getLogger(IndependentWork.class);

    private static final Set<String> READING_METHODS = Set.of("GET", "HEAD", "OPTIONS");

    private static final String NOT_PROPAGATED = "through a client that does not propagate it. With Spring Boot, a"
            + " client propagates the transaction to the declared services if it comes from one of Boot's builders";

    private final TransactionManager transactions;
    private final Propagation propagation;
    private final RiskRegistry risks;

    private IndependentWork(Nemcon nemcon) {
        this.transactions = nemcon.transactionManager();
        this.propagation = nemcon.propagation();
        this.risks = RiskRegistry.of(nemcon.risks());
    }

    /** Returns the checks for the transactions of this client. */
    public static IndependentWork of(Nemcon nemcon) {
        return new IndependentWork(nemcon);
    }

    /** Returns what the calling thread works for, so that any thread can check its calls. */
    public Origin ofThisThread() {
        return new Origin(transactionOfThread(), propagation.isJoined() ? null : HandedTask.ofThread(risks));
    }

    private @Nullable Transaction transactionOfThread() {
        try {
            return transactions.getTransaction();
        } catch (SystemException broken) {
            throw new IllegalStateException("the thread's transaction could not be determined", broken);
        }
    }

    /**
     * Returns a task for an executor whose writes and calls are checked, or the same task if the calling thread works
     * for no transaction.
     *
     * @param subject names the executor or the method in the risk, without spaces and commas
     */
    @SuppressWarnings("try") // The run only has to be closed.
    public <T> Callable<T> watching(String subject, Callable<T> task) {
        Transaction submitter = ofThisThread().atRisk();
        if (submitter == null) {
            return task;
        }
        return () -> {
            try (HandedTask run = begin(subject, submitter)) {
                return task.call();
            }
        };
    }

    /** Like {@link #watching(String, Callable)}. */
    @SuppressWarnings("try") // The run only has to be closed.
    public Runnable watching(String subject, Runnable task) {
        Transaction submitter = ofThisThread().atRisk();
        if (submitter == null) {
            return task;
        }
        return () -> {
            try (HandedTask run = begin(subject, submitter)) {
                task.run();
            }
        };
    }

    /**
     * Called before a task that always does the same work, such as one method, is handed over. If an earlier run has
     * been refused, this stops the calling thread's transaction while that can still roll back.
     *
     * @throws RiskRefusedException if the task must not be handed over
     */
    public void beforeRepeatedTask(String subject) {
        Risk known = risks.refused(RiskKind.WORK_ON_OTHER_THREAD, subject);
        Transaction submitter = transactionOfThread();
        if (known != null && submitter != null && mayRollBackWork(submitter)) {
            markForRollback(submitter, known.message());
            throw new RiskRefusedException(known);
        }
    }

    /** Returns null if the task runs in the transaction, as it does when a full executor lets its caller run it. */
    private @Nullable HandedTask begin(String subject, Transaction submitter) {
        return submitter.equals(transactionOfThread())
                ? null
                : HandedTask.begin(risks, subject, submitter, reason -> markForRollback(submitter, reason));
    }

    static boolean modifies(String httpMethod) {
        return !READING_METHODS.contains(httpMethod);
    }

    /** Returns {@code host:port}. */
    static String serviceAt(URI address) {
        String host = address.getHost();
        if (host == null) { // a name with an underscore, which URI takes for no host
            String authority = String.valueOf(address.getRawAuthority());
            return authority.substring(authority.lastIndexOf('@') + 1);
        }
        int port = address.getPort();
        return host + ":" + (port >= 0 ? port : "https".equalsIgnoreCase(address.getScheme()) ? 443 : 80);
    }

    /** Whether the transaction's work can still be rolled back. The callbacks after its end mean to be independent. */
    private static boolean mayRollBackWork(Transaction transaction) {
        try {
            int status = transaction.getStatus();
            return (status == Status.STATUS_ACTIVE || status == Status.STATUS_MARKED_ROLLBACK)
                    && !TransactionControl.of(transaction).settings().readOnly();
        } catch (SystemException broken) {
            throw new IllegalStateException("the status of the thread's transaction could not be determined", broken);
        }
    }

    private static void markForRollback(Transaction transaction, String reason) {
        try {
            TransactionControl.of(transaction).setRollbackOnlyAfterFailedCall(reason);
        } catch (IllegalStateException itsEndHasBegun) {
            LOG.debug("{} has ended before a risk of its work was found: {}", transaction, reason);
        }
    }

    /** The transaction for which a thread works, as its own or by a task that it has handed over. Thread-safe. */
    public final class Origin {
        private final @Nullable Transaction transaction;
        private final @Nullable HandedTask task;

        private Origin(@Nullable Transaction transaction, @Nullable HandedTask task) {
            this.transaction = transaction;
            this.task = task;
        }

        /**
         * Checks an HTTP request that does not carry the transaction, before it is sent.
         *
         * @throws RiskRefusedException if it must not be sent. The transaction can then only roll back
         */
        public void beforeRequest(String method, URI address) {
            if (modifies(method)) {
                beforeCall(serviceAt(address));
            }
        }

        /**
         * Checks a call that may modify data and does not carry the transaction, before it is sent.
         *
         * @throws RiskRefusedException if it must not be sent. The transaction can then only roll back
         */
        public void beforeCall(String service) {
            beforeUndeclaredCall(service, NOT_PROPAGATED);
        }

        /**
         * Checks an email before it is sent.
         *
         * @param sender names the sender in the risk, without spaces and commas
         * @throws RiskRefusedException if it must not be sent. The transaction can then only roll back
         */
        public void beforeMail(String sender) {
            beforeUndeclaredCall(sender, "to send an email, which no rollback takes back");
        }

        /** Whether work that commits independently would be a risk now. */
        public boolean isInTransaction() {
            return atRisk() != null;
        }

        void beforeUndeclaredCall(String service, String finding) {
            Transaction caller = atRisk();
            if (caller == null) {
                return;
            }
            try {
                risks.check(RiskKind.UNDECLARED_SERVICE, service, service + " is called in a transaction, " + finding);
            } catch (RiskRefusedException refused) {
                boolean stopsSubmitter = task != null && task.rollBackSubmitter(refused);
                if (task == null || !task.submitter().equals(caller)) {
                    markForRollback(caller, String.valueOf(refused.getMessage()));
                    throw refused;
                }
                if (stopsSubmitter) {
                    throw refused;
                }
            }
        }

        void beforeDeclaredCall(String service) {
            if (task != null && !task.submitter().equals(transaction)) {
                task.beforeCall(service);
            }
        }

        /** Runs work on another thread. If the executor is checked already, its subject stays. */
        @SuppressWarnings("try") // The run only has to be closed.
        <T> T runElsewhere(String subject, Supplier<T> work) {
            Transaction submitter = atRisk();
            if (submitter == null || HandedTask.ofThread(risks) != null) {
                return work.get();
            }
            try (HandedTask run = begin(subject, submitter)) {
                return work.get();
            }
        }

        /** Returns the transaction whose rollback independent work would survive; null if there is none. */
        private @Nullable Transaction atRisk() {
            if (transaction != null && mayRollBackWork(transaction)) {
                return transaction;
            }
            return task == null ? null : task.submitter();
        }
    }
}
