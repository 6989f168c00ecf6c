package io.nemcon.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.node.host.Host;
import io.nemcon.server.config.NodeConfig;
import java.lang.reflect.Proxy;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node is told to stop while it starts, as by a signal while it reads a long log. */
class EarlyCloseTest {

    @TempDir
    Path folder;

    private final AtomicReference<TmServer> starting = new AtomicReference<>();

    @Test
    void aNodeThatIsClosedWhileItStartsStopsWithoutAFailure() throws Exception {
        int port = FreePorts.find(1).get(0);
        NodeConfig config = NodeConfig.read(
                null, Map.of(), List.of("node.listen=127.0.0.1:" + port, "data.folder=" + folder.resolve("node")));
        try (TmServer node = new TmServer(closingOnceTheLogIsRead(), config, "test")) {
            starting.set(node);

            node.start();

            assertThat(node.stopped()).isCompleted();
            assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port).close())
                    .isInstanceOf(ConnectException.class);
        }
    }

    /** The real machine, on which the node is closed before its timer begins to tick: then its log has been read. */
    private Host closingOnceTheLogIsRead() {
        return (Host) Proxy.newProxyInstance(
                Host.class.getClassLoader(), new Class<?>[] {Host.class}, (proxy, method, arguments) -> {
                    Object answer = method.invoke(Host.real(), arguments);
                    return method.getName().equals("timer") && arguments[0].equals("nemcon-tick")
                            ? closingBeforeItTicks((Host.Timer) answer)
                            : answer;
                });
    }

    private Host.Timer closingBeforeItTicks(Host.Timer timer) {
        return (Host.Timer) Proxy.newProxyInstance(
                Host.class.getClassLoader(), new Class<?>[] {Host.Timer.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("schedule")) {
                        starting.get().close();
                    }
                    return method.invoke(timer, arguments);
                });
    }
}
