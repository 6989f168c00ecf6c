package io.nemcon.xa.spi;

import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.mariadb.jdbc.client.Context;
import org.mariadb.jdbc.client.socket.Writer;
import org.mariadb.jdbc.message.ClientMessage;

/**
 * Closes the socket of a connection of MariaDB's driver while another thread reads from it. The driver's own abort and
 * close cannot do that: they first read what is left in the socket, and so wait for that thread.
 *
 * <p>The driver exposes the socket only as the writer that it passes to a message. So this class is a message that
 * keeps the writer and refuses to be sent. It cannot be loaded without the driver.
 */
final class MariaDbSocket implements ClientMessage {

    private volatile @Nullable Writer writer;

    private MariaDbSocket() {}

    /**
     * Finds the socket, and sends nothing.
     *
     * @throws SQLException if the driver regards the connection as closed
     */
    static AutoCloseable of(Connection physical) throws SQLException {
        MariaDbSocket socket = new MariaDbSocket();
        try {
            physical.unwrap(org.mariadb.jdbc.Connection.class).getClient().execute(socket, false);
        } catch (SQLException refused) {
            if (socket.writer == null) {
                throw refused;
            }
        }
        // Writer is an interface in some versions of the driver and a class in others, so a direct call would not link.
        return () -> Writer.class.getMethod("close").invoke(socket.writer);
    }

    @Override
    public int encode(Writer ofSocket, Context context) throws SQLException {
        writer = ofSocket;
        throw new SQLException("this message is not meant to be sent");
    }
}
