package io.nemcon.benchmarks.system;

import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicLong;

/** No transaction manager: the databases driven as one would, with no log. What is lost in a crash stays lost. */
final class ByHandSystem implements SystemUnderTest {

    private final AtomicLong numbers = new AtomicLong();
    private final boolean databaseDecides;

    /** @param databaseDecides whether one of the databases decides by its own commit, in place of two that prepare */
    ByHandSystem(boolean databaseDecides) {
        this.databaseDecides = databaseDecides;
    }

    @Override
    public TransactionLoop noOps() {
        throw new UnsupportedOperationException("without databases and without a manager nothing is left to measure");
    }

    @Override
    public synchronized TransactionLoop transfers(Bank bank) throws SQLException {
        if (databaseDecides) {
            DecidingByHand.makeTable(bank);
            return new DecidingByHand(bank, (int) numbers.incrementAndGet());
        }
        return new TransfersByHand(bank, numbers);
    }

    @Override
    public void recover(Bank bank) {
        throw new UnsupportedOperationException("without a log nobody knows what was decided");
    }

    @Override
    public void close() {}
}
