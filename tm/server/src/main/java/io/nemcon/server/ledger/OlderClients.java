package io.nemcon.server.ledger;

import io.nemcon.core.calls.JoinSecret;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.node.GroupException;
import io.nemcon.node.LedgerNode;
import io.nemcon.wire.WirePeer;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses sessions to applications and agents whose release is too old. The handshake names no release, but since
 * {@link LedgerVersions#OLDEST_PEER} the key of a session has the marker of {@link JoinSecret}. A session that such a
 * process still has is not renewed, so that it expires and agents finish its transactions. Thread-safe.
 */
record OlderClients(LedgerNode node) {

    private static final Logger LOG = LoggerFactory.getLogger(OlderClients.class);

    /** What is known of the process at the other end of a connection. */
    private enum Release {
        SUPPORTED,
        OLDER
    }

    /** @throws GroupException if the command opens a session for an older client */
    void checkProposal(WirePeer peer, byte[] command) {
        if (peer.attachment(Release.class) != Release.SUPPORTED
                && CommandCodec.decode(command) instanceof Command.OpenSession open) {
            note(peer, JoinSecret.ofSession(open.keyHigh(), open.keyLow()) == null ? Release.OLDER : Release.SUPPORTED);
            refuseIfOlder(peer);
        }
    }

    /**
     * Looks the session up in the background, so that no heartbeat waits for it. If that fails, the next heartbeat
     * repeats it.
     *
     * @throws GroupException if an earlier request has shown that the client is older
     */
    void checkHeartbeat(WirePeer peer, SessionId session) {
        refuseIfOlder(peer);
        if (peer.attachment(Release.class) == null) {
            node.lookAsLeader(ledger -> releaseOf(ledger, session))
                    .thenAccept(found -> found.ifPresent(release -> note(peer, release)));
        }
    }

    /** Returns nothing for a session that has ended, as the ledger may have forgotten it. */
    private static Optional<Release> releaseOf(Ledger ledger, SessionId session) {
        return ledger.isAlive(session)
                ? Optional.of(ledger.isOfOlderClient(session) ? Release.OLDER : Release.SUPPORTED)
                : Optional.empty();
    }

    private static void note(WirePeer peer, Release release) {
        if (release == Release.OLDER && peer.attachment(Release.class) != release) {
            LOG.warn(refusalOf(peer));
        }
        peer.attach(Release.class, release);
    }

    private static void refuseIfOlder(WirePeer peer) {
        if (peer.attachment(Release.class) == Release.OLDER) {
            throw new GroupException(GroupException.Knowledge.REFUSED, refusalOf(peer));
        }
    }

    private static String refusalOf(WirePeer peer) {
        return LedgerVersions.refusalOfOlder("client " + peer.name() + " at " + peer.remote());
    }
}
