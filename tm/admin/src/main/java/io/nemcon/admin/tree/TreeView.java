package io.nemcon.admin.tree;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.Page;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.text.Durations;
import io.nemcon.server.tree.Node;
import io.nemcon.server.tree.NodePaths;
import io.nemcon.server.tree.RefusedException;
import io.nemcon.server.tree.Tree;
import io.nemcon.server.tree.TreeSession;
import io.nemcon.server.tree.service.TreeService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Reads the replica of the ZooKeeper tree in this process for an operator. It needs no leader, and may lag behind it.
 * Thread-safe.
 *
 * <p>The tree's thread also serves clients, so it gets one short read at a time, and sorting is left to the caller's
 * thread.
 */
public final class TreeView {

    /** Reads that may be queued for the tree's thread. Others wait for their turn. */
    private static final int READS_MAX = 1;

    private final TreeService service;
    private final BooleanSupplier started;
    private final Duration timeout;
    private final Semaphore reads = new Semaphore(READS_MAX, true);

    /**
     * @param started whether the node has read its log
     * @param timeout how long a read waits for its turn, and then for the tree's thread
     */
    public TreeView(TreeService service, BooleanSupplier started, Duration timeout) {
        this.service = service;
        this.started = started;
        this.timeout = timeout;
    }

    public TreeJson.TreeStatus status() throws AskFailedException, InterruptedException {
        return service.hasFailed()
                ? TreeJson.TreeStatus.FAILED
                : read(tree -> TreeJson.TreeStatus.of(tree, service.bytesMax()));
    }

    public TreeJson.ZnodeDetail node(TreeAccess access, String path) throws AskFailedException, InterruptedException {
        return readNode(access, path, tree -> find(tree, path).map(node -> TreeJson.ZnodeDetail.of(tree, path, node)));
    }

    /** Returns the children whose names begin with the prefix and come after a name, in the order of their names. */
    public TreeJson.Znodes children(TreeAccess access, String path, String prefix, String after, int limit)
            throws AskFailedException, InterruptedException {
        requireLimit(limit);
        List<String> all =
                readNode(access, path, tree -> find(tree, path).map(node -> new ArrayList<>(node.childNames())));
        NavigableSet<String> first = new TreeSet<>();
        for (String name : all) {
            if (name.startsWith(prefix) && name.compareTo(after) > 0 && first.add(name) && first.size() > limit + 1) {
                first.pollLast();
            }
        }
        List<String> names = List.copyOf(first);
        List<String> paths = names.stream()
                .limit(limit)
                .map(name -> NodePaths.childOf(path, name))
                .toList();
        return new TreeJson.Znodes(read(tree -> rows(access, tree, paths)), more(names, limit, name -> name));
    }

    /** Returns the sessions of the whole group that come after an id, the oldest first. */
    public TreeJson.ZooKeeperSessions sessions(String after, int limit)
            throws AskFailedException, InterruptedException {
        requireLimit(limit);
        long afterId = after.isEmpty() ? 0 : sessionId(after);
        List<TreeJson.ZooKeeperSession> rows = read(tree -> tree.sessions().stream()
                .filter(session -> session.id() > afterId)
                .limit(limit + 1L)
                .map(session -> row(tree, session))
                .toList());
        return new TreeJson.ZooKeeperSessions(
                rows.stream().limit(limit).toList(), more(rows, limit, TreeJson.ZooKeeperSession::session));
    }

    /** Returns a session with those of its ephemeral nodes that come after a path. */
    public TreeJson.ZooKeeperSessionDetail session(TreeAccess access, String name, String after, int limit)
            throws AskFailedException, InterruptedException {
        requireLimit(limit);
        long id = sessionId(name);
        return read(tree -> Optional.ofNullable(tree.session(id))
                        .map(session -> detail(access, tree, session, after, limit)))
                .orElseThrow(() -> AskFailedException.missing(
                        "there is no ZooKeeper session " + TreeJson.hex(id) + ": it may have been closed or expired"));
    }

    private TreeJson.ZooKeeperSessionDetail detail(
            TreeAccess access, Tree tree, TreeSession session, String after, int limit) {
        List<String> paths = new ArrayList<>();
        for (String path : tree.nodes().ephemeralOf(session.id()).tailSet(after)) {
            if (paths.size() > limit) {
                break;
            } else if (!path.equals(after) && access.lists(tree, path)) {
                paths.add(path);
            }
        }
        List<TreeJson.Znode> nodes =
                rows(access, tree, paths.stream().limit(limit).toList());
        return new TreeJson.ZooKeeperSessionDetail(
                row(tree, session), new TreeJson.Znodes(nodes, more(paths, limit, path -> path)));
    }

    private TreeJson.ZooKeeperSession row(Tree tree, TreeSession session) {
        return new TreeJson.ZooKeeperSession(
                TreeJson.hex(session.id()),
                session.timeoutMs(),
                tree.nodes().ephemeralOf(session.id()).size(),
                service.clientAddress(session.id()));
    }

    /** Leaves out nodes that were deleted since their names were read, and those that the caller is not shown. */
    private static List<TreeJson.Znode> rows(TreeAccess access, Tree tree, List<String> paths) {
        return paths.stream()
                .filter(path -> access.shows(tree, path))
                .flatMap(path -> find(tree, path).map(node -> TreeJson.Znode.of(tree, path, node)).stream())
                .toList();
    }

    private static Optional<Node> find(Tree tree, String path) {
        return Optional.ofNullable(tree.nodes().find(path));
    }

    /** @param found the page's rows, and one more if there is another page */
    private static <T> Page.More more(List<T> found, int limit, Function<T, String> key) {
        return found.size() > limit ? new Page.More(true, key.apply(found.get(limit - 1))) : new Page.More(false, null);
    }

    private static void requireLimit(int limit) {
        if (limit < 1 || limit > Query.PAGE_ROWS_MAX) {
            throw new IllegalArgumentException(
                    "limit must be between 1 and " + Query.PAGE_ROWS_MAX + " (pageRowsMax), but is " + limit);
        }
    }

    private static long sessionId(String text) {
        if (!text.matches("0x\\p{XDigit}{1,16}")) {
            throw new IllegalArgumentException("'" + text + "' is not a session id such as 0x1f");
        }
        return Long.parseUnsignedLong(text.substring(2), 16);
    }

    private <T> T readNode(TreeAccess access, String path, Function<Tree, Optional<T>> reading)
            throws AskFailedException, InterruptedException {
        try {
            NodePaths.require(path);
        } catch (RefusedException invalid) {
            throw new IllegalArgumentException(
                    "'path' must be an absolute ZooKeeper path such as /services/shop", invalid);
        }
        record Seen<V>(boolean allowed, Optional<V> value) {}
        Seen<T> seen = read(tree -> new Seen<>(access.shows(tree, path), reading.apply(tree)));
        if (!seen.allowed()) {
            throw new TreeAccess.DeniedException(path);
        }
        return seen.value().orElseThrow(() -> AskFailedException.missing("the ZooKeeper tree has no node " + path));
    }

    private <T> T read(Function<Tree, T> reading) throws AskFailedException, InterruptedException {
        if (!started.getAsBoolean()) {
            throw unavailable("this node is still reading its log");
        }
        if (service.isIdle() && !service.hasFailed()) {
            return reading.apply(new Tree()); // starts no thread for a tree that nobody uses
        }
        if (!reads.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
            throw busy();
        }
        // An exception on the tree's thread would stop the tree, so the inner future takes it to this thread.
        CompletableFuture<CompletableFuture<T>> done =
                service.look(tree -> CompletableFuture.completedFuture(tree).thenApply(reading));
        done.whenComplete((result, failure) -> reads.release());
        try {
            return done.get(timeout.toMillis(), TimeUnit.MILLISECONDS).join();
        } catch (TimeoutException late) {
            throw busy();
        } catch (ExecutionException | CancellationException stopped) {
            throw service.hasFailed()
                    ? new AskFailedException(
                            ExitCodes.FAILED,
                            "the ZooKeeper tree has failed on this node, whose log says why: ask another node, and"
                                    + " restart this one")
                    : unavailable("this node is shutting down");
        }
    }

    private AskFailedException busy() {
        return unavailable(
                "the ZooKeeper tree of this node did not answer within " + Durations.exact(timeout.toMillis()));
    }

    private static AskFailedException unavailable(String why) {
        return new AskFailedException(ExitCodes.NO_LEADER, why + ": try again, or ask another node");
    }
}
