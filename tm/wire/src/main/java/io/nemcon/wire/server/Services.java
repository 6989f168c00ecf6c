package io.nemcon.wire.server;

import io.nemcon.core.id.ForeignText;
import io.nemcon.wire.WireRequest;
import io.nemcon.wire.WireService;
import io.nemcon.wire.WireStatus;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A server's services by number. An exception of a service fails only the call that it was handling. Immutable. */
final class Services {

    private static final Logger LOG = LoggerFactory.getLogger(Services.class);

    private final Map<Integer, WireService> byNumber = new TreeMap<>();

    Services(List<WireService> services) {
        for (WireService service : services) {
            WireService other = byNumber.put(service.number(), service);
            if (other != null) {
                throw new IllegalArgumentException("two services have number " + service.number() + ": "
                        + other.getClass().getName() + ", " + service.getClass().getName());
            }
        }
    }

    @Nullable
    WireService find(int number) {
        return byNumber.get(number);
    }

    void opened(Peer peer) {
        each(peer, "the opening", service -> service.peerOpened(peer));
    }

    void closed(Peer peer) {
        each(peer, "the closing", service -> service.peerClosed(peer));
    }

    void handle(WireService service, ServerCall call) {
        try {
            service.handle(call);
        } catch (RuntimeException e) {
            String request = WireRequest.nameOf(service.number(), call.method());
            LOG.error("{} from {} failed", request, call.peer(), ForeignText.shown(e));
            call.failUnlessAnswered(WireStatus.UNKNOWN_OUTCOME, request + " failed: " + e);
        }
    }

    private void each(Peer peer, String what, Consumer<WireService> action) {
        for (WireService service : byNumber.values()) {
            try {
                action.accept(service);
            } catch (RuntimeException e) {
                LOG.error("service {} failed to handle {} of the connection of {}", service.number(), what, peer, e);
            }
        }
    }
}
