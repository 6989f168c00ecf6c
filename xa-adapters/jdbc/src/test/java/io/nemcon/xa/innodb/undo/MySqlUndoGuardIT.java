package io.nemcon.xa.innodb.undo;

import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.testkit.TestMySql;

/** {@link MariaDbUndoGuardIT} with the SQL for MySQL. */
class MySqlUndoGuardIT extends MariaDbUndoGuardIT {

    @Override
    int port() {
        return TestMySql.port();
    }

    @Override
    String whose(Transaction transaction) {
        return "transaction " + transaction.gtrid + " of root, ";
    }

    @Override
    protected NemconDataSourceBuilder builder(String name) {
        return super.builder(name).url(TestMySql.withMySqlScheme(url));
    }
}
