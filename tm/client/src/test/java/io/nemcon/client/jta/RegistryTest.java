package io.nemcon.client.jta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.client.fake.FakeBranch;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the TransactionSynchronizationRegistry (JTA 2.0, section 3.6). */
class RegistryTest {

    private final JtaFixture fixture = new JtaFixture();
    private final NemconTransactionManager manager = fixture.manager;
    private final OtherThread otherThread = new OtherThread();
    private final SynchronizationRegistry registry = manager.synchronizationRegistry();

    @AfterEach
    void close() {
        otherThread.close();
        fixture.close();
    }

    @Test
    void registryStoresValuesPerTransaction() throws Exception {
        assertThat(registry.getTransactionKey()).isNull();
        assertThat(registry.getTransactionStatus()).isEqualTo(Status.STATUS_NO_TRANSACTION);
        assertThatThrownBy(() -> registry.putResource("k", "v")).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> registry.getResource("k")).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(registry::getRollbackOnly).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(registry::setRollbackOnly).isInstanceOf(IllegalStateException.class);

        manager.begin();
        Object key = registry.getTransactionKey();
        registry.putResource("k", "v");
        assertThat(registry.getResource("k")).isEqualTo("v");
        assertThat(registry.getResource("other")).isNull();
        assertThatThrownBy(() -> registry.getResource(null)).isInstanceOf(NullPointerException.class);
        assertThatThrownBy(() -> registry.putResource(null, "v")).isInstanceOf(NullPointerException.class);
        assertThat(registry.getRollbackOnly()).isFalse();
        registry.setRollbackOnly();
        assertThat(registry.getRollbackOnly()).isTrue();
        manager.rollback();

        manager.begin();
        assertThat(registry.getTransactionKey()).isNotEqualTo(key);
        assertThat(registry.getResource("k")).isNull();
        manager.rollback();
    }

    @Test
    void transactionKeyIsEqualOnAllAssociatedThreads() throws Exception {
        manager.begin();
        Transaction transaction = manager.getTransaction();
        Object key = registry.getTransactionKey();
        Object keyOnOtherThread = otherThread.call(() -> {
            manager.resume(transaction);
            Object same = manager.synchronizationRegistry().getTransactionKey();
            manager.suspend();
            return same;
        });

        assertThat(keyOnOtherThread).isEqualTo(key).hasSameHashCodeAs(key);
        assertThat(key).hasToString(fixture.gtrid().toString());
        manager.rollback();
        assertThat(registry.getTransactionKey()).isNull();
    }

    @Test
    void putResourceReplacesValueAndAcceptsNull() throws Exception {
        manager.begin();
        registry.putResource("k", "old");
        registry.putResource("k", "new");
        assertThat(registry.getResource("k")).isEqualTo("new");
        registry.putResource("k", null);
        assertThat(registry.getResource("k")).isNull();
        manager.rollback();
    }

    @Test
    void suspendedTransactionKeepsItsRegistryValues() throws Exception {
        manager.begin();
        registry.putResource("k", "outer");
        Transaction outer = manager.suspend();
        manager.begin();
        assertThat(registry.getResource("k")).isNull();
        registry.putResource("k", "inner");
        manager.commit();
        manager.resume(outer);

        assertThat(registry.getResource("k")).isEqualTo("outer");
        manager.commit();
    }

    @Test
    void registryValuesAreVisibleToSynchronizationsAndClearedAfterwards() throws Exception { // JTA 2.0, 3.6
        List<Object> seen = new ArrayList<>();
        manager.begin();
        NemconTransaction transaction = fixture.currentTransaction();
        registry.putResource("k", "v");
        registry.registerInterposedSynchronization(new RecordingSynchronization("i", new ArrayList<>())
                .onBeforeCompletion(() -> seen.add(registry.getResource("k")))
                .onAfterCompletion(() -> seen.add(registry.getResource("k"))));
        manager.commit();

        assertThat(seen).containsExactly("v", "v");
        assertThat(areValuesCleared(transaction)).isTrue();
    }

    @Test
    void afterTimeoutRegistryReportsRollbackAndRefusesValuesAndSynchronizations() throws Exception {
        try (JtaFixture shortTimeout = new JtaFixture(Duration.ofMillis(100), 64, NemconConfig.TRANSACTIONS_MAX)) {
            SynchronizationRegistry timedOutRegistry = shortTimeout.manager.synchronizationRegistry();
            shortTimeout.manager.begin();
            NemconTransaction transaction = shortTimeout.currentTransaction();
            Awaitility.await().until(() -> areValuesCleared(transaction));

            assertThat(timedOutRegistry.getTransactionStatus()).isEqualTo(Status.STATUS_ROLLEDBACK);
            assertThat(timedOutRegistry.getRollbackOnly()).isTrue();
            timedOutRegistry.setRollbackOnly(); // Allowed, because the transaction has rolled back.
            assertThatThrownBy(() -> timedOutRegistry.putResource("k", "v"))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("timed out");
            assertThatThrownBy(() -> timedOutRegistry.getResource("k")).isInstanceOf(IllegalStateException.class);
            assertThatThrownBy(() -> timedOutRegistry.registerInterposedSynchronization(
                            new RecordingSynchronization("i", new ArrayList<>())))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("timed out");
            shortTimeout.manager.rollback();
        }
    }

    private static boolean areValuesCleared(NemconTransaction transaction) {
        return transaction.global().values().isCleared();
    }

    @Test
    void registeringSynchronizationWithoutTransactionThrows() {
        assertThatThrownBy(() -> registry.registerInterposedSynchronization(
                        new RecordingSynchronization("i", new ArrayList<>())))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void getRollbackOnlyIsTrueInAfterCompletionOfRefusedCommit() throws Exception {
        List<Boolean> seen = new ArrayList<>();
        manager.begin();
        fixture.enlist("orders");
        fixture.enlist(new FakeBranch("stock").onPrepare(() -> PrepareAnswer.no("unique key")), "stock");
        registry.registerInterposedSynchronization(new RecordingSynchronization("i", new ArrayList<>())
                .onAfterCompletion(() -> seen.add(registry.getRollbackOnly())));

        assertThatThrownBy(manager::commit).isInstanceOf(RollbackException.class);
        assertThat(seen).containsExactly(true);
    }
}
