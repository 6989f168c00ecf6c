package io.nemcon.jms;

import jakarta.jms.Session;
import jakarta.jms.TransactionInProgressException;
import org.messaginghub.pooled.jms.JmsPoolSession;
import org.messaginghub.pooled.jms.pool.PooledSessionHolder;
import org.messaginghub.pooled.jms.pool.PooledSessionKey;

/** Handle that an application gets for a session in a transaction. */
final class SessionHandle extends JmsPoolSession {

    private static final PooledSessionKey KEY = new PooledSessionKey(false, Session.AUTO_ACKNOWLEDGE);

    /** @param kept gets the physical session back */
    SessionHandle(PooledSessionHolder physical, KeptSession kept) {
        super(KEY, physical, kept, false);
        setIsXa(true);
    }

    /**
     * Refused, also after the transaction has ended: Spring calls it then for sessions that are to be transacted, and
     * expects this exception.
     */
    @Override
    public void commit() throws TransactionInProgressException {
        throw refused("commit()");
    }

    /** Refused like {@link #commit}. */
    @Override
    public void rollback() throws TransactionInProgressException {
        throw refused("rollback()");
    }

    private static TransactionInProgressException refused(String call) {
        return new TransactionInProgressException(call
                + " is refused on a session that was created in a transaction: its work ends with that transaction, so"
                + " call UserTransaction."
                + call);
    }
}
