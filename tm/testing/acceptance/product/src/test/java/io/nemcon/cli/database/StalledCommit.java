package io.nemcon.cli.database;

import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.spi.Mode;
import jakarta.transaction.TransactionManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** A transaction that prepares its branch in a database, and then waits for another resource's vote until it is closed. */
final class StalledCommit implements AutoCloseable {

    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final Nemcon client = Nemcon.open(NemconConfig.inMemory().decidedBy(DecidedBy.GROUP));
    private final TestDatabase database;
    private final NemconDataSource source;
    private final Thread thread;

    StalledCommit(TestDatabase database, Mode mode, String work) throws SQLException {
        this.database = database;
        source = database.dataSource(client, "orders")
                .mode(mode)
                .verifyTimeout(Duration.ofSeconds(1))
                .build();
        thread = new Thread(new FutureTask<>(() -> {
            TransactionManager manager = client.transactionManager();
            manager.begin();
            PlainSql.execute(source, work);
            manager.getTransaction().enlistResource(new SilentResource());
            manager.commit();
            return null;
        }));
        thread.start();
    }

    /** Closes all connections to the database, which leaves it as a copy of this moment would be. */
    void disconnect() throws SQLException {
        if (database.kind() == TestDatabase.Kind.H2) {
            database.execute("CHECKPOINT", "SHUTDOWN IMMEDIATELY"); // Its driver can't abort a connection.
        }
        source.close();
    }

    @Override
    public void close() throws InterruptedException {
        released.complete(null);
        thread.join();
        source.close();
        client.close();
    }

    private final class SilentResource implements XAResource {
        @Override
        public int prepare(Xid xid) throws XAException {
            released.join();
            throw new XAException(XAException.XA_RBROLLBACK);
        }

        @Override
        public void start(Xid xid, int flags) {}

        @Override
        public void end(Xid xid, int flags) {}

        @Override
        public void commit(Xid xid, boolean onePhase) {}

        @Override
        public void rollback(Xid xid) {}

        @Override
        public void forget(Xid xid) {}

        @Override
        public Xid[] recover(int flags) {
            return new Xid[0];
        }

        @Override
        public boolean isSameRM(XAResource other) {
            return other == this;
        }

        @Override
        public int getTransactionTimeout() {
            return 0;
        }

        @Override
        public boolean setTransactionTimeout(int seconds) {
            return false;
        }
    }
}
