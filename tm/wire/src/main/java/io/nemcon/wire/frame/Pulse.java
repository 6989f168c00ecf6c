package io.nemcon.wire.frame;

import io.nemcon.core.text.Durations;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends a sign of life when nothing else was sent for {@code heartbeat}, and takes the peer for dead when no byte has
 * come for {@code silence}. First in the pipeline, so that every byte counts, also those of a frame that is not
 * complete yet. Event loop only.
 *
 * <p>Silence is counted in beats of this side's own timer, not on a clock: a process that was paused finds one silent
 * beat and then reads what had arrived meanwhile, instead of taking every peer for dead.
 */
final class Pulse extends ChannelDuplexHandler {

    private final Duration heartbeat;
    private final Duration silence;
    private final long silentBeatsMax;

    private @Nullable ChannelHandlerContext context;
    private boolean heard;
    private boolean said;
    private long silentBeats;

    Pulse(Duration heartbeat, Duration silence) {
        this.heartbeat = heartbeat;
        this.silence = silence;
        this.silentBeatsMax = (silence.toNanos() + heartbeat.toNanos() - 1) / heartbeat.toNanos();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        this.context = context;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        heard = true;
        context.fireChannelRead(message);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        said = true;
        context.write(message, promise);
    }

    /** Starts the timer. Until then the handshake's own timeout holds. */
    void start(Runnable beat) {
        ChannelHandlerContext at = context;
        if (at != null && at.channel().isActive()) {
            at.executor().schedule(() -> onBeat(at, beat), heartbeat.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    private void onBeat(ChannelHandlerContext at, Runnable beat) {
        if (!at.channel().isActive()) {
            return;
        }
        silentBeats = heard ? 0 : silentBeats + 1;
        heard = false;
        if (silentBeats >= silentBeatsMax) {
            at.fireExceptionCaught(LinkFault.dead("the peer was silent for " + Durations.exact(silence.toMillis())
                    + " (limit 'silence'), so the connection is considered dead"));
            return;
        }
        if (!said) {
            beat.run();
        }
        said = false;
        start(beat);
    }
}
