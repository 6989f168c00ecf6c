package io.nemcon.benchmarks.system;

import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** A transfer as an application writes it: connections out of data sources that take part by themselves. */
final class PooledTransfers implements TransactionLoop {

    private final UserTransaction transaction;
    private final DataSource first;
    private final DataSource second;
    private final Bank bank;
    private final Guard guard;

    /** Called in each transaction, with the account that it is about to change in the first database. */
    interface Guard {
        void enter(int account) throws Exception;
    }

    PooledTransfers(UserTransaction transaction, DataSource first, DataSource second, Bank bank) {
        this(transaction, first, second, bank, account -> {});
    }

    PooledTransfers(UserTransaction transaction, DataSource first, DataSource second, Bank bank, Guard guard) {
        this.transaction = transaction;
        this.first = first;
        this.second = second;
        this.bank = bank;
        this.guard = guard;
    }

    @Override
    public void once() throws Exception {
        int amount = AccountWork.randomAmount();
        int account = AccountWork.randomAccount(bank);
        transaction.begin();
        try {
            guard.enter(account);
            try (Connection connection = first.getConnection();
                    AccountWork work = AccountWork.inFirst(connection, bank)) {
                work.run(-amount, account);
            }
            try (Connection connection = second.getConnection();
                    AccountWork work = AccountWork.inSecond(connection, bank)) {
                work.run(amount);
            }
        } catch (Exception failed) {
            transaction.rollback();
            throw failed;
        }
        transaction.commit();
    }

    @Override
    public void once(Transfer transfer) throws Exception {
        transaction.begin();
        try {
            add(transfer.fromFirst() ? first : second, transfer.from(), -transfer.amount());
            add(transfer.fromFirst() ? second : first, transfer.to(), transfer.amount());
        } catch (Exception failed) {
            transaction.rollback();
            throw failed;
        }
        transaction.commit();
    }

    private void add(DataSource database, int account, int amount) throws SQLException {
        try (Connection connection = database.getConnection();
                AccountWork work = AccountWork.inFirst(connection, bank)) {
            work.run(amount, account);
        }
    }

    /** The data sources are the system's. */
    @Override
    public void close() {}
}
