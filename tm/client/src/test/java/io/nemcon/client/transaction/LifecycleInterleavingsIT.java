package io.nemcon.client.transaction;

import static io.nemcon.client.session.Interleavings.SCHEDULES;
import static io.nemcon.client.session.Interleavings.join;
import static io.nemcon.client.session.Interleavings.require;

import io.nemcon.core.commit.Told;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Reason;
import io.nemcon.node.host.Host;
import java.util.concurrent.atomic.AtomicInteger;
import org.jetbrains.lincheck.Lincheck;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the race between commit, rollback and timeout, under the thread interleavings that Lincheck's model checker
 * explores.
 */
@Tag("release")
class LifecycleInterleavingsIT {

    private static final RollbackCause TIMEOUT = new RollbackCause(Reason.TIMEOUT, "too late");

    @Test
    void racingCommitRollbackAndTimeoutCompleteTransactionExactlyOnce() {
        Lincheck.runConcurrentTest(SCHEDULES, () -> {
            Lifecycle lifecycle = new Lifecycle(Host.real(), new Gtrid(new GroupId(1), 1, new SessionId(1), 1));
            AtomicInteger completions = new AtomicInteger();
            AtomicInteger commits = new AtomicInteger();
            Thread committing = new Thread(() -> {
                if (lifecycle.claimCommit() == Lifecycle.CompletionClaim.GRANTED) {
                    if (lifecycle.startCompletion()) {
                        commits.addAndGet(lifecycle.rollbackCause() == null ? 1 : 0);
                        completions.incrementAndGet();
                        lifecycle.setResult(Told.COMMITTED);
                    } else {
                        lifecycle.awaitResult();
                    }
                    lifecycle.markAfterCompletionDone();
                }
            });
            Thread timeout = new Thread(() -> {
                boolean marked = lifecycle.markRollbackOnly(TIMEOUT);
                if (lifecycle.claimRollbackIfMarked()) {
                    completions.incrementAndGet();
                    lifecycle.setResult(Told.COMMITTED);
                    if (!lifecycle.isTakenOverForRollback()) {
                        lifecycle.markAfterCompletionDone();
                    }
                }
                require(!marked || commits.get() == 0, "it was marked for rollback and commits");
            });
            committing.start();
            timeout.start();
            if (lifecycle.claimRollback(TIMEOUT) == Lifecycle.CompletionClaim.GRANTED) {
                completions.incrementAndGet();
                lifecycle.setResult(Told.COMMITTED);
                if (!lifecycle.isTakenOverForRollback()) {
                    lifecycle.markAfterCompletionDone();
                }
            }
            require(lifecycle.result() != null, "a rollback returned before the end");
            join(committing);
            join(timeout);
            require(completions.get() == 1, "it did not end once");
        });
    }
}
