package io.nemcon.wire.frame;

import io.nemcon.wire.WireLimits;
import io.nemcon.wire.WireName;
import io.nemcon.wire.message.Beat;
import io.nemcon.wire.message.Bye;
import io.nemcon.wire.message.Envelope;
import io.nemcon.wire.message.Message;
import io.nemcon.wire.message.Refusal;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A channel that sends and receives messages. Both ends are built on it.
 *
 * <p>Signs of life are not stuck behind bulk data: frames are bounded, and so is what waits to be sent; each byte of
 * bulk data counts as a sign of life for its receiver; and the two directions do not share a buffer. Thread-safe where
 * a method does not say otherwise.
 */
public final class Link {

    /** Longest text of a peer that is shown. */
    public static final int WORDS_MAX = 512;

    /** Largest frame that a peer may send before the handshake is over. */
    private static final int HANDSHAKE_FRAME_BYTES_MAX = 4096;

    private static final long LAST_WORD_MS = 1_000;
    private static final long TLS_CLOSE_MS = 200;

    private static final Envelope BEAT = Envelope.of(new Beat());

    private final Channel channel;
    private final WireLimits limits;
    private final Pulse pulse;
    private final FrameDecoder decoder;
    private final SendQueue queue;

    private Link(Channel channel, WireLimits limits, @Nullable FrameRoom room) {
        this.channel = channel;
        this.limits = limits;
        this.queue = new SendQueue(channel);
        this.pulse = new Pulse(limits.heartbeat(), limits.silence());
        this.decoder = new FrameDecoder(Math.min(HANDSHAKE_FRAME_BYTES_MAX, limits.frameBytesMax()), room);
    }

    /** Builds the channel's pipeline up to where messages come out. */
    public static Link install(Channel channel, WireLimits limits, @Nullable SslHandler tls) {
        return install(channel, limits, tls, null);
    }

    /** Builds the pipeline of a channel whose large frames share their room with those of others. */
    public static Link install(Channel channel, WireLimits limits, @Nullable SslHandler tls, @Nullable FrameRoom room) {
        Link link = new Link(channel, limits, room);
        channel.pipeline().addLast(link.pulse);
        if (tls != null) {
            tls.setHandshakeTimeout(limits.handshakeTimeout().toMillis(), TimeUnit.MILLISECONDS);
            tls.setCloseNotifyFlushTimeout(TLS_CLOSE_MS, TimeUnit.MILLISECONDS);
            if (!tls.engine().getUseClientMode()) {
                channel.pipeline().addLast(new PlainTextGuard());
            }
            channel.pipeline().addLast(tls);
        }
        channel.pipeline().addLast(link.decoder, new FrameWriter(limits.writeBufferBytesMax()));
        return link;
    }

    /** Adds the handler that owns the connection. It replaces the one before it, if there is one. */
    public void owner(@Nullable ChannelHandler before, ChannelHandler next) {
        if (before == null) {
            channel.pipeline().addLast(next);
        } else {
            channel.pipeline().replace(before, null, next);
        }
    }

    /** Ends the handshake: from now on large frames are taken, and signs of life sent. Event loop only. */
    public void established() {
        decoder.frameBytesMax(limits.frameBytesMax());
        pulse.start(this::beat);
    }

    /** Marks the peer as a node of the group: room is reserved for its frames. */
    public void prefer() {
        decoder.prefer();
    }

    private void beat() {
        if (channel.isWritable()) {
            send(BEAT, Claim.ALWAYS);
            queue.sendAll(); // now, or the next interval would take it for traffic and send no beat
        }
    }

    /** Returns the limit's name and the numbers if the envelope is too large to send; empty if it fits. */
    public String refusalOf(Envelope envelope) {
        int bytes = envelope.bytes();
        return bytes <= limits.frameBytesMax()
                ? ""
                : "a frame of " + bytes + " bytes exceeds the limit frameBytesMax = " + limits.frameBytesMax();
    }

    /** Returns the limit's name if too many bytes wait to be sent for anything to be added; empty if there is room. */
    public String refusalOfMore() {
        return queue.bytes() < channel.bytesBeforeUnwritable()
                ? ""
                : "the send buffer of the connection to " + remote() + " is full (writeBufferBytes = "
                        + limits.writeBufferBytes() + ")";
    }

    /** Sends a message. */
    public void send(Envelope envelope, Claim claim) {
        queue.add(envelope, claim, null);
    }

    /**
     * Sends a message, and calls back on the event loop when its frame has left or is lost: before anything is read
     * that the peer sent after it had the frame. If the future has failed then, the frame was surely not delivered
     * whole.
     */
    public void send(Envelope envelope, Claim claim, ChannelFutureListener whenGone) {
        queue.add(envelope, claim, whenGone);
    }

    /**
     * Tells the peer why and closes the connection; at once if the peer would not receive it. Nothing that still
     * arrives has an effect.
     */
    public void bye(String why) {
        lastWord(new Bye(shown(why)));
    }

    /** Refuses a handshake, and closes the connection. */
    public void refuse(String why, boolean passing) {
        lastWord(new Refusal(shown(why), passing));
    }

    /**
     * Sends a last message. The peer closes when it has read it. Closing here at once would lose the message where
     * unread data turns the close into a reset. A peer that does not close is cut off after {@link #LAST_WORD_MS}.
     */
    private void lastWord(Message word) {
        if (!channel.isActive() || !channel.isWritable()) {
            close();
            return;
        }
        onLoop(decoder::discard);
        send(Envelope.of(word), Claim.ALWAYS);
        channel.eventLoop().schedule(this::close, LAST_WORD_MS, TimeUnit.MILLISECONDS);
    }

    private void onLoop(Runnable action) {
        if (channel.eventLoop().inEventLoop()) {
            action.run();
        } else {
            channel.eventLoop().execute(action);
        }
    }

    /** Closes at once. What the socket takes of the messages sent before still leaves. */
    public void close() {
        try {
            onLoop(() -> {
                queue.sendAll();
                channel.close();
            });
        } catch (RejectedExecutionException loopEnded) {
            channel.close();
        }
    }

    public boolean isActive() {
        return channel.isActive();
    }

    public Channel channel() {
        return channel;
    }

    /** The peer's address. */
    public String remote() {
        SocketAddress address = channel.remoteAddress();
        return address instanceof InetSocketAddress inet
                ? inet.getAddress().getHostAddress() + ":" + inet.getPort()
                : String.valueOf(address);
    }

    /** Makes text from or for a peer fit to be shown and to be sent. */
    public static String shown(String text) {
        return WireName.printable(text, WORDS_MAX);
    }
}
