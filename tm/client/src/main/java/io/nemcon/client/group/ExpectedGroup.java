package io.nemcon.client.group;

import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Query;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.ReadCodec;
import io.nemcon.node.ReadLevel;
import io.nemcon.node.Reply;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a client's sessions from being mistaken for those of another group. Session ids are log indexes, so a group
 * that was founded anew at the same addresses gives the same ids to other processes. Thread-safe.
 *
 * <p>Each connection is asked for its node's group id before its first request. If
 * a node belongs to another group that has a leader, the client's sessions are lost, and it goes on in that group. That
 * is the risk {@link RiskKind#CHANGED_GROUP}. If it is refused, the client sends no more requests to either group,
 * because both may grant the same lock. A group without a leader can grant no lock, so its nodes are only avoided.
 */
final class ExpectedGroup {

    /** Limit of remembered sessions. Older ones have no requests left. */
    private static final int SESSIONS_MAX = 1_000;

    /** Is told that the client has changed to another group, or has refused to. Must not block. */
    interface Listener {
        void groupChanged(NodeConnection node, List<SessionId> lost);
    }

    private final RiskRegistry risks;
    private final Listener listener;

    /** The sessions that were opened in the expected group. Guarded by this. */
    private final List<SessionId> sessions = new ArrayList<>();

    /** The sessions that were opened in earlier groups. Immutable. */
    private volatile List<SessionId> foreign = List.of();

    private volatile @Nullable GroupId expected;
    private volatile int changes;

    /** Is set before {@link #changes} counts the change, so that whoever sees the new group also sees this. */
    private volatile @Nullable Risk refusal;

    ExpectedGroup(RiskRegistry risks, Listener listener) {
        this.risks = risks;
        this.listener = listener;
    }

    /** Returns the refused change of the group; null if there was none. It lasts until the client is closed. */
    @Nullable
    Risk refusal() {
        return refusal;
    }

    /** Counts the changes of the group. A request that began before a change is not sent after it. */
    int changes() {
        return changes;
    }

    boolean isForeign(SessionId session) {
        return foreign.contains(session);
    }

    /** Remembers a new session. Returns false if the group has changed since its request began. */
    synchronized boolean opened(SessionId session, int changesBefore) {
        if (changes != changesBefore) {
            return false;
        }
        if (!sessions.contains(session)) {
            if (sessions.size() == SESSIONS_MAX) {
                sessions.remove(0);
            }
            sessions.add(session);
        }
        return true;
    }

    boolean isVerified(NodeConnection.Epoch epoch) {
        GroupId group = epoch.group;
        return group != null && group.equals(expected) && refusal == null;
    }

    /** Completes when the node belongs to the expected group, which may have changed. Fails with a WireException. */
    CompletableFuture<Void> verify(NodeConnection node, NodeConnection.Epoch epoch, Duration timeout) {
        return groupOf(node, epoch, timeout).thenCompose(group -> {
            if (isExpectedOrFirst(group)) {
                return CompletableFuture.completedFuture(null);
            }
            return ask(node, ReadLevel.linearizable(), timeout)
                    .exceptionallyCompose(noLeader -> CompletableFuture.failedFuture(new WireException(
                            WireStatus.UNAVAILABLE, "it belongs to group " + group + ", not to " + expected)))
                    .thenAccept(confirmed -> changeTo(confirmed, node));
        });
    }

    private synchronized boolean isExpectedOrFirst(GroupId group) {
        if (expected == null) {
            expected = group;
        }
        return group.equals(expected);
    }

    @SuppressWarnings("NonAtomicOperationOnVolatileField") // it is written only under the lock
    private void changeTo(GroupId group, NodeConnection node) {
        List<SessionId> lost;
        synchronized (this) {
            if (group.equals(expected)) {
                return;
            }
            lost = List.copyOf(sessions);
            if (!lost.isEmpty()) {
                reportChange(group, node);
            }
            sessions.clear();
            foreign = Stream.concat(lost.stream(), foreign.stream())
                    .limit(SESSIONS_MAX)
                    .toList();
            changes++;
            expected = group;
        }
        listener.groupChanged(node, lost);
    }

    private void reportChange(GroupId group, NodeConnection node) {
        Risk risk = risks.report(
                RiskKind.CHANGED_GROUP,
                "",
                "node " + node.endpoint() + " belongs to group " + group + ", but this client's session was opened in"
                        + " group " + expected + ". The session and its locks are lost, and both groups could grant the"
                        + " same lock");
        if (risk.status() == Risk.Status.REFUSED) {
            refusal = risk;
        }
    }

    /** Concurrent requests share one question. After a failure it is asked again. */
    private static CompletableFuture<GroupId> groupOf(
            NodeConnection node, NodeConnection.Epoch epoch, Duration timeout) {
        CompletableFuture<GroupId> mine = new CompletableFuture<>();
        CompletableFuture<GroupId> known = epoch.groupRequest.compareAndExchange(null, mine);
        if (known != null) {
            return known;
        }
        ask(node, ReadLevel.any(), timeout).whenComplete((group, failure) -> {
            if (group != null) {
                epoch.group = group;
                mine.complete(group);
            } else {
                epoch.groupRequest.set(null);
                mine.completeExceptionally(failure);
            }
        });
        return mine;
    }

    private static CompletableFuture<GroupId> ask(NodeConnection node, ReadLevel level, Duration timeout) {
        return node.call(
                        LedgerProtocol.SERVICE,
                        LedgerProtocol.READ,
                        ReadCodec.encode(new Query.Group(), level),
                        timeout)
                .thenApply(ExpectedGroup::groupIn);
    }

    private static GroupId groupIn(byte[] reply) {
        try {
            Answer answer =
                    ReadCodec.decodeAnswer(Reply.fromBytes(reply).body(), 0).answer();
            return ((Answer.Group) answer).group();
        } catch (MalformedBytesException | IllegalArgumentException | ClassCastException bad) {
            throw new WireException(WireStatus.UNAVAILABLE, "its group id cannot be read: " + bad.getMessage(), bad);
        }
    }
}
