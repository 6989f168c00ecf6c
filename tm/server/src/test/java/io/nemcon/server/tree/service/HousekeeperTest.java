package io.nemcon.server.tree.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.server.tree.Tree;
import io.nemcon.server.tree.TreeCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When the leader expires a session with a timeout of ten seconds. */
class HousekeeperTest {

    private static final long SESSION = 1;
    private static final long TICK_NANOS = Duration.ofMillis(100).toNanos();

    private final Tree tree = new Tree();
    private final Housekeeper housekeeper = new Housekeeper(Duration.ofMinutes(1), 0);
    private long nowNanos;

    @BeforeEach
    void openSession() {
        tree.apply(new TreeCommand.OpenSession(7, new byte[32], 10_000), 0);
    }

    private List<TreeCommand> after(Duration time) {
        List<TreeCommand> proposed = new ArrayList<>();
        for (long until = nowNanos + time.toNanos(); nowNanos < until; ) {
            nowNanos += TICK_NANOS;
            proposed.addAll(housekeeper.tick(tree, nowNanos, 0));
        }
        return proposed;
    }

    @Test
    void aSessionLivesForItsWholeTimeoutAfterEachRenewal() {
        assertThat(after(Duration.ofSeconds(10))).isEmpty();
        assertThat(housekeeper.renew(List.of(SESSION), tree)).isEmpty();

        assertThat(after(Duration.ofSeconds(10))).isEmpty();
        assertThat(after(Duration.ofSeconds(1))).containsExactly(new TreeCommand.ExpireSession(SESSION, 7));
    }

    @Test
    void aSessionIsNotRenewedOnceItsExpiryIsProposedOrApplied() {
        after(Duration.ofSeconds(11));

        assertThat(housekeeper.renew(List.of(SESSION, SESSION + 1), tree)).containsExactly(SESSION, SESSION + 1);
    }

    @Test
    void aPauseOfTheLeaderExpiresNobody() {
        after(Duration.ofSeconds(1));
        nowNanos += Duration.ofMinutes(1).toNanos();

        assertThat(after(Duration.ofSeconds(5))).isEmpty();
    }

    @Test
    void theReplicasAreComparedOnceAfterAChange() {
        tree.apply(new TreeCommand.CloseSession(7, SESSION), 0);
        List<TreeCommand> applied = new ArrayList<>();
        for (int minute = 0; minute < 20; minute++) {
            for (TreeCommand command : after(Duration.ofMinutes(1))) {
                housekeeper.applied(command, tree.apply(command, 0), tree);
                applied.add(command);
            }
        }

        assertThat(applied).containsExactly(new TreeCommand.NoteHash(), tree.noted());
    }
}
