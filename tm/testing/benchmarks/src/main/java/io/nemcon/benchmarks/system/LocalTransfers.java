package io.nemcon.benchmarks.system;

import java.sql.Connection;
import javax.sql.DataSource;

/** A transfer in two local transactions, out of pools that give connections in transactions. */
record LocalTransfers(DataSource first, DataSource second, Bank bank) implements TransactionLoop {

    @Override
    public void once() throws Exception {
        int amount = AccountWork.randomAmount();
        try (Connection inFirst = first.getConnection();
                Connection inSecond = second.getConnection()) {
            try (AccountWork work = AccountWork.inFirst(inFirst, bank)) {
                work.run(-amount);
            }
            try (AccountWork work = AccountWork.inSecond(inSecond, bank)) {
                work.run(amount);
            }
            inFirst.commit();
            inSecond.commit();
        }
    }

    /** The pools are the system's. */
    @Override
    public void close() {}
}
