package io.nemcon.benchmarks.system;

import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.sql.SQLException;
import javax.transaction.xa.XAResource;

/** A transfer under a transaction manager to which the driver's XA resources are given. */
final class EnlistedTransfers implements TwoBranches {

    private final TransactionManager manager;
    private final PinnedBranch first;
    private final PinnedBranch second;

    EnlistedTransfers(TransactionManager manager, Bank bank) throws SQLException {
        this.manager = manager;
        this.first = PinnedBranch.inFirst(bank);
        this.second = PinnedBranch.inSecond(bank);
    }

    @Override
    public XAResource firstResource() {
        return first.resource();
    }

    @Override
    public XAResource secondResource() {
        return second.resource();
    }

    @Override
    public void once() throws Exception {
        int amount = AccountWork.randomAmount();
        manager.begin();
        try {
            Transaction transaction = manager.getTransaction();
            work(transaction, first, -amount);
            work(transaction, second, amount);
        } catch (Exception failed) {
            manager.rollback();
            throw failed;
        }
        manager.commit();
    }

    @Override
    public void once(Transfer transfer) throws Exception {
        manager.begin();
        try {
            Transaction transaction = manager.getTransaction();
            add(transaction, transfer.fromFirst() ? first : second, transfer.from(), -transfer.amount());
            add(transaction, transfer.fromFirst() ? second : first, transfer.to(), transfer.amount());
        } catch (Exception failed) {
            manager.rollback();
            throw failed;
        }
        manager.commit();
    }

    private static void add(Transaction transaction, PinnedBranch branch, int account, int amount) throws Exception {
        transaction.enlistResource(branch.resource());
        branch.work(amount, account);
        transaction.delistResource(branch.resource(), XAResource.TMSUCCESS);
    }

    private static void work(Transaction transaction, PinnedBranch branch, int amount) throws Exception {
        transaction.enlistResource(branch.resource());
        branch.work(amount);
        transaction.delistResource(branch.resource(), XAResource.TMSUCCESS);
    }

    @Override
    public void close() throws SQLException {
        first.close();
        second.close();
    }
}
