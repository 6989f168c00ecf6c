package io.nemcon.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GroupCommitTest {

    private static final int ENOUGH = 64;
    private static final long WAIT_MAX_NS = 5_000;
    private static final long ENTRY_NS = 1_000;

    private final GroupCommit groupCommit = new GroupCommit(ENOUGH, WAIT_MAX_NS, 0);
    private long nowNs;

    private void atWork(int callers, long entryNs) {
        groupCommit.took(entryNs);
        assertThat(groupCommit.delayNs(callers, 0, nowNs)).isZero();
        groupCommit.sent(nowNs);
    }

    /** Sends the command of a single caller when its time has come, and returns how long it waited. */
    private long sendOne() {
        long delayNs = groupCommit.delayNs(1, 0, nowNs);
        nowNs += delayNs;
        assertThat(groupCommit.delayNs(1, 0, nowNs)).isZero();
        groupCommit.sent(nowNs);
        return delayNs;
    }

    @Test
    void upToThreeCallersNeverWait() {
        atWork(3, ENTRY_NS);

        assertThat(groupCommit.delayNs(1, 0, nowNs)).isZero();
        assertThat(groupCommit.delayNs(1, 2, nowNs)).isZero();
    }

    @Test
    void delayIsTwiceEntryLatencyFromFirstCommand() {
        atWork(32, ENTRY_NS);

        assertThat(groupCommit.delayNs(1, 0, 100)).isEqualTo(2 * ENTRY_NS);
        assertThat(groupCommit.delayNs(2, 0, 400)).isEqualTo(2 * ENTRY_NS - 300);
        assertThat(groupCommit.delayNs(32, 0, 500)).isZero();
    }

    @Test
    void delayIsCappedWhenLogIsSlow() {
        atWork(32, 100 * WAIT_MAX_NS);

        assertThat(sendOne()).isEqualTo(WAIT_MAX_NS);
    }

    @Test
    void fullBatchIsSentWithoutDelayRegardlessOfCallerCount() {
        atWork(1_000, ENTRY_NS);

        assertThat(groupCommit.delayNs(ENOUGH, 0, nowNs)).isZero();
    }

    @Test
    void delaySoonDropsToZeroWhenOneCallerRemains() {
        atWork(32, ENTRY_NS);

        assertThat(new long[] {sendOne(), sendOne(), sendOne(), sendOne(), sendOne()})
                .startsWith(2 * ENTRY_NS)
                .endsWith(0);
    }

    @Test
    void firstCommandAfterIdlePeriodIsNotDelayed() {
        atWork(32, ENTRY_NS);

        nowNs += GroupCommit.FORGOTTEN_NS + 1;

        assertThat(sendOne()).isZero();
    }
}
