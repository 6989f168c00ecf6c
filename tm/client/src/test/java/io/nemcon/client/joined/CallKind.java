package io.nemcon.client.joined;

import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.node.LedgerNode;
import java.util.concurrent.TimeUnit;

/** The two ways in which a group admits calls. */
enum CallKind {
    /** The leader admits them in its memory. */
    WITH_JOIN_KEY,

    /** The group has an application of an older release, so joins and locks are logged. */
    WITHOUT_JOIN_KEY;

    void prepare(LedgerNode node) throws Exception {
        if (this == WITHOUT_JOIN_KEY) {
            node.channel("older")
                    .propose(new Command.OpenSession(1, 2, SessionKind.CLIENT, "older", 300_000))
                    .get(20, TimeUnit.SECONDS);
        }
    }
}
