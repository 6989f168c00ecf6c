package io.nemcon.server.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.nemcon.wire.WireEndpoint;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Over a timer whose time the test lets pass. */
class AppendPaceTest {

    private static final WireEndpoint OBSERVER = WireEndpoint.parse("10.0.0.4:7650");
    private static final WireEndpoint VOTER = WireEndpoint.parse("10.0.0.2:7650");

    private final Deque<Runnable> due = new ArrayDeque<>();
    private final List<Integer> sent = new ArrayList<>();
    private int calls;
    private boolean closed;
    private long nanos;

    private final ScheduledExecutorService timer = mock(ScheduledExecutorService.class);
    private final AppendPace pace = new AppendPace(timer, () -> nanos);

    @BeforeEach
    void begin() {
        when(timer.schedule(any(Runnable.class), anyLong(), any())).thenAnswer(call -> {
            if (closed) {
                throw new RejectedExecutionException("closed");
            }
            due.add(call.getArgument(0));
            return null;
        });
        pace.members(List.of(VOTER), List.of(OBSERVER));
    }

    private void send(WireEndpoint peer, int entry) {
        pace.send(peer, AppendCalls.of(entry, entry), this::take);
    }

    private void take(AppendCall call) {
        int first = (int) call.request().getPrevLogIndex() + 1;
        for (int i = 0; i < call.request().getEntriesCount(); i++) {
            sent.add(first + i);
        }
        calls++;
    }

    private void pass() {
        nanos += AppendPace.PAUSE_NS;
        due.remove().run();
    }

    @Test
    void whatFollowsCloselyGoesTogether() {
        send(OBSERVER, 1);
        assertThat(sent).as("the first one at once").containsExactly(1);
        send(OBSERVER, 2);
        send(OBSERVER, 3);
        assertThat(sent).containsExactly(1);
        assertThat(due).hasSize(1);

        pass();
        assertThat(sent).containsExactly(1, 2, 3);
        assertThat(calls).isEqualTo(2);
        nanos += AppendPace.PAUSE_NS;
        send(OBSERVER, 4);
        assertThat(sent).containsExactly(1, 2, 3, 4);
        assertThat(due).isEmpty();
    }

    @Test
    void aVoterNeverWaits() {
        send(VOTER, 1);
        send(VOTER, 2);
        assertThat(sent).containsExactly(1, 2);
    }

    @Test
    void whoHasMuchToCatchUpOnIsNotKeptWaiting() {
        for (int entry = 1; entry <= AppendPace.HELD_MAX + 1; entry++) {
            send(OBSERVER, entry);
        }
        assertThat(sent).hasSize(AppendPace.HELD_MAX + 1).isSorted();
    }

    @Test
    void anObserverThatBecomesAVoterGetsWhatWaitsFirst() {
        send(OBSERVER, 1);
        send(OBSERVER, 2);
        pace.members(List.of(VOTER, OBSERVER), List.of());
        send(OBSERVER, 3);
        assertThat(sent).containsExactly(1, 2, 3);
    }

    @Test
    void nothingWaitsForATimerThatIsClosed() {
        send(OBSERVER, 1);
        closed = true;
        send(OBSERVER, 2);
        assertThat(sent).containsExactly(1, 2);
    }

    /** An answer may come at once, and bring the next request about. */
    @Test
    void whatIsSentWhileOthersAreKeepsItsPlace() {
        send(OBSERVER, 1);
        pace.send(OBSERVER, AppendCalls.of(2, 2), call -> {
            if (sent.size() == 1) {
                nanos += AppendPace.PAUSE_NS;
                send(OBSERVER, 4);
            }
            take(call);
        });
        send(OBSERVER, 3);
        pass();
        assertThat(sent).containsExactly(1, 2, 3, 4);
    }
}
