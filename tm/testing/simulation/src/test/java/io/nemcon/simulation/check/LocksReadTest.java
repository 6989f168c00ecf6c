package io.nemcon.simulation.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.LockName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A transaction was granted a lock and is aborted. The lock passes on before the transaction's work is undone. */
class LocksReadTest {

    private static final SessionId FIRST = new SessionId(1);
    private static final SessionId SECOND = new SessionId(2);
    private static final long CLAIM = 3;

    private final LocksRead locks =
            new LocksRead(alive -> true, gtrid -> gtrid.session().equals(FIRST) ? Outcome.ABORTED : Outcome.PENDING);

    private String grant(SessionId session, long token) {
        List<LockWant> wants = List.of(LockWant.exclusive(new LockName("account")));
        locks.asked(session, CLAIM, new LockCommand.Acquire(1, 1, wants, true, 0, ""));
        return locks.granted(session, CLAIM, token, finished -> false);
    }

    @Test
    void grantingLockOfUnfinishedTransactionToAnotherIsViolation() {
        assertThat(grant(FIRST, 10)).isEmpty();
        assertThat(grant(SECOND, 11)).contains("not finished everywhere yet");
    }

    @Test
    void lockMayBeGrantedToAnotherIfTransactionHadWithdrawnItsClaim() {
        locks.releaseSent(FIRST, new LockCommand.Release(List.of(CLAIM)));
        assertThat(grant(FIRST, 10)).isEmpty();
        assertThat(grant(SECOND, 11)).isEmpty();
    }
}
