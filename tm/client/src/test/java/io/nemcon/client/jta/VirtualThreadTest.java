package io.nemcon.client.jta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.fake.FakeBranch;
import io.nemcon.client.fake.FakeGroup.Delivery;
import io.nemcon.core.protocol.SessionCommand;
import jakarta.transaction.Status;
import jakarta.transaction.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests transactions on virtual threads. */
class VirtualThreadTest {

    private static final int THREADS = 64;

    private final JtaFixture fixture = new JtaFixture();
    private final NemconTransactionManager manager = fixture.manager;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    @AfterEach
    void close() {
        threads.shutdownNow();
        fixture.close();
    }

    private List<Future<Object>> submitToAllThreads(Callable<Object> work) {
        List<Future<Object>> futures = new ArrayList<>();
        for (int i = 0; i < THREADS; i++) {
            futures.add(threads.submit(work));
        }
        return futures;
    }

    private static void awaitAll(List<Future<Object>> futures) throws Exception {
        for (Future<Object> future : futures) {
            future.get(60, TimeUnit.SECONDS);
        }
    }

    @Test
    void transactionCanBeSuspendedAndResumedAcrossVirtualThreads() throws Exception {
        manager.begin();
        FakeBranch orders = fixture.enlist("orders");
        Transaction transaction = manager.suspend();
        for (int i = 0; i < 3; i++) {
            threads.submit(() -> {
                        manager.resume(transaction);
                        assertThat(manager.getStatus()).isEqualTo(Status.STATUS_ACTIVE);
                        return manager.suspend();
                    })
                    .get(60, TimeUnit.SECONDS);
        }
        threads.submit(() -> {
                    manager.resume(transaction);
                    manager.commit();
                    return null;
                })
                .get(60, TimeUnit.SECONDS);

        assertThat(orders.calls()).endsWith("resume", "commitOnePhase", "release");
    }

    @Test
    void virtualThreadDoesNotPinCarrierDuringDatabaseCall() throws Exception {
        CountDownLatch allAreInside = new CountDownLatch(THREADS); // More than there are carrier threads.
        List<Future<Object>> futures = submitToAllThreads(() -> {
            manager.begin();
            fixture.enlist(
                    new FakeBranch("orders").onOnePhaseCommit(() -> {
                        allAreInside.countDown();
                        FakeBranch.await(allAreInside);
                        return OnePhaseEnd.COMMITTED;
                    }),
                    "orders");
            manager.commit();
            return null;
        });

        awaitAll(futures);
    }

    @Test
    void virtualThreadDoesNotPinCarrierWhileAwaitingDecision() throws Exception {
        fixture.group.treatNextRequests(SessionCommand.Decide.class, Delivery.HELD, THREADS);
        List<Future<Object>> futures = submitToAllThreads(() -> {
            manager.begin();
            fixture.enlist("orders");
            fixture.enlist("stock");
            manager.commit();
            return null;
        });
        Awaitility.await()
                .until(() ->
                        fixture.group.sentCommands(SessionCommand.Decide.class).size() == THREADS);
        fixture.group.deliverHeldRequests();

        awaitAll(futures);
    }

    @Test
    void transactionOnVirtualThreadTimesOut() throws Exception {
        try (JtaFixture shortTimeout = new JtaFixture(Duration.ofMillis(100), 64, NemconConfig.TRANSACTIONS_MAX)) {
            threads.submit(() -> {
                        shortTimeout.manager.begin();
                        shortTimeout.enlist("orders").awaitCall("release");
                        assertThatThrownBy(shortTimeout.manager::commit).hasMessageContaining("timed out");
                        return null;
                    })
                    .get(60, TimeUnit.SECONDS);
        }
    }
}
