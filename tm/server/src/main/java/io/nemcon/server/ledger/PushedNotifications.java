package io.nemcon.server.ledger;

import io.nemcon.core.deadlock.WaitCodec;
import io.nemcon.core.deadlock.WaitNotice;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.node.GroupNews;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.LockNews;
import io.nemcon.wire.WirePeer;
import java.util.List;

/**
 * Sends notifications to a connected process. What its full buffer does not take is lost: nobody relies on
 * notifications.
 */
record PushedNotifications(WirePeer peer) implements GroupNews {

    @Override
    public void agentWanted(List<ResourceName> resources) {
        push(LedgerProtocol.AGENT_WANTED, LedgerProtocol.encodeResources(resources));
    }

    @Override
    public void ownersDisconnected(List<SessionId> sessions) {
        push(LedgerProtocol.OWNERS_DISCONNECTED, LedgerProtocol.encodeSessions(sessions));
    }

    @Override
    public void ownerAsked(List<Gtrid> gtrids) {
        push(LedgerProtocol.OWNER_ASKED, LedgerProtocol.encodeGtrids(gtrids));
    }

    @Override
    public void votesWanted(SessionId session, List<Gtrid> gtrids) {
        push(LedgerProtocol.VOTES_WANTED, LedgerProtocol.encodeVotesWanted(session, gtrids));
    }

    @Override
    public void joinedDecided(Gtrid gtrid, Outcome outcome) {
        push(LedgerProtocol.JOINED_DECIDED, LedgerProtocol.encodeJoinedDecided(gtrid, outcome));
    }

    @Override
    public void callsWanted(SessionId session, long epoch) {
        push(LedgerProtocol.CALLS_WANTED, LedgerProtocol.encodeCallsWanted(session, epoch));
    }

    @Override
    public void instanceWanted(SessionId session, Gtrid gtrid) {
        push(LedgerProtocol.INSTANCE_WANTED, LedgerProtocol.encodeVotesWanted(session, List.of(gtrid)));
    }

    @Override
    public void finishedWanted() {
        push(LedgerProtocol.FINISHED_WANTED, new byte[0]);
    }

    @Override
    public void leaderFound() {
        push(LedgerProtocol.STEPPED_DOWN, new byte[0]);
    }

    @Override
    public void lockNews(LockNews event) {
        push(LedgerProtocol.LOCK_NEWS, LedgerProtocol.encodeLockNews(event));
    }

    @Override
    public void sessionEnded(SessionId session) {
        push(LedgerProtocol.SESSION_ENDED, LedgerProtocol.encodeSession(session));
    }

    @Override
    public void waitsWanted(WaitNotice notice) {
        push(LedgerProtocol.WAITS_WANTED, WaitCodec.encode(notice));
    }

    private void push(int method, byte[] event) {
        peer.push(LedgerProtocol.SERVICE, method, event);
    }
}
