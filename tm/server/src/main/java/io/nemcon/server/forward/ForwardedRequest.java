package io.nemcon.server.forward;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;

/**
 * A client's request on its way from a node to the leader. Each one names its client, so a new connection between the
 * two nodes needs no preparation.
 *
 * @param client the number that the forwarding node has given to the client's connection
 * @param credential the name of the credential that the client has proved to that node; empty for the role of nodes
 */
record ForwardedRequest(long client, String credential, String name, String remote, int method, byte[] payload) {

    /** Carries a request of this type. For nodes only. */
    static final int REQUEST = 102;

    /** Carries an {@link End}. For nodes only. */
    static final int END = 103;

    /** Carries a {@link Notification} from the leader. */
    static final int NOTIFICATION = 104;

    byte[] toBytes() {
        ByteWriter out = new ByteWriter().writeVar(client).writeString(credential);
        return out.writeString(name)
                .writeString(remote)
                .writeVar(method)
                .writeRaw(payload)
                .toByteArray();
    }

    static ForwardedRequest fromBytes(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        return new ForwardedRequest(
                in.readVar(),
                in.readString(),
                in.readString(),
                in.readString(),
                (int) in.readVar(),
                in.readRaw(in.remaining()));
    }

    /** @param lost whether the client's connection has closed, so that its process may have died */
    record End(long client, boolean lost) {

        byte[] toBytes() {
            return new ByteWriter().writeVar(client).writeBoolean(lost).toByteArray();
        }

        static End fromBytes(byte[] bytes) {
            ByteReader in = new ByteReader(bytes);
            return new End(in.readVar(), in.readBoolean());
        }
    }

    record Notification(long client, int method, byte[] payload) {

        byte[] toBytes() {
            return new ByteWriter()
                    .writeVar(client)
                    .writeVar(method)
                    .writeRaw(payload)
                    .toByteArray();
        }

        static Notification fromBytes(byte[] bytes) {
            ByteReader in = new ByteReader(bytes);
            return new Notification(in.readVar(), (int) in.readVar(), in.readRaw(in.remaining()));
        }
    }
}
