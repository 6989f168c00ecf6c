package io.nemcon.xa.innodb.xid;

import io.nemcon.core.recovery.Listed;
import io.nemcon.xa.innodb.connection.ServerKind;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Lists the prepared branches of all databases of a server, whoever made them. The server does not know their ages. */
public final class XaRecover {

    private XaRecover() {}

    public static List<Listed> list(Connection connection) throws SQLException {
        List<Listed> found = new ArrayList<>();
        boolean mySql = ServerKind.isMySql(connection);
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(mySql ? "XA RECOVER CONVERT XID" : "XA RECOVER FORMAT='SQL'")) {
            while (rows.next()) {
                String data = rows.getString(4);
                found.add(
                        mySql
                                ? MySqlXids.listed(rows.getInt(1), rows.getInt(2), data)
                                : new Listed(
                                        InnoDbXid.listed(rows.getInt(1), rows.getInt(2), rows.getInt(3), data),
                                        data,
                                        0));
            }
        }
        return found;
    }
}
