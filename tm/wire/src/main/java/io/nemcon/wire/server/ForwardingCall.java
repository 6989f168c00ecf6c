package io.nemcon.wire.server;

import io.nemcon.wire.WireCall;
import io.nemcon.wire.WirePeer;
import io.nemcon.wire.WireStatus;

/** Forwards everything to another call. Implementations override what they change. */
public interface ForwardingCall extends WireCall {

    /** Returns the call that this one stands for. */
    WireCall call();

    @Override
    default WirePeer peer() {
        return call().peer();
    }

    @Override
    default int method() {
        return call().method();
    }

    @Override
    default byte[] payload() {
        return call().payload();
    }

    @Override
    default long deadlineNanosLeft() {
        return call().deadlineNanosLeft();
    }

    @Override
    default void reply(byte[] payload) {
        call().reply(payload);
    }

    @Override
    default void fail(WireStatus status, String why, String leaderHint) {
        call().fail(status, why, leaderHint);
    }
}
