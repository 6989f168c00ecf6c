package io.nemcon.server.raft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.error.OverloadException;
import com.alipay.sofa.jraft.error.RaftError;
import io.nemcon.node.GroupException;
import io.nemcon.server.raft.rpc.PeerAddresses;
import io.nemcon.server.raft.rpc.RaftTransport;
import io.nemcon.wire.WireEndpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists and changes the members of the group, one change at a time (joint consensus, Raft 6). Works on the leader only.
 * Thread-safe; does not block.
 *
 * <p>Each change is an entry of the log. It is done once a majority of the old voters and a majority of the new ones
 * have it. A future fails with a {@link GroupException} that says why, and whether the change may still happen.
 *
 * <p>A node that joins is started with an empty folder and is not in its own lists of members. A new voter gets what it
 * missed before it counts. To make a voter of an observer, remove it first.
 */
public final class RaftMembers {

    private static final Logger LOG = LoggerFactory.getLogger(RaftMembers.class);

    private final Node node;
    private final RaftTransport transport;

    RaftMembers(Node node, RaftTransport transport) {
        this.node = node;
        this.transport = transport;
    }

    /**
     * A member of the group.
     *
     * @param answers whether the leader heard from it within the last election timeout or so; false for a voter whose
     *     disk was wiped
     */
    public record Member(WireEndpoint node, boolean voter, boolean answers) {}

    /** Returns the voters, then the observers; empty if this node does not lead. */
    public List<Member> list() {
        try {
            List<PeerId> alive = new ArrayList<>(node.listAlivePeers());
            alive.addAll(node.listAliveLearners());
            return Stream.concat(
                            node.listPeers().stream().map(peer -> member(peer, true, alive)),
                            node.listLearners().stream().map(peer -> member(peer, false, alive)))
                    .toList();
        } catch (IllegalStateException noLeader) {
            return List.of();
        }
    }

    private static Member member(PeerId peer, boolean voter, List<PeerId> alive) {
        return new Member(PeerAddresses.wire(peer.getEndpoint()), voter, alive.contains(peer));
    }

    /** Returns the latest version of the ledger that the node knows; 0 if it can't be asked now. */
    public int ledgerVersion(WireEndpoint member) {
        return transport.ledgerVersion(member);
    }

    /** Whether there is a connection to the node; begins to connect if there is none. */
    public boolean reaches(WireEndpoint member) {
        return transport.isReady(member);
    }

    /**
     * Begins to hand leadership over to a voter (Raft thesis 3.10). The voter is sent what it misses, and then starts
     * an election at once. If it does not win within an election timeout, this node goes on leading.
     *
     * @return why it was not begun; empty if it was
     */
    public String handOver(WireEndpoint voter) {
        Status begun = node.transferLeadershipTo(peer(voter));
        return begun.isOk() ? "" : String.valueOf(begun.getErrorMsg());
    }

    public CompletableFuture<Void> addVoter(WireEndpoint member) {
        if (!transport.isReady(member)) {
            return CompletableFuture.failedFuture(notDone("no connection to " + member
                    + ", so it can't catch up with the log: start it, then repeat the command"));
        }
        return change(done -> {
            node.addPeer(peer(member), done);
            seeThatItHasCaughtUp();
        });
    }

    /**
     * Proposes an empty entry, so that JRaft checks whether a new voter has caught up. It does that whenever the voter
     * acknowledges entries. One that has missed nothing may have done so for the last time before JRaft waits for it;
     * then nothing would happen until the next entry.
     */
    private void seeThatItHasCaughtUp() {
        try {
            node.apply(new Task(GroupStateMachine.NOTHING.duplicate(), null));
        } catch (IllegalStateException | OverloadException e) {
            LOG.debug("no empty entry was proposed, because the node is closing or busy with other entries", e);
        }
    }

    public CompletableFuture<Void> removeVoter(WireEndpoint member) {
        return change(done -> node.removePeer(peer(member), done));
    }

    public CompletableFuture<Void> addObserver(WireEndpoint member) {
        return change(done -> node.addLearners(List.of(peer(member)), done));
    }

    public CompletableFuture<Void> removeObserver(WireEndpoint member) {
        return change(done -> node.removeLearners(List.of(peer(member)), done));
    }

    /** JRaft tells upper and lower case apart, so a member has to be named as the group spells it. */
    private PeerId peer(WireEndpoint member) {
        PeerAddresses.check(member);
        return new PeerId(
                PeerAddresses.raft(
                        member.spelledAsIn(list().stream().map(Member::node).toList())),
                0);
    }

    private static CompletableFuture<Void> change(Consumer<Closure> begin) {
        CompletableFuture<Void> outcome = new CompletableFuture<>();
        try {
            begin.accept(status -> finish(outcome, status));
        } catch (IllegalArgumentException e) {
            outcome.completeExceptionally(notDone(String.valueOf(e.getMessage())));
        }
        return outcome;
    }

    private static void finish(CompletableFuture<Void> outcome, Status status) {
        if (status.isOk()) {
            outcome.complete(null);
        } else if (status.getRaftError() == RaftError.EBUSY || status.getRaftError() == RaftError.ECATCHUP) {
            outcome.completeExceptionally(notDone(status.getErrorMsg()));
        } else {
            outcome.completeExceptionally(new GroupException(
                    GroupException.Knowledge.UNKNOWN,
                    "the outcome is unknown; the group's members may have changed, or may still change: "
                            + status.getErrorMsg()));
        }
    }

    private static GroupException notDone(String why) {
        return new GroupException(GroupException.Knowledge.NOT_DONE, "the group's members were not changed: " + why);
    }
}
