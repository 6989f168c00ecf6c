package io.nemcon.core.protocol;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Query.RestoreQuery;
import java.util.ArrayList;
import java.util.List;

/** Encodes {@link RestoreQuery} for the wire. */
final class RestoreCodec {

    static final int UNFINISHED_WHILE_HELD = 42;
    static final int MAY_COMMIT = 43;

    private RestoreCodec() {}

    static void write(ByteWriter out, RestoreQuery query) {
        out.writeByte(query instanceof RestoreQuery.MayCommit ? MAY_COMMIT : UNFINISHED_WHILE_HELD)
                .writeString(query.resource().value());
        if (query instanceof RestoreQuery.MayCommit question) {
            AnswerCodec.writeList(out, question.branches(), (to, branch) -> {
                branch.gtrid().writeTo(to);
                to.writeLong(branch.resourceHash()).writeInt(branch.number());
            });
        }
    }

    static RestoreQuery read(int tag, ByteReader in) {
        ResourceName resource = new ResourceName(in.readString());
        if (tag == UNFINISHED_WHILE_HELD) {
            return new RestoreQuery.UnfinishedWhileHeld(resource);
        }
        List<BranchId> branches = new ArrayList<>();
        for (int left = in.readCount(RestoreQuery.BRANCHES_MAX); left > 0; left--) {
            branches.add(new BranchId(Gtrid.readFrom(in), in.readLong(), in.readInt()));
        }
        return new RestoreQuery.MayCommit(resource, branches);
    }
}
