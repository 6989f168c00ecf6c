package io.nemcon.protocols.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The throttle of a port that may spend 1,000 a second, and so 100 a tick. */
class ThrottleTest {

    private static final int SESSION_TIMEOUT_MS = 40_000;
    private static final int OFFERED = 10_000;

    private final Throttle<String> throttle = new Throttle<>(1_000);
    private long transactions;

    /** Returns how many of the requests are admitted before one has to wait. */
    private int send(String connection, int requests, int cost, int bytes) {
        int admitted = 0;
        while (admitted < requests && throttle.admits(connection, SESSION_TIMEOUT_MS)) {
            throttle.charge(connection, cost, bytes);
            admitted++;
        }
        return admitted;
    }

    private int flood(String connection) {
        return send(connection, OFFERED, 1, 0);
    }

    private void tickWithTransactions() {
        throttle.tick(++transactions);
    }

    @Test
    void withoutTransactionsNoRequestWaits() {
        throttle.tick(transactions);

        assertThat(flood("flood")).isEqualTo(OFFERED);
    }

    @Test
    void besideTransactionsAFloodGetsTheLimitInEachTick() {
        for (int tick = 0; tick < 20; tick++) {
            tickWithTransactions();

            assertThat(flood("flood")).isEqualTo(100);
        }
    }

    @Test
    void aLargeRequestIsAdmittedAndPaidOffBeforeTheNextOne() {
        tickWithTransactions();
        assertThat(send("large", OFFERED, 10, 490 * Throttle.BYTES_PER_COST)).isEqualTo(1);

        for (int tick = 0; tick < 4; tick++) {
            tickWithTransactions();
            assertThat(flood("large")).isZero();
        }
        tickWithTransactions();
        assertThat(flood("large")).isEqualTo(100);
    }

    @Test
    void aModestClientNeverWaitsAndFloodsShareWhatItLeaves() {
        tickWithTransactions();
        flood("first");
        flood("second");

        for (int tick = 0; tick < 20; tick++) {
            assertThat(send("modest", 2, 10, 0)).isEqualTo(2);
            tickWithTransactions();

            assertThat(flood("first")).isEqualTo(40);
            assertThat(flood("second")).isEqualTo(40);
        }
    }

    @Test
    void theLimitOutlastsTheLastTransactionForAWhileAndThenAllDebtsAreCancelled() {
        tickWithTransactions();
        throttle.charge("flood", 5_000, 0);
        for (int tick = 1; tick < Throttle.LINGER_TICKS; tick++) {
            throttle.tick(transactions);
            assertThat(flood("flood")).isZero();
        }

        assertThat(throttle.tick(transactions)).containsExactly("flood");
        assertThat(flood("flood")).isEqualTo(OFFERED);
    }

    @Test
    void aConnectionInDeepDebtGetsOneRequestInEachEighthOfItsSessionTimeout() {
        tickWithTransactions();
        throttle.charge("flood", 1_000_000, 0);

        for (int tick = 0; tick <= 20; tick++) {
            if (tick > 0 && tick % 5 == 0) {
                assertThat(throttle.admits("flood", 4_000)).as("tick " + tick).isTrue();
            }
            assertThat(throttle.admits("flood", 4_000)).as("tick " + tick).isFalse();
            tickWithTransactions();
        }
    }

    @Test
    void aTickReturnsOnlyTheConnectionsThatWaitAndAreStillOpen() {
        tickWithTransactions();
        flood("waiting");
        flood("closed");
        send("served", 1, 1, 0);
        throttle.forget("closed");

        assertThat(throttle.tick(++transactions)).containsExactly("waiting");
    }
}
