package io.nemcon.client.jta;

import io.nemcon.client.context.JoinRefusedException;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.session.JoinRequests;
import io.nemcon.core.calls.JoinSecret;
import io.nemcon.core.id.Gtrid;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * What this process knows of one transaction's join key. The group checks the key when a process joins, and this object
 * checks the later calls. Thread-safe.
 *
 * <p>Either all calls of a transaction carry the key and a start index, or none does, because the two kinds are admitted
 * in different ways that know nothing of each other.
 */
final class JoinKey {

    private final JoinRequests requests;
    private final Gtrid gtrid;

    /** What outgoing calls carry; null until the process that began the transaction has chosen that. */
    private final AtomicReference<@Nullable TransactionContext> outgoing = new AtomicReference<>();

    private volatile long key;

    /** Whether a context without a key is known to be genuine, because this process has sent or was admitted by one. */
    private volatile boolean keylessInUse;

    /** Creates the key of a transaction that began in this process. */
    JoinKey(JoinRequests requests, Gtrid gtrid, long key) {
        this.requests = requests;
        this.gtrid = gtrid;
        add(key);
    }

    /** Creates the key of a transaction that this process has joined with this context. */
    JoinKey(JoinRequests requests, TransactionContext accepted) {
        this(requests, accepted.gtrid(), accepted.joinKey());
        outgoing.set(accepted);
    }

    /** Notes a key that the group has accepted. */
    void add(long accepted) {
        if (accepted == JoinSecret.NO_KEY) {
            keylessInUse = true;
        } else {
            key = accepted;
        }
    }

    /**
     * Returns the context for outgoing calls, in which the time left is not set. It has no key if a service may be unable
     * to read that. The first call may wait for the group.
     */
    TransactionContext toSend() {
        TransactionContext chosen = outgoing.get();
        if (chosen != null) {
            return chosen;
        }
        TransactionContext own = requests.areKeysKnownToAll()
                ? new TransactionContext(gtrid, 0, key, Math.max(1, requests.committedIndex()))
                : new TransactionContext(gtrid, 0);
        TransactionContext other = outgoing.compareAndExchange(null, own);
        chosen = other == null ? own : other;
        add(chosen.joinKey());
        return chosen;
    }

    /** Returns the start index that the transaction's calls carry; 0 if they have none. */
    long startIndex() {
        TransactionContext chosen = outgoing.get();
        return chosen == null ? 0 : chosen.startIndex();
    }

    /** Whether the context is known to be genuine. */
    boolean accepts(TransactionContext context) {
        return context.hasJoinKey() ? context.joinKey() == key : keylessInUse || !requests.areKeysKnownToAll();
    }

    static JoinRefusedException refusal(Gtrid gtrid) {
        return new JoinRefusedException(
                JoinRefusedException.Kind.MALFORMED,
                "tx " + gtrid + " can't be joined: the header " + TransactionContext.HEADER
                        + " has a wrong join key or none, so"
                        + " it does not come from that transaction. Send the header as Nemcon has issued it");
    }
}
