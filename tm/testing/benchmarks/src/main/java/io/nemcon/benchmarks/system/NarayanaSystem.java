package io.nemcon.benchmarks.system;

import com.arjuna.ats.arjuna.common.ObjectStoreEnvironmentBean;
import com.arjuna.ats.arjuna.common.RecoveryEnvironmentBean;
import com.arjuna.ats.arjuna.coordinator.TransactionReaper;
import com.arjuna.ats.arjuna.objectstore.StoreManager;
import com.arjuna.ats.arjuna.recovery.RecoveryManager;
import com.arjuna.ats.internal.arjuna.objectstore.hornetq.HornetqJournalEnvironmentBean;
import com.arjuna.ats.internal.arjuna.objectstore.hornetq.HornetqObjectStoreAdaptor;
import com.arjuna.ats.internal.arjuna.objectstore.jdbc.JDBCStore;
import com.arjuna.ats.internal.jta.recovery.arjunacore.XARecoveryModule;
import com.arjuna.ats.jta.common.jtaPropertyManager;
import com.arjuna.common.internal.util.propertyservice.BeanPopulator;
import io.agroal.api.AgroalDataSource;
import io.agroal.narayana.NarayanaTransactionIntegration;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import org.apache.activemq.artemis.core.io.aio.AIOSequentialFileFactory;
import org.postgresql.Driver;

/** Narayana with the pool Agroal, as in Quarkus. Its settings are statics, so a process has one. */
final class NarayanaSystem implements SystemUnderTest {

    /** What its own performance tests run with; the default of 500 makes a thread wait up to 2 ms. */
    private static final int BUFFER_FLUSHES_PER_SECOND = 10_000;

    private final TransactionManager manager = com.arjuna.ats.jta.TransactionManager.transactionManager();

    private final int threads;
    private final Map<String, AgroalDataSource> poolsByUrl = new HashMap<>();
    private boolean firstIsCommitMarkable;

    private NarayanaSystem(int threads) {
        this.threads = threads;
    }

    /** The store it has by default, ShadowNoFileLockStore: a file a transaction. */
    static NarayanaSystem withDefaultStore(Path folder, int threads) {
        set(folder);
        return new NarayanaSystem(threads);
    }

    /** Its fastest: Artemis' journal, which groups the forced writes of concurrent transactions. */
    static NarayanaSystem withArtemisJournal(Path folder, int threads) {
        set(folder);
        HornetqJournalEnvironmentBean journal = BeanPopulator.getDefaultInstance(HornetqJournalEnvironmentBean.class);
        journal.setStoreDir(folder.resolve("journal").toString());
        journal.setSyncDeletes(false);
        journal.setBufferFlushesPerSecond(BUFFER_FLUSHES_PER_SECOND);
        journal.setAsyncIO(AIOSequentialFileFactory.isSupported());
        BeanPopulator.getDefaultInstance(ObjectStoreEnvironmentBean.class)
                .setObjectStoreType(HornetqObjectStoreAdaptor.class.getName());
        return new NarayanaSystem(threads);
    }

    /** The first database is a commit markable resource. Narayana still writes its log, which is Artemis' journal. */
    static NarayanaSystem withCommitMarkableResource(Path folder, int threads) {
        NarayanaMarkers.enable();
        NarayanaSystem system = withArtemisJournal(folder, threads);
        system.firstIsCommitMarkable = true;
        // Without a thread, the recovery manager deletes no markers during another system's turn.
        RecoveryManager.manager(RecoveryManager.DIRECT_MANAGEMENT);
        return system;
    }

    /** Uses the JDBC store, with which the log survives the loss of the application's machine. */
    static NarayanaSystem withJdbcStore(Path folder, String url, int threads) throws SQLException {
        set(folder);
        AgroalDataSource pool = AgroalPools.forLog(url, threads);
        ObjectStoreEnvironmentBean store = BeanPopulator.getDefaultInstance(ObjectStoreEnvironmentBean.class);
        store.setObjectStoreType(JDBCStore.class.getName());
        store.setJdbcDataSource(pool);
        store.setDropTable(false);
        NarayanaSystem system = new NarayanaSystem(threads);
        system.poolsByUrl.put(url, pool);
        return system;
    }

    private static void set(Path folder) {
        for (String store : new String[] {"default", "communicationStore", "stateStore"}) {
            BeanPopulator.getNamedInstance(ObjectStoreEnvironmentBean.class, store)
                    .setObjectStoreDir(folder.resolve("store").toString());
        }
        BeanPopulator.getDefaultInstance(ObjectStoreEnvironmentBean.class)
                .setObjectStoreDir(folder.resolve("store").toString());
    }

    @Override
    public TransactionLoop noOps() {
        return new NoOpLoop(manager);
    }

    @Override
    public synchronized TransactionLoop transfers(Bank bank) throws SQLException {
        return new PooledTransfers(
                com.arjuna.ats.jta.UserTransaction.userTransaction(),
                firstIsCommitMarkable ? commitMarkablePool(bank) : pool(bank.firstUrl(), bank),
                pool(bank.secondXaUrl(), bank),
                bank);
    }

    private AgroalDataSource pool(String url, Bank bank) throws SQLException {
        AgroalDataSource pool = poolsByUrl.get(url);
        if (pool == null) {
            pool = AgroalPools.forAccounts(
                    url,
                    bank,
                    bank.firstXa().getClass(),
                    threads,
                    new NarayanaTransactionIntegration(manager, registry()));
            poolsByUrl.put(url, pool);
        }
        return pool;
    }

    private AgroalDataSource commitMarkablePool(Bank bank) throws SQLException {
        AgroalDataSource pool = poolsByUrl.get(bank.firstUrl());
        if (pool == null) {
            NarayanaTransactionIntegration connectable =
                    new NarayanaTransactionIntegration(manager, registry(), NarayanaMarkers.JNDI_NAME, true);
            pool = AgroalPools.forAccounts(bank.firstUrl(), bank, Driver.class, threads, connectable);
            poolsByUrl.put(bank.firstUrl(), pool);
            NarayanaMarkers.keepIn(pool);
        }
        return pool;
    }

    private static TransactionSynchronizationRegistry registry() {
        return jtaPropertyManager.getJTAEnvironmentBean().getTransactionSynchronizationRegistry();
    }

    @Override
    public void cleanUp() {
        if (firstIsCommitMarkable) {
            NarayanaMarkers.delete();
        }
    }

    /** Starts its recovery manager, without a listening port. System properties can change its periods. */
    @Override
    public void recover(Bank bank) throws SQLException {
        BeanPopulator.getDefaultInstance(RecoveryEnvironmentBean.class).setRecoveryListener(false);
        RecoveryManager.delayRecoveryManagerThread();
        RecoveryManager recovery = RecoveryManager.manager();
        recovery.initialize();
        XARecoveryModule module = XARecoveryModule.getRegisteredXARecoveryModule();
        module.addXAResourceRecoveryHelper(NarayanaRecovery.of(bank.firstXa()));
        module.addXAResourceRecoveryHelper(NarayanaRecovery.of(bank.secondXa()));
        recovery.startRecoveryManagerThread();
    }

    @Override
    public synchronized void close() {
        TransactionReaper.terminate(false);
        StoreManager.shutdown();
        poolsByUrl.values().forEach(AgroalDataSource::close);
    }
}
