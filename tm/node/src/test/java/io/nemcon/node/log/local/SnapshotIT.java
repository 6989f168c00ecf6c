package io.nemcon.node.log.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.node.log.LogException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Snapshots: when they are taken, what they replace, and what a crash in one leaves. */
class SnapshotIT {

    private final SimulatedDisk disk = new SimulatedDisk();
    private final List<String> committed = new ArrayList<>();

    @Test
    void aSnapshotReplacesTheSegmentsItCoversAndTheSnapshotBefore() throws Exception {
        OpenedLog opened = open();
        fill(opened, 20);
        opened.snapshot();
        opened.close();
        assertThat(FileNames.snapshots(disk.names())).containsExactly(20L);
        assertThat(FileNames.segments(disk.names())).hasSize(1);

        OpenedLog second = open();
        assertThat(second.list.restoredIndex).isEqualTo(20);
        assertThat(second.list.replayed).isZero();
        fill(second, 3);
        second.snapshot();
        second.close();
        try (OpenedLog third = open()) {
            assertThat(third.list.entries).isEqualTo(committed);
            assertThat(FileNames.snapshots(disk.names())).containsExactly(23L);
        }
    }

    @Test
    void aLogThatGrowsBeyondTheLimitTakesSnapshotsByItself() throws Exception {
        try (OpenedLog opened = open()) {
            fill(opened, 200);
            int taken = opened.list.snapshotsTaken;
            assertThat(taken).isPositive();
            while (opened.list.snapshotsTaken
                    < taken + 2) { // the one before the last is on the disk then, however slow that is
                fill(opened, 1);
            }
        }
        assertThat(FileNames.snapshots(disk.names())).hasSize(1);
        assertThat(FileNames.segments(disk.names()).size()).isLessThan(20);
        try (OpenedLog again = open()) {
            assertThat(again.list.entries).isEqualTo(committed);
            assertThat(again.list.replayed).isLessThan(60);
        }
    }

    @Test
    void snapshotRequestWithoutNewEntriesWritesNothing() throws Exception {
        try (OpenedLog opened = open()) {
            opened.snapshot();
            fill(opened, 1);
            opened.snapshot();
            fill(opened, 1);
        }
        try (OpenedLog opened = open()) {
            opened.snapshot();
            opened.settle();
            assertThat(opened.list.snapshotsTaken).isLessThanOrEqualTo(1);
        }
    }

    @Test
    void theLogGoesOnWhileASnapshotIsBeingWritten() throws Exception {
        CountDownLatch slowDisk = new CountDownLatch(1);
        CountDownLatch writing = new CountDownLatch(1);
        disk.beforeForce(name -> {
            if (name.endsWith(".snapshot.tmp")) {
                writing.countDown();
                OpenedLog.awaitLatch(slowDisk);
            }
        });
        OpenedLog opened = open();
        fill(opened, 5);
        opened.snapshot();
        OpenedLog.awaitLatch(writing);
        fill(opened, 100);
        assertThat(opened.list.snapshotsTaken).as("one at a time").isEqualTo(1);
        slowDisk.countDown();
        opened.close();
        try (OpenedLog again = open()) {
            assertThat(again.list.entries).isEqualTo(committed);
        }
    }

    @Test
    void aSnapshotThatCannotBeWrittenIsGivenUpAndTheLogGoesOn() throws Exception {
        disk.failForcesOf(name -> name.endsWith(".snapshot.tmp"));
        try (OpenedLog opened = open()) {
            fill(opened, 100);
            assertThat(opened.list.failures).isEmpty();
        }
        assertThat(disk.names()).noneMatch(name -> name.endsWith(".snapshot") || name.endsWith(".tmp"));
        disk.failForcesOf(name -> false);
        try (OpenedLog again = open()) {
            again.settle();
            assertThat(again.list.entries).isEqualTo(committed);
        }
        assertThat(FileNames.snapshots(disk.names())).hasSize(1);
    }

    @Test
    void aPowerCutAtEveryStepOfASnapshotLeavesTheOldOneOrTheNew() throws Exception {
        for (int step = 1; step <= 30; step++) {
            for (int seed = 0; seed < 5; seed++) {
                new SnapshotIT().crashInSnapshot(step, new Random(seed));
            }
        }
    }

    private void crashInSnapshot(int step, Random random) throws LogException {
        try (OpenedLog opened = open()) {
            fill(opened, 12);
            opened.snapshot();
        }
        SimulatedDisk.SimulatedFiles files = disk.process();
        OpenedLog opened = OpenedLog.on(RestartedLog.SMALL, files);
        fill(opened, 12);
        disk.crashAtStep(step, random);
        opened.snapshot();
        opened.close();
        disk.cutPower(random);
        try (OpenedLog again = open()) {
            assertThat(again.list.entries).isEqualTo(committed);
            assertThat(again.list.restoredIndex).isGreaterThan(0);
            assertThat(disk.names()).noneMatch(name -> name.endsWith(".snapshot.tmp"));
        }
    }

    @Test
    void olderSnapshotIsUsedIfNewestIsDamagedAndLogCoversTheGap() throws Exception {
        OpenedLog opened = open();
        fill(opened, 3);
        opened.snapshot();
        opened.close();
        byte[] older = disk.content(FileNames.snapshot(3));
        opened = open();
        fill(opened, 2);
        opened.snapshot();
        opened.close();
        assertThat(FileNames.segments(disk.names())).containsExactly(1L);

        byte[] newer = disk.content(FileNames.snapshot(5));
        for (int at = 0; at < newer.length; at++) {
            byte[] damaged = newer.clone();
            damaged[at] ^= 1;
            if (at >= 12 && at < 16) {
                continue; // unused
            }
            disk.overwrite(FileNames.snapshot(5), damaged);
            disk.overwrite(FileNames.snapshot(3), older);
            try (OpenedLog again = open()) {
                assertThat(again.list.restoredIndex).as("byte %s", at).isEqualTo(3);
                assertThat(again.list.entries).isEqualTo(committed);
            }
        }
    }

    @Test
    void damagedSnapshotWithoutFallbackIsRefused() throws Exception {
        OpenedLog opened = open();
        fill(opened, 30);
        opened.snapshot();
        opened.close();
        String name = FileNames.snapshot(FileNames.snapshots(disk.names()).get(0));
        byte[] damaged = disk.content(name);
        damaged[damaged.length - 1] ^= 1;
        disk.overwrite(name, damaged);
        var before = disk.picture();
        assertThatThrownBy(this::open)
                .isInstanceOf(LogException.class)
                .hasMessageContainingAll("the log is damaged", "entries 1 to", "no intact snapshot");
        assertThat(disk.picture()).isEqualTo(before);
    }

    private OpenedLog open() throws LogException {
        return OpenedLog.on(RestartedLog.SMALL, disk.process());
    }

    private void fill(OpenedLog opened, int count) {
        for (int i = 0; i < count; i++) {
            String text = committed.size() + "x".repeat(150);
            opened.commit(text);
            committed.add(text);
        }
    }
}
