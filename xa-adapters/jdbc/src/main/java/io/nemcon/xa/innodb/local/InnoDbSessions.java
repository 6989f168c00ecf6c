package io.nemcon.xa.innodb.local;

import io.nemcon.client.internal.LockWaitSource;
import io.nemcon.client.internal.WaitingBranch.ServerConnection;
import io.nemcon.xa.innodb.connection.ConnectionOwners;
import io.nemcon.xa.innodb.connection.Drivers;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.innodb.connection.Owner;
import io.nemcon.xa.innodb.connection.ServerKind;
import io.nemcon.xa.innodb.lockwait.InnoDbLockWaits;
import io.nemcon.xa.local.ServerSessions;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.waits.LockWaitDialect;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** The sessions of MariaDB and MySQL, for local mode. Thread-safe. */
public final class InnoDbSessions implements ServerSessions {

    private final ConnectionOwners owners = new ConnectionOwners();
    private final InnoDbLockWaits lockWaits;

    private InnoDbSessions(boolean mySql) {
        this.lockWaits = new InnoDbLockWaits(mySql);
    }

    /** Returns null behind a proxy, and for a server that speaks MySQL's protocol but identifies no sessions as it does. */
    public static @Nullable InnoDbSessions open(Connection connection) throws SQLException {
        InnoDbSessions sessions = new InnoDbSessions(ServerKind.isMySql(connection));
        try {
            return sessions.of(connection) == null ? null : sessions;
        } catch (SQLException refused) {
            if (connection.isClosed()) {
                throw refused;
            }
            return null;
        }
    }

    @Override
    public LockWaitDialect lockWaits() {
        return lockWaits;
    }

    @Override
    public @Nullable Session of(Connection pooled) throws SQLException {
        Connection own = pooled.unwrap(Connection.class);
        long told = Drivers.connectionIdTold(own).orElse(-1);
        Owner owner = told < 0 ? null : owners.of(own);
        return owner != null && owner.connectionId() == told ? new InnoDbSession(owner, own) : null;
    }

    private record InnoDbSession(Owner owner, Connection own) implements Session {
        @Override
        public boolean isDisconnected() throws SQLException {
            return own.isClosed();
        }

        @Override
        public ServerConnection seenBy(LockWaitSource source) {
            return owner.seenBy(source);
        }

        /** After a restart or a failover its id may be another session's. */
        @Override
        public boolean end(Connection other) throws SQLException {
            String find = "SELECT ID FROM information_schema.PROCESSLIST WHERE ID = " + owner.connectionId() + " AND "
                    + ConnectionOwners.serverStarted(other) + " = " + owner.serverStarted();
            if (Queries.text(other, find) == null) {
                return true;
            }
            try {
                Queries.execute(other, "KILL CONNECTION " + owner.connectionId());
            } catch (SQLException e) {
                if (!InnoDbErrors.is(e, InnoDbErrors.NO_SUCH_THREAD)) {
                    throw e;
                }
            }
            return false;
        }
    }
}
