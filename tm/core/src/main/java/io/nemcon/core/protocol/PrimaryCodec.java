package io.nemcon.core.protocol;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer.PrimaryAnswer;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Alias;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Counter;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Duty;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Server;

/** Encodes {@link PrimaryAnswer} for the wire. */
final class PrimaryCodec {

    static final int SERVERS = 43;
    static final int ALIASES = 44;
    static final int COUNTERS = 45;

    private PrimaryCodec() {}

    static void write(ByteWriter out, PrimaryAnswer answer) {
        if (answer instanceof PrimaryAnswer.Servers known) {
            out.writeByte(SERVERS).writeBoolean(known.bindable()).writeVar(known.version());
            out.writeList(known.servers(), (to, server) -> server.writeTo(to));
            Enums.write(out.writeVar(known.agentsAwaited()), known.duty());
        } else if (answer instanceof PrimaryAnswer.Counters counters) {
            out.writeByte(COUNTERS).writeBoolean(counters.supported());
            out.writeList(counters.ofLivingSessions(), (to, counter) -> counter.writeTo(to));
            out.writeList(counters.ofEndedSessions(), (to, counter) -> counter.writeTo(to));
            out.writeVar(counters.lastCrashIndex());
        } else if (answer instanceof PrimaryAnswer.Aliases found) {
            out.writeByte(ALIASES)
                    .writeList(
                            found.aliases(),
                            (to, alias) -> to.writeString(alias.recovered().value())
                                    .writeString(alias.other().value()));
        }
    }

    static PrimaryAnswer read(int tag, ByteReader in) {
        if (tag == COUNTERS) {
            return new PrimaryAnswer.Counters(
                    in.readBoolean(),
                    AnswerCodec.readList(in, Counter::readFrom),
                    AnswerCodec.readList(in, Counter::readFrom),
                    in.readVar());
        }
        if (tag == ALIASES) {
            return new PrimaryAnswer.Aliases(AnswerCodec.readList(
                    in, from -> new Alias(new ResourceName(from.readString()), new ResourceName(from.readString()))));
        }
        return new PrimaryAnswer.Servers(
                in.readBoolean(),
                in.readVar(),
                AnswerCodec.readList(in, Server::readFrom),
                in.readCount(Integer.MAX_VALUE),
                Enums.read(in, Duty.values()));
    }
}
