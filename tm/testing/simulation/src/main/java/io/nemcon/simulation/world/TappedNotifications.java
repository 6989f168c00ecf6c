package io.nemcon.simulation.world;

import io.nemcon.node.GroupNews;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.LockNews;
import io.nemcon.simulation.machine.FailingPort;
import io.nemcon.simulation.machine.Machine;
import io.nemcon.simulation.network.Wiretap;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/**
 * Passes on notifications from a ledger in the same process, and reports those about locks as if they were on a wire.
 */
record TappedNotifications(GroupNews listener, Machine machine, Wiretap tap) implements InvocationHandler {

    GroupNews tapped() {
        return (GroupNews)
                Proxy.newProxyInstance(GroupNews.class.getClassLoader(), new Class<?>[] {GroupNews.class}, this);
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        if (arguments != null && arguments[0] instanceof LockNews told) {
            tap.pushed(machine, LedgerProtocol.LOCK_NEWS, LedgerProtocol.encodeLockNews(told));
        }
        return FailingPort.call(listener, method, arguments);
    }
}
