package io.nemcon.core.protocol;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import java.util.List;

/** Encodes results, on the wire and in snapshots. Tags are never reused. */
public final class ResultCodec {

    private static final int DONE = 1;
    private static final int NOT_APPLICABLE = 2;
    private static final int SESSION_OPENED = 3;
    private static final int SESSION_ENDED = 4;
    private static final int DECIDED = 5;
    private static final int AGENT_REGISTERED = 6;
    private static final int INCIDENT_OPENED = 7;
    private static final int DUPLICATE = 8;
    private static final int REFUSED = 9;
    private static final int JOINED = 10;
    private static final int JOINS_DIFFER = 11;
    private static final int LOCK_GRANTED = 12;
    private static final int LOCK_QUEUED = 13;
    private static final int LOCK_TAKEN = 14;
    private static final int LOCK_DEADLOCK = 15;
    private static final int OTHER_DATABASE = 16;

    private static final int OUTCOMES = 17;

    private static final int SUSPENDED = 18;

    private ResultCodec() {}

    public static byte[] encode(Result result) {
        ByteWriter out = new ByteWriter(16);
        switch (result) {
            case Result.Done _ -> out.writeByte(DONE);
            case Result.NotApplicable _ -> out.writeByte(NOT_APPLICABLE);
            case Result.SessionOpened opened ->
                out.writeByte(SESSION_OPENED).writeVar(opened.session().index());
            case Result.SessionEnded ended ->
                out.writeByte(SESSION_ENDED).writeVar(ended.session().index());
            case Result.Decided decided -> {
                out.writeByte(DECIDED);
                Enums.write(out, decided.outcome());
                Enums.write(out, decided.reason());
            }
            case Result.Joined joined -> out.writeByte(JOINED).writeVar(joined.place());
            case Result.JoinsDiffer differ -> CommandCodec.writeSessions(out.writeByte(JOINS_DIFFER), differ.joins());
            case Result.AgentRegistered registered ->
                out.writeByte(AGENT_REGISTERED).writeBoolean(registered.active());
            case Result.IncidentOpened incident ->
                out.writeByte(INCIDENT_OPENED).writeVar(incident.incident());
            case Result.Duplicate _ -> out.writeByte(DUPLICATE);
            case Result.Refused refused -> out.writeByte(REFUSED).writeString(refused.why());
            case Result.OtherDatabase other ->
                out.writeByte(OTHER_DATABASE).writeString(other.known()).writeString(other.by());
            case Result.Suspended suspended ->
                out.writeByte(SUSPENDED).writeString(suspended.resource().value());
            case Result.Outcomes outcomes -> out.writeByte(OUTCOMES).writeList(outcomes.outcomes(), Enums::write);
            case Result.LockGranted granted -> out.writeByte(LOCK_GRANTED).writeVar(granted.token());
            case Result.LockQueued _ -> out.writeByte(LOCK_QUEUED);
            case Result.LockTaken _ -> out.writeByte(LOCK_TAKEN);
            case Result.LockDeadlock deadlock -> out.writeByte(LOCK_DEADLOCK).writeString(deadlock.cycle());
        }
        return out.toByteArray();
    }

    /** @throws MalformedBytesException if these bytes are no result of this version */
    public static Result decode(byte[] bytes) {
        return ByteReader.decode(bytes, "a result", ResultCodec::readTagged);
    }

    private static List<Outcome> readOutcomes(ByteReader in) {
        return in.readList(DeciderCommand.Settle.GTRIDS_MAX, from -> Enums.read(from, Outcome.values()));
    }

    private static Result readTagged(ByteReader in) {
        int tag = in.readByte();
        return switch (tag) {
            case DONE -> new Result.Done();
            case NOT_APPLICABLE -> new Result.NotApplicable();
            case SESSION_OPENED -> new Result.SessionOpened(new SessionId(in.readVar()));
            case SESSION_ENDED -> new Result.SessionEnded(new SessionId(in.readVar()));
            case DECIDED -> new Result.Decided(Enums.read(in, Outcome.values()), Enums.read(in, Reason.values()));
            case AGENT_REGISTERED -> new Result.AgentRegistered(in.readBoolean());
            case INCIDENT_OPENED -> new Result.IncidentOpened(in.readVar());
            case JOINED -> new Result.Joined(in.readCount(Integer.MAX_VALUE));
            case JOINS_DIFFER -> new Result.JoinsDiffer(CommandCodec.readSessions(in));
            case DUPLICATE -> new Result.Duplicate();
            case REFUSED -> new Result.Refused(in.readString());
            case OTHER_DATABASE -> new Result.OtherDatabase(in.readString(), in.readString());
            case LOCK_GRANTED -> new Result.LockGranted(in.readVar());
            case LOCK_QUEUED -> new Result.LockQueued();
            case LOCK_TAKEN -> new Result.LockTaken();
            case LOCK_DEADLOCK -> new Result.LockDeadlock(in.readString());
            case SUSPENDED -> new Result.Suspended(new ResourceName(in.readString()));
            case OUTCOMES -> new Result.Outcomes(readOutcomes(in));
            default ->
                throw new MalformedBytesException("this Nemcon version does not know results of type " + tag
                        + "; upgrade Nemcon in this process");
        };
    }
}
