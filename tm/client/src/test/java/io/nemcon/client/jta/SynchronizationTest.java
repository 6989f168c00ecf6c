package io.nemcon.client.jta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.fake.FakeBranch;
import io.nemcon.client.transaction.RollbackCause;
import io.nemcon.client.transaction.Synchronizations;
import io.nemcon.core.protocol.Reason;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SynchronizationTest {

    private final JtaFixture fixture = new JtaFixture();
    private final NemconTransactionManager manager = fixture.manager;
    private final SynchronizationRegistry registry = manager.synchronizationRegistry();
    private final List<String> events = new ArrayList<>();

    @AfterEach
    void close() {
        fixture.close();
    }

    private RecordingSynchronization recorder(String name) {
        return new RecordingSynchronization(name, events);
    }

    private void register(RecordingSynchronization recorder) {
        try {
            fixture.currentTransaction().registerSynchronization(recorder);
        } catch (Exception failed) {
            throw new IllegalStateException(failed);
        }
    }

    @Test
    void interposedSynchronizationsRunLastBeforeAndFirstAfterCompletion() throws Exception {
        manager.begin();
        registry.registerInterposedSynchronization(recorder("i1"));
        register(recorder("s1"));
        registry.registerInterposedSynchronization(recorder("i2"));
        register(recorder("s2"));
        manager.commit();

        assertThat(events)
                .containsExactly(
                        "s1 before",
                        "s2 before",
                        "i1 before",
                        "i2 before",
                        "i1 after 3",
                        "i2 after 3",
                        "s1 after 3",
                        "s2 after 3");
    }

    @Test
    void transactionIsActiveAndAcceptsWorkInBeforeCompletion() throws Exception {
        manager.begin();
        FakeBranch flushed = new FakeBranch("orders");
        register(recorder("s").onBeforeCompletion(() -> {
            assertThat(manager.getStatus()).isEqualTo(Status.STATUS_ACTIVE);
            assertThatCode(() -> fixture.enlist(flushed, "orders")).doesNotThrowAnyException();
        }));
        manager.commit();

        assertThat(flushed.calls()).containsExactly("open", "commitOnePhase", "release");
    }

    @Test
    void synchronizationRegisteredInBeforeCompletionRunsBeforeRemainingInterposedOnes() throws Exception {
        manager.begin();
        registry.registerInterposedSynchronization(recorder("i1").onBeforeCompletion(() -> register(recorder("late"))));
        registry.registerInterposedSynchronization(recorder("i2"));
        register(recorder("s1").onBeforeCompletion(() -> registry.registerInterposedSynchronization(recorder("i3"))));
        manager.commit();

        assertThat(events)
                .containsSubsequence("s1 before", "i1 before", "late before", "i2 before", "i3 before", "i1 after 3")
                .hasSize(10);
    }

    @Test
    void rollbackCallsOnlyAfterCompletion() throws Exception {
        manager.begin();
        register(recorder("s"));
        registry.registerInterposedSynchronization(recorder("i"));
        manager.rollback();

        assertThat(events).containsExactly("i after 4", "s after 4");
    }

    @Test
    void commitOfRollbackOnlyTransactionSkipsBeforeCompletion() throws Exception {
        manager.begin();
        register(recorder("s"));
        manager.setRollbackOnly();

        assertThatThrownBy(manager::commit).isInstanceOf(RollbackException.class);
        assertThat(events).containsExactly("s after 4");
    }

    @Test
    void exceptionAfterSetRollbackOnlyInBeforeCompletionBecomesRollbackCause() throws Exception {
        manager.begin();
        FakeBranch orders = fixture.enlist("orders");
        IllegalStateException stale = new IllegalStateException("stale row");
        registry.registerInterposedSynchronization(recorder("provider").onBeforeCompletion(() -> {
            registry.setRollbackOnly();
            throw stale;
        }));

        assertThatThrownBy(manager::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("stale row")
                .hasCause(stale);
        assertThat(orders.calls()).containsExactly("open", "rollback", "release");
    }

    @Test
    void laterExceptionReplacesNeitherFirstExceptionNorTimeoutReason() {
        RollbackCause first = new RollbackCause(Reason.APPLICATION, "one", new IllegalStateException("1"));
        RollbackCause second = new RollbackCause(Reason.APPLICATION, "two", new IllegalStateException("2"));
        RollbackCause timeout = new RollbackCause(Reason.TIMEOUT, "it timed out");

        assertThat(first.withExceptionFrom(second)).isSameAs(first);
        assertThat(timeout.withExceptionFrom(second))
                .isEqualTo(new RollbackCause(Reason.TIMEOUT, "it timed out", second.exception()));
    }

    @Test
    void uncheckedExceptionInBeforeCompletionRollsBackAndBecomesCause() throws Exception {
        manager.begin();
        FakeBranch orders = fixture.enlist("orders");
        IllegalStateException thrown = new IllegalStateException("flush failed");
        register(recorder("s1").onBeforeCompletion(() -> {
            throw thrown;
        }));
        register(recorder("s2"));

        assertThatThrownBy(manager::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("flush failed")
                .hasCause(thrown);
        assertThat(events).containsExactly("s1 before", "s1 after 4", "s2 after 4");
        assertThat(orders.calls()).containsExactly("open", "rollback", "release");
    }

    @Test
    void errorInBeforeCompletionRollsBack() throws Exception {
        manager.begin();
        register(recorder("s").onBeforeCompletion(() -> {
            throw new AssertionError("not as expected");
        }));

        assertThatThrownBy(manager::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("not as expected");
    }

    @Test
    void setRollbackOnlyInBeforeCompletionRollsBack() throws Exception {
        manager.begin();
        fixture.enlist("orders");
        register(recorder("s1").onBeforeCompletion(registry::setRollbackOnly));
        register(recorder("s2"));

        assertThatThrownBy(manager::commit).isInstanceOf(RollbackException.class);
        assertThat(events).containsExactly("s1 before", "s1 after 4", "s2 after 4");
    }

    @Test
    void exceptionInAfterCompletionAffectsNeitherCommitNorOtherSynchronizations() throws Exception {
        manager.begin();
        FakeBranch orders = fixture.enlist("orders");
        register(recorder("s1").onAfterCompletion(() -> {
            throw new IllegalStateException("too late");
        }));
        register(recorder("s2"));
        manager.commit();

        assertThat(events).contains("s1 after 3", "s2 after 3");
        assertThat(orders.calls()).contains("commitOnePhase");
    }

    @Test
    void afterCompletionSeesReleasedBranchesAndFinalStatus() throws Exception {
        manager.begin();
        FakeBranch orders = fixture.enlist("orders");
        register(recorder("s").onAfterCompletion(() -> {
            assertThat(orders.calls()).endsWith("release");
            assertThat(registry.getTransactionStatus()).isEqualTo(Status.STATUS_COMMITTED);
            events.add("looked");
        }));
        manager.commit();

        assertThat(events).contains("looked");
    }

    @Test
    void afterCompletionGetsStatusUnknownIfOutcomeIsUnknown() throws Exception {
        manager.begin();
        fixture.enlist(new FakeBranch("orders").onOnePhaseCommit(() -> OnePhaseEnd.unknown("gone")), "orders");
        register(recorder("s"));

        assertThatThrownBy(manager::commit).isInstanceOf(OutcomeUnknownException.class);
        assertThat(events).containsExactly("s before", "s after " + Status.STATUS_UNKNOWN);
    }

    @Test
    void beforeCompletionCannotCommitOrRollBackAndAfterCompletionCannotRegisterOrBegin() throws Exception {
        manager.begin();
        List<Throwable> thrown = new ArrayList<>();
        register(recorder("s")
                .onBeforeCompletion(() -> {
                    thrown.add(catchException(manager::commit));
                    thrown.add(catchException(manager::rollback));
                })
                .onAfterCompletion(() -> {
                    thrown.add(catchException(() -> registry.registerInterposedSynchronization(recorder("late"))));
                    thrown.add(catchException(
                            () -> fixture.currentTransaction().registerSynchronization(recorder("late"))));
                    thrown.add(catchException(manager::begin));
                }));
        manager.commit();

        assertThat(thrown).hasSize(5);
        assertThat(thrown.subList(0, 4)).allMatch(IllegalStateException.class::isInstance);
        assertThat(thrown.get(4)).isInstanceOf(jakarta.transaction.NotSupportedException.class);
        assertThat(events).containsExactly("s before", "s after 3");
        assertThat(manager.getStatus()).isEqualTo(Status.STATUS_NO_TRANSACTION);
    }

    private interface Call {
        void run() throws Exception;
    }

    private static Throwable catchException(Call call) {
        try {
            call.run();
            return null;
        } catch (Exception thrown) {
            return thrown;
        }
    }

    @Test
    void interposedSynchronizationMayBeRegisteredAfterSetRollbackOnly() throws Exception {
        manager.begin();
        manager.setRollbackOnly();
        registry.registerInterposedSynchronization(recorder("i"));
        manager.rollback();

        assertThat(events).containsExactly("i after 4");
    }

    @Test
    void endlessChainOfSynchronizationsHitsLimitAndRollsBack() throws Exception {
        manager.begin();
        registerEndlessSynchronizationChain();

        assertThatThrownBy(manager::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("synchronizationsMax");
    }

    private void registerEndlessSynchronizationChain() {
        register(new RecordingSynchronization("again", new ArrayList<>())
                .onBeforeCompletion(this::registerEndlessSynchronizationChain));
    }

    @Test
    void registeringNullSynchronizationThrows() throws Exception {
        manager.begin();
        NemconTransaction transaction = fixture.currentTransaction();
        assertThatThrownBy(() -> transaction.registerSynchronization(null)).isInstanceOf(NullPointerException.class);
        assertThatThrownBy(() -> registry.registerInterposedSynchronization(null))
                .isInstanceOf(NullPointerException.class);
        manager.commit();
    }

    @Test
    void beforeCompletionRunsInCommittingTransactionEvenIfThreadHasAnother() throws Exception {
        manager.begin();
        NemconTransaction transaction = fixture.currentTransaction();
        FakeBranch flushed = new FakeBranch("orders");
        register(recorder("s").onBeforeCompletion(() -> {
            events.add(transaction.equals(manager.getTransaction()) ? "own" : "other");
            enlist(flushed);
        }));
        manager.suspend();
        try (OtherThread other = new OtherThread()) {
            other.run(() -> {
                manager.begin();
                Object otherTransaction = manager.getTransaction();
                transaction.commit();
                assertThat(manager.getTransaction()).isSameAs(otherTransaction);
                manager.rollback();
            });
        }

        assertThat(events).containsExactly("s before", "own", "s after 3");
        assertThat(flushed.calls()).contains("commitOnePhase");
    }

    private void enlist(FakeBranch branch) {
        try {
            fixture.enlist(branch, "orders");
        } catch (java.sql.SQLException failed) {
            throw new IllegalStateException(failed);
        }
    }

    @Test
    void committingSuspendedTransactionLeavesThreadWithoutTransaction() throws Exception {
        manager.begin();
        NemconTransaction transaction = fixture.currentTransaction();
        FakeBranch orders = fixture.enlist("orders");
        register(recorder("s"));
        manager.suspend();
        transaction.commit();

        assertThat(manager.getTransaction()).isNull();
        assertThat(orders.calls()).contains("commitOnePhase");
    }

    @Test
    void beforeCompletionMaySuspendRunAnotherTransactionAndResume() throws Exception {
        FakeBranch innerBranch = new FakeBranch("apart");
        manager.begin();
        FakeBranch orders = fixture.enlist("orders");
        register(recorder("s1").onBeforeCompletion(() -> commitSeparateTransaction(innerBranch, true)));
        register(recorder("s2").onBeforeCompletion(() -> enlist(new FakeBranch("again"))));
        manager.commit();

        assertThat(innerBranch.calls()).containsExactly("open", "commitOnePhase", "release");
        assertThat(orders.calls()).containsExactly("open", "suspend", "resume", "commitOnePhase", "release");
        assertThat(events).containsExactly("s1 before", "s2 before", "s1 after 3", "s2 after 3");
        assertThat(manager.getTransaction()).isNull();
    }

    @Test
    void nextSynchronizationStillSeesTransactionThatPreviousOneLeftSuspended() throws Exception {
        manager.begin();
        NemconTransaction transaction = fixture.currentTransaction();
        FakeBranch orders = fixture.enlist("orders");
        register(recorder("s1").onBeforeCompletion(() -> commitSeparateTransaction(new FakeBranch("apart"), false)));
        register(recorder("s2")
                .onBeforeCompletion(() -> events.add(transaction.equals(manager.getTransaction()) ? "own" : "other")));
        manager.commit();

        assertThat(events).contains("own").doesNotContain("other");
        assertThat(orders.calls()).contains("commitOnePhase");
        assertThat(manager.getTransaction()).isNull();
    }

    private void commitSeparateTransaction(FakeBranch branch, boolean resumes) {
        try {
            jakarta.transaction.Transaction transaction = manager.suspend();
            manager.begin();
            fixture.enlist(branch, "apart");
            manager.commit();
            if (resumes) {
                manager.resume(transaction);
            }
        } catch (Exception failed) {
            throw new IllegalStateException(failed);
        }
    }

    @Test
    void transactionBegunInAfterCompletionStaysActiveAfterCommitReturns() throws Exception {
        manager.begin();
        register(recorder("s").onAfterCompletion(() -> {
            try {
                manager.suspend();
                manager.begin();
            } catch (Exception failed) {
                throw new IllegalStateException(failed);
            }
        }));
        manager.commit();

        assertThat(manager.getStatus()).isEqualTo(Status.STATUS_ACTIVE);
        manager.rollback();
    }

    @Test
    void exceptionInAfterCompletionIsLoggedWithTransactionId() throws Exception {
        ch.qos.logback.core.read.ListAppender<ch.qos.logback.classic.spi.ILoggingEvent> log =
                new ch.qos.logback.core.read.ListAppender<>();
        ch.qos.logback.classic.Logger logger =
                (ch.qos.logback.classic.Logger) org.slf4j.LoggerFactory.getLogger(Synchronizations.class);
        log.start();
        logger.addAppender(log);
        try {
            manager.begin();
            String gtrid = fixture.gtrid().toString();
            register(recorder("s").onAfterCompletion(() -> {
                throw new IllegalStateException("too late");
            }));
            manager.commit();

            assertThat(log.list).singleElement().satisfies(event -> {
                assertThat(event.getFormattedMessage()).contains(gtrid, "afterCompletion");
                assertThat(event.getThrowableProxy().getMessage()).isEqualTo("too late");
            });
        } finally {
            logger.detachAppender(log);
        }
    }
}
