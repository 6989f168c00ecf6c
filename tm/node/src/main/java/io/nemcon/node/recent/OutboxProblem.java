package io.nemcon.node.recent;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.id.ResourceName;
import java.util.List;

/**
 * What is wrong with an outbox, as a process that may deliver it has reported to the leader. The leader keeps it in
 * memory only. Immutable.
 *
 * @param process the name of the process; the leader sets it
 * @param active whether the process has been elected to deliver
 * @param oldestMs the age of the oldest message that is not delivered
 * @param fault the description of the problem; empty to report that it is over
 */
public record OutboxProblem(ResourceName resource, String process, boolean active, long oldestMs, String fault) {

    /** Shortens texts that are too long. */
    public OutboxProblem {
        process = shortened(process);
        fault = shortened(fault);
    }

    private static String shortened(String text) {
        return text.substring(0, Math.min(text.length(), AgentReport.FAULT_LENGTH_MAX));
    }

    public OutboxProblem reportedBy(String name) {
        return new OutboxProblem(resource, name, active, oldestMs, fault);
    }

    public byte[] toBytes() {
        return new ByteWriter()
                .writeString(resource.value())
                .writeString(process)
                .writeBoolean(active)
                .writeVar(oldestMs)
                .writeString(fault)
                .toByteArray();
    }

    /** Decodes a problem. Fields that a later version adds at the end are ignored. */
    public static OutboxProblem fromBytes(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        try {
            return new OutboxProblem(
                    new ResourceName(in.readString()),
                    in.readString(),
                    in.readBoolean(),
                    in.readVar(),
                    in.readString());
        } catch (IllegalArgumentException badValue) {
            throw new MalformedBytesException("the report on an outbox has an invalid value: " + badValue.getMessage());
        }
    }

    public static byte[] encode(List<OutboxProblem> problems) {
        ByteWriter out = new ByteWriter().writeVar(problems.size());
        problems.forEach(problem -> out.writeBytes(problem.toBytes()));
        return out.toByteArray();
    }

    public static List<OutboxProblem> decode(byte[] bytes) {
        return ByteReader.decode(
                bytes,
                "a list of problems of outboxes",
                in -> in.readList(in.remaining(), from -> fromBytes(from.readBytes())));
    }
}
