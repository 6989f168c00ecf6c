package io.nemcon.client.session;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Outcome;
import java.util.List;

/** Receives the group's notifications about transactions that this process has joined. Must not block. */
public interface JoinedListener {

    /** The leader asks for this session's votes. */
    void votesWanted(SessionId session, List<Gtrid> gtrids);

    /** The transaction is decided. */
    void decided(Gtrid gtrid, Outcome outcome);
}
