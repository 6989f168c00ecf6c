package io.nemcon.server.tree;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Encodes the tree's commands: one tag byte, then the fields in order. Tags are never reused. */
public final class TreeCodec {

    private static final int OPEN_SESSION = 1;
    private static final int ATTACH_SESSION = 2;
    private static final int CLOSE_SESSION = 3;
    private static final int WRITE = 4;
    private static final int EXPIRE_SESSION = 5;
    private static final int CLEAN_UP = 6;
    private static final int NOTE_HASH = 7;
    private static final int COMPARE_HASH = 8;
    private static final int IMPORT = 9;
    private static final int IMPORT_WITH_ZXIDS = 10;
    private static final int REMOVE = 11;

    private static final int CREATE = 1;
    private static final int DELETE = 2;
    private static final int SET_DATA = 3;
    private static final int SET_ACL = 4;
    private static final int CHECK = 5;

    private static final int PASSWORD_HASH_BYTES = 32;

    /** Leaves room for later commands and restores. */
    private static final long IMPORTED_ZXID_MAX = 1L << 62;

    private TreeCodec() {}

    /** Encodes commands as one batch. */
    public static byte[] encode(List<? extends TreeCommand> commands) {
        ByteWriter out = new ByteWriter();
        commands.forEach(command -> write(out, command));
        return out.toByteArray();
    }

    /** Appends a command to a batch. */
    public static void write(ByteWriter out, TreeCommand command) {
        switch (command) {
            case TreeCommand.Write write -> {
                out.writeByte(WRITE).writeLong(write.connection()).writeLong(write.session());
                out.writeList(write.caller(), TreeCodec::write).writeList(write.operations(), TreeCodec::write);
            }
            case TreeCommand.OpenSession open -> {
                out.writeByte(OPEN_SESSION).writeLong(open.connection());
                out.writeRaw(open.passwordHash()).writeInt(open.timeoutMs());
            }
            case TreeCommand.AttachSession attach -> {
                out.writeByte(ATTACH_SESSION).writeLong(attach.connection()).writeLong(attach.session());
                out.writeRaw(attach.passwordHash()).writeInt(attach.timeoutMs());
            }
            case TreeCommand.CloseSession close ->
                out.writeByte(CLOSE_SESSION).writeLong(close.connection()).writeLong(close.session());
            case TreeCommand.ExpireSession expire ->
                out.writeByte(EXPIRE_SESSION).writeLong(expire.session()).writeLong(expire.lastConnection());
            case TreeCommand.CleanUp cleanUp -> writeText(out.writeByte(CLEAN_UP), cleanUp.path());
            case TreeCommand.CompareHash compare ->
                out.writeByte(COMPARE_HASH).writeLong(compare.atZxid()).writeLong(compare.hash());
            case TreeCommand.Import imported -> writeImport(out, imported);
            case TreeCommand.Remove remove -> writeText(out.writeByte(REMOVE), remove.path());
            case TreeCommand.NoteHash _ -> out.writeByte(NOTE_HASH);
        }
    }

    /** @throws MalformedBytesException if the rest of the reader is not a batch of commands */
    public static List<TreeCommand> decode(ByteReader in) {
        List<TreeCommand> commands = new ArrayList<>();
        while (in.remaining() > 0) {
            commands.add(readCommand(in));
        }
        return commands;
    }

    private static TreeCommand readCommand(ByteReader in) {
        int tag = in.readByte();
        return switch (tag) {
            case WRITE ->
                new TreeCommand.Write(
                        in.readLong(),
                        in.readLong(),
                        readList(in, TreeCodec::readIdentity),
                        readList(in, TreeCodec::readOperation));
            case OPEN_SESSION -> new TreeCommand.OpenSession(in.readLong(), readPasswordHash(in), in.readInt());
            case ATTACH_SESSION ->
                new TreeCommand.AttachSession(in.readLong(), in.readLong(), readPasswordHash(in), in.readInt());
            case CLOSE_SESSION -> new TreeCommand.CloseSession(in.readLong(), in.readLong());
            case EXPIRE_SESSION -> new TreeCommand.ExpireSession(in.readLong(), in.readLong());
            case CLEAN_UP -> new TreeCommand.CleanUp(readText(in));
            case IMPORT -> new TreeCommand.Import(readList(in, same -> readImportedNode(same, false)), 0);
            case IMPORT_WITH_ZXIDS ->
                new TreeCommand.Import(readList(in, same -> readImportedNode(same, true)), readZxid(in));
            case REMOVE -> new TreeCommand.Remove(readText(in));
            case NOTE_HASH -> new TreeCommand.NoteHash();
            case COMPARE_HASH -> new TreeCommand.CompareHash(in.readLong(), in.readLong());
            default -> throw new MalformedBytesException("there is no tree command of type " + tag);
        };
    }

    static byte[] readPasswordHash(ByteReader in) {
        return in.readRaw(PASSWORD_HASH_BYTES);
    }

    private static void write(ByteWriter out, Operation operation) {
        switch (operation) {
            case Operation.Create create -> {
                writeText(out.writeByte(CREATE), create.path());
                writeData(out, create.data());
                writeAcl(out, create.acl());
                out.writeInt(create.flags()).writeLong(create.ttlMs());
            }
            case Operation.Delete delete ->
                writeText(out.writeByte(DELETE), delete.path()).writeInt(delete.version());
            case Operation.SetData setData -> {
                writeText(out.writeByte(SET_DATA), setData.path());
                writeData(out, setData.data());
                out.writeInt(setData.version());
            }
            case Operation.SetAcl setAcl -> {
                writeText(out.writeByte(SET_ACL), setAcl.path());
                writeAcl(out, setAcl.acl());
                out.writeInt(setAcl.version());
            }
            case Operation.Check check ->
                writeText(out.writeByte(CHECK), check.path()).writeInt(check.version());
        }
    }

    private static Operation readOperation(ByteReader in) {
        int tag = in.readByte();
        String path = readText(in);
        return switch (tag) {
            case CREATE -> new Operation.Create(path, readData(in), readAcl(in), in.readInt(), in.readLong());
            case DELETE -> new Operation.Delete(path, in.readInt());
            case SET_DATA -> new Operation.SetData(path, readData(in), in.readInt());
            case SET_ACL -> new Operation.SetAcl(path, readAcl(in), in.readInt());
            case CHECK -> new Operation.Check(path, in.readInt());
            default -> throw new MalformedBytesException("there is no tree operation of type " + tag);
        };
    }

    private static void writeImport(ByteWriter out, TreeCommand.Import imported) {
        boolean withZxids = imported.zxidMin() != 0;
        out.writeByte(withZxids ? IMPORT_WITH_ZXIDS : IMPORT)
                .writeVar(imported.nodes().size());
        for (ImportedNode node : imported.nodes()) {
            write(out, node);
            if (withZxids) {
                out.writeLong(node.czxid()).writeLong(node.mzxid()).writeLong(node.pzxid());
            }
        }
        if (withZxids) {
            out.writeLong(imported.zxidMin());
        }
    }

    private static long readZxid(ByteReader in) {
        long zxid = in.readLong();
        if (zxid < 0 || zxid > IMPORTED_ZXID_MAX) {
            throw new MalformedBytesException(
                    "an imported zxid must be between 0 and " + IMPORTED_ZXID_MAX + ", but is " + zxid);
        }
        return zxid;
    }

    private static void write(ByteWriter out, ImportedNode node) {
        writeData(writeText(out, node.path()), node.data());
        writeAcl(out, node.acl());
        out.writeLong(node.ctime()).writeLong(node.mtime());
        out.writeInt(node.version()).writeInt(node.aversion()).writeInt(node.creates());
    }

    private static ImportedNode readImportedNode(ByteReader in, boolean withZxids) {
        return new ImportedNode(
                readText(in),
                readData(in),
                readAcl(in),
                in.readLong(),
                in.readLong(),
                in.readInt(),
                in.readInt(),
                in.readInt(),
                withZxids ? readZxid(in) : 0,
                withZxids ? readZxid(in) : 0,
                withZxids ? readZxid(in) : 0);
    }

    static void writeData(ByteWriter out, byte @Nullable [] data) {
        out.writeBoolean(data != null);
        if (data != null) {
            out.writeBytes(data);
        }
    }

    static byte @Nullable [] readData(ByteReader in) {
        return in.readBoolean() ? in.readBytes() : null;
    }

    /** The open ACL, which most nodes have, takes one byte. */
    static void writeAcl(ByteWriter out, List<Acl> acl) {
        boolean open = acl.equals(Acl.OPEN);
        out.writeBoolean(open);
        if (!open) {
            out.writeVar(acl.size());
            acl.forEach(entry -> write(out.writeInt(entry.permissions()), entry.identity()));
        }
    }

    static List<Acl> readAcl(ByteReader in) {
        return in.readBoolean() ? Acl.OPEN : readList(in, same -> new Acl(same.readInt(), readIdentity(same)));
    }

    private static void write(ByteWriter out, Identity identity) {
        writeText(writeText(out, identity.scheme()), identity.id());
    }

    private static Identity readIdentity(ByteReader in) {
        return new Identity(readText(in), readText(in));
    }

    /** Accepts every text, whatever its length: the tree refuses a bad path, and the batch around it stays readable. */
    static ByteWriter writeText(ByteWriter out, String text) {
        return out.writeBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    static String readText(ByteReader in) {
        return new String(in.readBytes(), StandardCharsets.UTF_8);
    }

    private static <T> List<T> readList(ByteReader in, Function<ByteReader, T> element) {
        return List.copyOf(in.readList(in.remaining(), element));
    }
}
