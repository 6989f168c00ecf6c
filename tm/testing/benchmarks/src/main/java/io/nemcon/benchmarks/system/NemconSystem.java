package io.nemcon.benchmarks.system;

import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.lock.LockingTransaction;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.Mode;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Nemcon with its defaults, and its own data sources over HikariCP. */
final class NemconSystem implements SystemUnderTest {

    /** As the demo's apps have them: a branch that outlives its transaction's answer keeps its connection a while. */
    private static final int SPARE_CONNECTIONS = 4;

    private final Nemcon nemcon;
    private final int threads;
    private final Mode mode;
    private final DecidedBy decidedBy;
    private final boolean locks;
    private final Deque<NemconDataSource> opened = new ArrayDeque<>();
    private @Nullable NemconDataSource first;
    private @Nullable NemconDataSource second;

    private NemconSystem(NemconConfig config, int threads, Mode mode, DecidedBy decidedBy) {
        this(config, threads, mode, decidedBy, false);
    }

    private NemconSystem(NemconConfig config, int threads, Mode mode, DecidedBy decidedBy, boolean locks) {
        this.locks = locks;
        this.nemcon = Nemcon.open(config.name("bench").decidedBy(decidedBy));
        this.decidedBy = decidedBy;
        this.threads = threads;
        this.mode = mode;
    }

    static NemconSystem embedded(Path folder, int threads, DecidedBy decidedBy) {
        return new NemconSystem(NemconConfig.embedded(folder), threads, Mode.TWO_PHASE, decidedBy);
    }

    /** The databases have undo logs. Where they decide, the first one keeps no images. */
    static NemconSystem inUndoMode(Path folder, int threads, DecidedBy decidedBy) {
        return new NemconSystem(NemconConfig.embedded(folder), threads, Mode.UNDO, decidedBy);
    }

    static NemconSystem group(String endpoints, int threads, DecidedBy decidedBy) {
        return new NemconSystem(NemconConfig.group(endpoints), threads, Mode.TWO_PHASE, decidedBy);
    }

    static NemconSystem groupInUndoMode(String endpoints, int threads) {
        return new NemconSystem(NemconConfig.group(endpoints), threads, Mode.UNDO, DecidedBy.AUTO);
    }

    /** Each transfer takes a lock of its account, without which it can't commit. */
    static NemconSystem underLocks(String endpoints, int threads) {
        return new NemconSystem(NemconConfig.group(endpoints), threads, Mode.TWO_PHASE, DecidedBy.AUTO, true);
    }

    @Override
    public TransactionLoop noOps() {
        return new NoOpLoop(nemcon.transactionManager());
    }

    @Override
    public synchronized PooledTransfers transfers(Bank bank) throws SQLException {
        NemconDataSource a = first;
        NemconDataSource b = second;
        if (a == null || b == null) {
            first = a = dataSource("bank-a", bank.firstUrl(), bank);
            second = b = dataSource("bank-b", bank.secondUrl(), bank);
        }
        LockingTransaction transaction = nemcon.userTransaction();
        return locks
                ? new PooledTransfers(transaction, a, b, bank, account -> transaction.lock("account:" + account))
                : new PooledTransfers(transaction, a, b, bank);
    }

    /** Every process with a data source has an agent for its database. */
    @Override
    public void recover(Bank bank) throws SQLException {
        transfers(bank).close();
    }

    private NemconDataSource dataSource(String name, String url, Bank bank) throws SQLException {
        NemconDataSourceBuilder builder = NemconDataSource.builder(nemcon, name)
                .url(url)
                .user(bank.user())
                .password(bank.password())
                .mode(mode)
                .maximumPoolSize(threads + SPARE_CONNECTIONS);
        if (mode == Mode.UNDO && decidedBy == DecidedBy.AUTO) {
            builder.property("nemcon.undo.firstDecides", "true");
        }
        NemconDataSource source = builder.build();
        opened.push(source);
        return source;
    }

    @Override
    public synchronized void close() {
        opened.forEach(NemconDataSource::close);
        nemcon.close();
    }
}
