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
    static final int MOVED = 74;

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
        return switch (command) {
            case DeciderCommand.DecidesIn _ -> DECIDES_IN;
            case DeciderCommand.DecidesNoMore _ -> DECIDES_NO_MORE;
            case DeciderCommand.Admitted _ -> ADMITTED;
            case DeciderCommand.Unreported _ -> UNREPORTED;
            case DeciderCommand.Reached _ -> REACHED;
            case DeciderCommand.Moved _ -> MOVED;
            case DeciderCommand.UsedDatabases _ -> USED_DATABASES;
            case DeciderCommand.ServerFound _ -> SERVER_FOUND;
            case DeciderCommand.Counted _ -> COUNTED;
            case DeciderCommand.Settle settle -> settle.deciders().isEmpty() ? SETTLE : SETTLE_WITH_TAGS;
            case DeciderCommand.KeepsLocks _ -> KEEPS_LOCKS;
            case DeciderCommand.LookedThrough _ -> LOOKED_THROUGH;
            case DeciderCommand.Settled _ -> SETTLED;
            case DeciderCommand.Committed _ -> COMMITTED;
        };
    }

    static void write(ByteWriter out, DeciderCommand command) {
        switch (command) {
            case DeciderCommand.DecidesIn decides -> {
                writeResources(out, decides.resources());
                out.writeVar(decides.sequence());
            }
            case DeciderCommand.DecidesNoMore noMore ->
                out.writeString(noMore.resource().value());
            case DeciderCommand.Admitted admitted ->
                out.writeString(admitted.resource().value())
                        .writeLong(admitted.run())
                        .writeLong(admitted.number());
            case DeciderCommand.Reached reached ->
                out.writeString(reached.resource().value())
                        .writeLong(reached.timeline())
                        .writeLong(reached.position());
            case DeciderCommand.Moved moved ->
                out.writeString(moved.resource().value())
                        .writeString(moved.database())
                        .writeLong(moved.endedBelow());
            case DeciderCommand.Unreported unreported -> {
                out.writeString(unreported.decider().value())
                        .writeVar(unreported.owner().index());
                CommandCodec.writeDecidedBranches(out, unreported.marks());
            }
            case DeciderCommand.Settle settle -> {
                out.writeString(settle.resource().value());
                writeGtrids(out, settle.gtrids());
                settle.deciders().forEach(decider -> out.writeInt(decider.value()));
            }
            case DeciderCommand.Settled settled -> {
                out.writeString(settled.decider().value());
                writeGtrids(out, settled.committed());
                writeGtrids(out, settled.not());
            }
            case DeciderCommand.Committed committed -> {
                writeCommitted(out, committed.transactions());
                CommandCodec.writeDecidedBranches(out, committed.marks());
            }
            case DeciderCommand.KeepsLocks keeps -> writeResources(out, keeps.resources());
            case DeciderCommand.LookedThrough looked -> {
                out.writeString(looked.resource().value());
                writeGtrids(out, looked.gtrids());
            }
            case DeciderCommand.UsedDatabases used -> {
                writeGtrids(out, used.gtrids());
                writeResources(out, used.resources());
            }
            case DeciderCommand.ServerFound found -> {
                out.writeString(found.resource().value()).writeString(found.server());
                Enums.write(out.writeVar(found.version()), found.kind());
            }
            case DeciderCommand.Counted counted -> {
                out.writeString(counted.resource().value());
                counted.counter().writeTo(out).writeBoolean(counted.first());
                out.writeList(counted.verified(), ByteWriter::writeLong);
            }
        }
    }

    static SessionCommand read(int tag, ByteReader in) {
        return switch (tag) {
            case DECIDES_IN -> new DeciderCommand.DecidesIn(readResources(in), in.readVar());
            case SETTLE -> new DeciderCommand.Settle(new ResourceName(in.readString()), readGtrids(in));
            case ADMITTED ->
                new DeciderCommand.Admitted(new ResourceName(in.readString()), in.readLong(), in.readLong());
            case REACHED -> new DeciderCommand.Reached(new ResourceName(in.readString()), in.readLong(), in.readLong());
            case MOVED -> new DeciderCommand.Moved(new ResourceName(in.readString()), in.readString(), in.readLong());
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
                        in.readList(DeciderCommand.Counted.COUNTERS_MAX, ByteReader::readLong));
            case KEEPS_LOCKS -> new DeciderCommand.KeepsLocks(readResources(in));
            case LOOKED_THROUGH -> new DeciderCommand.LookedThrough(new ResourceName(in.readString()), readGtrids(in));
            default -> throw new MalformedBytesException("tag " + tag + " is not a known command about last resources");
        };
    }

    static void write(ByteWriter out, DeciderQuery query) {
        switch (query) {
            case DeciderQuery.ToSettle question ->
                out.writeByte(TO_SETTLE).writeString(question.resource().value());
            case DeciderQuery.DecidersOf question -> question.gtrid().writeTo(out.writeByte(DECIDERS_OF));
            case DeciderQuery.ReportsOwed question ->
                out.writeByte(REPORTS_OWED).writeString(question.decider().value());
            case DeciderQuery.ReportsAwaited question ->
                out.writeByte(REPORTS_AWAITED).writeString(question.resource().value());
            case DeciderQuery.LogPosition question ->
                out.writeByte(LOG_POSITION).writeString(question.resource().value());
            case DeciderQuery.Servers question -> {
                SessionId agent = question.agent();
                out.writeByte(SERVERS).writeString(question.resource().value()).writeBoolean(agent != null);
                if (agent != null) {
                    out.writeVar(agent.index());
                }
            }
            case DeciderQuery.Aliases _ -> out.writeByte(ALIASES);
            case DeciderQuery.Counters question ->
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
        out.writeList(resources, (to, resource) -> to.writeString(resource.value()));
    }

    static List<ResourceName> readResources(ByteReader in) {
        return in.readList(DeciderCommand.DecidesIn.RESOURCES_MAX, from -> new ResourceName(from.readString()));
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

    private static void writeGtrids(ByteWriter out, List<Gtrid> gtrids) {
        GtridSeries series = new GtridSeries();
        out.writeList(gtrids, series::write);
    }

    private static List<Gtrid> readGtrids(ByteReader in) {
        GtridSeries series = new GtridSeries();
        return in.readList(DeciderCommand.Settle.GTRIDS_MAX, series::read);
    }

    private static void writeCommitted(ByteWriter out, List<DeciderCommand.CommittedThere> transactions) {
        GtridSeries series = new GtridSeries();
        out.writeVar(transactions.size());
        for (DeciderCommand.CommittedThere one : transactions) {
            series.write(out, one.gtrid());
            CommandCodec.writeDecidedBranches(out, one.left());
        }
    }

    private static List<DeciderCommand.CommittedThere> readCommitted(ByteReader in) {
        GtridSeries series = new GtridSeries();
        return in.readList(
                DeciderCommand.Committed.TRANSACTIONS_MAX,
                from -> new DeciderCommand.CommittedThere(series.read(from), CommandCodec.readDecidedBranches(from)));
    }
}
