package io.nemcon.core.protocol;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Query.RestoreQuery;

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
            out.writeList(question.branches(), CommandCodec::writeBranchId);
        }
    }

    static RestoreQuery read(int tag, ByteReader in) {
        ResourceName resource = new ResourceName(in.readString());
        return switch (tag) {
            case UNFINISHED_WHILE_HELD -> new RestoreQuery.UnfinishedWhileHeld(resource);
            case ON_LOSS -> new RestoreQuery.OnLoss(resource);
            case MARKER -> new RestoreQuery.Marker(resource, Gtrid.readFrom(in), in.readInt());
            default ->
                new RestoreQuery.MayCommit(
                        resource, in.readList(RestoreQuery.BRANCHES_MAX, CommandCodec::readBranchId));
        };
    }
}
