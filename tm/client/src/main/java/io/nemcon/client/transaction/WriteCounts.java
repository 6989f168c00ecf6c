package io.nemcon.client.transaction;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** Counts the writes of one transaction, to tell whether one of the calls that this process serves made any. Thread-safe. */
public final class WriteCounts {

    private final BranchList branches;
    private final AtomicLong writes = new AtomicLong();

    /** The queries whose text does not show whether they write. */
    private final AtomicLong unclearQueries = new AtomicLong();

    WriteCounts(BranchList branches) {
        this.branches = branches;
    }

    void countWrite() {
        writes.incrementAndGet();
    }

    void countUnclearQuery() {
        unclearQueries.incrementAndGet();
    }

    /** Returns a test that is true while nothing was done from now on that could write. It asks no database. */
    public BooleanSupplier watchPlainReads() {
        long before = writes.get() + unclearQueries.get();
        return () -> writes.get() + unclearQueries.get() == before;
    }

    /** Returns a test for writes from now on. It may ask the databases. */
    public BooleanSupplier watch() {
        long writesBefore = writes.get();
        long queriesBefore = unclearQueries.get();
        return () -> writes.get() > writesBefore
                || (unclearQueries.get() > queriesBefore
                        && branches.all().stream().anyMatch(Enlistment::hasWritten));
    }
}
