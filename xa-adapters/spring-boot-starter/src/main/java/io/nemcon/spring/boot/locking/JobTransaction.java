package io.nemcon.spring.boot.locking;

import io.nemcon.client.lock.LockingTransaction;
import io.nemcon.spring.boot.locking.ScheduleTable.Progress;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.DefaultTransactionDefinition;

/**
 * Runs a job for one due time: takes the job's lock, reads its progress, calls its method and records the due time, all
 * under one transaction. Used by one thread at a time.
 *
 * <p>The progress is read under the lock, so it includes all that earlier holders committed. It is read outside the
 * transaction, so that the method can still take other locks before the transaction has a snapshot. The row is written
 * last, so that an instance that is paused in the method holds no row lock on it.
 */
record JobTransaction(
        JobMethod job, ScheduleTable table, PlatformTransactionManager manager, LockingTransaction locks) {

    private static final Logger LOG = LoggerFactory.getLogger(JobTransaction.class);

    /** Limit of one wait for the lock. It is short, because it counts towards the transaction's timeout. */
    private static final Duration LOCK_WAIT_MAX = Duration.ofSeconds(2);

    private static final TransactionDefinition SUSPENDED =
            new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_NOT_SUPPORTED);

    String name() {
        return job.name();
    }

    /** Fails if the job's progress would not roll back with its work. Changes nothing. */
    void check() throws SQLException {
        TransactionStatus transaction = manager.getTransaction(job.transaction());
        try {
            table.requireRollback();
        } finally {
            manager.rollback(transaction);
        }
    }

    /**
     * Runs the job if it is due and no other instance is running it. Returns the time until the next attempt.
     *
     * @param stopping whether the application has begun to shut down
     */
    Duration runIfDue(BooleanSupplier stopping) throws SQLException, InterruptedException {
        TransactionStatus transaction = manager.getTransaction(job.transaction());
        Duration pause;
        try {
            boolean locked = locks.tryLock(LOCK_WAIT_MAX, "nemcon-job/" + job.name());
            pause = locked && !stopping.getAsBoolean() ? runUnderLock() : Duration.ZERO;
        } catch (SQLException | InterruptedException | RuntimeException | Error failed) {
            rollBack(transaction, failed);
            throw failed;
        }
        manager.commit(transaction);
        return pause;
    }

    private void rollBack(TransactionStatus transaction, Throwable cause) {
        try {
            manager.rollback(transaction);
        } catch (RuntimeException alsoFailed) {
            cause.addSuppressed(alsoFailed);
        }
    }

    private Duration runUnderLock() throws SQLException {
        Progress progress = readProgress();
        Instant due = job.dueTimes().next(progress.last(), progress.now());
        if (due.isAfter(progress.now())) {
            if (progress.last().isAfter(progress.now())) {
                LOG.warn(
                        "The job {} does not run before {}: its last due time is {}, but its database's clock has"
                                + " gone back to {}. To run it earlier, delete its row from scheduled_once",
                        job.name(),
                        due,
                        progress.last(),
                        progress.now());
            }
            return Duration.between(progress.now(), due);
        }
        Instant oldest = job.dueTimes().after(progress.last());
        if (oldest.isBefore(due)) {
            LOG.warn(
                    "The job {} skips its due times from {} until before {}, because more than catchUp = {} are pending",
                    job.name(),
                    oldest,
                    due,
                    job.dueTimes().catchUp());
        }
        job.call(due);
        table.advance(job.name(), progress.last(), due);
        return Duration.ZERO;
    }

    private Progress readProgress() throws SQLException {
        TransactionStatus outside = manager.getTransaction(SUSPENDED);
        try {
            return table.read(job.name());
        } finally {
            manager.commit(outside); // resumes the job's transaction
        }
    }
}
