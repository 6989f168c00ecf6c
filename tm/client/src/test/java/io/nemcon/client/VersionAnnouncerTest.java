package io.nemcon.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.group.Lines;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.node.host.Host;
import io.nemcon.wire.PushListener;
import io.nemcon.wire.StateListener;
import io.nemcon.wire.WireConnection;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireStatus;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class VersionAnnouncerTest {

    private static final WireEndpoint NODE = WireEndpoint.parse("localhost:1");

    private final ManualTimer timer = new ManualTimer();
    private final List<CompletableFuture<byte[]>> calls = new ArrayList<>();

    @Test
    void failedAnnouncementIsRepeatedOnTheHostsTimerWhichClosesWithTheClient() {
        try (VersionAnnouncer announcer = announcer()) {
            announcer.connect(NODE, stub(PushListener.class, (self, method, args) -> true), (up, why) -> {});
            calls.get(0).completeExceptionally(new WireException(WireStatus.BUSY, "too many calls"));
            assertThat(calls).hasSize(1);
            assertThat(timer.tasks).hasSize(1);

            timer.tasks.remove(0).run();
            assertThat(calls).hasSize(2);
            calls.get(1).complete(new byte[0]);
            assertThat(timer.tasks).isEmpty();
            assertThat(timer.closed).isFalse();
        }
        assertThat(timer.closed).isTrue();
    }

    private VersionAnnouncer announcer() {
        WireConnection connection = stub(WireConnection.class, (self, method, args) -> switch (method.getName()) {
            case "endpoint" -> NODE;
            case "isUp" -> true;
            case "onState" -> {
                ((StateListener) args[0]).onState(true, "");
                yield true;
            }
            case "call" -> {
                CompletableFuture<byte[]> answer = new CompletableFuture<>();
                calls.add(answer);
                yield answer;
            }
            default -> throw new UnsupportedOperationException(method.getName());
        });
        return new VersionAnnouncer(
                stub(Host.class, (self, method, args) -> timer),
                "shop",
                stub(Lines.class, (self, method, args) -> connection),
                new RiskRegistry(RiskPolicy.WARN, List.of(), false));
    }

    private static <T> T stub(Class<T> type, InvocationHandler answers) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, answers));
    }

    private static final class ManualTimer implements Host.Timer {

        final List<Runnable> tasks = new ArrayList<>();
        boolean closed;

        @Override
        public boolean schedule(Runnable task, long delayNanos) {
            return tasks.add(task);
        }

        @Override
        public void repeat(Runnable task, long intervalNanos) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {
            closed = true;
        }
    }
}
