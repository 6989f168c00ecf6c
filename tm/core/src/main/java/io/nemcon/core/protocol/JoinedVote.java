package io.nemcon.core.protocol;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import java.util.List;

/**
 * The vote of a session that has joined a transaction, sent when the leader asks for it. It is in no entry of the log:
 * it is sent again as often as the leader asks.
 *
 * @param branches the prepared branches; for YES alone
 * @param why as text, for NO
 */
public record JoinedVote(SessionId session, Gtrid gtrid, Vote vote, List<DecidedBranch> branches, String why) {

    /** Characters in the reason for which a joined service votes no. */
    public static final int WHY_LENGTH_MAX = 500;

    public JoinedVote {
        branches = List.copyOf(branches);
        if (why.length() > WHY_LENGTH_MAX) {
            why = why.substring(0, WHY_LENGTH_MAX);
        }
    }

    public byte[] toBytes() {
        ByteWriter out = new ByteWriter();
        gtrid.writeTo(out.writeVar(session.index()));
        Enums.write(out, vote);
        CommandCodec.writeDecidedBranches(out, branches);
        return out.writeString(why).toByteArray();
    }

    /** @throws MalformedBytesException if these bytes are no vote of this version */
    public static JoinedVote fromBytes(byte[] bytes) {
        return ByteReader.decode(
                bytes,
                "a vote",
                in -> new JoinedVote(
                        new SessionId(in.readVar()),
                        Gtrid.readFrom(in),
                        Enums.read(in, Vote.values()),
                        CommandCodec.readDecidedBranches(in),
                        in.readString()));
    }
}
