package io.nemcon.client.internal;

import io.nemcon.client.risk.RiskKind;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** The checks for risks that exist only if a thread writes. They run before each write. Thread-safe. */
public final class WriteChecks {
    /** Looks at the calling thread before a write that is not part of a transaction of Nemcon. */
    public interface OutsideTransaction {
        /** @throws SQLException if it has found a risk that is refused */
        void beforeWrite(String resource) throws SQLException;
    }

    /** Looks at the calling thread's transaction, which this process has begun, before a write in it. */
    public interface InTransaction {
        /** @throws SQLException if it has found a risk that is refused */
        void beforeWrite() throws SQLException;
    }

    /** Is told, on the writing thread, what has become of a statement that may change rows. It must not throw. */
    public interface Results {
        /** The statement has run, and may have changed a row. Its text is empty if it is not known. */
        void onWritten(String resource, String sql, boolean autoCommit);

        /** A statement in auto-commit mode has failed. */
        void onAutoCommitFailed(String resource, SQLException failure);
    }

    /** Ends what {@link #suspect} began. The same thread closes it. */
    public interface Scope extends AutoCloseable {
        @Override
        void close();
    }

    private record Suspicion(RiskKind kind, String subject, String detail) {}

    private final RiskRegistry risks;

    @SuppressWarnings("ThreadLocalUsage") // Each client has risks of its own.
    private final ThreadLocal<@Nullable Suspicion> suspicion = new ThreadLocal<>();

    private final List<OutsideTransaction> checks = new CopyOnWriteArrayList<>();
    private final List<InTransaction> checksInTransaction = new CopyOnWriteArrayList<>();
    private final List<Results> results = new CopyOnWriteArrayList<>();

    WriteChecks(RiskRegistry risks) {
        this.risks = risks;
    }

    /** Until the result is closed, each write of the calling thread is this risk, unless it has joined a caller. */
    public Scope suspect(RiskKind kind, String subject, String detail) {
        Suspicion before = suspicion.get();
        suspicion.set(new Suspicion(kind, subject, detail));
        return () -> {
            if (before == null) {
                suspicion.remove();
            } else {
                suspicion.set(before);
            }
        };
    }

    /** Adds a check of writes outside transactions. */
    public void add(OutsideTransaction check) {
        checks.add(check);
    }

    /** Adds a check of writes in transactions that this process has begun. */
    public void addInTransaction(InTransaction check) {
        checksInTransaction.add(check);
    }

    /** Adds a listener for the results of writes. */
    public void addResults(Results listener) {
        results.add(listener);
    }

    /** Called after a write, with what the driver has returned. An update count of zero is no write. */
    public void afterWrite(String resource, String sql, boolean autoCommit, @Nullable Object result) {
        if (!(result instanceof Number rows && rows.longValue() == 0)) {
            for (Results listener : results) {
                listener.onWritten(resource, sql, autoCommit);
            }
        }
    }

    /** Called after a write in auto-commit mode has failed. */
    public void afterFailedAutoCommit(String resource, SQLException failure) {
        results.forEach(listener -> listener.onAutoCommitFailed(resource, failure));
    }

    /** Called before a write in a transaction that this process has begun. Cheap. */
    public void beforeWriteInOwnTransaction() throws SQLException {
        checkSuspicion();
        for (InTransaction check : checksInTransaction) {
            check.beforeWrite();
        }
    }

    private void checkSuspicion() throws SQLException {
        Suspicion current = suspicion.get();
        if (current != null) {
            risks.checkStatement(current.kind(), current.subject(), current.detail());
        }
    }

    /** Called before a write or a message that no transaction of Nemcon covers. */
    public void beforeWriteOutsideTransaction(String resource) throws SQLException {
        checkSuspicion();
        for (OutsideTransaction check : checks) {
            check.beforeWrite(resource);
        }
    }
}
