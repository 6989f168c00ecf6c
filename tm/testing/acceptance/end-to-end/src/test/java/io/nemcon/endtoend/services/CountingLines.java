package io.nemcon.endtoend.services;

import io.nemcon.client.group.Lines;
import io.nemcon.client.group.WireLines;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.wire.PushListener;
import io.nemcon.wire.StateListener;
import io.nemcon.wire.WireConnection;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.WireSecurity;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Real connections that count their messages in both directions. Heartbeats and the queries of agents are left out,
 * because timers send them whether there are transactions or not.
 */
final class CountingLines implements Lines {

    private static final Set<Integer> SENT_BY_TIMERS =
            Set.of(LedgerProtocol.HEARTBEAT, LedgerProtocol.QUERY, LedgerProtocol.READ, LedgerProtocol.REPORT);

    private final Lines lines = new WireLines("counted", WireSecurity.none(), WireLimits.defaults());
    private final AtomicInteger messages;

    CountingLines(AtomicInteger messages) {
        this.messages = messages;
    }

    @Override
    public WireConnection connect(WireEndpoint endpoint, PushListener pushes, StateListener states) {
        PushListener counted = (service, method, payload) -> {
            messages.incrementAndGet();
            pushes.onPush(service, method, payload);
        };
        WireConnection connection = lines.connect(endpoint, counted, states);
        return (WireConnection) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {WireConnection.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("sendOneWay")) {
                        messages.incrementAndGet();
                    } else if (method.getName().equals("call") && !SENT_BY_TIMERS.contains((Integer) arguments[1])) {
                        messages.addAndGet(2);
                    }
                    return method.invoke(connection, arguments);
                });
    }

    @Override
    public void close() {
        lines.close();
    }
}
