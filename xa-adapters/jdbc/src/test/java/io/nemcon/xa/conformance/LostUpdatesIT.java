package io.nemcon.xa.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.xa.NemconDataSource;
import jakarta.transaction.RollbackException;
import jakarta.transaction.TransactionManager;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** An update that would overwrite a concurrent one is refused, and updates under a row lock never are. */
@ParameterizedClass
@EnumSource(DatabaseAndMode.class)
class LostUpdatesIT {

    private static final int THREADS = 3;
    private static final int ROUNDS = 15;

    private static final String READ = "select balance from account where id = 0";

    @Parameter
    private DatabaseAndMode combination;

    private ConformanceDatabase database;
    private Nemcon nemcon;
    private TransactionManager transactions;
    private NemconDataSource bank;

    @BeforeEach
    void start(@TempDir Path folder) throws SQLException {
        database = combination.newDatabase(folder);
        database.reset();
        try (Connection connection = database.connect()) {
            ContractCase.createAccounts(connection);
        }
        database.installModeSchema();
        List<String> others = Arrays.stream(RiskKind.values())
                .filter(kind -> kind != RiskKind.LOST_UPDATE)
                .map(RiskKind::id)
                .toList();
        nemcon = Nemcon.open(NemconConfig.inMemory().risks(RiskPolicy.REFUSE).acceptedRisks(others));
        transactions = nemcon.transactionManager();
        bank = combination
                .createLogin(database)
                .configure(NemconDataSource.builder(nemcon, "bank").maximumPoolSize(THREADS + 1))
                .build();
    }

    @AfterEach
    void stop() throws SQLException {
        bank.close();
        nemcon.close();
        database.reset();
        database.shutDown();
    }

    private void addOneTo(long balance) throws SQLException {
        PlainSql.execute(bank, "update account set balance = " + (balance + 1) + " where id = 0");
    }

    /** Returns false if the database has refused the lock after waiting for it, as Firebird does. */
    private boolean incrementUnderLock() throws Exception {
        transactions.begin();
        try {
            PlainSql.execute(bank, "update account set balance = balance + 1 where id = 1");
        } catch (SQLException conflict) {
            transactions.rollback();
            assertThat(conflict.getSQLState()).isEqualTo("40001");
            return false;
        }
        addOneTo(PlainSql.number(bank, READ));
        transactions.commit();
        return true;
    }

    private List<String> risks() {
        return nemcon.risks().needingAttention().stream().map(Risk::key).toList();
    }

    @Test
    void theSecondOfTwoTransactionsThatHaveReadTheSameValueRollsBack() throws Exception {
        transactions.begin();
        long balance = PlainSql.number(bank, READ);
        FutureTask<Void> first = new FutureTask<>(() -> {
            transactions.begin();
            PlainSql.execute(bank, "update account set balance = balance + 10 where id = 0");
            transactions.commit();
            return null;
        });
        new Thread(first).start();
        first.get();
        addOneTo(balance);

        assertThatThrownBy(transactions::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("lost-update:bank:account");
        assertThat(PlainSql.number(bank, READ)).isEqualTo(10);
    }

    /** The lock is on another row, so a transaction reads at the very moment at which the previous one commits. */
    @Test
    void concurrentTransactionsThatLockBeforeTheyReadAreNoRisk() throws Exception {
        Callable<Void> increments = () -> {
            for (int done = 0; done < ROUNDS; ) {
                done += incrementUnderLock() ? 1 : 0;
            }
            return null;
        };
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try {
            List<Future<Void>> results = new ArrayList<>();
            for (int thread = 0; thread < THREADS; thread++) {
                results.add(threads.submit(increments));
            }
            for (Future<Void> result : results) {
                result.get();
            }
        } finally {
            threads.shutdownNow();
        }

        assertThat(PlainSql.number(bank, READ)).isEqualTo(THREADS * ROUNDS);
        assertThat(risks()).isEmpty();
    }
}
