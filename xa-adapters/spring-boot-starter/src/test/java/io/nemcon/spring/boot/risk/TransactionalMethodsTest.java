package io.nemcon.spring.boot.risk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import io.nemcon.spring.boot.lock.TransactionLock;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.JdbcTemplateAutoConfiguration;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.core.task.VirtualThreadTaskExecutor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The usual mistakes with {@code @Transactional} are risks, and the correct code that resembles them is not. */
class TransactionalMethodsTest {
    private static volatile Thread testThread;

    interface Use {
        void of(Orders orders) throws Exception;
    }

    /** Like a Spring Data repository, it begins a transaction if its caller has none. */
    @Transactional
    static class Repository {
        @Autowired
        private JdbcTemplate jdbc;

        public void save(int id) {
            insert(id);
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void saveSeparately(int id) {
            insert(id);
        }

        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        public void saveWithoutTransaction(int id) {
            insert(id);
        }

        /** Writes only when the test's thread has begun to wait. */
        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        public void saveWhenAwaited() {
            await().pollInSameThread().until(() -> testThread.getState() == Thread.State.WAITING);
            insert(1);
        }

        public int count() {
            return jdbc.queryForObject("SELECT count(*) FROM item", Integer.class);
        }

        public void saveAndFail() throws IOException {
            insert(1);
            throw new IOException("the printer is out of paper");
        }

        private void insert(int id) {
            jdbc.update("INSERT INTO item VALUES (?)", id);
        }
    }

    static class Documents {
        @Autowired
        Repository repository;

        @Transactional
        public void writeInAnInheritedMethod() {
            synchronized (repository) {
                repository.save(1);
            }
        }
    }

    static class Orders extends Documents {
        private final Object monitor = new Object();
        private final Lock lock = new ReentrantLock();
        private volatile Lock createdLate;

        @Autowired
        private ObjectProvider<Orders> self;

        @Autowired
        private JdbcTemplate jdbc;

        @Autowired
        private Repository repository;

        @Autowired
        private TransactionTemplate template;

        public void callOwnMethod() {
            write();
        }

        public void callOwnMethodThatUsesARepository() {
            writeThroughRepository();
        }

        public void callPrivateMethod() {
            writePrivately();
        }

        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        public void callOwnMethodWithoutTransaction() {
            writeThroughRepository();
        }

        @Transactional
        public void write() {
            jdbc.update("INSERT INTO item VALUES (1)");
        }

        @Transactional
        public void writeThroughRepository() {
            repository.save(1);
        }

        @Transactional
        private void writePrivately() {
            jdbc.update("INSERT INTO item VALUES (1)");
        }

        @Transactional
        public void writeOnTheCommonPool() {
            CompletableFuture.runAsync(() -> repository.save(1)).join();
        }

        @Transactional
        public void awaitAMethodReference() {
            CompletableFuture.runAsync(repository::saveWhenAwaited).join();
        }

        @Transactional
        public void awaitALambdaOfAHelper() {
            inBackground();
        }

        private void inBackground() {
            CompletableFuture.runAsync(() -> repository.saveWhenAwaited()).join();
        }

        public void awaitATaskWithoutATransaction() {
            CompletableFuture.runAsync(() -> repository.save(1)).join();
        }

        @Transactional
        @TransactionLock("'item'")
        public void callOwnMethodUnderItsLock() {
            writeUnderALock();
        }

        @Transactional
        public void callOwnMethodWithALock() {
            writeUnderALock();
        }

        @Transactional
        @TransactionLock("'item'")
        public void writeUnderALock() {
            repository.save(1);
        }

        @Transactional
        public synchronized void writeInASynchronizedMethod() {
            repository.save(1);
        }

        @Transactional
        public void writeInASynchronizedBlock() {
            synchronized (Orders.class) {
                repository.save(1);
            }
        }

        @Transactional
        public void writeInABlockAfterManyWrites() {
            for (int i = 0; i < 30; i++) {
                jdbc.update("DELETE FROM item");
            }
            synchronized (repository) {
                repository.save(1);
            }
        }

        @Transactional
        public void writeUnderTheMonitorOfAField() {
            synchronized (monitor) {
                jdbc.update("INSERT INTO item VALUES (1)");
            }
        }

        @Transactional
        public void writeUnderAReentrantLock() {
            lock.lock();
            try {
                jdbc.update("INSERT INTO item VALUES (1)");
            } finally {
                lock.unlock();
            }
        }

        public void lockAroundATransaction() {
            lock.lock();
            try {
                self.getObject().writeUnderAReentrantLock();
            } finally {
                lock.unlock();
            }
        }

        @Transactional
        @SuppressWarnings("LockNotBeforeTry") // The synchronization unlocks it.
        public void holdALockUntilCompletion() {
            lock.lock();
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                    lock.unlock();
                }
            });
            repository.save(1);
        }

        public synchronized void synchronizeAroundASynchronizedMethod() {
            self.getObject().writeInASynchronizedMethod();
        }

        @Transactional
        public synchronized void flushAfterASynchronizedMethod() {
            writeAtTheCommit();
        }

        @Transactional
        public void flushAfterReadingInASynchronizedBlock() {
            synchronized (this) {
                repository.count();
                writeAtTheCommit();
            }
        }

        @Transactional
        public void flushWithoutAnyLock() {
            repository.count();
            writeAtTheCommit();
        }

        @Transactional
        public void readInASynchronizedBlockAndWriteAfterIt() {
            synchronized (this) {
                repository.count();
            }
            repository.save(1);
        }

        @Transactional
        public void callOwnMethodThatFlushesUnderALock() {
            flushUnderALock();
        }

        @Transactional
        @TransactionLock("'item'")
        public void flushUnderALock() {
            repository.count();
            writeAtTheCommit();
        }

        /** JPA writes the changes of entities at this moment. */
        private void writeAtTheCommit() {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    jdbc.update("INSERT INTO item VALUES (1)");
                }
            });
        }

        public void holdAnotherObjectAroundAndInside() {
            synchronized (repository) {
                self.getObject().writeInABlockAfterManyWrites();
            }
        }

        @Transactional
        public void writeUnderALockThatIsCreatedLate() {
            Lock late = createdLate;
            late.lock();
            try {
                jdbc.update("INSERT INTO item VALUES (1)");
            } finally {
                late.unlock();
            }
        }

        public void createALockAfterTheFirstTransaction() {
            self.getObject().read();
            createdLate = new ReentrantLock();
            self.getObject().writeUnderALockThatIsCreatedLate();
        }

        @Transactional
        public void deleteEverything() {
            jdbc.update("DELETE FROM item");
        }

        public synchronized void synchronizeAroundATransaction() {
            repository.save(1);
        }

        @Transactional
        public void failWithACheckedException() throws IOException {
            repository.saveAndFail();
        }

        @Transactional(noRollbackFor = IOException.class)
        public void keepWorkOnPurpose() throws IOException {
            repository.saveAndFail();
        }

        @Transactional
        public void catchACheckedException() {
            try {
                repository.saveAndFail();
            } catch (IOException expected) {
                repository.count();
            }
        }

        @Transactional
        public void failBeforeWriting() throws IOException {
            throw new IOException("there are " + repository.count() + " items");
        }

        @Transactional
        public void callOwnMethodInATransaction() {
            write();
        }

        public void callOwnMethodInATemplate() {
            template.executeWithoutResult(status -> writeSeparately());
        }

        public void callOwnMethodThatReads() {
            read();
        }

        @Transactional
        public void read() {
            CompletableFuture.supplyAsync(() -> repository.count()).join();
            repository.count();
        }

        @Transactional
        public void writeSeparately() {
            List.of(1).forEach(id -> repository.saveSeparately(id));
        }

        @Transactional
        public void writeWithoutTransactionOnPurpose() {
            List.of(1).forEach(id -> repository.saveWithoutTransaction(id));
        }

        @Transactional
        public void writeAfterCompletion() {
            Runnable write = () -> repository.saveSeparately(1);
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                    write.run();
                }
            });
        }

        public void writeWithoutAnyAnnotation() {
            jdbc.update("INSERT INTO item VALUES (1)");
        }
    }

    private static ApplicationContextRunner application(String... properties) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        NemconAutoConfiguration.class,
                        DataSourceAutoConfiguration.class,
                        JdbcTemplateAutoConfiguration.class,
                        TransactionAutoConfiguration.class))
                .withBean(Repository.class)
                .withBean(Orders.class)
                .withPropertyValues("nemcon.in-memory=true", "spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID())
                .withPropertyValues(properties);
    }

    private static Arguments mistake(String name, Use use, RiskKind kind, String method) {
        return Arguments.of(Named.of(name, use), kind, Orders.class.getName() + "." + method);
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                mistake("a call through this", Orders::callOwnMethod, RiskKind.SELF_INVOCATION, "write"),
                mistake("a private method", Orders::callPrivateMethod, RiskKind.SELF_INVOCATION, "writePrivately"),
                mistake(
                        "a call through this, above a repository",
                        Orders::callOwnMethodThatUsesARepository,
                        RiskKind.SELF_INVOCATION,
                        "writeThroughRepository"),
                mistake(
                        "a call through this, below NOT_SUPPORTED",
                        Orders::callOwnMethodWithoutTransaction,
                        RiskKind.SELF_INVOCATION,
                        "writeThroughRepository"),
                mistake(
                        "a lambda on the common pool",
                        Orders::writeOnTheCommonPool,
                        RiskKind.WORK_ON_OTHER_THREAD,
                        "writeOnTheCommonPool"),
                mistake(
                        "a method reference",
                        Orders::awaitAMethodReference,
                        RiskKind.WORK_ON_OTHER_THREAD,
                        "awaitAMethodReference"),
                mistake(
                        "a lambda of a helper",
                        Orders::awaitALambdaOfAHelper,
                        RiskKind.WORK_ON_OTHER_THREAD,
                        "inBackground"),
                mistake(
                        "a lock through this",
                        Orders::callOwnMethodWithALock,
                        RiskKind.SELF_INVOCATION,
                        "writeUnderALock"),
                mistake(
                        "a synchronized method",
                        Orders::writeInASynchronizedMethod,
                        RiskKind.LOCK_RELEASED_EARLY,
                        "writeInASynchronizedMethod"),
                mistake(
                        "a synchronized block",
                        Orders::writeInASynchronizedBlock,
                        RiskKind.LOCK_RELEASED_EARLY,
                        "writeInASynchronizedBlock"),
                mistake(
                        "a block after many writes",
                        Orders::writeInABlockAfterManyWrites,
                        RiskKind.LOCK_RELEASED_EARLY,
                        "writeInABlockAfterManyWrites"),
                mistake(
                        "a block in an inherited method",
                        Orders::writeInAnInheritedMethod,
                        RiskKind.LOCK_RELEASED_EARLY,
                        "writeInAnInheritedMethod"),
                mistake(
                        "a ReentrantLock",
                        Orders::writeUnderAReentrantLock,
                        RiskKind.LOCK_RELEASED_EARLY,
                        "writeUnderAReentrantLock"),
                mistake(
                        "a lock that is created late",
                        Orders::createALockAfterTheFirstTransaction,
                        RiskKind.LOCK_RELEASED_EARLY,
                        "writeUnderALockThatIsCreatedLate"),
                mistake(
                        "a flush after a synchronized method",
                        Orders::flushAfterASynchronizedMethod,
                        RiskKind.LOCK_RELEASED_EARLY,
                        "flushAfterASynchronizedMethod"),
                mistake(
                        "a flush after a lock through this",
                        Orders::callOwnMethodThatFlushesUnderALock,
                        RiskKind.SELF_INVOCATION,
                        "flushUnderALock"),
                mistake(
                        "a checked exception",
                        Orders::failWithACheckedException,
                        RiskKind.COMMIT_AFTER_EXCEPTION,
                        "failWithACheckedException"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeIsListedAndHasItsUsualEffectByDefault(Use use, RiskKind kind, String method) {
        application().run(context -> {
            run(use, context);
            assertThat(risks(context))
                    .extracting(Risk::kind, Risk::subject, Risk::status)
                    .containsExactly(tuple(kind, method, Risk.Status.OPEN));
            assertThat(context.getBean(Repository.class).count()).isOne();
        });
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aRefusedMistakeFailsAndStoresNothing(Use use, RiskKind kind, String method) {
        application("nemcon.risks=refuse").run(context -> {
            assertThat(run(use, context)).isNotNull();
            assertThat(risks(context))
                    .extracting(Risk::kind, Risk::subject, Risk::status)
                    .containsExactly(tuple(kind, method, Risk.Status.REFUSED));
            assertThat(context.getBean(Repository.class).count()).isZero();
        });
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void anAcceptedMistakeHasItsUsualEffect(Use use, RiskKind kind, String method) {
        application("nemcon.risks=refuse", "nemcon.accepted-risks=" + kind.id() + ":" + method)
                .run(context -> {
                    run(use, context);
                    assertThat(risks(context)).extracting(Risk::status).containsExactly(Risk.Status.ACCEPTED);
                    assertThat(context.getBean(Repository.class).count()).isOne();
                });
    }

    private static Arguments correct(String name, Use use, int rows) {
        return Arguments.of(Named.of(name, use), rows);
    }

    static Stream<Arguments> correctCode() {
        return Stream.of(
                correct("a call through the proxy", Orders::writeThroughRepository, 1),
                correct("a call through this in a transaction", Orders::callOwnMethodInATransaction, 1),
                correct("a call through this in a template", Orders::callOwnMethodInATemplate, 1),
                correct("a call through this that only reads", Orders::callOwnMethodThatReads, 0),
                correct("a read on another thread", Orders::read, 0),
                correct("a task of a thread without a transaction", Orders::awaitATaskWithoutATransaction, 1),
                correct("a lock through this, under that lock", Orders::callOwnMethodUnderItsLock, 1),
                correct("a lock through the proxy", Orders::writeUnderALock, 1),
                correct("a monitor around the transaction", Orders::synchronizeAroundATransaction, 1),
                correct("a monitor around and inside it", Orders::synchronizeAroundASynchronizedMethod, 1),
                correct("a ReentrantLock around the transaction", Orders::lockAroundATransaction, 1),
                correct("a ReentrantLock until completion", Orders::holdALockUntilCompletion, 1),
                correct("a monitor only around a read", Orders::readInASynchronizedBlockAndWriteAfterIt, 1),
                correct("a flush without a lock", Orders::flushWithoutAnyLock, 1),
                correct("a flush under a lock through the proxy", Orders::flushUnderALock, 1),
                correct("REQUIRES_NEW", Orders::writeSeparately, 1),
                correct("NOT_SUPPORTED", Orders::writeWithoutTransactionOnPurpose, 1),
                correct("a write after completion", Orders::writeAfterCompletion, 1),
                correct("auto-commit", Orders::writeWithoutAnyAnnotation, 1),
                correct("noRollbackFor", Orders::keepWorkOnPurpose, 1),
                correct("a checked exception that is caught", Orders::catchACheckedException, 1),
                correct("a checked exception before any write", Orders::failBeforeWriting, 0));
    }

    @ParameterizedTest
    @MethodSource("correctCode")
    void correctCodeHasNoRisk(Use use, int rows) {
        application("nemcon.risks=refuse").run(context -> {
            run(use, context);
            assertThat(risks(context)).isEmpty();
            assertThat(context.getBean(Repository.class).count()).isEqualTo(rows);
        });
    }

    @Test
    void aFlushAfterReadsUnderAMonitorIsListedAsNotChecked() {
        application("nemcon.risks=refuse").run(context -> {
            assertThat(run(Orders::flushAfterReadingInASynchronizedBlock, context))
                    .isNull();
            assertThat(risks(context))
                    .extracting(Risk::kind, Risk::status)
                    .containsExactly(tuple(RiskKind.LOCK_RELEASED_EARLY, Risk.Status.NOT_CHECKED));
        });
    }

    static Stream<Use> monitorsOfTheBean() {
        return Stream.of(
                Orders::writeInASynchronizedMethod,
                Orders::writeInASynchronizedBlock,
                Orders::writeUnderTheMonitorOfAField,
                Orders::writeInABlockAfterManyWrites,
                Orders::writeInAnInheritedMethod);
    }

    @ParameterizedTest
    @MethodSource("monitorsOfTheBean")
    @EnabledForJreRange(min = JRE.JAVA_21)
    void aMonitorIsFoundOnAVirtualThread(Use use) {
        application("nemcon.risks=refuse").run(context -> {
            assertThat(new VirtualThreadTaskExecutor()
                            .submit(() -> run(use, context))
                            .get())
                    .isNotNull();
            assertThat(risks(context))
                    .extracting(Risk::kind, Risk::status)
                    .containsExactly(tuple(RiskKind.LOCK_RELEASED_EARLY, Risk.Status.REFUSED));
            assertThat(context.getBean(Repository.class).count()).isZero();
        });
    }

    @ParameterizedTest
    @MethodSource("correctCode")
    @EnabledForJreRange(min = JRE.JAVA_21)
    void aMonitorIsFoundOnAVirtualThreadOnlyInAMistake(Use use, int rows) {
        application("nemcon.risks=refuse").run(context -> {
            new VirtualThreadTaskExecutor().submit(() -> run(use, context)).get();
            assertThat(risks(context)).isEmpty();
            assertThat(context.getBean(Repository.class).count()).isEqualTo(rows);
        });
    }

    @Test
    @EnabledForJreRange(min = JRE.JAVA_21)
    void aMonitorIsFoundOnAVirtualThreadButNotRefusedIfACallerMayHoldItToo() {
        application("nemcon.risks=refuse").run(context -> {
            assertThat(new VirtualThreadTaskExecutor()
                            .submit(() -> run(Orders::holdAnotherObjectAroundAndInside, context))
                            .get())
                    .isNull();
            assertThat(risks(context))
                    .extracting(Risk::kind, Risk::status)
                    .containsExactly(tuple(RiskKind.LOCK_RELEASED_EARLY, Risk.Status.NOT_CHECKED));
        });
    }

    @Test
    void aRareMistakeIsListedAfterManyCorrectTransactions() {
        application().run(context -> {
            run(Orders::deleteEverything, context);
            Orders orders = context.getBean(Orders.class);
            for (int i = 0; i < 10_000; i++) {
                orders.deleteEverything();
            }

            for (Use mistake : List.<Use>of(
                    Orders::callOwnMethod,
                    Orders::callOwnMethodThatUsesARepository,
                    Orders::callOwnMethodWithALock,
                    Orders::writeInAnInheritedMethod)) {
                orders.deleteEverything();
                mistake.of(orders);
            }

            assertThat(risks(context))
                    .extracting(risk -> risk.subject().replace(Orders.class.getName() + ".", ""))
                    .containsExactly("write", "writeThroughRepository", "writeUnderALock", "writeInAnInheritedMethod");
        });
    }

    /** A joined call needs a database that can prepare. */
    private static ApplicationContextRunner service() {
        return application("nemcon.risks=refuse", "nemcon.datasource.datasource.mode=two-phase");
    }

    static Stream<Arguments> mistakesWithLocks() {
        return Stream.of(
                Arguments.of((Use) Orders::writeInASynchronizedMethod, RiskKind.LOCK_RELEASED_EARLY),
                Arguments.of((Use) Orders::writeInAnInheritedMethod, RiskKind.LOCK_RELEASED_EARLY),
                Arguments.of((Use) Orders::writeUnderAReentrantLock, RiskKind.LOCK_RELEASED_EARLY),
                Arguments.of((Use) Orders::callOwnMethodWithALock, RiskKind.SELF_INVOCATION));
    }

    @ParameterizedTest
    @MethodSource("mistakesWithLocks")
    void aMistakeWithALockRollsBackTheTransactionThatACallHasJoined(Use use, RiskKind kind) {
        service().run(context -> {
            assertThat(commitAfterJoinedCall(use, context)).isNotNull();
            assertThat(risks(context))
                    .extracting(Risk::kind, Risk::status)
                    .containsExactly(tuple(kind, Risk.Status.REFUSED));
            assertThat(context.getBean(Repository.class).count()).isZero();
        });
    }

    static Stream<Use> correctJoinedCalls() {
        return Stream.of(
                Orders::writeThroughRepository,
                Orders::writeUnderALock,
                Orders::readInASynchronizedBlockAndWriteAfterIt);
    }

    @ParameterizedTest
    @MethodSource("correctJoinedCalls")
    void aCorrectJoinedCallHasNoRisk(Use use) {
        service().run(context -> {
            assertThat(commitAfterJoinedCall(use, context)).isNull();
            assertThat(risks(context)).isEmpty();
            assertThat(context.getBean(Repository.class).count()).isOne();
        });
    }

    /** Returns what the caller's commit has thrown; null if it has succeeded. */
    @SuppressWarnings("try") // The scope only has to be closed.
    private static Throwable commitAfterJoinedCall(Use use, ApplicationContext context) throws Exception {
        context.getBean(JdbcTemplate.class).execute("CREATE TABLE item(id INT)");
        Nemcon nemcon = context.getBean(Nemcon.class);
        TransactionManager manager = nemcon.transactionManager();
        manager.begin();
        TransactionContext sent = nemcon.propagation().require();
        Transaction caller = manager.suspend();
        try (JoinedScope joined = nemcon.propagation().join(sent)) {
            // The caller ignores a failure.
            Throwable unused = catchThrowable(() -> use.of(context.getBean(Orders.class)));
        }
        manager.resume(caller);
        return catchThrowable(manager::commit);
    }

    /** Like AspectJ's transaction aspect, it is no interceptor. */
    static class Aspect extends TransactionAspectSupport {
        Aspect(PlatformTransactionManager manager) {
            setTransactionManager(manager);
            setTransactionAttributeSource(new AnnotationTransactionAttributeSource());
        }

        void failAfter(Runnable work) throws Throwable {
            invokeWithinTransaction(Repository.class.getMethod("saveAndFail"), Repository.class, () -> {
                work.run();
                throw new IOException("the printer is out of paper");
            });
        }
    }

    @Test
    void aCommitAfterAnExceptionIsAlsoRefusedInATransactionOfAnAspect() {
        application("nemcon.risks=refuse").withBean(Aspect.class).run(context -> {
            Repository repository = context.getBean(Repository.class);
            run(Orders::deleteEverything, context);

            assertThat(catchThrowable(() -> context.getBean(Aspect.class).failAfter(() -> repository.save(1))))
                    .hasStackTraceContaining("refused risk commit-after-exception");
            assertThat(repository.count()).isZero();
        });
    }

    /** Is declared as a prototype. */
    static class Baskets {
        private static final Lock SHARED = new ReentrantLock();

        @Autowired
        private JdbcTemplate jdbc;

        @Transactional
        public void write() {
            SHARED.lock();
            try {
                jdbc.update("INSERT INTO item VALUES (1)");
            } finally {
                SHARED.unlock();
            }
        }
    }

    /** Is declared as a prototype. */
    static class Carts extends Baskets {
        private final Lock own = new ReentrantLock();

        @Autowired
        private Repository repository;

        @Override
        @Transactional
        public void write() {
            own.lock();
            try {
                repository.save(1);
            } finally {
                own.unlock();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"baskets, OPEN", "carts, NOT_CHECKED"})
    void aLockOfABeanThatIsNoSingletonIsCheckedIfItIsStaticAndOtherwiseListed(String bean, Risk.Status status) {
        application()
                .withBean("baskets", Baskets.class, Baskets::new, made -> made.setScope(BeanDefinition.SCOPE_PROTOTYPE))
                .withBean("carts", Carts.class, Carts::new, made -> made.setScope(BeanDefinition.SCOPE_PROTOTYPE))
                .run(context -> {
                    assertThat(run(
                                    orders ->
                                            context.getBean(bean, Baskets.class).write(),
                                    context))
                            .isNull();
                    assertThat(risks(context))
                            .extracting(Risk::kind, Risk::status)
                            .containsExactly(tuple(RiskKind.LOCK_RELEASED_EARLY, status));
                });
    }

    /** Returns what the use has thrown; null if it has succeeded. */
    private static Throwable run(Use use, ApplicationContext context) {
        testThread = Thread.currentThread();
        context.getBean(JdbcTemplate.class).execute("CREATE TABLE item(id INT)");
        return catchThrowable(() -> use.of(context.getBean(Orders.class)));
    }

    private static List<Risk> risks(ApplicationContext context) {
        return context.getBean(Nemcon.class).risks().list();
    }
}
