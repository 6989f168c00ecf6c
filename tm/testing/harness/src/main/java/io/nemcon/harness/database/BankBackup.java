package io.nemcon.harness.database;

import java.io.IOException;

/** A copy of the files of a {@link BankServer}. It can be restored once. */
public interface BankBackup {

    /**
     * Kills the server and starts it on this copy, at the same port. Returns when it accepts connections.
     *
     * @return the state that the server had when it was killed
     */
    BankBackup restore() throws IOException;
}
