package io.nemcon.wire.server;

import io.nemcon.wire.WireCall;
import io.nemcon.wire.WirePeer;
import io.nemcon.wire.WireRequest;
import io.nemcon.wire.WireStatus;
import io.nemcon.wire.frame.Link;
import io.nemcon.wire.message.Call;
import io.nemcon.wire.message.Envelope;
import io.nemcon.wire.message.ReplyMessage;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A call that a service has to answer. It counts as in flight until the answer has left for the network. Thread-safe.
 */
final class ServerCall implements WireCall {

    private final Peer peer;
    private final Call call;
    private final Runnable whenGone;
    private final long arrivedNanos = System.nanoTime();
    private final AtomicBoolean answered = new AtomicBoolean();

    ServerCall(Peer peer, Call call, Runnable whenGone) {
        this.peer = peer;
        this.call = call;
        this.whenGone = whenGone;
    }

    @Override
    public WirePeer peer() {
        return peer;
    }

    @Override
    public int method() {
        return call.method();
    }

    @Override
    public byte[] payload() {
        return call.payload();
    }

    @Override
    public long deadlineNanosLeft() {
        return Math.max(0, call.deadlineLeftNs() - (System.nanoTime() - arrivedNanos));
    }

    @Override
    public void reply(byte[] payload) {
        Envelope reply = Envelope.of(new ReplyMessage(call.id(), WireStatus.OK.code(), "", "", payload));
        String refusal = peer.refusalOf(this, reply);
        if (!refusal.isEmpty()) {
            fail(WireStatus.UNKNOWN_OUTCOME, "the request was handled, but the answer cannot be sent: " + refusal, "");
            return;
        }
        answer(reply);
    }

    @Override
    public void fail(WireStatus status, String why, String leaderHint) {
        if (status == WireStatus.OK) {
            throw new IllegalArgumentException("a call can't be failed with status OK");
        }
        answer(failure(call.id(), status, why, leaderHint));
    }

    /** Answers in place of a service that threw an exception, unless that had answered before. */
    void failUnlessAnswered(WireStatus status, String why) {
        if (answered.compareAndSet(false, true)) {
            send(failure(call.id(), status, why, ""), whenGone);
        }
    }

    static Envelope failure(long id, WireStatus status, String why, String leaderHint) {
        return Envelope.of(new ReplyMessage(id, status.code(), Link.shown(why), Link.shown(leaderHint)));
    }

    private void answer(Envelope reply) {
        if (!answered.compareAndSet(false, true)) {
            throw new IllegalStateException("internal error: call " + call.id() + " ("
                    + WireRequest.nameOf(call.service(), call.method()) + ") of " + peer + " was already answered");
        }
        if (Peer.isLarge(reply)) {
            send(reply, () -> {
                peer.leaveRoom(this);
                whenGone.run();
            });
        } else {
            send(reply, whenGone);
        }
    }

    private void send(Envelope reply, Runnable afterwards) {
        if (call.oneWay()) {
            afterwards.run();
        } else {
            peer.answer(reply, afterwards);
        }
    }
}
