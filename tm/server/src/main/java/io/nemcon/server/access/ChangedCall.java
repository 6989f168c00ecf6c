package io.nemcon.server.access;

import io.nemcon.wire.WireCall;
import io.nemcon.wire.WirePeer;
import io.nemcon.wire.WireStatus;

/** A call with another method and payload than those that arrived. */
record ChangedCall(WireCall call, int method, byte[] payload) implements WireCall {

    @Override
    public WirePeer peer() {
        return call.peer();
    }

    @Override
    public long deadlineNanosLeft() {
        return call.deadlineNanosLeft();
    }

    @Override
    public void reply(byte[] answer) {
        call.reply(answer);
    }

    @Override
    public void fail(WireStatus status, String why, String leaderHint) {
        call.fail(status, why, leaderHint);
    }
}
