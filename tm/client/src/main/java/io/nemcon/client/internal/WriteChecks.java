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

    private volatile boolean spareOnlyDatabase;

    WriteChecks(RiskRegistry risks) {
        this.risks = risks;
    }

    /**
     * Lets a connection from before a transaction write beside it while the application has one resource. For a
     * framework whose own transactions leave such a connection out too, as Spring's do.
     */
    public void spareOnlyDatabase() {
        spareOnlyDatabase = true;
    }

    /** Whether {@link #spareOnlyDatabase} applies. */
    public boolean sparesOnlyDatabase() {
        return spareOnlyDatabase && !risks.hasSeveralResources();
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

    /** Called before a write in a transaction that this process has begun. Cheap. */
    public void beforeWriteInOwnTransaction() throws SQLException {
        checkSuspicion();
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
