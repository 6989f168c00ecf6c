package io.nemcon.cli.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The threads of a port whose clients have little time. */
class HttpThreadsTest {

    @Test
    void aSilentClientLosesItsThreadAndItsConnection() throws Exception {
        try (HttpThreads threads = new HttpThreads(Duration.ofMillis(50));
                ServerSocketChannel server =
                        ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                Socket silent = new Socket(
                        InetAddress.getLoopbackAddress(), server.socket().getLocalPort());
                SocketChannel accepted = server.accept()) {
            CompletableFuture<Exception> ended = new CompletableFuture<>();
            threads.execute(() -> {
                try {
                    accepted.read(ByteBuffer.allocate(1));
                } catch (Exception closed) {
                    ended.complete(closed);
                }
            });

            assertThat(ended.get(30, TimeUnit.SECONDS)).isInstanceOf(ClosedByInterruptException.class);
            assertThat(silent.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void oneTooManyIsRefusedAndStreamsLeaveRoomForOthers() {
        try (HttpThreads threads = new HttpThreads()) {
            for (int i = 0; i < HttpThreads.STREAMS_MAX; i++) {
                assertThat(threads.streamBegins()).isTrue();
            }
            assertThat(threads.streamBegins()).isFalse();
            threads.streamEnded();
            assertThat(threads.streamBegins()).isTrue();
        }
        HttpThreads closed = new HttpThreads();
        closed.close();
        assertThatThrownBy(() -> closed.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
    }
}
