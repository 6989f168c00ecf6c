package io.nemcon.xa.conformance;

import static io.nemcon.xa.conformance.StruckCommand.COMMIT_ONE_PHASE;
import static io.nemcon.xa.conformance.StruckCommand.COMMIT_PREPARED;
import static io.nemcon.xa.conformance.StruckCommand.PREPARE;
import static io.nemcon.xa.conformance.StruckCommand.ROLLBACK;
import static io.nemcon.xa.conformance.StruckCommand.ROLLBACK_PREPARED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Vote;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.BorrowedConnection;
import io.nemcon.xa.spi.WorkBranch;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.testkit.Lie;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import javax.sql.DataSource;
import javax.transaction.xa.XAException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Errors that say nothing, or the wrong thing, of commands that were carried out and of others that were not, while the
 * connection lives on. Only the database knows which.
 */
@TestInstance(Lifecycle.PER_CLASS) // each database has troubles of its own
public abstract class ErrorCodeConformance extends Conformance {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Lie lie = new Lie();
    private HikariDataSource pool;

    protected ErrorCodeConformance(ConformanceDatabase database) {
        super(database);
    }

    /** One way to say nothing true. */
    record Trouble(String message, boolean done, Exception thrown, boolean itsOwn) {
        @Override
        public String toString() {
            return (done ? "done, and told as " : "not done, and told as ") + message;
        }
    }

    final Stream<Trouble> troubles() {
        return Stream.of(true, false)
                .flatMap(done -> Stream.concat(
                        Stream.of(
                                of("nothing", done, new SQLException("the driver is at a loss")),
                                of("class 23", done, new SQLException("a wrong one", "23505", 1062)),
                                of("unknown name", done, new SQLException("a wrong one", "42704", 1397)),
                                of("a bug of the driver", done, new IllegalStateException("a bug of the driver"))),
                        database.itsOwnErrors().stream().map(error -> new Trouble(message(error), done, error, true))));
    }

    private static String message(Exception error) {
        if (error instanceof XAException coded) {
            return "XA code " + coded.errorCode;
        }
        return "the server's own " + ((SQLException) error).getSQLState();
    }

    private static Trouble of(String message, boolean done, Exception thrown) {
        return new Trouble(message, done, thrown, false);
    }

    /** As {@link #troubles}, without errors in the server's own words: to COMMIT they mean that it did not happen. */
    final Stream<Trouble> troublesOfTheDriver() {
        return troubles().filter(one -> !one.itsOwn());
    }

    @AfterEach
    void theLieWasTold() {
        if (pool != null) {
            pool.close();
        }
        assertThat(lie.isUntold()).as("the lie was not told").isFalse();
    }

    /** A branch over a driver that lies, which takes ten from account 1. */
    private WorkBranch withdrawTen(boolean witness) throws SQLException {
        AdapterSettings settings = new AdapterSettings(
                new ResourceName("orders"),
                database.url(),
                database.user(),
                database.password(),
                Map.of(),
                TIMEOUT,
                TIMEOUT,
                witness);
        AdaptedDatabase adapted = database.adapter(settings).open(settings);
        HikariConfig config = new HikariConfig();
        adapted.configure(config);
        DataSource lying = database.lying(settings, lie);
        config.setDataSource(lying);
        config.setMaximumPoolSize(1);
        config.setMinimumIdle(0);
        pool = new HikariDataSource(config);
        return withdrawTen(adapted);
    }

    private WorkBranch withdrawTen(AdaptedDatabase adapted) throws SQLException {
        Transaction transaction = transactions.begin();
        transactions.suspend();
        WorkBranch branch = adapted.begin(
                transaction.id("orders"), transaction, new BorrowedConnection(pool, pool.getConnection()));
        try (Connection handle = branch.newHandle();
                Statement statement = handle.createStatement()) {
            statement.executeUpdate(WITHDRAW_TEN);
        }
        return branch;
    }

    private void tell(StruckCommand moment, Trouble trouble) {
        lie.tellAt(database.commandText(moment), trouble.done(), trouble.thrown());
    }

    /** Nothing is prepared, nothing is locked, and the pool lends a connection that works. */
    private void assertAllIsOver(WorkBranch branch, long balance) throws SQLException {
        branch.release();
        assertThat(database.prepared()).isEmpty();
        assertThat(balance(1)).isEqualTo(balance);
        assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isZero();
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(true);
            assertThat(statement.executeUpdate(WITHDRAW_TEN)).isEqualTo(1);
        }
        assertThat(balance(1)).isEqualTo(balance - 10);
    }

    /** One alone where it decides nothing, which says so. */
    final Stream<Trouble> troublesOfDecisions() {
        return troubles().limit(database.decides() ? Long.MAX_VALUE : 1);
    }

    @ParameterizedTest
    @MethodSource("troublesOfDecisions")
    void anErrorOfTheCommitThatDecidesIsSettledByItsRow(Trouble trouble) throws Exception {
        transactions.databasesDecide = true;
        WorkBranch branch = withdrawTen(false);
        assumeTrue(branch.canDecide(), () -> database.label() + " decides nothing while it prepares");
        assertThat(branch.readyToDecide()).isEmpty();
        lie.tellAt(database.decisionText(), trouble.done(), trouble.thrown());

        Ended end = branch.decide().ended();

        assertThat(end).isEqualTo(trouble.done() ? Ended.COMMITTED : Ended.ROLLED_BACK);
        assertAllIsOver(branch, trouble.done() ? 90 : 100);
    }

    @ParameterizedTest
    @MethodSource("troubles")
    void anErrorOfPrepareMakesTheVoteNoOnceNothingIsPrepared(Trouble trouble) throws Exception {
        // a branch that stays prepared behind a NO keeps its locks, and nobody was told to end it
        WorkBranch branch = withdrawTen(false);
        tell(PREPARE, trouble);

        assertThat(branch.prepare().vote()).isEqualTo(Vote.NO);

        assertThat(database.prepared()).isEmpty();
        assertThat(branch.rollback().ended()).isEqualTo(Ended.ROLLED_BACK);
        assertAllIsOver(branch, 100);
    }

    @ParameterizedTest
    @MethodSource("troubles")
    void anErrorOfCommitAfterTheVoteIsNoEndOfTheBranch(Trouble trouble) throws Exception {
        WorkBranch branch = withdrawTen(false);
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        tell(COMMIT_PREPARED, trouble);

        BranchEnd end = branch.commit();

        boolean knowable = can(Trait.WITNESS) || !trouble.done();
        assertThat(end.ended()).isEqualTo(knowable ? Ended.COMMITTED : Ended.UNSETTLED);
        assertAllIsOver(branch, 90);
    }

    @ParameterizedTest
    @MethodSource("troubles")
    void anErrorOfRollbackAfterTheVoteIsNoEndOfTheBranch(Trouble trouble) throws Exception {
        WorkBranch branch = withdrawTen(false);
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
        tell(ROLLBACK_PREPARED, trouble);

        BranchEnd end = branch.rollback();

        boolean knowable = can(Trait.WITNESS) || !trouble.done();
        assertThat(end.ended()).isEqualTo(knowable ? Ended.ROLLED_BACK : Ended.UNSETTLED);
        assertAllIsOver(branch, 100);
    }

    @ParameterizedTest
    @MethodSource("troubles")
    void anErrorOfRollbackBeforeTheVoteLeavesNothing(Trouble trouble) throws Exception {
        WorkBranch branch = withdrawTen(false);
        tell(ROLLBACK, trouble);

        assertThat(branch.rollback().ended()).isEqualTo(Ended.ROLLED_BACK);

        assertAllIsOver(branch, 100);
    }

    @ParameterizedTest
    @MethodSource("troubles")
    void anErrorOfAOnePhaseCommitIsSettledByItsWitness(Trouble trouble) throws Exception {
        WorkBranch branch = withdrawTen(true);
        tell(COMMIT_ONE_PHASE, trouble);

        OnePhaseEnd end = branch.commitOnePhase();

        Ended truth = trouble.done() ? Ended.COMMITTED : Ended.ROLLED_BACK;
        assertThat(end.ended()).isEqualTo(can(Trait.ONE_PHASE_WITNESS) ? truth : Ended.UNSETTLED);
        assertAllIsOver(branch, trouble.done() ? 90 : 100);
    }

    @ParameterizedTest
    @MethodSource("troublesOfTheDriver")
    void anErrorOfAOnePhaseCommitWithoutAWitnessIsNeverToldWrongly(Trouble trouble) throws Exception {
        // the answer may be that the outcome is unknown, never a wrong one
        WorkBranch branch = withdrawTen(false);
        tell(COMMIT_ONE_PHASE, trouble);

        OnePhaseEnd end = branch.commitOnePhase();

        Ended truth = trouble.done() ? Ended.COMMITTED : Ended.ROLLED_BACK;
        assertThat(end.ended()).isIn(truth, Ended.UNSETTLED);
        assertAllIsOver(branch, trouble.done() ? 90 : 100);
    }
}
