package io.nemcon.core.protocol;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer.Clearance;
import io.nemcon.core.protocol.Answer.PrimaryAnswer;
import java.util.List;
import java.util.function.Function;

/** Encodes answers for the wire. */
public final class AnswerCodec {

    /** Rows in one answer of the ledger, which returns the oldest ones. */
    public static final int ROWS_MAX = 100_000;

    private static final int OUTCOMES = 1;
    private static final int UNFINISHED = 2;
    private static final int SESSIONS = 3;
    private static final int STATUS = 5;
    private static final int INCIDENTS = 6; // 4 listed all of them at once
    private static final int TRANSACTIONS = 7;
    private static final int TRANSACTION = 8;
    private static final int REHEARSED = 10;
    private static final int STANDING = 11;
    private static final int LOCKS = 20;
    private static final int CLAIMS = 21;
    private static final int RESOURCES = 12; // 9 was without the age of unfinished decisions

    private static final int DECIDERS = 13;
    private static final int AUDIT = 14;
    private static final int LOG_POSITION = 15;
    private static final int GROUP = 40;
    private static final int AGENTS = 41;
    private static final int CLEARANCES = 42; // 43 to 45 are in PrimaryCodec
    private static final int JOIN_KEYS = 46;
    private static final int ON_LOSS = 47;
    private static final int MARKER = 48;

    private AnswerCodec() {}

    public static byte[] encode(Answer answer) {
        ByteWriter out = new ByteWriter(256);
        switch (answer) {
            case Answer.Outcomes outcomes ->
                out.writeByte(OUTCOMES).writeList(outcomes.outcomes(), AnswerCodec::writeOutcome);
            case Answer.Unfinished unfinished -> {
                out.writeByte(UNFINISHED).writeVar(unfinished.index()).writeBoolean(unfinished.scanWanted());
                out.writeList(unfinished.branches(), AnswerCodec::writeUnfinished);
            }
            case Answer.Sessions sessions ->
                out.writeByte(SESSIONS).writeList(sessions.sessions(), AnswerCodec::writeSession);
            case Answer.Incidents incidents ->
                out.writeByte(INCIDENTS)
                        .writeList(incidents.incidents(), IncidentCodec::write)
                        .writeBoolean(incidents.more());
            case Answer.Status status -> writeStatus(out.writeByte(STATUS), status);
            case Answer.Transactions transactions ->
                out.writeByte(TRANSACTIONS)
                        .writeList(transactions.transactions(), OperatorRows::writeTransaction)
                        .writeBoolean(transactions.more());
            case Answer.TransactionDetail detail -> OperatorRows.writeDetail(out.writeByte(TRANSACTION), detail);
            case Answer.Resources resources ->
                out.writeByte(RESOURCES)
                        .writeList(resources.resources(), OperatorRows::writeResource)
                        .writeBoolean(resources.more());
            case Answer.Rehearsed rehearsed -> out.writeByte(REHEARSED).writeString(rehearsed.refusal());
            case Answer.Standing standing ->
                out.writeByte(STANDING).writeVar(standing.mark()).writeVar(standing.incident());
            case Answer.Group group ->
                out.writeByte(GROUP).writeLong(group.group().bits()).writeInt(group.incarnation());
            case Answer.OnLoss choice ->
                out.writeByte(ON_LOSS).writeBoolean(choice.workGoesOn()).writeBoolean(choice.takesPositions());
            case Answer.Marker marker ->
                out.writeByte(MARKER).writeString(marker.witness().evidence());
            case Answer.JoinKeys keys -> out.writeByte(JOIN_KEYS).writeBoolean(keys.knownToAll());
            case Answer.Agents agents -> out.writeByte(AGENTS).writeList(agents.agents(), AnswerCodec::writeAgent);
            case Answer.Clearances cleared -> out.writeByte(CLEARANCES).writeList(cleared.clearances(), Enums::write);
            case PrimaryAnswer primary -> PrimaryCodec.write(out, primary);
            case Answer.LogPosition reached ->
                out.writeByte(LOG_POSITION).writeLong(reached.timeline()).writeLong(reached.position());
            case Answer.Deciders deciders -> {
                DeciderCodec.writeResources(out.writeByte(DECIDERS), deciders.resources());
                DeciderCodec.writeResources(out, deciders.silent());
            }
            case Answer.Audit audit -> {
                out.writeByte(AUDIT).writeBoolean(audit.kept()).writeList(audit.rows(), OperatorRows::writeAudit);
                out.writeBoolean(audit.more());
            }
            case LockAnswer.Locks locks -> {
                out.writeByte(LOCKS).writeList(locks.locks(), LockCodec::writeLock);
                out.writeBoolean(locks.more());
            }
            case LockAnswer.Claims claims -> out.writeByte(CLAIMS).writeList(claims.claims(), LockCodec::writeClaim);
            case RegistryAnswer registry -> RegistryCodec.write(out, registry);
        }
        return out.toByteArray();
    }

    /** @throws MalformedBytesException if these bytes are no answer of this version */
    public static Answer decode(byte[] bytes) {
        return ByteReader.decode(bytes, "an answer", AnswerCodec::readTagged);
    }

    private static Answer readTagged(ByteReader in) {
        int tag = in.readByte();
        return switch (tag) {
            case OUTCOMES -> new Answer.Outcomes(readList(in, AnswerCodec::readOutcome));
            case UNFINISHED ->
                new Answer.Unfinished(in.readVar(), in.readBoolean(), readList(in, AnswerCodec::readUnfinished));
            case SESSIONS -> new Answer.Sessions(readList(in, AnswerCodec::readSession));
            case INCIDENTS -> new Answer.Incidents(readList(in, IncidentCodec::read), in.readBoolean());
            case STATUS -> readStatus(in);
            case TRANSACTIONS -> new Answer.Transactions(readList(in, OperatorRows::readTransaction), in.readBoolean());
            case TRANSACTION -> OperatorRows.readDetail(in);
            case RESOURCES -> new Answer.Resources(readList(in, OperatorRows::readResource), in.readBoolean());
            case REHEARSED -> new Answer.Rehearsed(in.readString());
            case STANDING -> new Answer.Standing(in.readVar(), in.readVar());
            case GROUP -> new Answer.Group(new GroupId(in.readLong()), in.readInt());
            case ON_LOSS -> new Answer.OnLoss(in.readBoolean(), in.readBoolean());
            case MARKER -> new Answer.Marker(new Witness(in.readString()));
            case JOIN_KEYS -> new Answer.JoinKeys(in.readBoolean());
            case AGENTS -> new Answer.Agents(readList(in, AnswerCodec::readAgent));
            case CLEARANCES -> new Answer.Clearances(readList(in, from -> Enums.read(from, Clearance.values())));
            case PrimaryCodec.SERVERS, PrimaryCodec.ALIASES, PrimaryCodec.COUNTERS -> PrimaryCodec.read(tag, in);
            case LOG_POSITION -> new Answer.LogPosition(in.readLong(), in.readLong());
            case DECIDERS -> new Answer.Deciders(DeciderCodec.readResources(in), DeciderCodec.readResources(in));
            case AUDIT -> new Answer.Audit(in.readBoolean(), readList(in, OperatorRows::readAudit), in.readBoolean());
            case LOCKS -> new LockAnswer.Locks(readList(in, LockCodec::readLock), in.readBoolean());
            case CLAIMS -> new LockAnswer.Claims(readList(in, LockCodec::readClaim));
            case RegistryCodec.SERVICES, RegistryCodec.INSTANCES, RegistryCodec.SAME_INSTANCES ->
                RegistryCodec.readAnswer(tag, in);
            default ->
                throw new MalformedBytesException("this Nemcon version does not know answers of type " + tag
                        + "; upgrade Nemcon in this process");
        };
    }

    private static void writeAgent(ByteWriter out, Answer.AgentState agent) {
        out.writeBoolean(agent.registered()).writeBoolean(agent.active()).writeBoolean(agent.workWaiting());
        out.writeVar(agent.standing().mark()).writeVar(agent.standing().incident());
    }

    private static Answer.AgentState readAgent(ByteReader in) {
        return new Answer.AgentState(
                in.readBoolean(), in.readBoolean(), in.readBoolean(), new Answer.Standing(in.readVar(), in.readVar()));
    }

    private static void writeOutcome(ByteWriter out, Answer.OutcomeOf outcome) {
        outcome.gtrid().writeTo(out);
        Enums.write(out, outcome.outcome());
        Enums.write(out, outcome.reason());
        out.writeBoolean(outcome.ownerAlive());
    }

    private static Answer.OutcomeOf readOutcome(ByteReader in) {
        return new Answer.OutcomeOf(
                Gtrid.readFrom(in),
                Enums.read(in, Outcome.values()),
                Enums.read(in, Reason.values()),
                in.readBoolean());
    }

    private static void writeUnfinished(ByteWriter out, Answer.UnfinishedBranch branch) {
        CommandCodec.writeBranchId(out, branch.branch());
        Enums.write(out, branch.decision());
        out.writeString(branch.witness().evidence())
                .writeBoolean(branch.ownerAlive())
                .writeVar(branch.decidedAgoMs());
    }

    private static Answer.UnfinishedBranch readUnfinished(ByteReader in) {
        return new Answer.UnfinishedBranch(
                CommandCodec.readBranchId(in),
                Enums.read(in, Decision.values()),
                new Witness(in.readString()),
                in.readBoolean(),
                in.readVar());
    }

    static void writeSession(ByteWriter out, Answer.SessionInfo session) {
        out.writeVar(session.session().index());
        Enums.write(out, session.kind());
        out.writeString(session.name()).writeInt(session.ttlMs()).writeLong(session.openedMs());
    }

    static Answer.SessionInfo readSession(ByteReader in) {
        return new Answer.SessionInfo(
                new SessionId(in.readVar()),
                Enums.read(in, SessionKind.values()),
                in.readString(),
                in.readInt(),
                in.readLong());
    }

    private static void writeStatus(ByteWriter out, Answer.Status status) {
        out.writeLong(status.group().bits())
                .writeInt(status.incarnation())
                .writeVar(status.index())
                .writeVar(status.term())
                .writeVar(status.sessionsAlive())
                .writeVar(status.transactionsUnfinished())
                .writeVar(status.committed())
                .writeVar(status.incidentsOpen());
        out.writeList(status.resources(), (to, resource) -> {
            to.writeString(resource.resource().value());
            to.writeList(resource.agents(), (bytes, agent) -> bytes.writeVar(agent.index()));
            to.writeVar(resource.scannedThrough()).writeVar(resource.unfinished());
        });
    }

    private static Answer.Status readStatus(ByteReader in) {
        return new Answer.Status(
                new GroupId(in.readLong()),
                in.readInt(),
                in.readVar(),
                in.readVar(),
                in.readCount(Integer.MAX_VALUE),
                in.readCount(Integer.MAX_VALUE),
                in.readVar(),
                in.readCount(Integer.MAX_VALUE),
                readList(
                        in,
                        from -> new Answer.ResourceInfo(
                                new ResourceName(from.readString()),
                                readList(from, bytes -> new SessionId(bytes.readVar())),
                                from.readVar(),
                                from.readCount(Integer.MAX_VALUE))));
    }

    static <T> List<T> readList(ByteReader in, Function<ByteReader, T> reader) {
        return in.readList(ROWS_MAX, reader);
    }
}
