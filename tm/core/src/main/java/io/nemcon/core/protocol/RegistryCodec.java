package io.nemcon.core.protocol;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ServiceName;
import io.nemcon.core.id.SessionId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Encodes commands, queries, answers and changes of the registry. */
public final class RegistryCodec {

    static final int REGISTER = 50;
    static final int DEREGISTER = 51;
    static final int SET_HEALTH = 52;
    static final int RENEW = 53;

    static final int ASK_SERVICES = 30;
    static final int ASK_INSTANCES = 31;
    static final int ASK_INSTANCES_AGAIN = 32;

    static final int SERVICES = 30;
    static final int INSTANCES = 31;
    static final int SAME_INSTANCES = 32;

    private static final int CHANGED = 1;
    private static final int REMOVED = 2;
    private static final int LEADER = 3;

    private RegistryCodec() {}

    static int tagOf(RegistryCommand command) {
        return switch (command) {
            case RegistryCommand.Register _ -> REGISTER;
            case RegistryCommand.Deregister _ -> DEREGISTER;
            case RegistryCommand.SetHealth _ -> SET_HEALTH;
            case RegistryCommand.Renew _ -> RENEW;
        };
    }

    static void write(ByteWriter out, RegistryCommand command) {
        switch (command) {
            case RegistryCommand.Register register -> writeInstance(out, register.instance());
            case RegistryCommand.Deregister deregister -> writeKey(out, deregister.instance());
            case RegistryCommand.SetHealth set -> Enums.write(writeKey(out, set.instance()), set.health());
            case RegistryCommand.Renew renew -> writeKey(out, renew.instance());
        }
        out.writeVar(command.number());
    }

    static RegistryCommand read(int tag, ByteReader in) {
        return switch (tag) {
            case REGISTER -> new RegistryCommand.Register(readInstance(in), in.readVar());
            case DEREGISTER -> new RegistryCommand.Deregister(readKey(in), in.readVar());
            case SET_HEALTH ->
                new RegistryCommand.SetHealth(readKey(in), Enums.read(in, Health.values()), in.readVar());
            case RENEW -> new RegistryCommand.Renew(readKey(in), in.readVar());
            default ->
                throw new MalformedBytesException(
                        "this Nemcon version does not know registry commands of type " + tag + "; upgrade this node");
        };
    }

    static ByteWriter writeForeign(ByteWriter out, Command.UpdateForeign command) {
        Enums.write(out, command.source());
        out.writeList(command.put(), RegistryCodec::writeInstance);
        out.writeList(command.removed(), RegistryCodec::writeKey);
        if (command.source().hasDocuments()) {
            out.writeList(command.documents(), ByteWriter::writeString);
            out.writeList(command.expired(), RegistryCodec::writeKey);
        }
        return out;
    }

    static Command.UpdateForeign readForeign(ByteReader in) {
        Command.UpdateForeign.Source source = Enums.read(in, Command.UpdateForeign.Source.values());
        List<Instance> put = AnswerCodec.readList(in, RegistryCodec::readInstance);
        List<InstanceKey> removed = AnswerCodec.readList(in, RegistryCodec::readKey);
        if (!source.hasDocuments()) {
            return new Command.UpdateForeign(source, put, removed);
        }
        List<String> documents = AnswerCodec.readList(in, ByteReader::readString);
        return new Command.UpdateForeign(
                source, put, documents, removed, AnswerCodec.readList(in, RegistryCodec::readKey));
    }

    public static void writeInstance(ByteWriter out, Instance instance) {
        writeKey(out, instance.key()).writeString(instance.address()).writeVar(instance.weight());
        out.writeString(instance.zone());
        out.writeList(instance.tags(), ByteWriter::writeString);
        out.writeVar(instance.metadata().size());
        instance.metadata().forEach((key, value) -> out.writeString(key).writeString(value));
        Enums.write(out, instance.health());
        Enums.write(out, instance.life());
        out.writeVar(instance.ttlMs());
    }

    public static Instance readInstance(ByteReader in) {
        return new Instance(
                readKey(in),
                in.readString(),
                in.readCount(Instance.WEIGHT_MAX),
                in.readString(),
                AnswerCodec.readList(in, ByteReader::readString),
                readMetadata(in),
                Enums.read(in, Health.values()),
                Enums.read(in, Life.values()),
                in.readCount(Instance.TTL_MS_MAX));
    }

    private static Map<String, String> readMetadata(ByteReader in) {
        int count = in.readCount(Instance.METADATA_ENTRIES_MAX);
        if (count == 0) {
            return Collections.emptyMap();
        }
        Map<String, String> metadata = new TreeMap<>();
        for (int left = count; left > 0; left--) {
            metadata.put(in.readString(), in.readString());
        }
        if (metadata.size() != count) {
            throw new MalformedBytesException("a service instance's metadata has the same key twice");
        }
        return Collections.unmodifiableMap(metadata);
    }

    public static ByteWriter writeKey(ByteWriter out, InstanceKey key) {
        return out.writeString(key.service().value()).writeString(key.id());
    }

    public static InstanceKey readKey(ByteReader in) {
        return new InstanceKey(new ServiceName(in.readString()), in.readString());
    }

    static void write(ByteWriter out, RegistryQuery query) {
        if (query instanceof RegistryQuery.Services page) {
            out.writeByte(ASK_SERVICES)
                    .writeString(page.prefix())
                    .writeString(page.after())
                    .writeVar(page.limit());
        } else if (query instanceof RegistryQuery.Instances page) {
            out.writeByte(ASK_INSTANCES)
                    .writeString(page.service().value())
                    .writeString(page.after())
                    .writeVar(page.limit());
        } else if (query instanceof RegistryQuery.InstancesAgain again) {
            out.writeByte(ASK_INSTANCES_AGAIN)
                    .writeString(again.service().value())
                    .writeInt(again.incarnation())
                    .writeVar(again.index());
        }
    }

    static RegistryQuery readQuery(int tag, ByteReader in) {
        return switch (tag) {
            case ASK_SERVICES ->
                new RegistryQuery.Services(in.readString(), in.readString(), in.readCount(Query.PAGE_ROWS_MAX));
            case ASK_INSTANCES ->
                new RegistryQuery.Instances(
                        new ServiceName(in.readString()),
                        in.readString(),
                        in.readCount(RegistryQuery.Instances.ROWS_MAX));
            default -> new RegistryQuery.InstancesAgain(new ServiceName(in.readString()), in.readInt(), in.readVar());
        };
    }

    static void write(ByteWriter out, RegistryAnswer answer) {
        if (answer instanceof RegistryAnswer.Services services) {
            out.writeByte(SERVICES).writeList(services.services(), RegistryCodec::writeService);
            out.writeBoolean(services.more());
        } else if (answer instanceof RegistryAnswer.Instances instances) {
            out.writeByte(INSTANCES).writeInt(instances.incarnation()).writeVar(instances.index());
            out.writeList(instances.instances(), RegistryCodec::writeRegistered);
            out.writeBoolean(instances.more());
        } else if (answer instanceof RegistryAnswer.SameInstances) {
            out.writeByte(SAME_INSTANCES);
        }
    }

    static RegistryAnswer readAnswer(int tag, ByteReader in) {
        return switch (tag) {
            case SERVICES ->
                new RegistryAnswer.Services(AnswerCodec.readList(in, RegistryCodec::readService), in.readBoolean());
            case INSTANCES ->
                new RegistryAnswer.Instances(
                        in.readInt(),
                        in.readVar(),
                        AnswerCodec.readList(in, RegistryCodec::readRegistered),
                        in.readBoolean());
            default -> new RegistryAnswer.SameInstances();
        };
    }

    private static void writeService(ByteWriter out, RegistryAnswer.ServiceInfo service) {
        out.writeString(service.service().value())
                .writeVar(service.instances())
                .writeVar(service.up())
                .writeVar(service.suspect());
    }

    private static RegistryAnswer.ServiceInfo readService(ByteReader in) {
        return new RegistryAnswer.ServiceInfo(
                new ServiceName(in.readString()),
                in.readCount(Integer.MAX_VALUE),
                in.readCount(Integer.MAX_VALUE),
                in.readCount(Integer.MAX_VALUE));
    }

    private static void writeRegistered(ByteWriter out, RegisteredInstance registered) {
        writeInstance(out, registered.instance());
        out.writeVar(registered.session().index())
                .writeBoolean(registered.suspect())
                .writeLong(registered.registeredMs())
                .writeVar(registered.changedIndex());
    }

    private static RegisteredInstance readRegistered(ByteReader in) {
        return new RegisteredInstance(
                readInstance(in), new SessionId(in.readVar()), in.readBoolean(), in.readLong(), in.readVar());
    }

    public static void writeChange(ByteWriter out, Change change) {
        if (change instanceof Change.InstanceChanged changed) {
            writeRegistered(out.writeByte(CHANGED), changed.instance());
        } else if (change instanceof Change.InstanceRemoved removed) {
            writeKey(out.writeByte(REMOVED), removed.instance());
            Enums.write(out, removed.reason());
        } else if (change instanceof Change.LeaderChanged leader) {
            out.writeByte(LEADER)
                    .writeString(leader.election().value())
                    .writeString(leader.process())
                    .writeString(leader.address())
                    .writeVar(leader.term());
        }
    }

    /** @throws MalformedBytesException if the bytes are no change of this version */
    public static Change readChange(ByteReader in) {
        int tag = in.readByte();
        return switch (tag) {
            case CHANGED -> new Change.InstanceChanged(readRegistered(in));
            case REMOVED -> new Change.InstanceRemoved(readKey(in), Enums.read(in, Removal.values()));
            case LEADER ->
                new Change.LeaderChanged(new LockName(in.readString()), in.readString(), in.readString(), in.readVar());
            default ->
                throw new MalformedBytesException("this Nemcon version does not know registry changes of type " + tag
                        + "; upgrade Nemcon in this process");
        };
    }
}
