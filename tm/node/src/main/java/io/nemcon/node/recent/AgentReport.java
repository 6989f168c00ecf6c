package io.nemcon.node.recent;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.id.ResourceName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * State of a resource as its active agent has told the leader, for people. The leader keeps it in memory only, so that
 * nothing that decides an outcome may depend on it. Immutable.
 *
 * @param agoMs time since the agent told it; 0 when it does
 * @param prepared prepared transactions in the whole server; {@link #NONE} if they were not counted
 * @param preparedLimit {@link #NONE} if the server has none
 * @param oldestPreparedMs age of the group's oldest prepared branch; {@link #NONE} if there is none
 * @param undo null if the resource is not in undo mode
 * @param redoBehindMs time since everything committed was copied for the redo log; {@link #NONE} if nothing is copied
 * @param committed branches of others that the agent has committed since it was started
 * @param rolledBack branches of others that it has rolled back
 * @param faults what is wrong, as text; empty if all is well
 */
public record AgentReport(
        ResourceName resource,
        long agoMs,
        long prepared,
        long preparedLimit,
        long oldestPreparedMs,
        @Nullable Undo undo,
        long redoBehindMs,
        long committed,
        long rolledBack,
        List<String> faults) {

    /** In place of a number that there is not. */
    public static final long NONE = -1;

    /** Limits of what one report takes up in the leader's memory. */
    public static final int FAULTS_MAX = 8;

    public static final int FAULT_LENGTH_MAX = 300;
    static final int BYTES_MAX = 16_384;

    /**
     * The undo log of a resource in undo mode.
     *
     * @param undecided branches that wait for the decision
     * @param oldestUndecidedMs age of the oldest of them
     * @param unclean branches that are over, and still take up room
     */
    public record Undo(long undecided, long oldestUndecidedMs, long unclean) {}

    /** Leaves out what is beyond the limits. */
    public AgentReport {
        faults = faults.stream()
                .limit(FAULTS_MAX)
                .map(fault -> fault.substring(0, Math.min(fault.length(), FAULT_LENGTH_MAX)))
                .toList();
    }

    /** Returns the same report some time later. */
    public AgentReport after(long ms) {
        return new AgentReport(
                resource,
                agoMs + ms,
                prepared,
                preparedLimit,
                oldestPreparedMs,
                undo,
                redoBehindMs,
                committed,
                rolledBack,
                faults);
    }

    public byte[] toBytes() {
        ByteWriter out = new ByteWriter().writeString(resource.value()).writeVar(agoMs);
        out.writeLong(prepared).writeLong(preparedLimit).writeLong(oldestPreparedMs);
        out.writeBoolean(undo != null);
        if (undo != null) {
            out.writeVar(undo.undecided).writeVar(undo.oldestUndecidedMs).writeVar(undo.unclean);
        }
        out.writeLong(redoBehindMs).writeVar(committed).writeVar(rolledBack);
        return out.writeList(faults, ByteWriter::writeString).toByteArray();
    }

    /** Decodes a report. Fields that a later version adds at the end are ignored. */
    public static AgentReport fromBytes(byte[] bytes) {
        if (bytes.length > BYTES_MAX) {
            throw new MalformedBytesException(
                    "an agent's report of " + bytes.length + " bytes exceeds the limit of " + BYTES_MAX);
        }
        ByteReader in = new ByteReader(bytes);
        try {
            return new AgentReport(
                    new ResourceName(in.readString()),
                    in.readVar(),
                    in.readLong(),
                    in.readLong(),
                    in.readLong(),
                    in.readBoolean() ? new Undo(in.readVar(), in.readVar(), in.readVar()) : null,
                    in.readLong(),
                    in.readVar(),
                    in.readVar(),
                    in.readList(FAULTS_MAX, ByteReader::readString));
        } catch (IllegalArgumentException badValue) {
            throw new MalformedBytesException(
                    "the status report that a recovery agent sent for monitoring has an invalid value: "
                            + badValue.getMessage());
        }
    }

    /** Encodes several reports. */
    public static byte[] encode(List<AgentReport> reports) {
        ByteWriter out = new ByteWriter().writeVar(reports.size());
        reports.forEach(report -> out.writeBytes(report.toBytes()));
        return out.toByteArray();
    }

    public static List<AgentReport> decode(byte[] bytes) {
        return ByteReader.decode(
                bytes, "a list of reports", in -> in.readList(in.remaining(), from -> fromBytes(from.readBytes())));
    }
}
