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
    static final int ON_LOSS = 48;
    static final int MARKER = 49;

    private RestoreCodec() {}

    static void write(ByteWriter out, RestoreQuery query) {
        int tag = switch (query) {
            case RestoreQuery.UnfinishedWhileHeld _ -> UNFINISHED_WHILE_HELD;
            case RestoreQuery.MayCommit _ -> MAY_COMMIT;
            case RestoreQuery.OnLoss _ -> ON_LOSS;
            case RestoreQuery.Marker _ -> MARKER;
        };
        out.writeByte(tag).writeString(query.resource().value());
        if (query instanceof RestoreQuery.Marker question) {
            question.gtrid().writeTo(out);
            out.writeInt(question.branchNumber());
        } else if (query instanceof RestoreQuery.MayCommit question) {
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
        if (tag == ON_LOSS) {
            return new RestoreQuery.OnLoss(resource);
        }
        if (tag == MARKER) {
            return new RestoreQuery.Marker(resource, Gtrid.readFrom(in), in.readInt());
        }
        List<BranchId> branches = new ArrayList<>();
        for (int left = in.readCount(RestoreQuery.BRANCHES_MAX); left > 0; left--) {
            branches.add(new BranchId(Gtrid.readFrom(in), in.readLong(), in.readInt()));
        }
        return new RestoreQuery.MayCommit(resource, branches);
    }
}
