package io.nemcon.services.testkit;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A test in one process, with a ledger in memory, whose thread has a transaction. */
public abstract class OneLedger {

    protected static final Nemcon NEMCON = Nemcon.open(NemconConfig.inMemory());

    /** The id of the thread's transaction, which the header contains. */
    protected String transactionId;

    @BeforeEach
    void begin() throws Exception {
        NEMCON.userTransaction().begin();
        transactionId = NEMCON.propagation().require().gtrid().toString();
    }

    @AfterEach
    void end() throws SystemException {
        if (NEMCON.userTransaction().getStatus() != Status.STATUS_NO_TRANSACTION) {
            NEMCON.userTransaction().rollback();
        }
    }

    /** Ends the transaction. Returns whether it was marked for rollback. */
    protected static boolean rollsBack() throws Exception {
        try {
            NEMCON.userTransaction().commit();
            return false;
        } catch (RollbackException marked) {
            return true;
        }
    }

    /** Throws a checked exception without declaring it, as code that is written in Kotlin or with Lombok does. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    protected static <T, E extends Exception> T throwUndeclared(Exception failure) throws E {
        throw (E) failure;
    }
}
