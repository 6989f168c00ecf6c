package io.nemcon.server.members;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Enums;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.wire.WireEndpoint;
import org.jspecify.annotations.Nullable;

/**
 * A request to list or change the members of a group. Repeated, it changes nothing more.
 *
 * @param node the node to add, remove, promote or hand leadership to; null for LIST, and for a TRANSFER to any fit
 *     voter
 * @param dryRun whether to change nothing, and only say whether it would be done
 * @param who the person who asks, for the audit
 * @param why the reason
 */
public record MemberRequest(Verb verb, @Nullable WireEndpoint node, boolean dryRun, String who, String why) {

    /** Sent by their order, so new ones come last. */
    public enum Verb {
        LIST,
        /** Adds an observer. */
        ADD,
        REMOVE,
        /** Makes a voter of an observer. */
        PROMOTE,
        /** Hands leadership over. */
        TRANSFER
    }

    public MemberRequest {
        Command.FromOperator.requirePerson(who, why);
    }

    /** Creates the request of somebody who is not named. */
    public MemberRequest(Verb verb, @Nullable WireEndpoint node, boolean dryRun) {
        this(verb, node, dryRun, Command.FromOperator.UNNAMED, Command.FromOperator.NO_REASON);
    }

    public static MemberRequest list() {
        return new MemberRequest(Verb.LIST, null, true);
    }

    /** Whether it is to change something, so that the audit has it. */
    public boolean changes() {
        return verb != Verb.LIST && !dryRun;
    }

    /** Returns the note for the audit that says what came of this. */
    Command.FromOperator noted(boolean done, String outcome) {
        String what = switch (verb) {
            case LIST -> "member list";
            case ADD -> "member add";
            case REMOVE -> "member remove";
            case PROMOTE -> "member promote";
            case TRANSFER -> "transfer-leader";
        };
        String subject = node == null ? "" : node.toString();
        return new Command.FromOperator(who, why, OperatorCommand.Note.of(what, subject, done, outcome));
    }

    /** Encodes the request with the person and the reason. */
    public byte[] toBytesWithPerson() {
        return new ByteWriter()
                .writeString(who)
                .writeString(why)
                .writeRaw(toBytes())
                .toByteArray();
    }

    public static MemberRequest fromBytesWithPerson(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        String who = in.readString();
        String why = in.readString();
        MemberRequest bare = fromBytes(in.readRaw(in.remaining()));
        return new MemberRequest(bare.verb(), bare.node(), bare.dryRun(), who, why);
    }

    /** Encodes the request as the first release knows it, without the person and the reason. */
    public byte[] toBytes() {
        ByteWriter out = new ByteWriter();
        Enums.write(out, verb);
        return out.writeString(node == null ? "" : node.toString())
                .writeBoolean(dryRun)
                .toByteArray();
    }

    public static MemberRequest fromBytes(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        Verb verb = Enums.read(in, Verb.values());
        String node = in.readString();
        MemberRequest request =
                new MemberRequest(verb, node.isEmpty() ? null : WireEndpoint.parse(node), in.readBoolean());
        in.requireEnd("a request about members");
        boolean needsNode = verb != Verb.LIST && verb != Verb.TRANSFER;
        if (needsNode && request.node() == null) {
            throw new MalformedBytesException("the membership request " + verb + " does not name a node");
        }
        return request;
    }
}
