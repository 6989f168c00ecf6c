package io.nemcon.client.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.nemcon.client.transaction.PhaseExecutor.Phase;
import io.nemcon.node.host.Host;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PhaseExecutorTest {

    private static Host hostThatCannotStartThreads() {
        Host.Workforce failingPool = new Host.Workforce() {
            @Override
            public boolean execute(Runnable task) {
                throw new OutOfMemoryError("unable to create native thread");
            }

            @Override
            public void close() {}
        };
        return (Host) Proxy.newProxyInstance(
                Host.class.getClassLoader(),
                new Class<?>[] {Host.class},
                (host, method, values) ->
                        method.getName().equals("workforce") ? failingPool : method.invoke(Host.real(), values));
    }

    @Test
    void callerRunsAllTasksIfNoThreadCanBeStarted() {
        try (PhaseExecutor phases = new PhaseExecutor(hostThatCannotStartThreads(), "full", 4)) {
            List<String> results = new ArrayList<>();
            assertThatCode(() -> results.addAll(phases.runAll(Phase.COMMIT, List.of(() -> "orders", () -> "stock"))))
                    .doesNotThrowAnyException(); // An uncaught OutOfMemoryError would abort the JUnit run.
            assertThat(results).containsExactly("orders", "stock");
        }
    }
}
