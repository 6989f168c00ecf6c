package io.nemcon.server.tree;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Encodes a whole tree: format, zxid, time, the sessions, and the nodes depth first, each with the number of its
 * children. Equal trees have equal bytes. The files that hold a snapshot have the checksums.
 */
public final class TreeSnapshot {

    private static final int FORMAT = 1;
    private static final List<Node.Kind> KINDS = List.of(Node.Kind.values());

    /** A node that was read, and still lacks some of its children. */
    private static final class Parent {
        final String path;
        final Node node;
        int missing;

        Parent(String path, Node node, int missing) {
            this.path = path;
            this.node = node;
            this.missing = missing;
        }
    }

    private TreeSnapshot() {}

    public static byte[] write(Tree tree) {
        ByteWriter out = head(tree);
        tree.nodes().walk((name, node) -> write(out, name, node));
        return out.toByteArray();
    }

    /** Returns a hash of what {@link #write} returns, without holding all of that in memory. */
    static long hash(Tree tree) {
        CRC32C checksum = new CRC32C();
        checksum.update(head(tree).toByteArray());
        tree.nodes().walk((name, node) -> {
            ByteWriter out = new ByteWriter();
            write(out, name, node);
            checksum.update(out.toByteArray());
        });
        return checksum.getValue();
    }

    private static ByteWriter head(Tree tree) {
        ByteWriter out = new ByteWriter().writeByte(FORMAT).writeLong(tree.zxid());
        out.writeLong(tree.timeMs()).writeVar(tree.sessions.size());
        for (TreeSession session : tree.sessions.values()) {
            out.writeLong(session.id()).writeRaw(session.passwordHash());
            out.writeInt(session.timeoutMs()).writeLong(session.connection());
        }
        return out;
    }

    private static void write(ByteWriter out, String name, Node node) {
        TreeCodec.writeText(out, name).writeByte(node.kind.ordinal()).writeVar(node.ownerOrTtl);
        TreeCodec.writeData(out, node.data);
        TreeCodec.writeAcl(out, node.acl);
        out.writeVar(node.czxid).writeLong(node.ctime).writeVar(node.mzxid).writeLong(node.mtime);
        out.writeVar(node.pzxid).writeInt(node.version).writeInt(node.aversion).writeInt(node.creates);
        out.writeVar(node.children().size());
    }

    /** @throws MalformedBytesException if the bytes are not a tree that this release can read */
    public static Tree read(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        int format = in.readByte();
        if (format != FORMAT) {
            throw new MalformedBytesException("the ZooKeeper tree has format " + format
                    + ", but this release reads format " + FORMAT + "; use the release that wrote it, or a later one");
        }
        long zxid = in.readLong();
        long timeMs = in.readLong();
        TreeSession[] sessions = new TreeSession[in.readCount(TreeLimits.SESSIONS_MAX)];
        for (int i = 0; i < sessions.length; i++) {
            sessions[i] = new TreeSession(in.readLong(), TreeCodec.readPasswordHash(in), in.readInt(), in.readLong());
        }
        Tree tree = new Tree(readNodes(in), zxid, timeMs);
        in.requireEnd("the ZooKeeper tree");
        for (TreeSession session : sessions) {
            tree.sessions.put(session.id(), session);
        }
        return tree;
    }

    private static Nodes readNodes(ByteReader in) {
        TreeCodec.readText(in); // the root's name, which is empty
        Nodes nodes = new Nodes(readNode(in));
        Deque<Parent> parents = new ArrayDeque<>();
        parents.push(new Parent(NodePaths.ROOT, nodes.root(), in.readCount(in.remaining())));
        while (!parents.isEmpty()) {
            Parent parent = parents.element();
            if (parent.missing == 0) {
                parents.pop();
            } else {
                parent.missing--;
                String path = NodePaths.childOf(parent.path, TreeCodec.readText(in));
                Node node = readNode(in);
                nodes.add(parent.node, path, node);
                parents.push(new Parent(path, node, in.readCount(in.remaining())));
            }
        }
        return nodes;
    }

    private static Node readNode(ByteReader in) {
        int kind = in.readByte();
        if (kind < 0 || kind >= KINDS.size()) {
            throw new MalformedBytesException("there is no kind of node with the number " + kind);
        }
        Node node = new Node(
                KINDS.get(kind),
                in.readVar(),
                TreeCodec.readData(in),
                TreeCodec.readAcl(in),
                in.readVar(),
                in.readLong());
        node.mzxid = in.readVar();
        node.mtime = in.readLong();
        node.pzxid = in.readVar();
        node.version = in.readInt();
        node.aversion = in.readInt();
        node.creates = in.readInt();
        return node;
    }
}
