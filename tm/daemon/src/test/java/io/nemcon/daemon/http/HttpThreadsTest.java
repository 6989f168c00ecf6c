package io.nemcon.daemon.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

/** The limits of the threads of a port. */
class HttpThreadsTest {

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
