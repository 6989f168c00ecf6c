package io.nemcon.simulation.database;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.internal.WaitingBranch;
import java.sql.SQLException;

/** A branch as its application uses it. */
public interface WorkingBranch extends Branch, WaitingBranch {

    /** Adds to an account, and returns what it then holds. Blocks. */
    long add(int account, long delta) throws SQLException;

    long read(int account) throws SQLException;
}
