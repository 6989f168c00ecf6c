package io.nemcon.xa.recovery;

import io.nemcon.core.id.GroupId;
import java.sql.Connection;
import java.sql.SQLException;

/** The session locks that serve as {@linkplain LedgerSigns signs of ledgers} in one kind of database. Stateless. */
public interface LedgerLocks {

    /** Says why this connection cannot hold such locks; empty if it can. */
    String obstacle(Connection connection) throws SQLException;

    /** Takes this ledger's lock of that name without waiting. May be repeated, also in other sessions. */
    void take(Connection connection, String name, GroupId own) throws SQLException;

    /** Releases what this session has taken. */
    void release(Connection connection, String name, GroupId own) throws SQLException;

    boolean isHeldByOther(Connection connection, String name, GroupId own) throws SQLException;
}
