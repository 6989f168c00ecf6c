package io.nemcon.server.peer;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.protocol.Enums;
import java.util.List;

/**
 * What one node knows of its group's identity and of its connections.
 *
 * @param group the id of its group; 0 if it does not know one
 * @param manual whether it founds a group only at an operator's request
 * @param faults the members that it cannot use
 * @param forwardedClients some clients that have been reaching the leader through it for a while
 * @param lastTerm the term of the last entry in its log; 0 if there is none
 * @param lastIndex the index of that entry
 * @param mayFoundAgain whether its group has other members, but it would found a group alone with an empty folder
 */
public record PeerReport(
        long group,
        Founding founding,
        boolean manual,
        List<PeerFault> faults,
        List<String> forwardedClients,
        long lastTerm,
        long lastIndex,
        boolean mayFoundAgain) {

    /** The service that answers with a report. Nodes of earlier releases do not have it. */
    public static final int SERVICE = 1003;

    /** An empty request for the report. */
    public static final int REPORT = 1;

    /** An empty request to found the group. It is answered with the report from before the request. */
    public static final int FOUND = 2;

    private static final int ROWS_MAX = 1_000;

    /** Constants are sent by their order. */
    public enum Kind {
        UNREACHABLE,
        /** The peer has another data folder than when this node first met it. */
        OTHER_FOLDER,
        OTHER_GROUP
    }

    /** @param forMs for how long the peer could not be used */
    public record PeerFault(String peer, Kind kind, long forMs) {}

    public PeerReport {
        faults = List.copyOf(faults);
        forwardedClients = List.copyOf(forwardedClients);
    }

    public PeerReport withForwardedClients(List<String> clients) {
        return new PeerReport(group, founding, manual, faults, clients, lastTerm, lastIndex, mayFoundAgain);
    }

    public byte[] toBytes() {
        ByteWriter out = new ByteWriter().writeLong(group);
        Enums.write(out, founding);
        out.writeBoolean(manual).writeVar(faults.size());
        for (PeerFault fault : faults) {
            Enums.write(out.writeString(fault.peer), fault.kind);
            out.writeVar(fault.forMs);
        }
        out.writeVar(forwardedClients.size());
        forwardedClients.forEach(out::writeString);
        return out.writeVar(lastTerm)
                .writeVar(lastIndex)
                .writeBoolean(mayFoundAgain)
                .toByteArray();
    }

    /** Ignores what a later release adds at the end. */
    public static PeerReport fromBytes(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        long group = in.readLong();
        Founding founding = Enums.read(in, Founding.values());
        boolean manual = in.readBoolean();
        List<PeerFault> faults = in.readList(
                ROWS_MAX, from -> new PeerFault(from.readString(), Enums.read(from, Kind.values()), from.readVar()));
        List<String> clients = in.readList(ROWS_MAX, ByteReader::readString);
        return new PeerReport(
                group,
                founding,
                manual,
                faults,
                clients,
                in.readVar(),
                in.readVar(),
                in.remaining() > 0 && in.readBoolean());
    }
}
