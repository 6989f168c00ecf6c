package io.nemcon.xa.undo.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.xa.undo.ChangedRowException;
import io.nemcon.xa.undo.UndoLog.State;
import io.nemcon.xa.undo.UndoRecovery;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A database in undo mode as its agent sees it. */
class UndoRecoveryTest {

    private static final BranchId FIRST = FakeUndoLog.branch(1);
    private static final BranchId SECOND = FakeUndoLog.branch(2);

    private final FakeUndoLog log = new FakeUndoLog();
    private final UndoRecovery recovery = new UndoRecovery(FakeUndoLog.settings(Duration.ofSeconds(5)), log);

    @AfterEach
    void close() {
        recovery.close();
    }

    private static Listed listed(BranchId branch) {
        return new Listed(branch, branch.toString(), 0);
    }

    @Test
    void whatHasVotedIsPreparedAndEndsAsDecided() throws Exception {
        log.states.put(FIRST, State.VOTED);
        log.states.put(SECOND, State.VOTED);
        assertThat(recovery.prepared()).extracting(Listed::branch).containsExactlyInAnyOrder(FIRST, SECOND);

        assertThat(recovery.commit(listed(FIRST))).isEmpty();
        assertThat(recovery.rollback(listed(SECOND))).isEmpty();

        assertThat(recovery.prepared()).isEmpty();
        assertThat(recovery.ask(FIRST, Witness.NONE)).isEqualTo(Testimony.COMMITTED);
        assertThat(recovery.ask(SECOND, Witness.NONE)).isEqualTo(Testimony.ROLLED_BACK);
        assertThat(recovery.ask(FakeUndoLog.branch(3), Witness.NONE)).isEqualTo(Testimony.UNKNOWN);
    }

    @Test
    void whatItsOwnerHasCommittedMeanwhileIsAcknowledgedToo() throws Exception {
        log.states.put(FIRST, State.COMMITTED);

        assertThat(recovery.commit(listed(FIRST))).isEmpty();
        assertThat(recovery.rollback(listed(FIRST))).isEqualTo("the branch is COMMITTED");
    }

    @Test
    void aChangedRowStopsTheUndoOfItsOwnBranchAlone() throws Exception {
        log.states.put(FIRST, State.VOTED);
        log.states.put(SECOND, State.VOTED);
        log.changed.put(FIRST, new ChangedRowException("accounts", "id=5", "balance is 70, the branch had left 90"));

        assertThat(recovery.rollback(listed(FIRST))).contains("accounts", "id=5");
        assertThat(recovery.stoppedBy(listed(FIRST))).contains("balance is 70");
        assertThat(recovery.rollback(listed(SECOND))).isEmpty();
        assertThat(recovery.stoppedBy(listed(SECOND))).isEmpty();

        log.changed.clear(); // somebody has settled it
        assertThat(recovery.rollback(listed(FIRST))).isEmpty();
        assertThat(recovery.stoppedBy(listed(FIRST))).isEmpty();
    }

    @Test
    void aDatabaseThatDoesNotAnswerIsAskedOverANewConnection() throws Exception {
        log.states.put(FIRST, State.VOTED);
        log.failures.set(1);

        assertThatThrownBy(recovery::prepared).isInstanceOf(ResourceUnreachableException.class);
        assertThat(recovery.prepared()).hasSize(1);
        assertThat(log.openConnections()).isEqualTo(1);
    }

    @Test
    void itsDamageIsToldWithWhatWaits() throws Exception {
        log.damage = "trigger nemcon_undo of accounts is disabled";

        assertThat(recovery.undoUse().damage()).isEqualTo(log.damage);
        assertThat(recovery.hindrance())
                .as("what is committed can be carried out")
                .isEmpty();
    }
}
