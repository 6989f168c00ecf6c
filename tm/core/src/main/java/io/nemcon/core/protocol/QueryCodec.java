package io.nemcon.core.protocol;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Query.RestoreQuery;
import java.util.List;

/** Encodes queries for the wire. */
public final class QueryCodec {

    /** Transaction ids in one query. Longer lists are sent in parts. */
    public static final int GTRIDS_MAX = 10_000;

    private static final int OUTCOMES = 1;
    private static final int UNFINISHED = 2;
    private static final int SESSIONS = 3;
    private static final int STATUS = 5;
    private static final int INCIDENTS = 6; // 4 asked for all of them at once
    private static final int INCIDENT = 7;
    private static final int TRANSACTIONS = 8;
    private static final int TRANSACTION = 9;
    private static final int RESOURCES = 10;
    private static final int RESOURCE = 11;
    private static final int REHEARSE = 12;
    private static final int STANDING = 13;
    private static final int AUDIT = 16; // 14, 15, 18, 19, 23 and 44 to 46 are in DeciderCodec
    private static final int LOCKS = 20;
    private static final int CLAIMS = 21;
    private static final int AWAITED = 22;
    private static final int SEARCH = 17;
    private static final int GROUP = 40;
    private static final int AGENTS = 41; // 42, 43, 48 and 49 are in RestoreCodec
    private static final int JOIN_KEYS = 47;

    private QueryCodec() {}

    public static byte[] encode(Query query) {
        ByteWriter out = new ByteWriter(64);
        switch (query) {
            case Query.Outcomes outcomes -> writeGtrids(out.writeByte(OUTCOMES), outcomes.gtrids());
            case Query.Unfinished unfinished ->
                out.writeByte(UNFINISHED).writeString(unfinished.resource().value());
            case Query.Sessions _ -> out.writeByte(SESSIONS);
            case Query.Status _ -> out.writeByte(STATUS);
            case Query.Group _ -> out.writeByte(GROUP);
            case Query.JoinKeys _ -> out.writeByte(JOIN_KEYS);
            case Query.Agents agents -> {
                out.writeByte(AGENTS).writeVar(agents.session().index());
                out.writeList(agents.resources(), (to, resource) -> to.writeString(resource.value()));
            }
            case Query.Standing standing ->
                out.writeByte(STANDING).writeString(standing.resource().value());
            case DeciderQuery deciders -> DeciderCodec.write(out, deciders);
            case RestoreQuery restore -> RestoreCodec.write(out, restore);
            case LockQuery.Locks page ->
                out.writeByte(LOCKS)
                        .writeString(page.prefix())
                        .writeString(page.after())
                        .writeVar(page.limit());
            case LockQuery.Awaited page ->
                out.writeByte(AWAITED)
                        .writeString(page.prefix())
                        .writeString(page.after())
                        .writeVar(page.limit());
            case LockQuery.Claims claims ->
                out.writeByte(CLAIMS)
                        .writeVar(claims.session().index())
                        .writeList(claims.claims(), ByteWriter::writeVar);
            case RegistryQuery registry -> RegistryCodec.write(out, registry);
            case Query.Incidents page ->
                out.writeByte(INCIDENTS)
                        .writeVar(page.after())
                        .writeVar(page.limit())
                        .writeBoolean(page.closed());
            case Query.Incident one -> out.writeByte(INCIDENT).writeVar(one.incident());
            case Query.Transactions page ->
                out.writeByte(TRANSACTIONS).writeVar(page.after()).writeVar(page.limit());
            case Query.Search search -> encodeSearch(out, search);
            case Query.Transaction one -> one.gtrid().writeTo(out.writeByte(TRANSACTION));
            case Query.Resources page -> {
                ResourceName after = page.after();
                out.writeByte(RESOURCES)
                        .writeString(after == null ? "" : after.value())
                        .writeVar(page.limit());
            }
            case Query.Resource one ->
                out.writeByte(RESOURCE).writeString(one.resource().value());
            case Query.Audit page ->
                out.writeByte(AUDIT)
                        .writeVar(page.after())
                        .writeVar(page.limit())
                        .writeString(page.who())
                        .writeString(page.what())
                        .writeLong(page.sinceMs());
            case Query.Rehearse rehearse -> CommandCodec.write(out.writeByte(REHEARSE), rehearse.command());
        }
        return out.toByteArray();
    }

    private static void encodeSearch(ByteWriter out, Query.Search search) {
        Outcome outcome = search.outcome();
        out.writeByte(SEARCH).writeVar(search.after()).writeVar(search.limit()).writeBoolean(outcome != null);
        if (outcome != null) {
            Enums.write(out, outcome);
        }
        out.writeString(search.owner()).writeString(search.resource());
    }

    /** @throws MalformedBytesException if these bytes are no query of this version */
    public static Query decode(byte[] bytes) {
        return ByteReader.decode(bytes, "a query", QueryCodec::readTagged);
    }

    private static Query readTagged(ByteReader in) {
        int tag = in.readByte();
        return switch (tag) {
            case OUTCOMES -> new Query.Outcomes(readGtrids(in));
            case UNFINISHED -> new Query.Unfinished(new ResourceName(in.readString()));
            case SESSIONS -> new Query.Sessions();
            case STATUS -> new Query.Status();
            case GROUP -> new Query.Group();
            case JOIN_KEYS -> new Query.JoinKeys();
            case AGENTS ->
                new Query.Agents(
                        new SessionId(in.readVar()),
                        AnswerCodec.readList(in, from -> new ResourceName(from.readString())));
            case STANDING -> new Query.Standing(new ResourceName(in.readString()));
            case RegistryCodec.ASK_SERVICES, RegistryCodec.ASK_INSTANCES, RegistryCodec.ASK_INSTANCES_AGAIN ->
                RegistryCodec.readQuery(tag, in);
            case DeciderCodec.TO_SETTLE,
                    DeciderCodec.DECIDERS_OF,
                    DeciderCodec.REPORTS_OWED,
                    DeciderCodec.REPORTS_AWAITED,
                    DeciderCodec.SERVERS,
                    DeciderCodec.ALIASES,
                    DeciderCodec.COUNTERS,
                    DeciderCodec.LOG_POSITION -> DeciderCodec.readQuery(tag, in);
            case RestoreCodec.UNFINISHED_WHILE_HELD,
                    RestoreCodec.MAY_COMMIT,
                    RestoreCodec.ON_LOSS,
                    RestoreCodec.MARKER -> RestoreCodec.read(tag, in);
            case INCIDENTS -> new Query.Incidents(in.readVar(), readLimit(in), in.readBoolean());
            case INCIDENT -> new Query.Incident(in.readVar());
            case TRANSACTIONS -> new Query.Transactions(in.readVar(), readLimit(in));
            case SEARCH ->
                new Query.Search(
                        in.readVar(),
                        readLimit(in),
                        in.readBoolean() ? Enums.read(in, Outcome.values()) : null,
                        in.readString(),
                        in.readString());
            case TRANSACTION -> new Query.Transaction(Gtrid.readFrom(in));
            case RESOURCES -> readResources(in);
            case RESOURCE -> new Query.Resource(new ResourceName(in.readString()));
            case REHEARSE -> new Query.Rehearse(readOperators(in));
            case AUDIT -> new Query.Audit(in.readVar(), readLimit(in), in.readString(), in.readString(), in.readLong());
            case LOCKS -> new LockQuery.Locks(in.readString(), in.readString(), readLimit(in));
            case AWAITED -> new LockQuery.Awaited(in.readString(), in.readString(), readLimit(in));
            case CLAIMS ->
                new LockQuery.Claims(new SessionId(in.readVar()), in.readList(GTRIDS_MAX, ByteReader::readVar));
            default ->
                throw new MalformedBytesException(
                        "this Nemcon version does not know queries of type " + tag + "; upgrade this node");
        };
    }

    private static Query readResources(ByteReader in) {
        String after = in.readString();
        return new Query.Resources(after.isEmpty() ? null : new ResourceName(after), readLimit(in));
    }

    private static int readLimit(ByteReader in) {
        return in.readCount(Query.PAGE_ROWS_MAX);
    }

    private static Command.FromOperator readOperators(ByteReader in) {
        if (CommandCodec.read(in) instanceof Command.FromOperator command) {
            return command;
        }
        throw new MalformedBytesException("only an operator's command can have a dry run");
    }

    public static void writeGtrids(ByteWriter out, List<Gtrid> gtrids) {
        out.writeList(gtrids, (to, gtrid) -> gtrid.writeTo(to));
    }

    public static List<Gtrid> readGtrids(ByteReader in) {
        return in.readList(GTRIDS_MAX, Gtrid::readFrom);
    }
}
