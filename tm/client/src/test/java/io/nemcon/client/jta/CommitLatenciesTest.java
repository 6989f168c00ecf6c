package io.nemcon.client.jta;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.nemcon.core.id.ResourceName;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class CommitLatenciesTest {

    private static final ResourceName ORDERS = new ResourceName("orders");
    private static final ResourceName STOCK = new ResourceName("stock");
    private static final long NEAR = 300_000;
    private static final long FAR = 1_300_000;

    private final CommitLatencies latencies = new CommitLatencies();

    private void measure(long ordersNanos, long stockNanos, int commits) {
        for (int i = 0; i < commits; i++) {
            latencies.addDatabaseStep(ORDERS, ordersNanos);
            latencies.addDatabaseStep(STOCK, stockNanos);
        }
    }

    private boolean ledgerDecides() {
        return latencies.isLedgerFasterThan(ORDERS, List.of(STOCK));
    }

    @Test
    void theLedgerDecidesOnceDatabasesHaveProvedToBeFarAway() {
        measure(FAR, FAR, CommitLatencies.DATABASE_SAMPLES_MIN - 1);
        assertThat(ledgerDecides()).isFalse();

        measure(FAR, FAR, 1);

        assertThat(ledgerDecides()).isTrue();
        assertThat(latencies.isLedgerFasterThan(ORDERS, List.of()))
                .as("a single database")
                .isFalse();
    }

    @Test
    void theFirstDecisionOfTheLedgerIsLogged() {
        Logger logger = (Logger) LoggerFactory.getLogger(CommitLatencies.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        Level before = logger.getLevel();
        logger.setLevel(Level.INFO);
        logger.addAppender(log);
        try {
            ledgerDecides();
            measure(FAR, FAR, CommitLatencies.DATABASE_SAMPLES_MIN);
            ledgerDecides();
            ledgerDecides();
        } finally {
            logger.detachAppender(log);
            logger.setLevel(before);
        }

        assertThat(log.list).singleElement().satisfies(event -> {
            assertThat(event.getLevel()).isEqualTo(Level.INFO);
            assertThat(event.getFormattedMessage()).contains("orders").containsPattern("\\b1300\\b");
        });
    }

    @Test
    void databasesThatAreSlowUnderLoadDoNotCountAsFarAway() {
        measure(NEAR, NEAR, 1);
        measure(3 * NEAR, 3 * NEAR, CommitLatencies.DATABASE_SAMPLES_MIN);

        assertThat(ledgerDecides()).isFalse();
    }

    @Test
    void whileFarDatabasesAreBusyTheWayWithFewerStatementsIsTaken() {
        measure(FAR, FAR, CommitLatencies.DATABASE_SAMPLES_MIN);

        measure(5 * FAR, 5 * FAR, 50);
        assertThat(ledgerDecides()).isFalse();

        measure(FAR, FAR, 50);
        assertThat(ledgerDecides()).isTrue();
    }

    @Test
    void aLastResourceThatAloneIsFarAwayKeepsDecidingBecauseItIsAskedOnlyOnce() {
        measure(FAR, NEAR, CommitLatencies.DATABASE_SAMPLES_MIN);

        assertThat(ledgerDecides()).isFalse();
    }

    @Test
    void aLedgerOnASlowDiskIsGivenUp() {
        measure(FAR, FAR, CommitLatencies.DATABASE_SAMPLES_MIN);
        for (int i = 0; i < CommitLatencies.LEDGER_SAMPLES_MIN; i++) {
            assertThat(ledgerDecides()).isTrue();
            latencies.addLedgerStep(FAR);
        }

        assertThat(ledgerDecides()).isFalse();
    }
}
