package io.nemcon.core.protocol;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import java.util.List;

/**
 * Encodes commands: one tag byte, then the fields in order. Tags are never reused. An unknown tag is an error and never
 * skipped: a node that does not know a command must stop before it, not walk past it.
 *
 * <p>Messages between processes contain these bytes too. A second definition of the commands, in protobuf, would have
 * to agree with this one for ever.
 */
public final class CommandCodec {

    /** Prepared branches of one transaction, in all its processes together. */
    public static final int BRANCHES_MAX = 256;

    /** Finished branches in one report. */
    public static final int FINISHED_MAX = 4_096;

    /** Sessions that may join one transaction. */
    public static final int JOINS_MAX = 64;

    /** Lock requests that one transaction may depend on. */
    public static final int TOKENS_MAX = 1_000;

    private static final int FORM_GROUP = 1;
    private static final int LEADER_STARTED = 2;
    private static final int OPEN_SESSION = 3;
    private static final int END_SESSION = 4;
    private static final int FORGET_EXPIRED = 5;
    private static final int NOTE_HASH = 6;
    private static final int COMPARE_HASH = 7;
    private static final int RAISE_VERSION = 8;
    private static final int OPEN_SESSION_WITH_CREDENTIAL = 13;
    private static final int DECIDE = 16;
    private static final int FINISHED = 22; // 17 was a form of it that named the transaction with every branch
    private static final int REGISTER_AGENT = 24; // 18 and 19 were these two without a number
    private static final int UNREGISTER_AGENT = 25;
    private static final int JOIN = 26;
    private static final int DECIDE_JOINED = 27; // DECIDE that names joined sessions
    private static final int RECOGNIZE = 28;
    private static final int JOIN_WITH_KEY = 29;
    private static final int DESCRIBE_SERVICE = 30;
    private static final int SCANNED = 20;
    private static final int OPEN_INCIDENT = 21;
    private static final int EXPIRE_INSTANCES = 54; // 50 to 53 are in RegistryCodec, 32 to 39 and 44 in OperatorCodec
    private static final int UPDATE_FOREIGN = 55;
    private static final int ACQUIRE = 40;
    private static final int RELEASE = 41;
    private static final int ASK_BACK = 42;
    private static final int DECIDE_LOCKED = 43; // DECIDE that relies on locks, with or without joined sessions
    private static final int END_LOCK_DELAYS = 45;
    private static final int ANNOUNCE = 46;
    private static final int ACQUIRE_JOINED = 47;
    private static final int RESERVE = 48;

    private CommandCodec() {}

    public static byte[] encode(Command command) {
        ByteWriter out = new ByteWriter();
        write(out, command);
        return out.toByteArray();
    }

    /** @throws MalformedBytesException if the bytes are no command of this version */
    public static Command decode(byte[] bytes) {
        return decode(new ByteReader(bytes));
    }

    /** Decodes the rest of what the reader has. */
    static Command decode(ByteReader in) {
        Command command = read(in);
        in.requireEnd("a command");
        return command;
    }

    static void write(ByteWriter out, Command command) {
        switch (command) {
            case Command.FormGroup form ->
                out.writeByte(FORM_GROUP).writeLong(form.group().bits()).writeInt(form.incarnation());
            case Command.LeaderStarted _ -> out.writeByte(LEADER_STARTED);
            case Command.OpenSession open -> writeOpenSession(out, open);
            case Command.EndSession end -> {
                out.writeByte(END_SESSION).writeVar(end.session().index());
                Enums.write(out, end.reason());
                out.writeVar(end.proposerTerm());
            }
            case Command.FromSession request -> writeRequest(out, request.header(), request.body());
            case Command.FromOperator operator -> OperatorCodec.write(out, operator);
            case Command.ForgetExpired forget -> out.writeByte(FORGET_EXPIRED).writeVar(forget.retentionMs());
            case Command.EndLockDelays _ -> out.writeByte(END_LOCK_DELAYS);
            case Command.ExpireInstances _ -> out.writeByte(EXPIRE_INSTANCES);
            case Command.UpdateForeign update -> RegistryCodec.writeForeign(out.writeByte(UPDATE_FOREIGN), update);
            case Command.RaiseVersion raise -> out.writeByte(RAISE_VERSION).writeVar(raise.version());
            case Command.NoteHash _ -> out.writeByte(NOTE_HASH);
            case Command.CompareHash compare ->
                out.writeByte(COMPARE_HASH).writeVar(compare.atIndex()).writeLong(compare.hash());
        }
    }

    static Command read(ByteReader in) {
        try {
            return readTagged(in);
        } catch (IllegalArgumentException badValue) {
            throw new MalformedBytesException("a command has an invalid value: " + badValue.getMessage());
        }
    }

    private static Command readTagged(ByteReader in) {
        int tag = in.readByte();
        return switch (tag) {
            case FORM_GROUP -> new Command.FormGroup(new GroupId(in.readLong()), in.readInt());
            case LEADER_STARTED -> new Command.LeaderStarted();
            case OPEN_SESSION, OPEN_SESSION_WITH_CREDENTIAL ->
                new Command.OpenSession(
                        in.readLong(),
                        in.readLong(),
                        Enums.read(in, SessionKind.values()),
                        in.readString(),
                        in.readInt(),
                        tag == OPEN_SESSION ? "" : in.readString());
            case END_SESSION ->
                new Command.EndSession(new SessionId(in.readVar()), Enums.read(in, EndReason.values()), in.readVar());
            case FORGET_EXPIRED -> new Command.ForgetExpired(in.readVar());
            case NOTE_HASH -> new Command.NoteHash();
            case RAISE_VERSION -> new Command.RaiseVersion(in.readCount(Integer.MAX_VALUE));
            case END_LOCK_DELAYS -> new Command.EndLockDelays();
            case COMPARE_HASH -> new Command.CompareHash(in.readVar(), in.readLong());
            case DECIDE,
                    DECIDE_JOINED,
                    JOIN,
                    JOIN_WITH_KEY,
                    DESCRIBE_SERVICE,
                    FINISHED,
                    REGISTER_AGENT,
                    UNREGISTER_AGENT,
                    SCANNED,
                    OPEN_INCIDENT,
                    RECOGNIZE -> new Command.FromSession(readHeader(in), readBody(tag, in));
            case DECIDE_LOCKED, ACQUIRE, ACQUIRE_JOINED, RELEASE, RESERVE, ASK_BACK, ANNOUNCE ->
                new Command.FromSession(readHeader(in), readLockBody(tag, in));
            case RegistryCodec.REGISTER, RegistryCodec.DEREGISTER, RegistryCodec.SET_HEALTH, RegistryCodec.RENEW ->
                new Command.FromSession(readHeader(in), RegistryCodec.read(tag, in));
            case DeciderCodec.DECIDES_IN,
                    DeciderCodec.DECIDES_NO_MORE,
                    DeciderCodec.ADMITTED,
                    DeciderCodec.UNREPORTED,
                    DeciderCodec.REACHED,
                    DeciderCodec.MOVED,
                    DeciderCodec.SETTLE,
                    DeciderCodec.SETTLE_WITH_TAGS,
                    DeciderCodec.SETTLED,
                    DeciderCodec.COMMITTED,
                    DeciderCodec.KEEPS_LOCKS,
                    DeciderCodec.USED_DATABASES,
                    DeciderCodec.SERVER_FOUND,
                    DeciderCodec.COUNTED,
                    DeciderCodec.LOOKED_THROUGH -> new Command.FromSession(readHeader(in), DeciderCodec.read(tag, in));
            case EXPIRE_INSTANCES -> new Command.ExpireInstances();
            case UPDATE_FOREIGN -> RegistryCodec.readForeign(in);
            case OperatorCodec.RESOLVE,
                    OperatorCodec.CLOSE_INCIDENT,
                    OperatorCodec.REMOVE_RESOURCE,
                    OperatorCodec.RELEASE_LOCK,
                    OperatorCodec.REMOVE_INSTANCE,
                    OperatorCodec.DECLARE_RESTORE,
                    OperatorCodec.BIND_RESOURCE,
                    OperatorCodec.CHOOSE_ON_LOSS,
                    OperatorCodec.NOTE ->
                new Command.FromOperator(in.readString(), in.readString(), OperatorCodec.read(tag, in));
            default ->
                throw new MalformedBytesException("this Nemcon version does not know commands of type " + tag
                        + "; upgrade this node before the group uses it");
        };
    }

    private static RequestHeader readHeader(ByteReader in) {
        return new RequestHeader(new SessionId(in.readVar()), in.readVar(), in.readVar(), in.readVar());
    }

    private static SessionCommand readBody(int tag, ByteReader in) {
        return switch (tag) {
            case DECIDE, DECIDE_JOINED -> readDecide(tag, in);
            case JOIN -> new SessionCommand.Join(Gtrid.readFrom(in));
            case JOIN_WITH_KEY -> readJoinWithKey(in);
            case DESCRIBE_SERVICE -> SessionCommand.DescribeService.readFrom(in);
            case FINISHED -> new SessionCommand.Finished(readFinishedBranches(in));
            case REGISTER_AGENT -> new SessionCommand.RegisterAgent(new ResourceName(in.readString()), in.readVar());
            case UNREGISTER_AGENT ->
                new SessionCommand.UnregisterAgent(new ResourceName(in.readString()), in.readVar());
            case SCANNED -> new SessionCommand.Scanned(new ResourceName(in.readString()), in.readVar());
            case OPEN_INCIDENT ->
                new SessionCommand.OpenIncident(
                        Enums.read(in, IncidentKind.values()),
                        new ResourceName(in.readString()),
                        in.readString(),
                        in.readString());
            case RECOGNIZE ->
                new SessionCommand.Recognize(new ResourceName(in.readString()), in.readString(), in.readString());
            default ->
                throw new MalformedBytesException(
                        "this Nemcon version does not know session commands of type " + tag + "; upgrade this node");
        };
    }

    private static SessionCommand readLockBody(int tag, ByteReader in) {
        return switch (tag) {
            case DECIDE_LOCKED -> readDecide(tag, in);
            case ACQUIRE -> LockCodec.readAcquire(in);
            case ACQUIRE_JOINED -> new LockCommand.AcquireJoined(Gtrid.readFrom(in), LockCodec.readAcquire(in));
            case RELEASE -> new LockCommand.Release(in.readList(LockCommand.Release.CLAIMS_MAX, ByteReader::readVar));
            case RESERVE -> new LockCommand.Reserve(in.readVar(), in.readVar());
            case ANNOUNCE ->
                new LockCommand.Announce(
                        Gtrid.readFrom(in), readDecidedBranches(in), in.readList(TOKENS_MAX, ByteReader::readVar));
            default -> new LockCommand.AskBack(new LockName(in.readString()));
        };
    }

    private static SessionCommand readDecide(int tag, ByteReader in) {
        SessionCommand.Decide decide = new SessionCommand.Decide(
                Gtrid.readFrom(in),
                Enums.read(in, Decision.values()),
                Enums.read(in, Reason.values()),
                readDecidedBranches(in),
                tag == DECIDE ? List.of() : readSessions(in),
                tag == DECIDE_LOCKED ? in.readList(TOKENS_MAX, ByteReader::readVar) : List.of());
        if (tag == DECIDE_JOINED && decide.joins().isEmpty()) {
            throw new MalformedBytesException("a DECIDE command with joined services names no joined session");
        }
        if (tag == DECIDE_LOCKED && decide.tokens().isEmpty()) {
            throw new MalformedBytesException("a DECIDE command that depends on locks has no fencing token");
        }
        return decide;
    }

    private static SessionCommand readJoinWithKey(ByteReader in) {
        SessionCommand.Join join = new SessionCommand.Join(Gtrid.readFrom(in), in.readLong());
        if (join.key() == SessionCommand.Join.NO_KEY) {
            throw new MalformedBytesException("a JOIN command with a key has none");
        }
        return join;
    }

    public static List<SessionId> readSessions(ByteReader in) {
        return in.readList(JOINS_MAX, from -> new SessionId(from.readVar()));
    }

    public static void writeSessions(ByteWriter out, List<SessionId> sessions) {
        out.writeList(sessions, (to, session) -> to.writeVar(session.index()));
    }

    static List<DecidedBranch> readDecidedBranches(ByteReader in) {
        return in.readList(BRANCHES_MAX, DecidedBranch::readFrom);
    }

    private static List<FinishedBranch> readFinishedBranches(ByteReader in) {
        GtridSeries series = new GtridSeries();
        return in.readList(
                FINISHED_MAX,
                from -> new FinishedBranch(new BranchId(series.read(from), from.readLong(), from.readInt())));
    }

    public static void writeDecidedBranches(ByteWriter out, List<DecidedBranch> branches) {
        out.writeList(branches, (to, branch) -> branch.writeTo(to));
    }

    static BranchId readBranchId(ByteReader in) {
        return new BranchId(Gtrid.readFrom(in), in.readLong(), in.readInt());
    }

    static void writeBranchId(ByteWriter out, BranchId branch) {
        branch.gtrid().writeTo(out);
        out.writeLong(branch.resourceHash()).writeInt(branch.number());
    }

    private static void writeOpenSession(ByteWriter out, Command.OpenSession command) {
        boolean named = !command.credential().isEmpty();
        out.writeByte(named ? OPEN_SESSION_WITH_CREDENTIAL : OPEN_SESSION)
                .writeLong(command.keyHigh())
                .writeLong(command.keyLow());
        Enums.write(out, command.kind());
        out.writeString(command.name()).writeInt(command.ttlMs());
        if (named) {
            out.writeString(command.credential());
        }
    }

    private static void writeRequest(ByteWriter out, RequestHeader header, SessionCommand body) {
        switch (body) {
            case SessionCommand.Decide decide -> writeDecide(out, header, decide);
            case SessionCommand.Join join -> writeJoin(out, header, join);
            case SessionCommand.DescribeService describe -> describe.writeTo(begin(out, DESCRIBE_SERVICE, header));
            case SessionCommand.Finished finished ->
                writeFinishedBranches(begin(out, FINISHED, header), finished.branches());
            case SessionCommand.RegisterAgent register ->
                begin(out, REGISTER_AGENT, header)
                        .writeString(register.resource().value())
                        .writeVar(register.number());
            case SessionCommand.UnregisterAgent unregister ->
                begin(out, UNREGISTER_AGENT, header)
                        .writeString(unregister.resource().value())
                        .writeVar(unregister.number());
            case SessionCommand.Scanned scanned ->
                begin(out, SCANNED, header)
                        .writeString(scanned.resource().value())
                        .writeVar(scanned.throughIndex());
            case SessionCommand.Recognize recognize ->
                begin(out, RECOGNIZE, header)
                        .writeString(recognize.resource().value())
                        .writeString(recognize.database())
                        .writeString(recognize.before());
            case SessionCommand.OpenIncident incident -> {
                Enums.write(begin(out, OPEN_INCIDENT, header), incident.kind());
                out.writeString(incident.resource().value())
                        .writeString(incident.branch())
                        .writeString(incident.evidence());
            }
            case LockCommand lock -> writeLockRequest(out, header, lock);
            case DeciderCommand decider -> DeciderCodec.write(begin(out, DeciderCodec.tagOf(decider), header), decider);
            case RegistryCommand registry ->
                RegistryCodec.write(begin(out, RegistryCodec.tagOf(registry), header), registry);
        }
    }

    private static void writeLockRequest(ByteWriter out, RequestHeader header, LockCommand body) {
        switch (body) {
            case LockCommand.Acquire acquire -> LockCodec.writeAcquire(begin(out, ACQUIRE, header), acquire);
            case LockCommand.AcquireJoined joined -> {
                joined.gtrid().writeTo(begin(out, ACQUIRE_JOINED, header));
                LockCodec.writeAcquire(out, joined.acquire());
            }
            case LockCommand.Release release ->
                begin(out, RELEASE, header).writeList(release.claims(), ByteWriter::writeVar);
            case LockCommand.Reserve reserve ->
                begin(out, RESERVE, header).writeVar(reserve.claim()).writeVar(reserve.minimumMs());
            case LockCommand.AskBack ask ->
                begin(out, ASK_BACK, header).writeString(ask.lock().value());
            case LockCommand.Announce announce -> {
                announce.gtrid().writeTo(begin(out, ANNOUNCE, header));
                writeDecidedBranches(out, announce.branches());
                out.writeList(announce.tokens(), ByteWriter::writeVar);
            }
        }
    }

    /** Writes what every request of a session begins with. */
    private static ByteWriter begin(ByteWriter out, int tag, RequestHeader header) {
        return out.writeByte(tag)
                .writeVar(header.session().index())
                .writeVar(header.number())
                .writeVar(header.acknowledged())
                .writeVar(header.watermark());
    }

    private static void writeDecide(ByteWriter out, RequestHeader header, SessionCommand.Decide command) {
        boolean locked = !command.tokens().isEmpty();
        boolean joined = locked || !command.joins().isEmpty();
        begin(out, locked ? DECIDE_LOCKED : joined ? DECIDE_JOINED : DECIDE, header);
        command.gtrid().writeTo(out);
        Enums.write(out, command.decision());
        Enums.write(out, command.reason());
        writeDecidedBranches(out, command.branches());
        if (joined) {
            writeSessions(out, command.joins());
        }
        if (locked) {
            out.writeList(command.tokens(), ByteWriter::writeVar);
        }
    }

    private static void writeJoin(ByteWriter out, RequestHeader header, SessionCommand.Join command) {
        boolean hasKey = command.key() != SessionCommand.Join.NO_KEY;
        command.gtrid().writeTo(begin(out, hasKey ? JOIN_WITH_KEY : JOIN, header));
        if (hasKey) {
            out.writeLong(command.key());
        }
    }

    private static void writeFinishedBranches(ByteWriter out, List<FinishedBranch> branches) {
        out.writeVar(branches.size());
        GtridSeries series = new GtridSeries();
        for (FinishedBranch finished : branches) {
            BranchId branch = finished.branch();
            series.write(out, branch.gtrid());
            out.writeLong(branch.resourceHash()).writeInt(branch.number());
        }
    }
}
