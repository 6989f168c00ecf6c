package io.nemcon.xa.undo.proof;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.recovery.Listed;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.FakeRegistrar;
import io.nemcon.xa.testkit.FakeTransactions;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * An application whose transactions have one branch in undo mode, and the agent of its database; both are driven step
 * by step. One thread, one transaction at a time.
 */
final class Application implements AutoCloseable {

    private static final String RESOURCE = "orders";

    private final FakeTransactions transactions = new FakeTransactions();
    private final FakeRegistrar registrar = new FakeRegistrar();
    private final NemconDataSource source;
    private Transaction transaction;

    Application(TestServer engine, String database) throws SQLException {
        this(engine, database, builder -> builder);
    }

    Application(TestServer engine, String database, UnaryOperator<NemconDataSourceBuilder> settings)
            throws SQLException {
        source = settings.apply(engine.connectTo(NemconDataSource.builder(transactions, registrar, RESOURCE), database)
                        .mode(Mode.UNDO)
                        .examine(false)
                        .maximumPoolSize(2)
                        .connectionTimeout(Duration.ofSeconds(5))
                        .pool(pool -> pool.setMinimumIdle(1)))
                .build();
    }

    // ---- phase one

    void begin() {
        transaction = transactions.begin();
    }

    /** Begins a transaction and works in it. Returns what the application sees. */
    List<String> work(List<Deed> deeds) throws SQLException {
        begin();
        try (Connection connection = source.getConnection()) {
            List<String> seen = new ArrayList<>();
            for (Deed deed : deeds) {
                seen.add(deed.tried(connection));
            }
            return seen;
        }
    }

    /** Begins a transaction and runs these; each has to succeed. */
    void run(String... statements) throws SQLException {
        begin();
        more(statements);
    }

    /** In the transaction that was begun. */
    void more(String... statements) throws SQLException {
        try (Connection connection = source.getConnection()) {
            for (String sql : statements) {
                TestServer.run(connection, sql);
            }
        }
    }

    /** Of the transaction, or of the pool if there is none. */
    Connection connection() throws SQLException {
        return source.getConnection();
    }

    PrepareAnswer vote() {
        transactions.suspend();
        transaction.active = false;
        return branch().prepare();
    }

    void voteYes() {
        PrepareAnswer answer = vote();
        assertThat(answer.vote()).as(answer.why()).hasToString("YES");
    }

    // ---- phase two

    BranchEnd rollback() {
        transactions.suspend();
        transaction.active = false;
        try {
            return branch().rollback();
        } finally {
            branch().release();
        }
    }

    /** Whatever became of it, and also if it did not come to any work. */
    void abandon() {
        transactions.suspend();
        transaction.active = false;
        transaction.branches.values().forEach(Branch::rollback);
        transaction.branches.values().forEach(Branch::release);
    }

    void undo() {
        BranchEnd end = rollback();
        assertThat(end.ended()).as(end.why()).isEqualTo(Ended.ROLLED_BACK);
    }

    void commit() {
        try {
            BranchEnd end = branch().commit();
            assertThat(end.ended()).as(end.why()).isEqualTo(Ended.COMMITTED);
        } finally {
            branch().release();
        }
    }

    OnePhaseEnd commitOnePhase() {
        transactions.suspend();
        transaction.active = false;
        try {
            return branch().commitOnePhase();
        } finally {
            branch().release();
        }
    }

    /** The owner says no more: its agent takes the work back. */
    void undoByAgent() throws Exception {
        branch().release();
        assertThat(agent().rollback(listed())).isEmpty();
    }

    void commitByAgent() throws Exception {
        branch().release();
        assertThat(agent().commit(listed())).isEmpty();
    }

    /** The one branch as the database lists it. */
    Listed listed() throws Exception {
        return agent().prepared().stream()
                .filter(one -> id().equals(one.branch()))
                .findFirst()
                .orElseThrow(() -> new AssertionError(id() + " has voted, and is not listed"));
    }

    RecoverableResource agent() {
        return registrar.resource(RESOURCE);
    }

    BranchId id() {
        return transaction.id(RESOURCE);
    }

    Branch branch() {
        return transaction.branch(RESOURCE);
    }

    @Override
    public void close() {
        source.close();
    }
}
