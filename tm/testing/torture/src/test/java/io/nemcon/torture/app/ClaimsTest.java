package io.nemcon.torture.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Records of claims on locks, whose notifications arrive in any order. */
class ClaimsTest {

    private static final SessionId SESSION = new SessionId(7);
    private static final List<LockWant> LIST = List.of(LockWant.exclusive(new LockName("list-1")));

    private final Claims claims = new Claims();

    private static Command.FromSession request(long number, long sequence) {
        return new Command.FromSession(
                new RequestHeader(SESSION, number, 1, 1), new LockCommand.Acquire(1, sequence, LIST, true, 0, ""));
    }

    @Test
    void queuedClaimRecordsTimeOfItsFirstResponse() {
        long beforeNs = System.nanoTime();
        claims.sent(request(1, 0));
        claims.answered(request(1, 0), new Result.LockQueued());
        long answeredNs = System.nanoTime();
        claims.granted(SESSION, 1, 40);

        assertThat(claims.withToken(40).queuedNs()).isBetween(beforeNs, answeredNs);
    }

    @Test
    void claimGrantedWithoutQueuedResponseHasNoQueueTime() {
        claims.sent(request(1, 0));
        claims.granted(SESSION, 1, 40);

        assertThat(claims.withToken(40)).isEqualTo(new Claims.Grant(40, 0));
    }

    @Test
    void grantIsFoundByTransactionOnlyAfterClaimIsGranted() {
        Gtrid gtrid = new Gtrid(new GroupId(1), 1, SESSION, 3);
        claims.sent(request(1, 2));
        claims.answered(request(1, 2), new Result.LockGranted(40));
        claims.sent(request(2, 3));
        claims.answered(request(2, 3), new Result.LockQueued());
        assertThat(claims.of(gtrid)).isNull();

        claims.granted(SESSION, 2, 50);

        assertThat(claims.of(gtrid)).isNotNull().extracting(Claims.Grant::token).isEqualTo(50L);
    }

    @Test
    void grantIsFoundByTransactionEvenAfterTimeoutReleasedIt() {
        claims.sent(request(1, 2));
        claims.answered(request(1, 2), new Result.LockGranted(40));
        claims.sent(new Command.FromSession(new RequestHeader(SESSION, 0, 1, 1), new LockCommand.Release(List.of(1L))));

        assertThat(claims.of(new Gtrid(new GroupId(1), 1, SESSION, 2))).isNotNull();
    }

    @Test
    void releasedClaimIsForgotten() {
        claims.sent(request(1, 0));
        claims.sent(new Command.FromSession(new RequestHeader(SESSION, 0, 1, 1), new LockCommand.Release(List.of(1L))));
        claims.granted(SESSION, 1, 40);

        assertThat(claims.withToken(40).queuedNs()).isZero();
    }
}
