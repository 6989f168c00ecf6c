package io.nemcon.server.raft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import io.nemcon.core.protocol.Result;
import io.nemcon.node.log.ReplicatedLog.ProposeCallback;
import io.nemcon.node.log.ReplicatedLog.ProposeFailure;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The proposals that have no answer yet. Only the thread that takes a proposal out answers it, so each is answered
 * once. Thread-safe. Answers are given on the apply thread, refusals on the caller's.
 */
final class OpenProposals {

    private final ApplyThread apply;
    private final int waitingMax;
    private final Set<Proposal> waiting = ConcurrentHashMap.newKeySet();
    private final AtomicInteger count = new AtomicInteger();
    private volatile boolean closed;

    OpenProposals(ApplyThread apply, int waitingMax) {
        this.apply = apply;
        this.waitingMax = waitingMax;
    }

    /** Adds a proposal. Returns null if it was refused; then the callback was told why. */
    @Nullable
    Proposal open(ProposeCallback callback) {
        if (count.incrementAndGet() > waitingMax) {
            count.decrementAndGet();
            callback.failed(ProposeFailure.BUSY, "limit proposalsWaitingMax of " + waitingMax + " reached");
            return null;
        }
        Proposal proposal = new Proposal(this, callback);
        waiting.add(proposal);
        if (closed && takeOut(proposal)) {
            callback.failed(ProposeFailure.NOT_LEADER, "this node's log has stopped");
            return null;
        }
        return proposal;
    }

    /** Apply thread only. */
    void committed(Proposal proposal, long index, List<Result> results) {
        if (takeOut(proposal)) {
            proposal.callback().committed(index, results);
        }
    }

    /** Returns the number of proposals that have no answer yet. */
    int count() {
        return count.get();
    }

    /** Called when JRaft gave the proposal up. */
    void failed(Proposal proposal, Status status) {
        apply.submit(() -> fail(proposal, meaningOf(status), status.getErrorMsg()));
    }

    /**
     * Refuses new proposals and answers UNKNOWN to the waiting ones, which may be or become committed. Apply thread
     * only.
     */
    void close(String why) {
        closed = true;
        for (Proposal proposal : waiting) {
            fail(proposal, ProposeFailure.UNKNOWN, why);
        }
    }

    private void fail(Proposal proposal, ProposeFailure failure, @Nullable String why) {
        if (takeOut(proposal)) {
            proposal.callback().failed(failure, why == null ? "" : why);
        }
    }

    private boolean takeOut(Proposal proposal) {
        if (waiting.remove(proposal)) {
            count.decrementAndGet();
            return true;
        }
        return false;
    }

    /**
     * Translates JRaft's status. EPERM stands for two things: "Is not leader." and "expected_term=.." come before the
     * entry is appended, "Leader stepped down" long after. Whatever is not known to come before is UNKNOWN.
     */
    static ProposeFailure meaningOf(Status status) {
        RaftError error = status.getRaftError();
        String message = status.getErrorMsg() == null ? "" : status.getErrorMsg();
        if (error == RaftError.EPERM) {
            boolean before = message.equals("Is not leader.") || message.startsWith("expected_term=");
            return before ? ProposeFailure.NOT_LEADER : ProposeFailure.UNKNOWN;
        }
        if (error == RaftError.EBUSY) {
            return message.startsWith("Is transferring") ? ProposeFailure.NOT_LEADER : ProposeFailure.BUSY;
        }
        return error == RaftError.ENODESHUTDOWN ? ProposeFailure.NOT_LEADER : ProposeFailure.UNKNOWN;
    }
}
