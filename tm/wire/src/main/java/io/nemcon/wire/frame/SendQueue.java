package io.nemcon.wire.frame;

import io.nemcon.wire.message.Envelope;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelPromise;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Messages on their way to a channel's event loop, which writes all that wait and flushes once. Netty would make a task
 * of each, and a buffer that one thread takes and another gives back. Thread-safe.
 */
final class SendQueue {

    /** Most messages for one flush, so that the loop also reads while others keep sending. */
    static final int AT_ONCE_MAX = 256;

    private record Waiting(
            Envelope envelope, Claim claim, @Nullable ChannelFutureListener whenGone) {}

    private final Channel channel;
    private final Queue<Waiting> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicLong bytes = new AtomicLong();

    /** Whether the loop has a task that will look at the queue. */
    private final AtomicBoolean planned = new AtomicBoolean();

    SendQueue(Channel channel) {
        this.channel = channel;
    }

    /** Length of the messages that wait here. Netty does not count them yet. */
    long bytes() {
        return bytes.get();
    }

    /** @param whenGone called on the event loop when the frame has left or is lost, unless the loop has ended */
    void add(Envelope envelope, Claim claim, @Nullable ChannelFutureListener whenGone) {
        bytes.addAndGet(envelope.bytes());
        waiting.add(new Waiting(envelope, claim, whenGone));
        plan();
    }

    private void plan() {
        if (planned.get() || !planned.compareAndSet(false, true)) {
            return;
        }
        try {
            channel.eventLoop().execute(this::run);
        } catch (RejectedExecutionException ended) {
            waiting.clear(); // the channel was closed with its loop, and its owner was told
            planned.set(false);
        }
    }

    private void run() {
        planned.set(false);
        send(AT_ONCE_MAX);
        if (!waiting.isEmpty()) {
            plan();
        }
    }

    /** Sends all that waits now. Event loop only. */
    void sendAll() {
        send(waiting.size());
    }

    private void send(int max) {
        Waiting next;
        for (int i = 0; i < max && (next = waiting.poll()) != null; i++) {
            write(next);
        }
        channel.flush();
    }

    private void write(Waiting message) {
        ChannelPromise gone = channel.newPromise();
        if (message.whenGone != null) {
            gone.addListener(message.whenGone);
        }
        try {
            channel.write(OutFrame.encode(channel.alloc(), message.envelope, message.claim), gone);
        } catch (OutOfMemoryError noBuffer) {
            gone.tryFailure(noBuffer);
            channel.pipeline().fireExceptionCaught(noBuffer); // the peer must not go on without this message
        } finally {
            bytes.addAndGet(-message.envelope.bytes());
        }
    }
}
