package io.nemcon.client.jta;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import java.util.function.Function;

/**
 * Another process's transaction, as threads of this one have it. They work in it and may mark it for rollback, but
 * never end it.
 */
final class JoinedTransaction extends NemconTransaction {

    JoinedTransaction(
            Gtrid gtrid,
            SessionId session,
            int place,
            TransactionDeadline deadline,
            Environment environment,
            Function<TransactionParts, Terminator> end) {
        super(gtrid, session, place, deadline, environment, end);
    }

    @Override
    public void commit() {
        throw notHere("commit");
    }

    @Override
    public void rollback() {
        throw notHere("rollback");
    }

    private IllegalStateException notHere(String what) {
        return new IllegalStateException("tx " + gtrid() + " was begun by another process, session "
                + gtrid().session() + ", and only that process may call " + what
                + "(); call setRollbackOnly() to make it roll back");
    }
}
