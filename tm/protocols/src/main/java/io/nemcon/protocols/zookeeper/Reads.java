package io.nemcon.protocols.zookeeper;

import static io.nemcon.protocols.zookeeper.Request.list;
import static io.nemcon.protocols.zookeeper.Request.text;

import io.nemcon.server.tree.Acl;
import io.nemcon.server.tree.Code;
import io.nemcon.server.tree.Identity;
import io.nemcon.server.tree.Node;
import io.nemcon.server.tree.NodePaths;
import io.nemcon.server.tree.Nodes;
import io.nemcon.server.tree.Outcome.Change;
import io.nemcon.server.tree.Pins;
import io.nemcon.server.tree.RefusedException;
import io.nemcon.server.tree.Tree;
import java.util.List;
import org.apache.jute.Record;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.ClientInfo;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.CheckWatchesRequest;
import org.apache.zookeeper.proto.ErrorResponse;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.ExistsResponse;
import org.apache.zookeeper.proto.GetACLRequest;
import org.apache.zookeeper.proto.GetACLResponse;
import org.apache.zookeeper.proto.GetAllChildrenNumberRequest;
import org.apache.zookeeper.proto.GetAllChildrenNumberResponse;
import org.apache.zookeeper.proto.GetChildren2Request;
import org.apache.zookeeper.proto.GetChildren2Response;
import org.apache.zookeeper.proto.GetChildrenRequest;
import org.apache.zookeeper.proto.GetChildrenResponse;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.GetDataResponse;
import org.apache.zookeeper.proto.GetEphemeralsRequest;
import org.apache.zookeeper.proto.GetEphemeralsResponse;
import org.apache.zookeeper.proto.RemoveWatchesRequest;
import org.apache.zookeeper.proto.SetWatches;
import org.apache.zookeeper.proto.SetWatches2;
import org.apache.zookeeper.proto.WhoAmIResponse;

/** Answers one connection's reads and requests about watches from this node's tree. */
final class Reads {

    private static final int ADD_PERSISTENT = 0;
    private static final int ADD_RECURSIVE = 1;

    /** The kinds of watches that each of ZooKeeper's {@code WatcherType}s stands for, beginning with type 1. */
    private static final List<Integer> WATCHER_TYPES =
            List.of(Watches.CHILDREN, Watches.DATA, Watches.ANY, Watches.PERSISTENT, Watches.RECURSIVE);

    private final Tree tree;
    private final Nodes nodes;
    private final Watches<Connection> watches;
    private final Connection client;
    private boolean lacksRoomForWatch;

    Reads(Tree tree, Watches<Connection> watches, Connection client) {
        this.tree = tree;
        this.nodes = tree.nodes();
        this.watches = watches;
        this.client = client;
    }

    /** Whether a watch could not be set, so that the answer must not be sent. */
    boolean lacksRoomForWatch() {
        return lacksRoomForWatch;
    }

    private void watch(String path, int kind) throws RefusedException {
        if (!watches.add(client, path, kind)) {
            lacksRoomForWatch = true;
            throw new RefusedException(Code.QUOTA_EXCEEDED);
        }
    }

    Reply answer(Request request) {
        try {
            return switch (request.type()) {
                case OpCode.PING -> Reply.EMPTY;
                case OpCode.MULTI_READ -> readAll(request.parts());
                case OpCode.WHO_AM_I -> whoAmI();
                case OpCode.RECONFIG -> Reply.error(Code.RECONFIG_DISABLED);
                case OpCode.SASL -> Reply.error(Code.AUTH_FAILED);
                default -> request.body() == null ? Reply.error(Code.UNIMPLEMENTED) : read(request.body());
            };
        } catch (RefusedException refused) {
            return Reply.error(refused.code());
        }
    }

    /** Stops at the limit for a reply, because a small request could otherwise repeat a large one without end. */
    private Reply readAll(List<Request> parts) {
        Reply.Multi multi = new Reply.Multi();
        long bytes = 0;
        for (Request part : parts) {
            Reply result = answer(part);
            if (result.code() == Code.OK) {
                multi.add(part.type(), result);
                bytes += sizeOf(result.body().get(0));
            } else {
                multi.addError(result.code());
            }
            if (bytes > client.limits().unsentBytesPerConnectionMax()) {
                client.logRefusal(Traffic.limit(
                        "unsentBytesPerConnectionMax", client.limits().unsentBytesPerConnectionMax()));
                return Reply.error(Code.QUOTA_EXCEEDED);
            }
        }
        return multi.finish();
    }

    private static long sizeOf(Record result) {
        if (result instanceof GetChildrenResponse children) {
            return children.getChildren().stream()
                    .mapToLong(name -> name.length() + Integer.BYTES)
                    .sum();
        }
        return ((GetDataResponse) result).getStat().getDataLength();
    }

    private Reply read(Record body) throws RefusedException {
        return switch (body) {
            case GetDataRequest get -> {
                Node node = readable(text(get.getPath()), get.getWatch(), Watches.DATA);
                yield Reply.of(new GetDataResponse(node.data(), Reply.stat(node.stat())));
            }
            case ExistsRequest exists -> exists(text(exists.getPath()), exists.getWatch());
            case GetChildren2Request get -> {
                Node node = readable(text(get.getPath()), get.getWatch(), Watches.CHILDREN);
                yield Reply.of(new GetChildren2Response(List.copyOf(node.childNames()), Reply.stat(node.stat())));
            }
            case GetChildrenRequest get -> {
                Node node = readable(text(get.getPath()), get.getWatch(), Watches.CHILDREN);
                yield Reply.of(new GetChildrenResponse(List.copyOf(node.childNames())));
            }
            case GetACLRequest get -> acl(text(get.getPath()));
            case GetAllChildrenNumberRequest get -> {
                Node node = nodes.require(text(get.getPath()), Acl.READ, client.identities());
                yield Reply.of(new GetAllChildrenNumberResponse(nodes.descendantsOf(node)));
            }
            case GetEphemeralsRequest get -> {
                String prefix = text(get.getPrefixPath()).strip();
                yield Reply.of(new GetEphemeralsResponse(nodes.ephemeralOf(client.session()).stream()
                        .filter(path -> path.startsWith(prefix))
                        .toList()));
            }
            default -> changeWatches(body);
        };
    }

    private Node readable(String path, boolean watch, int kind) throws RefusedException {
        Node node = nodes.require(path, Acl.READ, client.identities());
        if (watch) {
            watch(path, kind);
        }
        return node;
    }

    /** Unlike the other reads, this one also watches a node that does not exist. */
    private Reply exists(String path, boolean watch) throws RefusedException {
        if (path.endsWith(Pins.PROOF) && tree.isPinned(NodePaths.parentOf(path))) {
            client.guardsTransaction();
            return exists(NodePaths.parentOf(path), false);
        }
        if (watch && nodes.find(path) == null) {
            watch(path, Watches.DATA);
        }
        return Reply.of(new ExistsResponse(
                Reply.stat(readable(path, watch, Watches.DATA).stat())));
    }

    /** Only a client that may change the ACL sees the hashes of passwords in it. */
    private Reply acl(String path) throws RefusedException {
        Node node = nodes.require(path, Acl.READ | Acl.ADMIN, client.identities());
        boolean seesHashes = Acl.allows(node.acl(), Acl.ADMIN, client.identities());
        List<ACL> entries = node.acl().stream()
                .map(entry -> {
                    Identity who = entry.identity();
                    boolean hidden = !seesHashes && who.scheme().equals(Identity.DIGEST);
                    return new ACL(entry.permissions(), new Id(who.scheme(), hidden ? userOf(who) + ":x" : who.id()));
                })
                .toList();
        return Reply.of(new GetACLResponse(entries, Reply.stat(node.stat())));
    }

    private Reply whoAmI() {
        return Reply.of(new WhoAmIResponse(client.identities().stream()
                .map(who -> new ClientInfo(who.scheme(), userOf(who)))
                .toList()));
    }

    private static String userOf(Identity who) {
        return who.scheme().equals(Identity.DIGEST) ? who.id().split(":", -1)[0] : who.id();
    }

    private Reply changeWatches(Record body) throws RefusedException {
        return switch (body) {
            case AddWatchRequest add -> {
                if (add.getMode() != ADD_PERSISTENT && add.getMode() != ADD_RECURSIVE) {
                    yield Reply.error(Code.BAD_ARGUMENTS);
                }
                watch(text(add.getPath()), add.getMode() == ADD_RECURSIVE ? Watches.RECURSIVE : Watches.PERSISTENT);
                yield Reply.of(new ErrorResponse(Code.OK.number()));
            }
            case CheckWatchesRequest check -> {
                boolean found = watches.has(client, text(check.getPath()), kindsOf(check.getType()));
                yield found ? Reply.EMPTY : Reply.error(Code.NO_WATCHER);
            }
            case RemoveWatchesRequest remove -> {
                boolean found = watches.remove(client, text(remove.getPath()), kindsOf(remove.getType()));
                yield found ? Reply.EMPTY : Reply.error(Code.NO_WATCHER);
            }
            case SetWatches set ->
                restore(new SetWatches2(
                        set.getRelativeZxid(),
                        set.getDataWatches(),
                        set.getExistWatches(),
                        set.getChildWatches(),
                        List.of(),
                        List.of()));
            case SetWatches2 set -> restore(set);
            default -> Reply.error(Code.UNIMPLEMENTED);
        };
    }

    private static int kindsOf(int watcherType) throws RefusedException {
        if (watcherType < 1 || watcherType > WATCHER_TYPES.size()) {
            throw new RefusedException(Code.BAD_ARGUMENTS);
        }
        return WATCHER_TYPES.get(watcherType - 1);
    }

    /** Sets the watches of a client that has reconnected, and fires those whose nodes have changed meanwhile. */
    private Reply restore(SetWatches2 set) throws RefusedException {
        for (String path : list(set.getDataWatches())) {
            restore(text(path), Watches.DATA, set.getRelativeZxid());
        }
        for (String path : list(set.getExistWatches())) {
            Node node = nodes.find(text(path));
            if (node == null) {
                watch(text(path), Watches.DATA);
            } else {
                client.notifyOfMissed(new Change(Change.Type.CREATED, path, node.acl()));
            }
        }
        for (String path : list(set.getChildWatches())) {
            restore(text(path), Watches.CHILDREN, set.getRelativeZxid());
        }
        for (String path : list(set.getPersistentWatches())) {
            watch(text(path), Watches.PERSISTENT);
        }
        for (String path : list(set.getPersistentRecursiveWatches())) {
            watch(text(path), Watches.RECURSIVE);
        }
        return Reply.EMPTY;
    }

    private void restore(String path, int kind, long seenZxid) throws RefusedException {
        Node node = nodes.find(path);
        if (node == null) {
            client.notifyOfMissed(new Change(Change.Type.DELETED, path, Acl.OPEN));
        } else if (kind == Watches.DATA && node.stat().mzxid() > seenZxid) {
            client.notifyOfMissed(new Change(Change.Type.DATA_CHANGED, path, node.acl()));
        } else if (kind == Watches.CHILDREN && node.stat().pzxid() > seenZxid) {
            client.notifyOfMissed(new Change(Change.Type.CHILDREN_CHANGED, path, node.acl()));
        } else {
            watch(path, kind);
        }
    }
}
