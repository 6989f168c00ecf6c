package io.nemcon.xa.innodb.twophase.mariadb;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** The time for which agents leave a branch to its living owner. */
class LivingOwnersTest {

    private final AtomicLong nanos =
            new AtomicLong(Long.MAX_VALUE); // a monotonic clock may begin anywhere, and overflow
    private final LivingOwners owners = new LivingOwners(nanos::get);

    private static BranchId branch(long sequence) {
        Gtrid gtrid = new Gtrid(new GroupId(1), 1, new SessionId(1), sequence);
        return BranchId.of(gtrid, new ResourceName("orders"), 1);
    }

    @Test
    void liveOwnerKeepsBranchForThirtySecondsAfterAgentsFirstAttempt() {
        assertThat(owners.keeps(branch(1))).isTrue();
        nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(29_999));
        assertThat(owners.keeps(branch(1))).isTrue();
        assertThat(owners.keeps(branch(2))).isTrue();
        nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(1));
        assertThat(owners.keeps(branch(1))).isFalse();
        assertThat(owners.keeps(branch(2))).isTrue();
    }

    @Test
    void branchThatIsNoLongerPreparedIsNoLongerTracked() {
        owners.keeps(branch(1));
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(31));
        owners.retain(List.of(branch(2)));
        assertThat(owners.keeps(branch(1))).isTrue();
    }
}
