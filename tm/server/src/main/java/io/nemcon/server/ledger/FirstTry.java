package io.nemcon.server.ledger;

import io.nemcon.wire.WireCall;
import io.nemcon.wire.WireStatus;
import io.nemcon.wire.server.ForwardingCall;
import java.util.function.Consumer;

/**
 * The first attempt at a call. If it fails because no leader is known, the call is handed back for a second attempt
 * instead of being refused.
 */
record FirstTry(WireCall call, Consumer<WireCall> onceMore) implements ForwardingCall {

    @Override
    public void fail(WireStatus status, String why, String leaderHint) {
        if (status == WireStatus.NOT_LEADER && leaderHint.isEmpty()) {
            onceMore.accept(call);
        } else {
            call.fail(status, why, leaderHint);
        }
    }
}
