package io.nemcon.core.protocol;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.OperatorCommand.RestoreScope;

/** Encodes the commands of operators. {@link CommandCodec} handles the tag, the person and the reason. */
final class OperatorCodec {

    static final int RESOLVE = 32;
    static final int CLOSE_INCIDENT = 33;
    static final int REMOVE_RESOURCE = 34;
    static final int RELEASE_LOCK = 44;
    static final int NOTE = 35;
    static final int REMOVE_INSTANCE = 36;
    static final int DECLARE_RESTORE = 37;
    static final int BIND_RESOURCE = 38;
    static final int CHOOSE_ON_LOSS = 39;

    private OperatorCodec() {}

    static OperatorCommand read(int tag, ByteReader in) {
        return switch (tag) {
            case RESOLVE -> new OperatorCommand.Resolve(Gtrid.readFrom(in), Enums.read(in, Decision.values()));
            case CLOSE_INCIDENT -> new OperatorCommand.CloseIncident(in.readVar());
            case DECLARE_RESTORE ->
                new OperatorCommand.DeclareRestore(in.readVar(), Enums.read(in, RestoreScope.values()));
            case REMOVE_RESOURCE ->
                new OperatorCommand.RemoveResource(new ResourceName(in.readString()), in.readBoolean());
            case BIND_RESOURCE -> new OperatorCommand.BindResource(new ResourceName(in.readString()), in.readVar());
            case CHOOSE_ON_LOSS ->
                new OperatorCommand.ChooseOnLoss(new ResourceName(in.readString()), in.readBoolean());
            case RELEASE_LOCK -> new OperatorCommand.ReleaseLock(new LockName(in.readString()), in.readVar());
            case REMOVE_INSTANCE -> new OperatorCommand.RemoveInstance(RegistryCodec.readKey(in), in.readLong());
            case NOTE -> new OperatorCommand.Note(in.readString(), in.readString(), in.readBoolean(), in.readString());
            default ->
                throw new MalformedBytesException(
                        "this Nemcon version does not know operator commands of type " + tag + "; upgrade this node");
        };
    }

    static void write(ByteWriter out, Command.FromOperator from) {
        switch (from.body()) {
            case OperatorCommand.Resolve resolve -> {
                resolve.gtrid().writeTo(begin(out, RESOLVE, from));
                Enums.write(out, resolve.decision());
            }
            case OperatorCommand.CloseIncident close ->
                begin(out, CLOSE_INCIDENT, from).writeVar(close.incident());
            case OperatorCommand.DeclareRestore declare -> {
                begin(out, DECLARE_RESTORE, from).writeVar(declare.incident());
                Enums.write(out, declare.scope());
            }
            case OperatorCommand.BindResource bind ->
                begin(out, BIND_RESOURCE, from)
                        .writeString(bind.resource().value())
                        .writeVar(bind.server());
            case OperatorCommand.ChooseOnLoss choice ->
                begin(out, CHOOSE_ON_LOSS, from)
                        .writeString(choice.resource().value())
                        .writeBoolean(choice.workGoesOn());
            case OperatorCommand.ReleaseLock release ->
                begin(out, RELEASE_LOCK, from)
                        .writeString(release.lock().value())
                        .writeVar(release.token());
            case OperatorCommand.RemoveResource remove ->
                begin(out, REMOVE_RESOURCE, from)
                        .writeString(remove.resource().value())
                        .writeBoolean(remove.settled());
            case OperatorCommand.RemoveInstance remove ->
                RegistryCodec.writeKey(begin(out, REMOVE_INSTANCE, from), remove.instance())
                        .writeLong(remove.registeredMs());
            case OperatorCommand.Note note ->
                begin(out, NOTE, from)
                        .writeString(note.what())
                        .writeString(note.subject())
                        .writeBoolean(note.done())
                        .writeString(note.outcome());
        }
    }

    private static ByteWriter begin(ByteWriter out, int tag, Command.FromOperator from) {
        return out.writeByte(tag).writeString(from.who()).writeString(from.why());
    }
}
