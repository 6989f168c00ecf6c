package io.nemcon.client.jta;

import io.nemcon.client.context.JoinRefusedException;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.session.JoinRequests;
import io.nemcon.core.calls.JoinSecret;
import io.nemcon.core.id.Gtrid;

/**
 * What this process knows of one transaction's join key. The group checks the key when a process joins, and this object
 * checks the later calls. Thread-safe.
 */
final class JoinKey {

    private final JoinRequests requests;
    private volatile long key;

    /** Whether a context without a key is known to be genuine, because this process has sent or was admitted by one. */
    private volatile boolean keylessInUse;

    /** @param key the transaction's own key, or the one that the group has accepted */
    JoinKey(JoinRequests requests, long key) {
        this.requests = requests;
        add(key);
    }

    /** Notes a key that the group has accepted. */
    void add(long accepted) {
        if (accepted == JoinSecret.NO_KEY) {
            keylessInUse = true;
        } else {
            key = accepted;
        }
    }

    /** Returns the key for an outgoing context, which is none if the service may be unable to read it. */
    long toSend() {
        if (requests.areKeysKnownToAll()) {
            return key;
        }
        keylessInUse = true;
        return JoinSecret.NO_KEY;
    }

    /** Whether the context is known to be genuine. */
    boolean accepts(TransactionContext context) {
        return context.joinKey() == JoinSecret.NO_KEY
                ? keylessInUse || !requests.areKeysKnownToAll()
                : context.joinKey() == key;
    }

    static JoinRefusedException refusal(Gtrid gtrid) {
        return new JoinRefusedException(
                JoinRefusedException.Kind.MALFORMED,
                "tx " + gtrid + " can't be joined: the header " + TransactionContext.HEADER + " lacks its join key, so"
                        + " it does not come from that transaction. Send the header as Nemcon has issued it");
    }
}
