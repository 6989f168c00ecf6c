package io.nemcon.client.jta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.client.fake.FakeBranch;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests transactions while the coordinator group does not respond because it has lost its quorum. */
class MajorityLostTest {

    private final JtaFixture fixture = new JtaFixture();
    private final NemconTransactionManager manager = fixture.manager;

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void onePhaseCommitSucceedsWithoutQuorum() throws Exception {
        fixture.group.stopResponding();
        for (int i = 0; i < 10; i++) {
            manager.begin();
            FakeBranch orders = fixture.enlist("orders");
            manager.commit();
            assertThat(orders.calls()).containsExactly("open", "commitOnePhase", "release");
        }
    }

    @Test
    void singleWriterCommitAndRollbackSucceedWithoutQuorum() throws Exception {
        fixture.group.stopResponding();
        manager.begin();
        FakeBranch reader =
                fixture.enlist(new FakeBranch("reader").appearReadOnly(() -> PrepareAnswer.READ_ONLY), "reader");
        FakeBranch writer = fixture.enlist("writer");
        manager.commit();
        assertThat(reader.calls()).containsExactly("open", "endReadOnly", "release");
        assertThat(writer.calls()).containsExactly("open", "commitOnePhase", "release");

        manager.begin();
        FakeBranch orders = fixture.enlist("orders");
        FakeBranch stock = fixture.enlist("stock");
        manager.rollback();
        assertThat(orders.calls()).containsExactly("open", "rollback", "release");
        assertThat(stock.calls()).containsExactly("open", "rollback", "release");
    }

    @Test
    void twoPhaseCommitWithoutQuorumThrowsOutcomeUnknownAfterTimeout() throws Exception {
        try (JtaFixture shortTimeout = new JtaFixture(Duration.ofMillis(100), 64, NemconConfig.TRANSACTIONS_MAX)) {
            shortTimeout.group.stopResponding();
            shortTimeout.manager.begin();
            FakeBranch orders = shortTimeout.enlist("orders");
            shortTimeout.enlist("stock");

            assertThatThrownBy(shortTimeout.manager::commit).isInstanceOf(OutcomeUnknownException.class);
            assertThat(orders.calls()).containsExactly("open", "prepare");
        }
    }
}
