package io.nemcon.xa.handle;

import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.core.protocol.Vote;
import io.nemcon.xa.text.SqlText;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Ends a branch before its transaction if its work was nothing but plain reads that left no snapshot and no open
 * statement. Thread-safe.
 */
final class EarlyEnd {

    private final BranchContext context;
    private final RunningWork running;
    private final AtomicInteger openStatements = new AtomicInteger();

    /** Whether the work may have left a write, a lock, a snapshot or session state on the connection. */
    private volatile boolean mayHoldState;

    /** Whether the branch has ended before its transaction, so that its handles continue on another. */
    private volatile boolean endedEarly;

    EarlyEnd(BranchContext context, RunningWork running) {
        this.context = context;
        this.running = running;
    }

    void beforeWork(SqlText text) {
        if (!context.servesCalls()) {
            return;
        }
        if (!text.onlyReads() || !(text.isEmpty() || text.isPlainRead())) {
            keepConnection();
            context.onPossibleWrite(!text.onlyReads());
        }
    }

    /** Keeps the branch from ending early, because something refers to its connection or session. */
    void keepConnection() {
        mayHoldState = true;
    }

    void countStatements(int opened) {
        openStatements.addAndGet(opened);
    }

    boolean hasOpenStatements() {
        return openStatements.get() > 0;
    }

    /** See {@link WorkGate#endIfIdle}. */
    boolean endIfIdle(BooleanSupplier keepsSnapshot, Supplier<@Nullable Vote> end) {
        if (!context.servesCalls() || mayHoldState || hasOpenStatements() || running.isBusy() || running.isSealed()) {
            return false;
        }
        mayHoldState = keepsSnapshot.getAsBoolean();
        if (mayHoldState) {
            return false;
        }
        Vote vote = end.get();
        endedEarly = vote == Vote.READ_ONLY;
        if (vote == Vote.YES) { // A view has written.
            mayHoldState = true;
            running.unseal();
        }
        return endedEarly;
    }

    boolean hasEnded() {
        return endedEarly;
    }
}
