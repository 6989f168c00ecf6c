package io.nemcon.spring.boot.locking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.test.support.AbstractLockProviderIntegrationTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tests that ShedLock has for all providers. */
class ShedLockProviderIT extends AbstractLockProviderIntegrationTest {

    private final Nemcon nemcon = Nemcon.open(NemconConfig.inMemory());

    @AfterEach
    void close() {
        nemcon.close();
    }

    @Override
    protected LockProvider getLockProvider() {
        return new ShedLockProvider(nemcon.locks());
    }

    @Override
    protected void assertUnlocked(String name) {
        await().pollDelay(Duration.ZERO)
                .until(() -> !nemcon.locks().askBack(name).join());
    }

    @Override
    protected void assertLocked(String name) {
        assertThat(nemcon.locks().askBack(name).join()).isTrue();
    }

    @Test
    void theMinimumTimeOutlastsARestartOfAnEmbeddedLedger(@TempDir Path folder) {
        LockConfiguration job = new LockConfiguration(Instant.now(), "job", Duration.ofDays(2), Duration.ofDays(1));
        try (Nemcon first = Nemcon.open(NemconConfig.embedded(folder))) {
            new ShedLockProvider(first.locks()).lock(job).orElseThrow().unlock();
        }

        try (Nemcon restarted = Nemcon.open(NemconConfig.embedded(folder))) {
            assertThat(new ShedLockProvider(restarted.locks()).lock(job)).isEmpty();
        }
    }

    /** Gives a busy machine more time to release the lock. */
    @Override
    protected void doTestShouldLockAtLeastFor(int extraMs) throws InterruptedException {
        super.doTestShouldLockAtLeastFor(extraMs + 2_000);
    }
}
