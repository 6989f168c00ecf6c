package io.nemcon.torture.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.lock.LockingTransaction;
import jakarta.transaction.Status;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An app of the torture may be paused between the beginning of a transaction and its lock. */
class TimedOutLockTest {

    @Test
    void tryLockReturnsFalseInTimedOutTransaction(@TempDir Path folder) throws Exception {
        try (Nemcon nemcon = Nemcon.open(NemconConfig.embedded(folder))) {
            LockingTransaction transaction = nemcon.userTransaction();
            assertThatThrownBy(() -> Guard.tryLock(transaction, Duration.ZERO, "list"))
                    .as("outside of a transaction")
                    .isInstanceOf(IllegalStateException.class);
            transaction.setTransactionTimeout(1);
            transaction.begin();
            await().atMost(Duration.ofMinutes(1))
                    .pollInSameThread()
                    .until(() -> transaction.getStatus() == Status.STATUS_ROLLEDBACK);

            assertThat(Guard.tryLock(transaction, Duration.ZERO, "list")).isFalse();
            transaction.rollback();
        }
    }
}
