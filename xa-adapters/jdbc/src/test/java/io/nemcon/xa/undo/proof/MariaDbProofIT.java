package io.nemcon.xa.undo.proof;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random transactions in random schemas of MariaDB, taken back and committed. */
class MariaDbProofIT {

    private static final TestServer ENGINE = new MariaDbEngine();

    @Test
    void whatIsTakenBackLeavesTheDatabaseByteForByteAsItWas() throws Exception {
        ProofSeeds.each(2, seed -> live(seed, 30));
    }

    @Test
    @Tag("release")
    void othersMeetNoRowThatMayHaveToComeBack() throws Exception {
        Map<String, Integer> seen = new TreeMap<>();
        ProofSeeds.each(4, seed -> crowd(seed, 12, seen));
        if (Long.getLong("nemcon.seed") == null) {
            assertThat(seen)
                    .containsKeys(
                            "a stranger is let change rows",
                            "a stranger is refused with 40001",
                            "a second transaction is refused with 40001");
        }
    }

    @Test
    @Tag("release")
    void othersMeetNoRowThatMayHaveToComeBackForLong() throws Exception {
        ProofSeeds.each(5, seed -> crowd(seed, 40, new TreeMap<>()));
    }

    /** Ten thousand of them with {@code -Dnemcon.seeds=8}. */
    @Test
    @Tag("release")
    void moreThanAThousandTransactionsLeaveNoTrace() throws Exception {
        ProofSeeds.each(25, seed -> live(seed, 50));
    }

    @Test
    void eachRowHasExactlyWhatWasCommittedOnIt() throws Exception {
        hammer(Connection.TRANSACTION_READ_COMMITTED, 20);
        hammer(Connection.TRANSACTION_REPEATABLE_READ, 20);
    }

    @Test
    @Tag("release")
    void eachRowHasExactlyWhatWasCommittedOnItForLong() throws Exception {
        hammer(Connection.TRANSACTION_READ_COMMITTED, 100);
        hammer(Connection.TRANSACTION_REPEATABLE_READ, 100);
    }

    private static void hammer(int isolation, int transactions) throws Exception {
        Hammer hammer = new Hammer(ENGINE, isolation);
        hammer.strike(4, 3, transactions);
        assertThat(hammer.refused).as("refusals").hasPositiveValue();
        assertThat(hammer.undone).as("undone transactions").hasPositiveValue();
    }

    private static void live(long seed, int transactions) throws Exception {
        try (GuardedWorld world = new GuardedWorld(ENGINE, seed)) {
            world.live(transactions);
        }
    }

    private static void crowd(long seed, int rounds, Map<String, Integer> seen) throws Exception {
        try (Crowd crowd = new Crowd(ENGINE, seed, seen)) {
            crowd.live(rounds);
        }
    }
}
