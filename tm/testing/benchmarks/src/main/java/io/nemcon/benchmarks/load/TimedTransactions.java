package io.nemcon.benchmarks.load;

import io.nemcon.benchmarks.system.TransactionLoop;

/** Transactions, each measured from its beginning to the answer that it is committed. */
public record TimedTransactions(TransactionLoop transactions) implements TimedLoop {

    @Override
    public long once() throws Exception {
        long began = System.nanoTime();
        transactions.once();
        return System.nanoTime() - began;
    }

    @Override
    public void close() throws Exception {
        transactions.close();
    }
}
