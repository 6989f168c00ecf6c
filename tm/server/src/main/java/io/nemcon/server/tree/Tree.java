package io.nemcon.server.tree;

import io.nemcon.core.protocol.LedgerVersions;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of ZooKeeper's nodes and sessions. Each command takes the next zxid, also if it is refused. No
 * command of a client can make it throw. Not thread-safe.
 */
public final class Tree {

    /** How far the zxid jumps at a restore from a backup, to stay above all zxids of the lost group. */
    private static final long RESTORE_JUMP = 1L << 40;

    final NavigableMap<Long, TreeSession> sessions = new TreeMap<>();
    private final Nodes nodes;
    private long zxid;
    private long timeMs;

    /** The names of the ledger's locks that pin nodes. They are the ledger's state, so no snapshot has them. */
    private Set<String> pins = new HashSet<>();

    /** Whether the command that is being applied has to keep to the constants of {@link TreeLimits}. */
    private boolean fixedLimits;

    private long notedZxid;
    private long notedHash;

    public Tree() {
        this(Nodes.builtIn(), 0, 0);
    }

    Tree(Nodes nodes, long zxid, long timeMs) {
        this.nodes = nodes;
        this.zxid = zxid;
        this.timeMs = timeMs;
    }

    public Nodes nodes() {
        return nodes;
    }

    /** Returns the zxid of the newest command; 0 if the tree was never used. */
    public long zxid() {
        return zxid;
    }

    /** Returns the latest time of any command, in milliseconds since 1970. */
    public long timeMs() {
        return timeMs;
    }

    public @Nullable TreeSession session(long id) {
        return sessions.get(id);
    }

    /** Returns a view of the sessions, the oldest first. */
    public Collection<TreeSession> sessions() {
        return Collections.unmodifiableCollection(sessions.values());
    }

    /** Applies a command by the rules of the newest ledger version. */
    public Outcome apply(TreeCommand command, long entryTimeMs) {
        return apply(command, entryTimeMs, LedgerVersions.OURS.newest());
    }

    /**
     * Applies a command.
     *
     * @param ledgerVersion the version that is in force at the command's place in the log
     * @throws IllegalStateException if the command shows that this replica differs from the leader's
     */
    public Outcome apply(TreeCommand command, long entryTimeMs, int ledgerVersion) {
        fixedLimits = TreeLimits.areFixedIn(ledgerVersion);
        zxid++;
        timeMs = Math.max(timeMs, entryTimeMs);
        return switch (command) {
            case TreeCommand.Write write -> {
                Code code = check(write.session(), write.connection());
                yield code == Code.OK ? edit().write(write) : Outcome.of(code);
            }
            case TreeCommand.OpenSession open -> open(open);
            case TreeCommand.AttachSession attach -> attach(attach);
            case TreeCommand.CloseSession close -> end(close.session(), close.connection());
            case TreeCommand.ExpireSession expire -> end(expire.session(), expire.lastConnection());
            case TreeCommand.CleanUp cleanUp -> cleanUp(cleanUp.path());
            case TreeCommand.Remove remove -> remove(remove.path());
            case TreeCommand.Import imported -> {
                zxid = Math.max(zxid, imported.zxidMin());
                Edit edit = edit();
                imported.nodes().forEach(edit::add);
                yield edit.done();
            }
            case TreeCommand.CompareHash compare -> compare(compare);
            case TreeCommand.NoteHash _ -> {
                notedZxid = zxid;
                notedHash = TreeSnapshot.hash(this);
                yield Outcome.of(Code.OK);
            }
        };
    }

    private Edit edit() {
        return new Edit(nodes, pins, zxid, timeMs, fixedLimits);
    }

    private Code check(long id, long connection) {
        TreeSession session = sessions.get(id);
        if (session == null) {
            return Code.SESSION_EXPIRED;
        }
        return session.connection() == connection ? Code.OK : Code.SESSION_MOVED;
    }

    private Outcome open(TreeCommand.OpenSession open) {
        if (fixedLimits && sessions.size() >= TreeLimits.SESSIONS_MAX) {
            return Outcome.of(Code.QUOTA_EXCEEDED);
        }
        sessions.put(zxid, new TreeSession(zxid, open.passwordHash(), timeout(open.timeoutMs()), open.connection()));
        return Outcome.of(Code.OK);
    }

    private Outcome attach(TreeCommand.AttachSession attach) {
        TreeSession session = sessions.get(attach.session());
        if (session == null || !Arrays.equals(session.passwordHash(), attach.passwordHash())) {
            return Outcome.of(Code.SESSION_EXPIRED);
        }
        sessions.put(
                session.id(),
                new TreeSession(
                        session.id(), session.passwordHash(), timeout(attach.timeoutMs()), attach.connection()));
        return Outcome.of(Code.OK);
    }

    private int timeout(int requestedMs) {
        if (!fixedLimits) {
            return Math.max(1, requestedMs);
        }
        return Math.max(TreeLimits.SESSION_TIMEOUT_MIN_MS, Math.min(requestedMs, TreeLimits.SESSION_TIMEOUT_MAX_MS));
    }

    private Outcome end(long session, long connection) {
        Code code = check(session, connection);
        if (code != Code.OK) {
            return Outcome.of(code);
        }
        sessions.remove(session);
        Edit edit = edit();
        List.copyOf(nodes.ephemeralOf(session)).forEach(edit::remove);
        return edit.done();
    }

    private Outcome cleanUp(String path) {
        return isDue(path, timeMs) ? remove(path) : Outcome.of(Code.NO_NODE);
    }

    private Outcome remove(String path) {
        Node node = nodes.find(path);
        if (node == null || !node.children().isEmpty() || NodePaths.isBuiltIn(path)) {
            return Outcome.of(Code.NO_NODE);
        }
        Edit edit = edit();
        edit.remove(path);
        return edit.done();
    }

    /** Returns the paths of the containers and TTL nodes that are to be deleted at this time, up to a number. */
    public List<String> dueForCleanUp(long nowMs, int max) {
        return nodes.containersAndTtl().stream()
                .filter(path -> isDue(path, nowMs))
                .limit(max)
                .toList();
    }

    private boolean isDue(String path, long nowMs) {
        Node node = nodes.find(path);
        if (node == null || !node.children().isEmpty()) {
            return false;
        }
        return node.kind == Node.Kind.CONTAINER && node.creates != 0
                || node.kind == Node.Kind.TTL && nowMs - node.mtime > node.ownerOrTtl;
    }

    /**
     * Sets the ledger's locks that pin nodes, and removes the nodes that only waited for a lock that is gone. Every
     * replica has to call this at the same place in the log.
     */
    public Outcome pin(Collection<String> lockNames) {
        pins = new HashSet<>(lockNames);
        List<String> free = nodes.released().stream()
                .filter(path -> !pins.contains(Pins.lockOf(path)))
                .toList();
        if (free.isEmpty()) {
            return Outcome.of(Code.OK);
        }
        zxid++;
        Edit edit = edit();
        free.forEach(edit::remove);
        return edit.done();
    }

    /** Whether this is an ephemeral node that stays visible until a lock of the ledger is gone. */
    public boolean isPinned(String path) {
        Node node = nodes.find(path);
        return node != null && node.isEphemeral() && pins.contains(Pins.lockOf(path));
    }

    /** Returns the command that compares other replicas with what this one noted last. */
    public TreeCommand.CompareHash noted() {
        return new TreeCommand.CompareHash(notedZxid, notedHash);
    }

    private Outcome compare(TreeCommand.CompareHash compare) {
        if (notedZxid != 0 && compare.atZxid() == notedZxid && compare.hash() != notedHash) {
            throw new IllegalStateException(String.format(
                    Locale.ROOT,
                    "the tree at zxid 0x%x has the hash %x, but the leader's has %x",
                    notedZxid,
                    notedHash,
                    compare.hash()));
        }
        return Outcome.of(Code.OK);
    }

    /**
     * Turns the tree of a backup into that of the restored group. All sessions end, because their clients may rely on
     * nodes that they created after the backup.
     */
    public void restoreFromBackup() {
        zxid += RESTORE_JUMP;
        List.copyOf(sessions.values()).forEach(session -> end(session.id(), session.connection()));
    }
}
