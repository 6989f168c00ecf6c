package io.nemcon.core.protocol;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;

/** A prepared branch as a decision names it: its resource and number, and the witness that will prove its commit. */
public record DecidedBranch(ResourceName resource, int number, Witness witness) {

    public BranchId id(Gtrid gtrid) {
        return BranchId.of(gtrid, resource, number);
    }

    public static DecidedBranch readFrom(ByteReader in) {
        return new DecidedBranch(new ResourceName(in.readString()), in.readInt(), new Witness(in.readString()));
    }

    public void writeTo(ByteWriter out) {
        out.writeString(resource.value()).writeInt(number).writeString(witness.evidence());
    }
}
