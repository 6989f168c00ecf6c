package io.nemcon.server.metrics;

import io.nemcon.node.host.Host;
import io.nemcon.wire.WireCall;
import io.nemcon.wire.WirePeer;
import io.nemcon.wire.WireService;
import io.nemcon.wire.WireStatus;
import io.nemcon.wire.server.ForwardingCall;
import java.util.Locale;

/** Measures how long the ledger's service takes to answer requests of each kind. */
final class MeasuredService implements WireService {

    private static final String OK = "ok";

    private final Host host;
    private final WireService service;
    private final NodeMetrics metrics;
    private final RequestKinds kinds = new RequestKinds();

    MeasuredService(Host host, WireService service, NodeMetrics metrics) {
        this.host = host;
        this.service = service;
        this.metrics = metrics;
    }

    @Override
    public int number() {
        return service.number();
    }

    @Override
    public void handle(WireCall call) {
        service.handle(metrics.isOn() ? new MeasuredCall(call, this, host.nanoTime()) : call);
    }

    @Override
    public void peerOpened(WirePeer peer) {
        service.peerOpened(peer);
    }

    @Override
    public void peerClosed(WirePeer peer) {
        service.peerClosed(peer);
    }

    private void answered(MeasuredCall call, String result) {
        metrics.answered(kinds.of(call.method(), call.payload()), result, host.nanoTime() - call.beganNs());
    }

    private record MeasuredCall(WireCall call, MeasuredService service, long beganNs) implements ForwardingCall {

        @Override
        public void reply(byte[] payload) {
            service.answered(this, OK);
            call.reply(payload);
        }

        @Override
        public void fail(WireStatus status, String why, String leaderHint) {
            service.answered(this, status.name().toLowerCase(Locale.ROOT));
            call.fail(status, why, leaderHint);
        }
    }
}
