package io.nemcon.client.internal;

import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskRefusedException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.sql.SQLException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One run of a task that a transaction has handed to another thread. The task's writes are a risk, unless it has
 * resumed or joined that transaction. A refused write also marks the submitting transaction for rollback, because
 * nobody may read the task's exception. If it is too late for that, the write is only reported, because refusing it would
 * leave the work half done. Thread-safe, but only the thread that runs the task closes it.
 */
public final class HandedTask implements AutoCloseable {

    private static final RiskKind KIND = RiskKind.WORK_ON_OTHER_THREAD;
    private static final ThreadLocal<@Nullable HandedTask> OF_THREAD = new ThreadLocal<>();

    private final RiskRegistry risks;
    private final String subject;
    private final Transaction submitter;
    private final Consumer<String> rollbackMarker;
    private final @Nullable HandedTask outer = OF_THREAD.get();

    private HandedTask(RiskRegistry risks, String subject, Transaction submitter, Consumer<String> rollbackMarker) {
        this.risks = risks;
        this.subject = subject;
        this.submitter = submitter;
        this.rollbackMarker = rollbackMarker;
    }

    /**
     * Makes the calling thread run a handed task, until the result is closed.
     *
     * @param rollbackMarker marks the submitting transaction for rollback with a reason, if that is still open
     */
    public static HandedTask begin(
            RiskRegistry risks, String subject, Transaction submitter, Consumer<String> rollbackMarker) {
        HandedTask task = new HandedTask(risks, subject, submitter, rollbackMarker);
        OF_THREAD.set(task);
        return task;
    }

    /** Returns the task that the calling thread runs for a transaction of this client; null if there is none. */
    public static @Nullable HandedTask ofThread(RiskRegistry risks) {
        HandedTask task = OF_THREAD.get();
        return task != null && task.risks == risks ? task : null;
    }

    /** Makes a client check the writes of handed tasks. */
    public static void addWriteChecks(RiskRegistry risks, Supplier<@Nullable Transaction> transactionOfThread) {
        risks.writes().add(resource -> {
            HandedTask task = ofThread(risks);
            if (task != null) {
                task.beforeWrite("writes to the resource " + resource);
            }
        });
        risks.writes().addInTransaction(() -> {
            HandedTask task = ofThread(risks);
            if (task != null && !task.submitter.equals(transactionOfThread.get())) {
                task.beforeWrite("writes in a transaction of its own");
            }
        });
    }

    /** Returns the transaction that has handed the task over. */
    public Transaction submitter() {
        return submitter;
    }

    private void beforeWrite(String work) throws SQLException {
        try {
            risks.checkStatement(KIND, subject, detail(work));
        } catch (SQLException refused) {
            if (rollBackSubmitter(refused)) {
                throw refused;
            }
        }
    }

    /** Marks the submitting transaction for rollback. Returns false if it commits nevertheless, or may have committed. */
    public boolean rollBackSubmitter(Exception refusal) {
        rollbackMarker.accept(String.valueOf(refusal.getMessage()));
        return isSubmitterRollingBack();
    }

    /** Whether the submitting transaction has rolled back, or can only do that. */
    public boolean isSubmitterRollingBack() {
        try {
            int status = submitter.getStatus();
            return status == Status.STATUS_MARKED_ROLLBACK
                    || status == Status.STATUS_ROLLING_BACK
                    || status == Status.STATUS_ROLLEDBACK;
        } catch (SystemException broken) {
            throw new IllegalStateException("the status of " + submitter + " could not be determined", broken);
        }
    }

    /**
     * Called before a modifying call of a declared service that does not carry the submitting transaction.
     *
     * @throws RiskRefusedException if the call must not be sent
     */
    public void beforeCall(String service) {
        try {
            risks.check(
                    KIND,
                    subject,
                    detail("calls " + service + ". To include that call, wrap the task with CalledServices.handOff()"));
        } catch (RiskRefusedException refused) {
            if (rollBackSubmitter(refused)) {
                throw refused;
            }
        }
    }

    private String detail(String work) {
        return "A task that a transaction has handed to an executor (" + subject + ") " + work;
    }

    @Override
    public void close() {
        OF_THREAD.set(outer);
    }
}
