package io.nemcon.agent.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

class LimitedConnectionTest {

    private final List<String> calls = new ArrayList<>();
    private int timeoutMs;

    private static <T> T proxy(Class<T> type, InvocationHandler calls) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
    }

    private final Connection connection = proxy(Connection.class, (self, method, arguments) -> {
        if (method.getName().equals("getNetworkTimeout")) {
            return timeoutMs;
        }
        if (method.getName().equals("isWrapperFor")) {
            return false;
        }
        if (method.getName().equals("setNetworkTimeout")) {
            timeoutMs = (int) arguments[1];
        }
        calls.add(method.getName());
        return null;
    });

    private final DataSource database = proxy(DataSource.class, (self, method, arguments) -> connection);

    @Test
    void waitsNoLongerThanAMinuteAndIsGivenBackAsItWas() throws Exception {
        try (LimitedConnection limited = new LimitedConnection(database)) {
            assertThat(limited.get()).isSameAs(connection);
            assertThat(timeoutMs).isEqualTo(LimitedConnection.ANSWER_MS);
        }
        assertThat(timeoutMs).isZero();
        assertThat(calls).containsExactly("setNetworkTimeout", "setNetworkTimeout", "close");
    }

    @Test
    void aStricterLimitStays() throws Exception {
        timeoutMs = 5_000;
        try (LimitedConnection limited = new LimitedConnection(database)) {
            assertThat(limited.get().getNetworkTimeout()).isEqualTo(5_000);
        }
        assertThat(calls).containsExactly("close");
    }
}
