package io.nemcon.core.protocol;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer.PrimaryAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Encodes commands and queries about databases that decide. Tags are never reused. */
final class DeciderCodec {

    static final int DECIDES_IN = 60;
    static final int SETTLE = 61;
    static final int SETTLED = 62;
    static final int COMMITTED = 63;
    static final int KEEPS_LOCKS = 64;
    static final int LOOKED_THROUGH = 65;
    static final int SETTLE_WITH_TAGS = 66;
    static final int DECIDES_NO_MORE = 67;
    static final int ADMITTED = 68;
    static final int UNREPORTED = 69;
    static final int REACHED = 70;
    static final int USED_DATABASES = 71;
    static final int SERVER_FOUND = 72;
    static final int COUNTED = 73;

    /** Tags of queries. */
    static final int TO_SETTLE = 14;

    static final int DECIDERS_OF = 15;
    static final int REPORTS_OWED = 18;
    static final int REPORTS_AWAITED = 19;
    static final int LOG_POSITION = 23;
    static final int SERVERS = 44;
    static final int ALIASES = 45;
    static final int COUNTERS = 46;

    private DeciderCodec() {}

    static int tagOf(DeciderCommand command) {
        if (command instanceof DeciderCommand.DecidesIn) {
            return DECIDES_IN;
        } else if (command instanceof DeciderCommand.DecidesNoMore) {
            return DECIDES_NO_MORE;
        } else if (command instanceof DeciderCommand.Admitted) {
            return ADMITTED;
        } else if (command instanceof DeciderCommand.Unreported) {
            return UNREPORTED;
        } else if (command instanceof DeciderCommand.Reached) {
            return REACHED;
        } else if (command instanceof DeciderCommand.UsedDatabases) {
            return USED_DATABASES;
        } else if (command instanceof DeciderCommand.ServerFound) {
            return SERVER_FOUND;
        } else if (command instanceof DeciderCommand.Counted) {
            return COUNTED;
        } else if (command instanceof DeciderCommand.Settle settle) {
            return settle.deciders().isEmpty() ? SETTLE : SETTLE_WITH_TAGS;
        }
        if (command instanceof DeciderCommand.KeepsLocks) {
            return KEEPS_LOCKS;
        } else if (command instanceof DeciderCommand.LookedThrough) {
            return LOOKED_THROUGH;
        }
        return command instanceof DeciderCommand.Settled ? SETTLED : COMMITTED;
    }

    static ByteWriter write(ByteWriter out, DeciderCommand command) {
        return command.accept(new Writer(out));
    }

    static SessionCommand read(int tag, ByteReader in) {
        return switch (tag) {
            case DECIDES_IN -> new DeciderCommand.DecidesIn(readResources(in), in.readVar());
            case SETTLE -> new DeciderCommand.Settle(new ResourceName(in.readString()), readGtrids(in));
            case ADMITTED ->
                new DeciderCommand.Admitted(new ResourceName(in.readString()), in.readLong(), in.readLong());
            case REACHED -> new DeciderCommand.Reached(new ResourceName(in.readString()), in.readLong(), in.readLong());
            case UNREPORTED ->
                new DeciderCommand.Unreported(
                        new ResourceName(in.readString()),
                        new SessionId(in.readVar()),
                        CommandCodec.readDecidedBranches(in));
            case SETTLE_WITH_TAGS -> readSettleWithTags(in);
            case DECIDES_NO_MORE -> new DeciderCommand.DecidesNoMore(new ResourceName(in.readString()));
            case SETTLED ->
                new DeciderCommand.Settled(new ResourceName(in.readString()), readGtrids(in), readGtrids(in));
            case COMMITTED -> new DeciderCommand.Committed(readCommitted(in), CommandCodec.readDecidedBranches(in));
            case USED_DATABASES -> new DeciderCommand.UsedDatabases(readGtrids(in), readResources(in));
            case SERVER_FOUND ->
                new DeciderCommand.ServerFound(
                        new ResourceName(in.readString()),
                        in.readString(),
                        in.readVar(),
                        Enums.read(in, DeciderCommand.ServerFound.Kind.values()));
            case COUNTED ->
                new DeciderCommand.Counted(
                        new ResourceName(in.readString()),
                        PrimaryAnswer.Counter.readFrom(in),
                        in.readBoolean(),
                        readList(in, DeciderCommand.Counted.COUNTERS_MAX, ByteReader::readLong));
            case KEEPS_LOCKS -> new DeciderCommand.KeepsLocks(readResources(in));
            case LOOKED_THROUGH -> new DeciderCommand.LookedThrough(new ResourceName(in.readString()), readGtrids(in));
            default -> throw new MalformedBytesException("tag " + tag + " is not a known command about last resources");
        };
    }

    static void write(ByteWriter out, DeciderQuery query) {
        if (query instanceof DeciderQuery.ToSettle question) {
            out.writeByte(TO_SETTLE).writeString(question.resource().value());
        } else if (query instanceof DeciderQuery.DecidersOf question) {
            question.gtrid().writeTo(out.writeByte(DECIDERS_OF));
        } else if (query instanceof DeciderQuery.ReportsOwed question) {
            out.writeByte(REPORTS_OWED).writeString(question.decider().value());
        } else if (query instanceof DeciderQuery.ReportsAwaited question) {
            out.writeByte(REPORTS_AWAITED).writeString(question.resource().value());
        } else if (query instanceof DeciderQuery.LogPosition question) {
            out.writeByte(LOG_POSITION).writeString(question.resource().value());
        } else if (query instanceof DeciderQuery.Servers question) {
            SessionId agent = question.agent();
            out.writeByte(SERVERS).writeString(question.resource().value()).writeBoolean(agent != null);
            if (agent != null) {
                out.writeVar(agent.index());
            }
        } else if (query instanceof DeciderQuery.Aliases) {
            out.writeByte(ALIASES);
        } else if (query instanceof DeciderQuery.Counters question) {
            out.writeByte(COUNTERS).writeString(question.resource().value());
        }
    }

    static Query readQuery(int tag, ByteReader in) {
        return switch (tag) {
            case TO_SETTLE -> new DeciderQuery.ToSettle(new ResourceName(in.readString()));
            case REPORTS_OWED -> new DeciderQuery.ReportsOwed(new ResourceName(in.readString()));
            case REPORTS_AWAITED -> new DeciderQuery.ReportsAwaited(new ResourceName(in.readString()));
            case LOG_POSITION -> new DeciderQuery.LogPosition(new ResourceName(in.readString()));
            case SERVERS ->
                new DeciderQuery.Servers(
                        new ResourceName(in.readString()), in.readBoolean() ? new SessionId(in.readVar()) : null);
            case COUNTERS -> new DeciderQuery.Counters(new ResourceName(in.readString()));
            case ALIASES -> new DeciderQuery.Aliases();
            default -> new DeciderQuery.DecidersOf(Gtrid.readFrom(in));
        };
    }

    static void writeResources(ByteWriter out, List<ResourceName> resources) {
        out.writeVar(resources.size());
        resources.forEach(resource -> out.writeString(resource.value()));
    }

    static List<ResourceName> readResources(ByteReader in) {
        return readList(in, DeciderCommand.DecidesIn.RESOURCES_MAX, from -> new ResourceName(from.readString()));
    }

    private static DeciderCommand.Settle readSettleWithTags(ByteReader in) {
        ResourceName resource = new ResourceName(in.readString());
        List<Gtrid> gtrids = readGtrids(in);
        List<DeciderTag> deciders = new ArrayList<>(gtrids.size());
        for (int i = 0; i < gtrids.size(); i++) {
            deciders.add(new DeciderTag(in.readInt()));
        }
        return new DeciderCommand.Settle(resource, gtrids, deciders);
    }

    private static List<Gtrid> readGtrids(ByteReader in) {
        GtridSeries series = new GtridSeries();
        return readList(in, DeciderCommand.Settle.GTRIDS_MAX, series::read);
    }

    private static List<DeciderCommand.CommittedThere> readCommitted(ByteReader in) {
        GtridSeries series = new GtridSeries();
        return readList(
                in,
                DeciderCommand.Committed.TRANSACTIONS_MAX,
                from -> new DeciderCommand.CommittedThere(series.read(from), CommandCodec.readDecidedBranches(from)));
    }

    private static <T> List<T> readList(ByteReader in, int countMax, Function<ByteReader, T> reader) {
        int count = in.readCount(countMax);
        List<T> all = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            all.add(reader.apply(in));
        }
        return all;
    }

    private record Writer(ByteWriter out) implements DeciderCommand.Visitor<ByteWriter> {

        @Override
        public ByteWriter decidesIn(DeciderCommand.DecidesIn command) {
            writeResources(out, command.resources());
            return out.writeVar(command.sequence());
        }

        @Override
        public ByteWriter admitted(DeciderCommand.Admitted command) {
            return out.writeString(command.resource().value())
                    .writeLong(command.run())
                    .writeLong(command.number());
        }

        @Override
        public ByteWriter reached(DeciderCommand.Reached command) {
            return out.writeString(command.resource().value())
                    .writeLong(command.timeline())
                    .writeLong(command.position());
        }

        @Override
        public ByteWriter unreported(DeciderCommand.Unreported command) {
            out.writeString(command.decider().value()).writeVar(command.owner().index());
            CommandCodec.writeDecidedBranches(out, command.marks());
            return out;
        }

        @Override
        public ByteWriter decidesNoMore(DeciderCommand.DecidesNoMore command) {
            return out.writeString(command.resource().value());
        }

        @Override
        public ByteWriter settle(DeciderCommand.Settle command) {
            out.writeString(command.resource().value());
            gtrids(command.gtrids());
            command.deciders().forEach(decider -> out.writeInt(decider.value()));
            return out;
        }

        @Override
        public ByteWriter settled(DeciderCommand.Settled command) {
            out.writeString(command.decider().value());
            gtrids(command.committed());
            return gtrids(command.not());
        }

        @Override
        public ByteWriter committed(DeciderCommand.Committed command) {
            GtridSeries series = new GtridSeries();
            out.writeVar(command.transactions().size());
            for (DeciderCommand.CommittedThere one : command.transactions()) {
                series.write(out, one.gtrid());
                CommandCodec.writeDecidedBranches(out, one.left());
            }
            CommandCodec.writeDecidedBranches(out, command.marks());
            return out;
        }

        @Override
        public ByteWriter keepsLocks(DeciderCommand.KeepsLocks command) {
            writeResources(out, command.resources());
            return out;
        }

        @Override
        public ByteWriter lookedThrough(DeciderCommand.LookedThrough command) {
            out.writeString(command.resource().value());
            return gtrids(command.gtrids());
        }

        @Override
        public ByteWriter usedDatabases(DeciderCommand.UsedDatabases command) {
            writeResources(gtrids(command.gtrids()), command.resources());
            return out;
        }

        @Override
        public ByteWriter serverFound(DeciderCommand.ServerFound command) {
            out.writeString(command.resource().value()).writeString(command.server());
            Enums.write(out.writeVar(command.version()), command.kind());
            return out;
        }

        @Override
        public ByteWriter counted(DeciderCommand.Counted command) {
            command.counter()
                    .writeTo(out.writeString(command.resource().value()))
                    .writeBoolean(command.first());
            AnswerCodec.writeList(out, command.verified(), ByteWriter::writeLong);
            return out;
        }

        private ByteWriter gtrids(List<Gtrid> gtrids) {
            GtridSeries series = new GtridSeries();
            out.writeVar(gtrids.size());
            gtrids.forEach(gtrid -> series.write(out, gtrid));
            return out;
        }
    }
}
