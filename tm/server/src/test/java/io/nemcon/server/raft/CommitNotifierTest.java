package io.nemcon.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Node;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Over a timer whose time the test lets pass, and a node that only counts. */
class CommitNotifierTest {

    private final Deque<Runnable> due = new ArrayDeque<>();
    private final List<Long> pausesMs = new ArrayList<>();
    private int told;
    private long nanos;

    private final CommitNotifier notifier = new CommitNotifier(
            fake(Node.class, (method, arguments) -> {
                assertThat(method).isEqualTo("readIndex");
                told++;
            }),
            fake(ScheduledExecutorService.class, (method, arguments) -> {
                assertThat(method).isEqualTo("schedule");
                due.add((Runnable) arguments[0]);
                pausesMs.add((Long) arguments[1]);
            }),
            () -> nanos);

    private interface Call {
        void called(String method, Object[] arguments);
    }

    private static <T> T fake(Class<T> type, Call call) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    call.called(method.getName(), arguments);
                    return null;
                }));
    }

    private void pass() {
        Runnable look = due.remove();
        assertThat(due).as("one look at a time").isEmpty();
        look.run();
    }

    @Test
    void followersAreToldOnceWhenEntriesPause() {
        notifier.committed(7);
        notifier.committed(8);
        pass();
        assertThat(told).as("the next entry may come, as the last one did").isZero();

        pass();
        assertThat(told).isEqualTo(1);
        assertThat(due).as("nothing more is to be told").isEmpty();

        notifier.committed(9);
        pass();
        assertThat(told).isEqualTo(2);
    }

    /** Each time they are told costs as much as an entry. */
    @Test
    void whereEntriesFollowEachOtherCloselyAPauseIsLonger() {
        notifier.committed(1);
        pass();
        nanos += TimeUnit.MILLISECONDS.toNanos(2);
        notifier.committed(2);
        pass();
        nanos += TimeUnit.MILLISECONDS.toNanos(50);
        notifier.committed(3);

        assertThat(pausesMs).containsExactly(1L, 5L, 1L);
    }
}
