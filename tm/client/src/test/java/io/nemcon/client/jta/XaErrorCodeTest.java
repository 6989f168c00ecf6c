package io.nemcon.client.jta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.core.protocol.SessionCommand;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Transaction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests an XA driver that throws before or after a call takes effect. The error code never proves the state of the
 * branch, but the list of prepared branches may.
 */
class XaErrorCodeTest {

    /** The drivers of MariaDB and H2 use this code for all kinds of errors. */
    private static final int NO_ERROR_CODE = 0;

    private static final int UNDEFINED_ERROR_CODE = 999;

    private final JtaFixture fixture = new JtaFixture();
    private final FakeXa orders = new FakeXa();
    private final FakeXa stock = new FakeXa();

    /** An error code that the driver throws, and whether the call takes effect nevertheless. */
    record DriverFailure(int code, boolean takesEffect) {

        /** Returns whether the code claims that the resource manager received the call and refused it. */
        boolean isDefiniteRefusal() {
            return code == XAException.XAER_RMERR || code == XAException.XAER_NOTA || code == XAException.XAER_PROTO;
        }
    }

    static Stream<DriverFailure> driverFailures() {
        return IntStream.of(
                        XAException.XAER_RMERR,
                        XAException.XAER_NOTA,
                        XAException.XAER_RMFAIL,
                        XAException.XAER_PROTO,
                        NO_ERROR_CODE,
                        UNDEFINED_ERROR_CODE,
                        FakeXa.THROW_UNCHECKED)
                .boxed()
                .flatMap(code -> Stream.of(new DriverFailure(code, true), new DriverFailure(code, false)));
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private void beginAndEnlist(XAResource... resources) throws Exception {
        fixture.manager.begin();
        Transaction transaction = fixture.manager.getTransaction();
        for (XAResource resource : resources) {
            assertThat(transaction.enlistResource(resource)).isTrue();
        }
    }

    private void failNextCallToOrders(String call, DriverFailure failure) {
        orders.failNext(call, failure.code(), failure.takesEffect(), null);
    }

    @ParameterizedTest
    @MethodSource("driverFailures")
    void prepareErrorRollsBackAndVerifiesThatNothingIsPrepared(DriverFailure failure) throws Exception {
        failNextCallToOrders("prepare", failure);
        beginAndEnlist(orders, stock);

        assertThatThrownBy(fixture.manager::commit).isInstanceOf(RollbackException.class);

        assertThat(orders.calls).endsWith("rollback", "recover");
        assertThat(orders.preparedXids).isEmpty();
        assertThat(fixture.group.sentCommands(SessionCommand.Decide.class)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("driverFailures")
    void afterCommitErrorBranchIsRetriedIfPreparedAndOtherwiseLeftToRecovery(DriverFailure failure) throws Exception {
        failNextCallToOrders("commit", failure);
        beginAndEnlist(orders, stock);

        if (failure.takesEffect() && failure.isDefiniteRefusal()) { // The driver denies a commit that took effect.
            // A false alarm is better than reporting a lost branch as committed.
            assertThatThrownBy(fixture.manager::commit).isInstanceOf(HeuristicMixedException.class);
        } else {
            fixture.manager.commit(); // Succeeds, because the decision was COMMIT.
        }

        assertThat(orders.preparedXids).isEmpty();
        Awaitility.await()
                .until(() -> !fixture.group
                        .sentCommands(SessionCommand.Finished.class)
                        .isEmpty());
        assertThat(fixture.group.unfinishedTransactionCount())
                .as("without a commit marker the commit cannot be proved, so it is left to recovery")
                .isEqualTo(failure.takesEffect() ? 1 : 0);
    }

    @ParameterizedTest
    @MethodSource("driverFailures")
    void failedRollbackIsRetriedAndVerifiedByRecover(DriverFailure failure) throws Exception {
        failNextCallToOrders("rollback", failure);
        beginAndEnlist(orders, stock.failNext("prepare", XAException.XA_RBINTEGRITY));

        assertThatThrownBy(fixture.manager::commit).isInstanceOf(RollbackException.class);

        assertThat(orders.calls).endsWith("rollback", "rollback", "recover");
        assertThat(orders.preparedXids).isEmpty();
        assertThat(fixture.group.unfinishedTransactionCount()).isZero();
    }

    @ParameterizedTest
    @MethodSource("driverFailures")
    void onePhaseCommitErrorThrowsOutcomeUnknown(DriverFailure failure) throws Exception {
        failNextCallToOrders("commit one", failure);
        beginAndEnlist(orders);

        assertThatThrownBy(fixture.manager::commit).isInstanceOf(OutcomeUnknownException.class);
    }
}
