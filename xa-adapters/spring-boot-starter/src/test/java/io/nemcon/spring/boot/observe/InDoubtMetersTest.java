package io.nemcon.spring.boot.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.metrics.TransactionMetrics;
import io.nemcon.core.commit.Told;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Reason;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InDoubtMetersTest {

    @ParameterizedTest
    @CsvSource({"true, 0", "false, 1"})
    void aTransactionIsCountedUntilItsDoubtEnds(boolean decided, int unresolved) {
        try (Nemcon nemcon = Nemcon.open(NemconConfig.inMemory())) {
            MeterRegistry registry = new SimpleMeterRegistry();
            TransactionMeters meters = new TransactionMeters(() -> nemcon);
            meters.bindTo(registry);
            TransactionMetrics transaction = meters.begun(new Gtrid(new GroupId(1), 1, new SessionId(1), 1), false);

            transaction.ended(new Told(Told.Kind.UNKNOWN, Reason.NONE, "no answer"));
            assertThat(registry.get("nemcon.transactions.in.doubt").gauge().value())
                    .isOne();
            transaction.doubtEnded(decided);

            assertThat(registry.get("nemcon.transactions.in.doubt").gauge().value())
                    .isZero();
            assertThat(registry.get("nemcon.transactions.unresolved").counter().count())
                    .isEqualTo(unresolved);
        }
    }
}
