package io.nemcon.client.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.NemconConfig;
import io.nemcon.core.id.SessionId;
import io.nemcon.node.ForwardingGroupChannel;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.GroupNews;
import io.nemcon.node.host.Host;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A holder unlocks right after a pause that was longer than its session's TTL, before it has heard from the group. */
class UnlockAfterPauseTest {

    @TempDir
    Path folder;

    private LockGroup group;
    private DistributedLock lock;
    private volatile long pausedNanos;
    private volatile boolean cutOff;

    @BeforeEach
    void holdTheLock() throws Exception {
        group = new LockGroup(folder);
        lock = group.client("holder", pausingHost(), this::withoutNotifications)
                .locks()
                .lock("report");
        lock.lock();
    }

    @AfterEach
    void close() {
        group.close();
    }

    @Test
    void unlockThrowsIfAnotherProcessGotTheLockDuringThePause() throws Exception {
        cutOff = true;
        group.expire("holder");
        assertThat(otherProcessGetsTheLock()).isTrue();
        pause();
        cutOff = false;

        assertThatThrownBy(lock::unlock)
                .isInstanceOf(LockLostException.class)
                .hasMessageContaining("lock report was lost");
    }

    @Test
    void unlockReturnsNormallyIfTheGroupConfirmsThatTheSessionSurvived() throws Exception {
        pause();

        assertThatCode(lock::unlock).doesNotThrowAnyException();
        assertThat(otherProcessGetsTheLock()).isTrue();
    }

    @Test
    void unlockThrowsAndStillReleasesTheLockIfTheGroupDoesNotConfirmTheSession() throws Exception {
        cutOff = true;
        pause();

        assertThatThrownBy(lock::unlock)
                .isInstanceOf(LockLostException.class)
                .hasMessageContaining("lock report may have been lost");
        assertThat(lock.isHeldByCurrentThread()).isFalse();
        assertThat(otherProcessGetsTheLock()).isTrue();
    }

    private boolean otherProcessGetsTheLock() throws InterruptedException {
        return group.client("other").locks().lock("report").tryLock(20, TimeUnit.SECONDS);
    }

    private void pause() {
        pausedNanos = NemconConfig.SESSION_TTL.multipliedBy(2).toNanos();
    }

    /** Returns the real host, with a clock that jumps ahead at {@link #pause}. */
    private Host pausingHost() {
        return (Host) Proxy.newProxyInstance(
                Host.class.getClassLoader(), new Class<?>[] {Host.class}, (host, method, with) -> {
                    if (method.getName().equals("nanoTime")) {
                        return System.nanoTime() + pausedNanos;
                    }
                    try {
                        return method.invoke(Host.real(), with);
                    } catch (InvocationTargetException failed) {
                        throw failed.getCause();
                    }
                });
    }

    /** Returns a channel on which the holder learns about its session only from the answers to heartbeats. */
    private GroupChannel withoutNotifications(GroupChannel channel) {
        return new ForwardingGroupChannel(channel) {
            @Override
            public CompletableFuture<Boolean> heartbeat(SessionId session) {
                return cutOff ? new CompletableFuture<>() : super.heartbeat(session);
            }

            @Override
            public void onNews(GroupNews listener) {}
        };
    }
}
