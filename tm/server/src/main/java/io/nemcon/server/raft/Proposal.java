package io.nemcon.server.raft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import io.nemcon.node.log.ReplicatedLog.ProposeCallback;
import io.nemcon.node.log.local.InPlace;
import java.util.concurrent.ExecutorService;

/**
 * A proposed entry that has no answer yet. JRaft runs it as a closure if it gives the entry up; otherwise the apply
 * thread answers it.
 */
final class Proposal implements Closure {

    private final OpenProposals owner;
    private final ProposeCallback callback;

    Proposal(OpenProposals owner, ProposeCallback callback) {
        this.owner = owner;
        this.callback = callback;
    }

    ProposeCallback callback() {
        return callback;
    }

    @Override
    public void run(Status status) {
        owner.failed(this, status);
    }

    /**
     * Runs the closure in place: it only hands over to the apply thread. JRaft's own pool refuses closures while 64 of
     * them run, by an exception in the middle of appending a batch.
     */
    @Override
    public ExecutorService getExecutor() {
        return InPlace.EXECUTOR;
    }
}
