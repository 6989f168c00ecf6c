package io.nemcon.xa.undo.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.xa.engine.UndoState;
import io.nemcon.xa.undo.ChangedRowException;
import io.nemcon.xa.undo.UndoRecovery;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the recovery agent's operations on a database in undo mode. */
class UndoRecoveryTest {

    private static final BranchId FIRST_BRANCH = FakeUndoLog.branch(1);
    private static final BranchId SECOND_BRANCH = FakeUndoLog.branch(2);

    private final FakeUndoLog log = new FakeUndoLog();
    private final UndoRecovery recovery = new UndoRecovery(FakeUndoLog.settings(Duration.ofSeconds(5)), log);

    @AfterEach
    void close() {
        recovery.close();
    }

    private static Listed recoveryScanEntry(BranchId branch) {
        return new Listed(branch, branch.toString(), 0);
    }

    @Test
    void preparedBranchesAreListedAndCanBeCommittedOrRolledBack() throws Exception {
        log.branchStates.put(FIRST_BRANCH, UndoState.VOTED);
        log.branchStates.put(SECOND_BRANCH, UndoState.VOTED);
        assertThat(recovery.prepared())
                .extracting(Listed::branch)
                .containsExactlyInAnyOrder(FIRST_BRANCH, SECOND_BRANCH);

        assertThat(recovery.commit(recoveryScanEntry(FIRST_BRANCH))).isEmpty();
        assertThat(recovery.rollback(recoveryScanEntry(SECOND_BRANCH))).isEmpty();

        assertThat(recovery.prepared()).isEmpty();
        assertThat(recovery.ask(FIRST_BRANCH, Witness.NONE)).isEqualTo(Testimony.COMMITTED);
        assertThat(recovery.ask(SECOND_BRANCH, Witness.NONE)).isEqualTo(Testimony.ROLLED_BACK);
        assertThat(recovery.ask(FakeUndoLog.branch(3), Witness.NONE)).isEqualTo(Testimony.UNKNOWN);
    }

    @Test
    void alreadyCommittedBranchAcceptsCommitAndRefusesRollback() throws Exception {
        log.branchStates.put(FIRST_BRANCH, UndoState.COMMITTED);

        assertThat(recovery.commit(recoveryScanEntry(FIRST_BRANCH))).isEmpty();
        assertThat(recovery.rollback(recoveryScanEntry(FIRST_BRANCH))).isEqualTo("the branch is COMMITTED");
    }

    @Test
    void externallyChangedRowBlocksUndoOfAffectedBranchOnly() throws Exception {
        log.branchStates.put(FIRST_BRANCH, UndoState.VOTED);
        log.branchStates.put(SECOND_BRANCH, UndoState.VOTED);
        log.undoConflicts.put(
                FIRST_BRANCH, new ChangedRowException("accounts", "id=5", "balance is 70, the branch had left 90"));

        assertThat(recovery.rollback(recoveryScanEntry(FIRST_BRANCH))).contains("accounts", "id=5");
        assertThat(recovery.stoppedBy(recoveryScanEntry(FIRST_BRANCH))).contains("balance is 70");
        assertThat(recovery.rollback(recoveryScanEntry(SECOND_BRANCH))).isEmpty();
        assertThat(recovery.stoppedBy(recoveryScanEntry(SECOND_BRANCH))).isEmpty();

        log.undoConflicts.clear(); // An operator has resolved the conflict.
        assertThat(recovery.rollback(recoveryScanEntry(FIRST_BRANCH))).isEmpty();
        assertThat(recovery.stoppedBy(recoveryScanEntry(FIRST_BRANCH))).isEmpty();
    }

    @Test
    void recoveryScanReconnectsAfterConnectionFailure() throws Exception {
        log.branchStates.put(FIRST_BRANCH, UndoState.VOTED);
        log.remainingFailures.set(1);

        assertThatThrownBy(recovery::prepared).isInstanceOf(ResourceUnreachableException.class);
        assertThat(recovery.prepared()).hasSize(1);
        assertThat(log.countOpenConnections()).isEqualTo(1);
    }

    @Test
    void damagedUndoLogIsReportedButDoesNotBlockRecovery() throws Exception {
        log.damageDescription = "trigger nemcon_undo of accounts is disabled";

        assertThat(recovery.undoUse().damage()).isEqualTo(log.damageDescription);
        assertThat(recovery.hindrance())
                .as("what is committed can be carried out")
                .isEmpty();
    }
}
