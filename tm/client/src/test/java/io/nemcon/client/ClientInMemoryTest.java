package io.nemcon.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.lock.DistributedLock;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ClientInMemoryTest {

    @Test
    void eachHasALedgerOfItsOwn() throws Exception {
        try (Nemcon one = Nemcon.open(NemconConfig.inMemory().name("one"));
                Nemcon other = Nemcon.open(NemconConfig.inMemory().name("other"))) {
            assertThat(one.locks().lock("order").tryLock()).isTrue();
            assertThat(other.locks().lock("order").tryLock(1, TimeUnit.SECONDS)).isTrue();
            assertThat(one.describe()).isEqualTo("a ledger in memory, which is lost when the client closes");
        }
    }

    @Test
    void itTakesMoreThanOneSegmentOfTheLog() throws Exception {
        try (Nemcon nemcon = Nemcon.open(NemconConfig.inMemory())) {
            String text = "x".repeat(100);
            for (int i = 0; i < 20_000; i++) {
                DistributedLock lock = nemcon.locks().lock(text + i % 10);
                lock.lock();
                lock.unlock();
            }
            assertThat(nemcon.locks().lock(text + 1).tryLock()).isTrue();
        }
    }
}
