package io.nemcon.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.ledger.Effect;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.SessionCommand;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** The choice of commands that may wait to share an entry. */
class DeferrableCommandsTest {

    private static final LockName WANTED = new LockName("wanted");
    private static final LockName FREE = new LockName("free");

    private final DeferrableCommands patience = new DeferrableCommands();

    private BooleanSupplier of(SessionCommand body) {
        return patience.of(new Command.FromSession(new RequestHeader(new SessionId(7), 1, 1, 1), body));
    }

    private BooleanSupplier ofClaim(LockName lock, boolean waits) {
        return of(new LockCommand.Acquire(1, 0, List.of(LockWant.exclusive(lock)), waits, 0, ""));
    }

    @Test
    void commandsThatReleaseLocksAreDeferrableWhileNoLockHasWaiters() {
        List<BooleanSupplier> freeing = List.of(
                of(new LockCommand.Release(List.of(3L))),
                of(new SessionCommand.Finished(List.of())),
                of(new DeciderCommand.Committed(List.of(), List.of())));
        assertThat(freeing).allMatch(BooleanSupplier::getAsBoolean);

        patience.applied(new Effect.LockWanted(WANTED, true));
        assertThat(freeing).noneMatch(BooleanSupplier::getAsBoolean);

        patience.applied(new Effect.LockWanted(WANTED, false));
        assertThat(freeing).allMatch(BooleanSupplier::getAsBoolean);
    }

    @Test
    void claimIsDeferrableOnlyIfItIsBlockingAndItsLockHasWaiters() {
        patience.restored(List.of(WANTED));

        assertThat(ofClaim(WANTED, true).getAsBoolean()).isTrue();
        assertThat(ofClaim(FREE, true).getAsBoolean()).isFalse();
        assertThat(ofClaim(WANTED, false).getAsBoolean()).isFalse();
    }

    @Test
    void agentsCompletionReportIsNotDeferrable() {
        Gtrid others = new Gtrid(new GroupId(1), 0, new SessionId(8), 1);
        FinishedBranch branch = new FinishedBranch(new BranchId(others, 0, 0));

        assertThat(of(new SessionCommand.Finished(List.of(branch)))).isSameAs(DeferrableCommands.NONE);
    }

    @Test
    void otherCommandsAreNotDeferrable() {
        assertThat(of(new LockCommand.AskBack(FREE))).isSameAs(DeferrableCommands.NONE);
        assertThat(patience.of(new Command.LeaderStarted())).isSameAs(DeferrableCommands.NONE);
    }
}
