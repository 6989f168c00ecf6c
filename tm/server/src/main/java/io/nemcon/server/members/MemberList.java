package io.nemcon.server.members;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.server.raft.RaftMembers.Member;
import io.nemcon.wire.WireEndpoint;
import java.util.List;

/**
 * The members of a group as its leader sees them.
 *
 * @param changed whether the request changed anything, or would without {@code dryRun}
 */
public record MemberList(boolean changed, WireEndpoint leader, List<Member> members) {

    private static final int MEMBERS_MAX = 1_000;

    public MemberList {
        members = List.copyOf(members);
    }

    byte[] toBytes() {
        ByteWriter out = new ByteWriter()
                .writeBoolean(changed)
                .writeString(leader.toString())
                .writeVar(members.size());
        members.forEach(member -> out.writeString(member.node().toString())
                .writeBoolean(member.voter())
                .writeBoolean(member.answers()));
        return out.toByteArray();
    }

    public static MemberList fromBytes(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        boolean changed = in.readBoolean();
        WireEndpoint leader = WireEndpoint.parse(in.readString());
        List<Member> members = in.readList(
                MEMBERS_MAX,
                from -> new Member(WireEndpoint.parse(from.readString()), from.readBoolean(), from.readBoolean()));
        in.requireEnd("a list of members");
        return new MemberList(changed, leader, members);
    }
}
