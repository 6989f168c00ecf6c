package io.nemcon.core.ledger;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.CommandCodec;

/** The part of a snapshot about what operators said. */
final class AuditSnapshot {

    private AuditSnapshot() {}

    static void write(ByteWriter out, Audit audit) {
        out.writeVar(audit.all().size());
        for (Audit.Said said : audit.all()) {
            out.writeVar(said.row())
                    .writeLong(said.atMs())
                    .writeLong(said.lastMs())
                    .writeVar(said.times())
                    .writeBytes(CommandCodec.encode(said.command()))
                    .writeString(said.refusal());
        }
    }

    static void read(ByteReader in, Audit audit) {
        for (int left = in.readCount(Limits.AUDIT_ROWS_MAX); left > 0; left--) {
            audit.keep(new Audit.Said(
                    in.readVar(),
                    in.readLong(),
                    in.readLong(),
                    in.readCount(Integer.MAX_VALUE),
                    readCommand(in),
                    in.readString()));
        }
    }

    private static Command.FromOperator readCommand(ByteReader in) {
        if (CommandCodec.decode(in.readBytes()) instanceof Command.FromOperator command) {
            return command;
        }
        throw new MalformedBytesException(
                "the snapshot is damaged: a record of its audit log is not of an operator command's type");
    }
}
