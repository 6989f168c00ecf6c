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
            case RELEASE_LOCK -> new OperatorCommand.ReleaseLock(new LockName(in.readString()), in.readVar());
            case REMOVE_INSTANCE -> new OperatorCommand.RemoveInstance(RegistryCodec.readKey(in), in.readLong());
            case NOTE -> new OperatorCommand.Note(in.readString(), in.readString(), in.readBoolean(), in.readString());
            default ->
                throw new MalformedBytesException(
                        "this Nemcon version does not know operator commands of type " + tag + "; upgrade this node");
        };
    }

    record Writer(ByteWriter out, Command.FromOperator from) implements OperatorCommand.Visitor<ByteWriter> {

        private ByteWriter begin(int tag) {
            return out.writeByte(tag).writeString(from.who()).writeString(from.why());
        }

        @Override
        public ByteWriter resolve(OperatorCommand.Resolve command) {
            command.gtrid().writeTo(begin(RESOLVE));
            Enums.write(out, command.decision());
            return out;
        }

        @Override
        public ByteWriter closeIncident(OperatorCommand.CloseIncident command) {
            return begin(CLOSE_INCIDENT).writeVar(command.incident());
        }

        @Override
        public ByteWriter declareRestore(OperatorCommand.DeclareRestore command) {
            Enums.write(begin(DECLARE_RESTORE).writeVar(command.incident()), command.scope());
            return out;
        }

        @Override
        public ByteWriter bindResource(OperatorCommand.BindResource command) {
            return begin(BIND_RESOURCE).writeString(command.resource().value()).writeVar(command.server());
        }

        @Override
        public ByteWriter releaseLock(OperatorCommand.ReleaseLock command) {
            return begin(RELEASE_LOCK).writeString(command.lock().value()).writeVar(command.token());
        }

        @Override
        public ByteWriter removeResource(OperatorCommand.RemoveResource command) {
            return begin(REMOVE_RESOURCE)
                    .writeString(command.resource().value())
                    .writeBoolean(command.settled());
        }

        @Override
        public ByteWriter removeInstance(OperatorCommand.RemoveInstance command) {
            return RegistryCodec.writeKey(begin(REMOVE_INSTANCE), command.instance())
                    .writeLong(command.registeredMs());
        }

        @Override
        public ByteWriter note(OperatorCommand.Note command) {
            return begin(NOTE)
                    .writeString(command.what())
                    .writeString(command.subject())
                    .writeBoolean(command.done())
                    .writeString(command.outcome());
        }
    }
}
