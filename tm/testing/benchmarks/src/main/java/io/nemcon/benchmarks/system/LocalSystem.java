package io.nemcon.benchmarks.system;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import org.jspecify.annotations.Nullable;

/**
 * No transaction across the databases: the same work in two local ones, committed one after the other. What a crash
 * between the two leaves stays so. The floor: nothing that changes two databases costs less.
 */
final class LocalSystem implements SystemUnderTest {

    private final int threads;
    private @Nullable HikariDataSource first;
    private @Nullable HikariDataSource second;

    LocalSystem(int threads) {
        this.threads = threads;
    }

    @Override
    public TransactionLoop noOps() {
        throw new UnsupportedOperationException("without databases nothing is left to measure");
    }

    @Override
    public synchronized TransactionLoop transfers(Bank bank) {
        HikariDataSource a = first;
        HikariDataSource b = second;
        if (a == null || b == null) {
            first = a = pool(bank, bank.firstUrl());
            second = b = pool(bank, bank.secondUrl());
        }
        return new LocalTransfers(a, b, bank);
    }

    private HikariDataSource pool(Bank bank, String url) {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(url);
        config.setUsername(bank.user());
        config.setPassword(bank.password());
        config.setMaximumPoolSize(threads);
        config.setAutoCommit(false);
        return new HikariDataSource(config);
    }

    @Override
    public void recover(Bank bank) {
        throw new UnsupportedOperationException("nobody knows what was to be done");
    }

    @Override
    public synchronized void close() {
        if (first != null) {
            first.close();
        }
        if (second != null) {
            second.close();
        }
    }
}
