package io.nemcon.spring.boot.risk;

import io.nemcon.spring.boot.risk.CommittedTables.Statement;
import jakarta.transaction.Status;
import jakarta.transaction.Transaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What has committed and what has failed in one web request, one asynchronous method, one run of a job, or one
 * transaction with its callbacks. A failure is forgotten when the same method succeeds, because that is a retry. Used by
 * one thread.
 */
final class Work {
    /** Limit of the commits, failures and open transactions that are remembered. */
    private static final int ENTRIES_MAX = 10;

    /** A transaction whose end has not been seen. */
    static final class Part {
        private final Transaction transaction;

        /** Null if it is a library's, or is meant to be independent. */
        final @Nullable String method;

        private final boolean isRepair;
        private final Set<Statement> writes = new LinkedHashSet<>(2);

        private Part(Transaction transaction, @Nullable String method, boolean isRepair) {
            this.transaction = transaction;
            this.method = method;
            this.isRepair = isRepair;
        }

        void onWritten(Statement write) {
            writes.add(writes.size() < CommittedTables.ENTRIES_MAX ? write : CommittedTables.UNKNOWN);
        }

        boolean hasWritten() {
            return !writes.isEmpty();
        }
    }

    /** What has begun this work, and ends it. */
    final Object owner;

    /** Whether an exception handler is running, whose writes record a failure. */
    private final BooleanSupplier isHandlingFailure;

    private final BooleanSupplier isInCatchBlock;

    private final CommittedTables tables = new CommittedTables();
    private final Set<String> committers = new LinkedHashSet<>();
    private boolean hasAutoCommitted;
    private final List<Part> open = new ArrayList<>(1);
    private final Set<String> committed = new LinkedHashSet<>();

    /** By method. Only those that came after a commit. */
    private final Map<String, String> failures = new LinkedHashMap<>();

    /** The method that has failed before anything had committed. What follows only records that failure. */
    private @Nullable String failedFirst;

    private int runningCallbacks;
    private final Set<Throwable> intended = Collections.newSetFromMap(new IdentityHashMap<>(0));

    Work(Object owner, BooleanSupplier isHandlingFailure, BooleanSupplier isInCatchBlock) {
        this.owner = owner;
        this.isInCatchBlock = isInCatchBlock;
        this.isHandlingFailure = isHandlingFailure;
    }

    @Nullable
    Part partOf(Transaction transaction) {
        for (Part part : open) {
            if (part.transaction.equals(transaction)) {
                return part;
            }
        }
        return null;
    }

    void add(Transaction transaction, @Nullable String method) {
        noteEndedTransactions();
        if (open.size() < ENTRIES_MAX) {
            String counted = isHandlingFailure.getAsBoolean() ? null : method;
            open.add(new Part(transaction, counted, counted != null && isRepairing()));
        }
    }

    void onAutoCommit(String method, Statement write) {
        noteEndedTransactions();
        if (!isHandlingFailure.getAsBoolean()) {
            tables.add(List.of(write), isRepairing());
            hasAutoCommitted = true;
            succeeded(method, "a write of " + method + " to " + write.resource());
        }
    }

    /** Looks at the stack only if something has committed that could be undone. */
    private boolean isRepairing() {
        return !committed.isEmpty() && !tables.isFull() && isInCatchBlock.getAsBoolean();
    }

    void onFailure(String method, String description) {
        noteEndedTransactions();
        if (!isHandlingFailure.getAsBoolean()) {
            failed(method, description);
        }
    }

    /** Notes an exception despite which its method's transaction commits. */
    void onCommitDespite(Throwable thrown) {
        if (intended.size() < ENTRIES_MAX) {
            intended.add(thrown);
        }
    }

    void runCallback(Runnable callback) {
        runningCallbacks++;
        try {
            callback.run();
        } finally {
            runningCallbacks--;
        }
    }

    /** Whether a callback after a commit is running, for which Spring asks for {@code REQUIRES_NEW}. */
    boolean isInCallback() {
        return runningCallbacks > 0;
    }

    /** Returns the methods that have committed, the first one first. */
    List<String> committers() {
        return List.copyOf(committers);
    }

    /** Whether it has called one transactional method for each of several items, and one of those calls has failed. */
    boolean isBatchWithFailedItem() {
        return !hasAutoCommitted && committers.size() == 1 && committers.equals(failures.keySet());
    }

    /** Says what has committed and what has failed afterwards; null unless there are both. */
    @Nullable
    String describeIfPartial(Ending ending) {
        noteEndedTransactions();
        if (ending.callerCommits() && failedFirst != null) {
            return "has failed in " + failedFirst + ", and the transaction that has called it does not roll back";
        }
        List<String> failed = new ArrayList<>(failures.values());
        String last = ending.describeFailure();
        if (last != null && failedFirst == null && ending.causes().stream().noneMatch(intended::contains)) {
            failed.add("it " + last);
        }
        return committed.isEmpty() || failed.isEmpty() || tables.wereAllWrittenAgain()
                ? null
                : "has committed " + String.join(" and ", committed) + ", and then " + String.join(" and ", failed);
    }

    private void noteEndedTransactions() {
        open.removeIf(part -> {
            int status = Transactions.statusOf(part.transaction);
            String method = part.method;
            if (method != null && status == Status.STATUS_COMMITTED) {
                tables.add(List.copyOf(part.writes), part.isRepair);
                succeeded(method, part.hasWritten() ? "the transaction of " + method : null);
            } else if (method != null && status == Status.STATUS_ROLLEDBACK) {
                failed(method, "the transaction of " + method + " has rolled back");
            }
            return status != Status.STATUS_ACTIVE
                    && status != Status.STATUS_MARKED_ROLLBACK
                    && status != Status.STATUS_PREPARING;
        });
    }

    /** @param write null if the method has written nothing */
    private void succeeded(String method, @Nullable String write) {
        failures.remove(method);
        if (method.equals(failedFirst)) {
            failedFirst = null;
        }
        if (write != null && committed.size() < ENTRIES_MAX) {
            committers.add(method);
            committed.add(write);
        }
    }

    private void failed(String method, String description) {
        if (committed.isEmpty()) {
            failedFirst = method;
        } else if (failures.size() < ENTRIES_MAX) {
            failures.put(method, description);
        }
    }
}
