package io.nemcon.wire.frame;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.wire.WireLimits;
import io.nemcon.wire.message.Envelope;
import io.nemcon.wire.message.Message;
import io.nemcon.wire.message.Push;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Messages between their sender and the event loop, which runs here only when the test lets it. */
class SendQueueTest {

    private int flushes;

    private final EmbeddedChannel channel = new EmbeddedChannel(new ChannelOutboundHandlerAdapter() {
        @Override
        public void flush(ChannelHandlerContext context) {
            flushes++;
            context.flush();
        }
    });

    private final Link link = Link.install(channel, WireLimits.defaults(), null);

    @AfterEach
    void releaseBuffers() {
        channel.finishAndReleaseAll();
    }

    private static Envelope numbered(int number) {
        return Envelope.of(new Push(1, number, new byte[100]));
    }

    private List<Integer> received() {
        EmbeddedChannel peer = new EmbeddedChannel(new FrameDecoder(1024, null));
        for (Object bytes = channel.readOutbound(); bytes != null; bytes = channel.readOutbound()) {
            peer.writeInbound(bytes);
        }
        List<Integer> numbers = new ArrayList<>();
        for (Message one = peer.readInbound(); one != null; one = peer.readInbound()) {
            numbers.add(((Push) one).method());
        }
        peer.finishAndReleaseAll();
        return numbers;
    }

    @Test
    void messagesThatWaitLeaveInTheirOrderAndShareFlushes() {
        List<Integer> numbers =
                IntStream.rangeClosed(1, SendQueue.AT_ONCE_MAX + 10).boxed().toList();
        numbers.forEach(number -> link.send(numbered(number), Claim.ALWAYS));

        channel.runPendingTasks();

        assertThat(received()).isEqualTo(numbers);
        assertThat(flushes).isEqualTo(2);
    }

    @Test
    void eachSenderIsToldWhatBecameOfItsOwnMessage() {
        List<Boolean> left = new ArrayList<>();
        link.send(numbered(1), Claim.ALWAYS, gone -> left.add(gone.isSuccess()));
        link.send(numbered(2), () -> false, gone -> left.add(gone.isSuccess()));
        link.send(numbered(3), Claim.ALWAYS, gone -> left.add(gone.isSuccess()));

        channel.runPendingTasks();

        assertThat(received()).containsExactly(1, 3);
        assertThat(left).containsExactlyInAnyOrder(true, false, true);
    }

    @Test
    void bytesThatTheLoopHasNotSeenYetCountTowardsTheLimit() {
        channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(500, 1_000));
        link.send(numbered(1), Claim.ALWAYS);
        assertThat(link.refusalOfMore()).isEmpty();

        IntStream.rangeClosed(2, 10).forEach(number -> link.send(numbered(number), Claim.ALWAYS));
        assertThat(link.refusalOfMore()).contains("writeBufferBytes");

        channel.runPendingTasks();
        assertThat(link.refusalOfMore()).isEmpty();
    }

    @Test
    void whatWasSentBeforeACloseLeaves() {
        List<Integer> numbers =
                IntStream.rangeClosed(1, 3 * SendQueue.AT_ONCE_MAX).boxed().toList();
        numbers.forEach(number -> link.send(numbered(number), Claim.ALWAYS));
        channel.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void close(ChannelHandlerContext context, ChannelPromise promise) {
                assertThat(channel.outboundMessages()).hasSameSizeAs(numbers);
                context.close(promise);
            }
        });

        link.close();

        assertThat(channel.isOpen()).isFalse();
        assertThat(received()).isEqualTo(numbers);
    }

    @Test
    void aMessageForAClosedChannelIsToldLost() {
        List<Boolean> left = new ArrayList<>();
        link.close();

        link.send(numbered(1), Claim.ALWAYS, gone -> left.add(gone.isSuccess()));
        channel.runPendingTasks();

        assertThat(left).containsExactly(false);
    }
}
