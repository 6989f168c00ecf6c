package io.nemcon.wire.client;

import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.WireStatus;
import io.nemcon.wire.frame.Claim;
import io.nemcon.wire.frame.Faults;
import io.nemcon.wire.frame.Link;
import io.nemcon.wire.message.Beat;
import io.nemcon.wire.message.Bye;
import io.nemcon.wire.message.Call;
import io.nemcon.wire.message.Envelope;
import io.nemcon.wire.message.Message;
import io.nemcon.wire.message.Push;
import io.nemcon.wire.message.ReplyMessage;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection after its handshake. Sends calls, matches answers to them by id, and ends all open calls with the
 * connection. Calls come from any thread; all else is event loop only.
 */
final class ClientCalls extends SimpleChannelInboundHandler<Message> {

    private static final Logger LOG = LoggerFactory.getLogger(ClientCalls.class);

    /** Longest deadline of a call. Longer ones are cut to this, so that no call stays for ever. */
    static final Duration DEADLINE_MAX = Duration.ofHours(24);

    /** Is told what happens in a session. Event loop only. */
    interface Owner {
        void pushed(int service, int method, byte[] payload);

        /**
         * Called once, before the session's open calls are given up: a caller that tries again at once then finds the
         * line down.
         */
        void ended(ClientCalls session, String why);
    }

    private final Link link;
    private final WireEndpoint endpoint;
    private final String peerName;
    private final String peerGroup;
    private final Owner owner;
    private final InFlight inFlight;
    private final AtomicLong ids = new AtomicLong();
    private final DeadlineWatch deadlines;
    private @Nullable String endedBecause;

    ClientCalls(Link link, WireEndpoint endpoint, String peerName, String peerGroup, WireLimits limits, Owner owner) {
        this.link = link;
        this.endpoint = endpoint;
        this.peerName = peerName;
        this.peerGroup = peerGroup;
        this.owner = owner;
        this.inFlight = new InFlight(limits.inFlightMax());
        this.deadlines = new DeadlineWatch(inFlight, link.channel().eventLoop());
    }

    String peerName() {
        return peerName;
    }

    String peerGroup() {
        return peerGroup;
    }

    CompletableFuture<byte[]> call(int service, int method, byte[] payload, Duration deadline) {
        long nanos = (deadline.compareTo(DEADLINE_MAX) < 0 ? deadline : DEADLINE_MAX).toNanos();
        PendingCall call = new PendingCall(ids.incrementAndGet(), System.nanoTime() + nanos, endpoint, service, method);
        if (nanos <= 0) {
            call.fail(WireStatus.UNAVAILABLE, "its deadline had passed before it was sent", "");
        } else {
            send(call, Envelope.of(new Call(call.id, service, method, nanos, payload)));
        }
        return call.future;
    }

    /** Sends a request that wants no reply, unless the connection has no room for it. */
    void sendOneWay(int service, int method, byte[] payload, Duration deadline) {
        Envelope envelope =
                Envelope.of(new Call(ids.incrementAndGet(), service, method, deadline.toNanos(), payload, true));
        if (link.refusalOf(envelope).isEmpty() && link.refusalOfMore().isEmpty()) {
            link.send(envelope, Claim.ALWAYS);
        }
    }

    private void send(PendingCall call, Envelope envelope) {
        String tooLarge = link.refusalOf(envelope);
        if (!tooLarge.isEmpty()) {
            call.fail(WireStatus.REFUSED, tooLarge, "");
            return;
        }
        String full = link.refusalOfMore();
        if (full.isEmpty()) {
            full = inFlight.add(call);
        }
        if (!full.isEmpty()) {
            call.fail(WireStatus.BUSY, full, "");
            return;
        }
        if (!call.future.isDone()) {
            link.send(envelope, call, written -> onWritten(call, written));
            deadlines.expect(call.deadlineNanos);
        }
    }

    private void onWritten(PendingCall call, Future<?> written) {
        if (!written.isSuccess()) {
            String why = endedBecause;
            inFlight.undelivered(call.id, "not sent: " + (why == null ? Faults.describe(written.cause()) : why));
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, Message message) {
        if (endedBecause != null) {
            return;
        }
        if (message instanceof ReplyMessage reply) {
            onReply(reply);
        } else if (message instanceof Push push) {
            owner.pushed(push.service(), push.method(), push.payload());
        } else if (message instanceof Bye bye) {
            end("the node closed the connection: " + Link.shown(bye.why()), false);
        } else if (!(message instanceof Beat)) {
            end("the node unexpectedly sent " + message.word() + " after the handshake", true);
        }
    }

    private void onReply(ReplyMessage reply) {
        PendingCall call = inFlight.take(reply.id());
        if (call == null) {
            return; // late: its deadline has passed, and its caller was told so
        }
        WireStatus status = WireStatus.ofCode(reply.status());
        if (status == WireStatus.OK) {
            call.succeed(reply.payload());
        } else {
            call.fail(status, Link.shown(reply.why()), Link.shown(reply.leaderHint()));
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        end("connection lost", false);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (Faults.isDefect(cause)) {
            LOG.error("connection to {} failed", peerName, cause);
        }
        end(Faults.describe(cause), Faults.peerListens(cause));
    }

    /** Event loop only. */
    void end(String why, boolean tellPeer) {
        if (endedBecause != null) {
            return;
        }
        endedBecause = why;
        owner.ended(this, why);
        if (tellPeer) {
            link.bye(why);
        } else {
            link.close();
        }
        inFlight.end(why);
    }
}
