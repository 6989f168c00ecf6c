package io.nemcon.server.tree;

import static java.util.Objects.requireNonNull;

import io.nemcon.server.tree.Outcome.Change;
import io.nemcon.server.tree.Outcome.Result;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The changes that one command makes to the nodes, all with the same zxid. Each operation checks its conditions in the
 * order in which ZooKeeper does, because clients depend on which error they get.
 */
final class Edit {

    private final Nodes nodes;
    private final Set<String> pins;
    private final long zxid;
    private final long timeMs;
    private final boolean fixedLimits;
    private final Deque<Runnable> undo = new ArrayDeque<>();
    private final List<Change> changes = new ArrayList<>();

    /** @param pins the names of the locks that pin nodes */
    Edit(Nodes nodes, Set<String> pins, long zxid, long timeMs, boolean fixedLimits) {
        this.fixedLimits = fixedLimits;
        this.nodes = nodes;
        this.pins = pins;
        this.zxid = zxid;
        this.timeMs = timeMs;
    }

    /** Carries out all operations. If one is refused, undoes those before it. */
    Outcome write(TreeCommand.Write write) {
        List<Result> results = new ArrayList<>(write.operations().size());
        try {
            for (Operation operation : write.operations()) {
                long bytesBefore = nodes.bytes();
                Result result = carryOut(operation, write.session(), write.caller());
                if (nodes.bytes() > Math.max(bytesBefore, bytesMax())) {
                    throw new RefusedException(Code.QUOTA_EXCEEDED);
                }
                results.add(result);
            }
            return new Outcome(Code.OK, results, changes);
        } catch (RefusedException refused) {
            undo.forEach(Runnable::run);
            return Outcome.failed(write.operations(), results.size(), refused.code());
        }
    }

    /** Returns the outcome of a command that is not a write. */
    Outcome done() {
        return new Outcome(Code.OK, List.of(), changes);
    }

    private Result carryOut(Operation operation, long session, List<Identity> caller) throws RefusedException {
        return switch (operation) {
            case Operation.Create create -> create(create, session, caller);
            case Operation.Delete delete -> delete(delete, caller);
            case Operation.SetData setData -> setData(setData, caller);
            case Operation.SetAcl setAcl -> setAcl(setAcl, caller);
            case Operation.Check check -> check(check, caller);
        };
    }

    private Result check(Operation.Check check, List<Identity> caller) throws RefusedException {
        requireValid(check.path());
        requireVersion(check.version(), nodes.require(check.path(), Acl.READ, caller).version);
        return new Result(Code.OK, check.path(), null);
    }

    private Result create(Operation.Create create, long session, List<Identity> caller) throws RefusedException {
        Node.Kind kind = kindOf(create);
        require(create.path().startsWith(NodePaths.ROOT), Code.BAD_ARGUMENTS);
        List<Acl> acl = Acl.resolve(create.acl(), caller, fixedLimits);
        String parentPath = NodePaths.parentOf(create.path());
        Node parent = nodes.require(parentPath, Acl.CREATE, caller);
        String path = isSequential(create)
                ? create.path() + String.format(Locale.ROOT, "%010d", parent.creates)
                : create.path();
        requireValid(path);
        require(nodes.find(path) == null, Code.NODE_EXISTS);
        require(!parent.isEphemeral(), Code.NO_CHILDREN_FOR_EPHEMERALS);

        long ownerOrTtl = kind == Node.Kind.EPHEMERAL ? session : kind == Node.Kind.TTL ? create.ttlMs() : 0;
        Node node = new Node(kind, ownerOrTtl, create.data(), acl, zxid, timeMs);
        for (Identity identity : caller) {
            if (!fixedLimits && identity.scheme().equals(Identity.CREDENTIAL)) {
                node.credential = identity.id();
            }
        }
        nodes.add(parent, path, node);
        parent.creates++;
        undo.push(() -> {
            nodes.remove(parent, path, node);
            parent.creates--;
        });
        changes.add(new Change(Change.Type.CREATED, path, acl));
        childrenChanged(parentPath, parent);
        return new Result(Code.OK, path, node.stat());
    }

    /**
     * Adds an imported node if it is missing and there is a place for it. A node that exists keeps its data and its ACL,
     * but its sequential names go on after those of the imported one.
     */
    void add(ImportedNode imported) {
        boolean exceedsFixedLimits = imported.path().length() > TreeLimits.PATH_LENGTH_MAX
                || imported.acl().size() > TreeLimits.ACL_ENTRIES_MAX;
        if (!imported.obstacle().isEmpty() || (fixedLimits && exceedsFixedLimits)) {
            return;
        }
        String path = imported.path();
        Node present = nodes.find(path);
        if (present != null) {
            present.creates = Math.max(present.creates, imported.creates());
            return;
        }
        Node node = new Node(Node.Kind.PERSISTENT, 0, imported.data(), imported.acl(), zxid, imported.ctime());
        if (imported.czxid() != 0) {
            node.czxid = Math.min(imported.czxid(), zxid);
            node.mzxid = Math.min(imported.mzxid(), zxid);
            node.pzxid = Math.min(imported.pzxid(), zxid);
        }
        node.mtime = imported.mtime();
        node.version = imported.version();
        node.aversion = imported.aversion();
        node.creates = imported.creates();
        String parentPath = NodePaths.parentOf(path);
        Node parent = nodes.find(parentPath);
        if (parent != null && !parent.isEphemeral() && nodes.bytes() + node.bytes(path) <= bytesMax()) {
            nodes.add(parent, path, node);
            changes.add(new Change(Change.Type.CREATED, path, node.acl));
            childrenChanged(parentPath, parent);
        }
    }

    static Node.Kind kindOf(Operation.Create create) throws RefusedException {
        Node.Kind kind = switch (create.flags()) {
            case Operation.Create.PERSISTENT, Operation.Create.PERSISTENT_SEQUENTIAL -> Node.Kind.PERSISTENT;
            case Operation.Create.EPHEMERAL, Operation.Create.EPHEMERAL_SEQUENTIAL -> Node.Kind.EPHEMERAL;
            case Operation.Create.CONTAINER -> Node.Kind.CONTAINER;
            case Operation.Create.TTL, Operation.Create.TTL_SEQUENTIAL -> Node.Kind.TTL;
            default -> throw new RefusedException(Code.BAD_ARGUMENTS);
        };
        boolean validTtl = create.ttlMs() > 0 && create.ttlMs() <= TreeLimits.TTL_MAX_MS;
        require(kind == Node.Kind.TTL ? validTtl : create.ttlMs() < 0, Code.BAD_ARGUMENTS);
        return kind;
    }

    static boolean isSequential(Operation.Create create) {
        return create.flags() == Operation.Create.PERSISTENT_SEQUENTIAL
                || create.flags() == Operation.Create.EPHEMERAL_SEQUENTIAL
                || create.flags() == Operation.Create.TTL_SEQUENTIAL;
    }

    private Result delete(Operation.Delete delete, List<Identity> caller) throws RefusedException {
        String path = delete.path();
        require(path.startsWith(NodePaths.ROOT) && !NodePaths.isBuiltIn(path), Code.BAD_ARGUMENTS);
        nodes.require(NodePaths.parentOf(path), Acl.DELETE, caller);
        Node node = nodes.find(path);
        if (node == null) {
            throw new RefusedException(Code.NO_NODE);
        }
        requireVersion(delete.version(), node.version);
        require(node.children().isEmpty(), Code.NOT_EMPTY);
        remove(path);
        return new Result(Code.OK, path, null);
    }

    /** Removes a node that exists and has no children. A pinned node only loses its owner. */
    void remove(String path) {
        Node node = requireNonNull(nodes.find(path));
        Node.Kind kind = node.kind;
        if (node.isEphemeral() && !pins.isEmpty() && pins.contains(Pins.lockOf(path))) {
            nodes.change(path, node, () -> node.kind = Node.Kind.RELEASED);
            undo.push(() -> nodes.change(path, node, () -> node.kind = kind));
            return;
        }
        String parentPath = NodePaths.parentOf(path);
        Node parent = requireNonNull(nodes.find(parentPath));
        nodes.remove(parent, path, node);
        undo.push(() -> nodes.add(parent, path, node));
        changes.add(new Change(Change.Type.DELETED, path, node.acl));
        childrenChanged(parentPath, parent);
    }

    private void childrenChanged(String path, Node parent) {
        long before = parent.pzxid;
        parent.pzxid = zxid;
        undo.push(() -> parent.pzxid = before);
        changes.add(new Change(Change.Type.CHILDREN_CHANGED, path, parent.acl));
    }

    private Result setData(Operation.SetData setData, List<Identity> caller) throws RefusedException {
        String path = setData.path();
        requireValid(path);
        Node node = nodes.require(path, Acl.WRITE, caller);
        requireVersion(setData.version(), node.version);

        byte[] data = node.data;
        long mzxid = node.mzxid;
        long mtime = node.mtime;
        nodes.change(path, node, () -> node.data = setData.data());
        node.mzxid = zxid;
        node.mtime = timeMs;
        node.version++;
        undo.push(() -> {
            nodes.change(path, node, () -> node.data = data);
            node.mzxid = mzxid;
            node.mtime = mtime;
            node.version--;
        });
        changes.add(new Change(Change.Type.DATA_CHANGED, path, node.acl));
        return new Result(Code.OK, path, node.stat());
    }

    private Result setAcl(Operation.SetAcl setAcl, List<Identity> caller) throws RefusedException {
        String path = setAcl.path();
        requireValid(path);
        List<Acl> acl = Acl.resolve(setAcl.acl(), caller, fixedLimits);
        Node node = nodes.require(path, Acl.ADMIN, caller);
        requireVersion(setAcl.version(), node.aversion);

        List<Acl> before = node.acl;
        nodes.change(path, node, () -> node.acl = acl);
        node.aversion++;
        undo.push(() -> {
            nodes.change(path, node, () -> node.acl = before);
            node.aversion--;
        });
        return new Result(Code.OK, path, node.stat());
    }

    private long bytesMax() {
        return fixedLimits ? TreeLimits.TREE_BYTES_MAX : Long.MAX_VALUE;
    }

    private void requireValid(String path) throws RefusedException {
        require(!fixedLimits || path.length() <= TreeLimits.PATH_LENGTH_MAX, Code.BAD_ARGUMENTS);
        NodePaths.require(path);
    }

    private static void requireVersion(int expected, int actual) throws RefusedException {
        require(expected == Operation.ANY_VERSION || expected == actual, Code.BAD_VERSION);
    }

    private static void require(boolean condition, Code otherwise) throws RefusedException {
        if (!condition) {
            throw new RefusedException(otherwise);
        }
    }
}
