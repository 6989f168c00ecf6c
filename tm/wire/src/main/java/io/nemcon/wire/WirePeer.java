package io.nemcon.wire;

import io.nemcon.wire.access.Credential;
import org.jspecify.annotations.Nullable;

/** The client at the other end of one connection of a server. Thread-safe. */
public interface WirePeer {

    /** The client's name, proved only as far as the secret or its certificate proves it. */
    String name();

    /** The client's credential. Its name and limits may change while the connection is open. */
    default Credential credential() {
        return Credential.SHARED;
    }

    /** Whether the connection is being closed because the client's secret or certificate has lost its role. */
    default boolean isRevoked() {
        return false;
    }

    /** The client's address. */
    String remote();

    /**
     * Sends a message without waiting for anything. Pushes to one peer from one thread arrive in order, or not at all.
     *
     * @return false if nothing was sent: the peer is gone, or {@code writeBufferBytes} are waiting for it already
     * @throws WireException REFUSED if the payload does not fit into {@code frameBytesMax}
     */
    boolean push(int service, int method, byte[] payload);

    /** Returns what a service has attached to this connection, by type. It ends with the connection. */
    <T> @Nullable T attachment(Class<T> type);

    /** Attaches a value to this connection. Null removes it. */
    <T> void attach(Class<T> type, @Nullable T value);

    /** Tells the peer why and closes the connection. The peer may connect again. */
    void close(String why);

    boolean isOpen();

    /**
     * Marks the peer as a node of the group: room is reserved for its large frames, whatever others send
     * ({@code receivingBytesMax}).
     */
    default void prefer() {}
}
