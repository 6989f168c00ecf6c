package io.nemcon.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.verifyNoMoreInteractions;
import static org.mockito.Mockito.when;

import com.alipay.sofa.jraft.Node;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Over a timer whose time the test lets pass, and a node that only counts. */
class CommitNotifierTest {

    private final Deque<Runnable> due = new ArrayDeque<>();
    private final List<Long> pausesMs = new ArrayList<>();
    private long nanos;

    private final Node node = mock(Node.class);
    private final ScheduledExecutorService timer = mock(ScheduledExecutorService.class);
    private final CommitNotifier notifier = new CommitNotifier(node, timer, () -> nanos);

    @BeforeEach
    void collectScheduledTasks() {
        when(timer.schedule(any(Runnable.class), anyLong(), any())).thenAnswer(call -> {
            due.add(call.getArgument(0));
            pausesMs.add(call.getArgument(1));
            return null;
        });
    }

    private void pass() {
        Runnable look = due.remove();
        assertThat(due).as("one look at a time").isEmpty();
        look.run();
    }

    @Test
    void followersAreToldOnceWhenEntriesPause() {
        notifier.committed(7, true, 0);
        notifier.committed(8, true, 0);
        pass();
        verifyNoInteractions(node); // The next entry may come, as the last one did.

        pass();
        verify(node).readIndex(any(), any());
        assertThat(due).as("nothing more is to be told").isEmpty();

        notifier.committed(9, true, 0);
        pass();
        verify(node, times(2)).readIndex(any(), any());
        verifyNoMoreInteractions(node);
    }

    /** Each time they are told costs as much as an entry. */
    @Test
    void whereEntriesFollowEachOtherCloselyAPauseIsLonger() {
        notifier.committed(1, true, 0);
        pass();
        nanos += TimeUnit.MILLISECONDS.toNanos(2);
        notifier.committed(2, true, 0);
        pass();
        nanos += TimeUnit.MILLISECONDS.toNanos(50);
        notifier.committed(3, true, 0);

        assertThat(pausesMs).containsExactly(1L, 5L, 1L);
    }

    @Test
    void anEntryThatNobodyCanWatchForCostsNoHeartbeat() {
        notifier.committed(7, false, 0);
        notifier.acknowledged(7);

        assertThat(due).isEmpty();
    }

    @Test
    void aFollowerThatAcknowledgesAWatchedEntryTogetherWithTheNextGetsAHeartbeat() {
        notifier.committed(7, true, 1);
        pass();
        notifier.committed(8, false, 0);
        pass();
        notifier.committed(9, false, 0);
        assertThat(due).as("entry 9 has told of the commit of entry 7").isEmpty();

        notifier.acknowledged(8);
        pass();

        verify(node, times(3)).readIndex(any(), any());
    }

    @Test
    void aFollowerThatAcknowledgesAfterTheHeartbeatGetsAnotherOne() {
        notifier.acknowledged(7);
        assertThat(due).as("heartbeats before the commit").isEmpty();
        notifier.committed(7, true, 0);
        pass();

        notifier.acknowledged(7);
        pass();

        verify(node, times(2)).readIndex(any(), any());
    }
}
