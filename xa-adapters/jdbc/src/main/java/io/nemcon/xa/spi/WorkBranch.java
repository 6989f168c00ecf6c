package io.nemcon.xa.spi;

import io.nemcon.client.branch.JdbcBranch;
import java.sql.Connection;
import java.sql.SQLException;

/** A branch whose work is done over JDBC. */
public interface WorkBranch extends JdbcBranch {

    @Override
    Connection newHandle() throws SQLException;
}
