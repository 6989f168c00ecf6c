package io.nemcon.admin.tree;

import io.nemcon.admin.group.JsonSchemas.Doc;
import io.nemcon.admin.group.JsonSchemas.Inline;
import io.nemcon.admin.group.JsonSchemas.OneOf;
import io.nemcon.admin.group.JsonText;
import io.nemcon.admin.group.Page;
import io.nemcon.server.tree.Acl;
import io.nemcon.server.tree.Identity;
import io.nemcon.server.tree.Node;
import io.nemcon.server.tree.NodeStat;
import io.nemcon.server.tree.Pins;
import io.nemcon.server.tree.Tree;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes and sessions of the ZooKeeper tree, as {@link JsonText} writes them. They hold no password's hash, and only
 * data that every client may read. Session ids and zxids are hexadecimal text, as in ZooKeeper's tools.
 */
public final class TreeJson {

    /** Bytes of a node's data that are shown. */
    static final int DATA_BYTES_MAX = 16 * 1024;

    /** The names of an ACL's permissions, in the order of their bits. */
    private static final List<String> PERMISSIONS = List.of("READ", "WRITE", "CREATE", "DELETE", "ADMIN");

    private TreeJson() {}

    public record TreeStatus(
            @Doc("UNUSED until the first client or import. FAILED if the tree has stopped on this node.")
            @OneOf({"UNUSED", "RUNNING", "FAILED"})
            String state,

            @Inline @Nullable TreeSize size) {

        static final TreeStatus FAILED = new TreeStatus("FAILED", null);

        static TreeStatus of(Tree tree, long bytesLimit) {
            return new TreeStatus(
                    tree.zxid() == 0 ? "UNUSED" : "RUNNING",
                    new TreeSize(
                            hex(tree.zxid()),
                            tree.nodes().count(),
                            tree.nodes().ephemeralCount(),
                            tree.sessions().size(),
                            tree.nodes().bytes(),
                            bytesLimit));
        }
    }

    public record TreeSize(String zxid, int nodes, int ephemeralNodes, int sessions, long bytes, long bytesLimit) {}

    /** A node with the fields of ZooKeeper's {@code Stat}. */
    public record Znode(
            String path,

            @Doc("RELEASED is an ephemeral node that was deleted or lost its session, and stays until its pin is gone.")
            Node.Kind kind,

            @Doc("The lock by which a transaction pins this node.") @Nullable
            String pin,

            @Doc("The session of an ephemeral node.") @Nullable
            String ephemeralOwner,

            int numChildren,
            int dataLength,
            @Nullable Instant ctime,
            @Nullable Instant mtime,
            int version,
            int cversion,
            int aversion,
            String czxid,
            String mzxid,
            String pzxid) {

        static Znode of(Tree tree, String path, Node node) {
            NodeStat stat = node.stat();
            return new Znode(
                    path,
                    node.kind(),
                    tree.isPinned(path) ? Pins.lockOf(path) : null,
                    stat.ephemeralOwner() == 0 ? null : hex(stat.ephemeralOwner()),
                    stat.numChildren(),
                    stat.dataLength(),
                    JsonText.time(stat.ctime()),
                    JsonText.time(stat.mtime()),
                    stat.version(),
                    stat.cversion(),
                    stat.aversion(),
                    hex(stat.czxid()),
                    hex(stat.mzxid()),
                    hex(stat.pzxid()));
        }
    }

    public record ZnodeDetail(
            @Inline Znode node,
            List<AclEntry> acl,

            @Doc("Null unless the ACL gives world:anyone the permission READ.") @Nullable
            ZnodeData data) {

        static ZnodeDetail of(Tree tree, String path, Node node) {
            return new ZnodeDetail(
                    Znode.of(tree, path, node),
                    node.acl().stream().map(AclEntry::of).toList(),
                    Acl.allows(node.acl(), Acl.READ, List.of()) ? ZnodeData.of(node.data()) : null);
        }
    }

    public record AclEntry(
            String scheme,

            @Doc("For the scheme digest only the user's name.")
            String id,

            @Doc("Some of READ, WRITE, CREATE, DELETE and ADMIN.")
            List<String> permissions) {

        static AclEntry of(Acl entry) {
            Identity who = entry.identity();
            return new AclEntry(
                    who.scheme(),
                    who.scheme().equals(Identity.DIGEST) ? who.id().split(":", -1)[0] : who.id(),
                    IntStream.range(0, PERMISSIONS.size())
                            .filter(bit -> (entry.permissions() & (1 << bit)) != 0)
                            .mapToObj(PERMISSIONS::get)
                            .toList());
        }
    }

    public record ZnodeData(
            @Doc("TEXT for UTF-8 without control characters other than tabs and line breaks, otherwise HEX.")
            @OneOf({"TEXT", "HEX"})
            String encoding,

            String content,

            @Doc("Whether the content is only the beginning of the data.")
            boolean truncated) {

        static ZnodeData of(byte @Nullable [] stored) {
            byte[] data = stored == null ? new byte[0] : stored;
            int length = Math.min(data.length, DATA_BYTES_MAX);
            boolean truncated = length < data.length;
            CharBuffer text = CharBuffer.allocate(length);
            boolean isUtf8 = !StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(data, 0, length), text, !truncated) // the limit may split a character
                    .isError();
            text.flip();
            return isUtf8 && text.chars().allMatch(ZnodeData::isPrintable)
                    ? new ZnodeData("TEXT", text.toString(), truncated)
                    : new ZnodeData("HEX", HexFormat.of().formatHex(data, 0, length), truncated);
        }

        private static boolean isPrintable(int character) {
            return !Character.isISOControl(character) || "\t\n\r".indexOf(character) >= 0;
        }
    }

    public record Znodes(List<Znode> nodes, @Inline Page.More more) {}

    public record ZooKeeperSession(
            String session,
            int timeoutMs,
            int ephemeralNodes,

            @Doc("The client's address. Null unless it is connected to the node that answers.") @Nullable
            String client) {}

    public record ZooKeeperSessions(
            List<ZooKeeperSession> sessions, @Inline Page.More more) {}

    /** A session with a page of its ephemeral nodes. */
    public record ZooKeeperSessionDetail(
            @Inline ZooKeeperSession session, @Inline Znodes nodes) {}

    static String hex(long id) {
        return "0x" + Long.toHexString(id);
    }
}
