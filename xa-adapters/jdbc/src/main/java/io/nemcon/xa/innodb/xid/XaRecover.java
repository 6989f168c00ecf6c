package io.nemcon.xa.innodb.xid;

import io.nemcon.core.recovery.Listed;
import io.nemcon.xa.innodb.connection.ServerKind;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/** Lists the prepared branches of all databases of a server, whoever made them. The server does not know their ages. */
public final class XaRecover {

    private XaRecover() {}

    public static List<Listed> list(Connection connection) throws SQLException {
        return ServerKind.isMySql(connection)
                ? Queries.list(connection, "XA RECOVER CONVERT XID", XaRecover::readInMySql)
                : Queries.list(connection, "XA RECOVER FORMAT='SQL'", XaRecover::readInMariaDb);
    }

    private static Listed readInMySql(ResultSet row) throws SQLException {
        return MySqlXids.listed(row.getInt(1), row.getInt(2), row.getString(4));
    }

    private static Listed readInMariaDb(ResultSet row) throws SQLException {
        String data = row.getString(4);
        return new Listed(InnoDbXid.listed(row.getInt(1), row.getInt(2), row.getInt(3), data), data, 0);
    }
}
