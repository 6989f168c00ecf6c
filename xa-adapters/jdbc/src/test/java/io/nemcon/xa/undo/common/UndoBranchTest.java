package io.nemcon.xa.undo.common;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Vote;
import io.nemcon.xa.engine.ObservedWork;
import io.nemcon.xa.engine.UndoState;
import io.nemcon.xa.handle.WorkGate;
import io.nemcon.xa.handle.WorkListener;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.BorrowedConnection;
import io.nemcon.xa.twophase.TwoPhaseBranch;
import io.nemcon.xa.undo.ChangedRowException;
import io.nemcon.xa.undo.Settler;
import io.nemcon.xa.undo.UndoCommands;
import io.nemcon.xa.undo.UndoSession;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Tests prepare, commit and rollback of one undo-mode branch against a fake database with injected failures. */
class UndoBranchTest {

    private static final BranchId ID = FakeUndoLog.branch(1);

    private final FakeUndoLog log = new FakeUndoLog();
    private final AdapterSettings settings = FakeUndoLog.settings(Duration.ofSeconds(3));
    private final Settler committer = new Settler(settings, log);
    private final HikariDataSource pool = new HikariDataSource();
    private final Logger adapterLogger = (Logger) LoggerFactory.getLogger("io.nemcon.xa");
    private final ListAppender<ILoggingEvent> logEvents = new ListAppender<>();
    private final FakeSession session = new FakeSession();
    private Connection branchConnection;
    private TwoPhaseBranch branch;

    /** A fake of the database session in which the branch runs. */
    private final class FakeSession implements UndoSession, ObservedWork {
        private boolean connectionAvailable = true;
        private SQLException prepareFailure;
        private boolean prepareReachesDatabase = true;
        private SQLException rollbackFailure;
        private boolean terminated;

        @Override
        public ObservedWork observedWork() {
            return this;
        }

        @Override
        public boolean any() {
            return true;
        }

        @Override
        public boolean mayHaveWritten() {
            return true;
        }

        @Override
        public String trouble() {
            return null;
        }

        @Override
        public SQLException failure() {
            return null;
        }

        @Override
        public String partCommitted() {
            return "";
        }

        @Override
        public boolean endIfReadOnly() {
            return false;
        }

        @Override
        public void commitPhaseOne(BranchId id, boolean decided) throws SQLException {
            if (prepareReachesDatabase) {
                log.branchStates.put(id, decided ? UndoState.COMMITTED : UndoState.VOTED);
            }
            if (prepareFailure != null) {
                throw prepareFailure;
            }
        }

        @Override
        public void rollback() throws SQLException {
            if (rollbackFailure != null) {
                throw rollbackFailure;
            }
        }

        @Override
        public Connection idleConnection() {
            return connectionAvailable ? branchConnection : null;
        }

        @Override
        public void terminateOnServer(Connection other) {
            assertThat(other).isNotSameAs(branchConnection);
            terminated = true;
        }

        @Override
        public void cancel() {}

        @Override
        public void reset() {}

        @Override
        public boolean isRejectedByServer(SQLException error) {
            return log.isRejectedByServer(error);
        }

        @Override
        public String describe() {
            return "session 1";
        }
    }

    @BeforeEach
    void beginBranch() throws SQLException {
        logEvents.start();
        adapterLogger.addAppender(logEvents);
        pool.setJdbcUrl(settings.url());
        pool.setUsername("sa");
        pool.setPassword("");
        pool.setMaximumPoolSize(1);
        branchConnection = pool.getConnection();
        WorkGate gate = new WorkGate(ID, branchConnection, stubContext(), noOpListener());
        branch = new TwoPhaseBranch(
                ID,
                settings,
                new BorrowedConnection(pool, branchConnection),
                gate,
                new UndoCommands(ID, settings, session, log, committer));
    }

    @AfterEach
    void close() {
        adapterLogger.detachAppender(logEvents);
        committer.close();
        pool.close();
    }

    private static BranchContext stubContext() {
        return new BranchContext() {
            @Override
            public long millisLeft() {
                return 1_000;
            }

            @Override
            public void requireActive() {}

            @Override
            public void setRollbackOnly(String reason, Throwable cause) {}
        };
    }

    private static WorkListener noOpListener() {
        return new WorkListener() {
            @Override
            public void worked(boolean onlyRead) {}

            @Override
            public void failed(SQLException error) {}
        };
    }

    private void prepareSuccessfully() {
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
    }

    @Test
    void commitAfterPrepareMarksBranchCommittedInUndoLog() {
        prepareSuccessfully();

        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
        assertThat(log.branchStates).containsEntry(ID, UndoState.COMMITTED);
    }

    @Test
    void commitIsRetriedSilentlyAfterConnectionFailure() {
        prepareSuccessfully();
        log.remainingFailures.set(2);

        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
        assertThat(logEvents.list).isEmpty();
    }

    @Test
    void rollbackAfterPrepareUsesBranchConnectionAndLogsNothing() {
        prepareSuccessfully();

        assertThat(branch.rollback()).isEqualTo(BranchEnd.ROLLED_BACK);
        branch.release();

        assertThat(log.usedConnections).containsExactly(branchConnection);
        assertThat(logEvents.list).isEmpty();
        assertThat(pool.getHikariPoolMXBean().getTotalConnections()).isEqualTo(1);
    }

    @Test
    void failedUndoIsRetriedOnAnotherConnectionAndFailedConnectionIsEvicted() throws SQLException {
        prepareSuccessfully();
        log.remainingFailures.set(1);

        assertThat(branch.rollback()).isEqualTo(BranchEnd.ROLLED_BACK);
        branch.release();

        assertThat(log.usedConnections).hasSize(2).doesNotHaveDuplicates();
        assertThat(logEvents.list).noneMatch(event -> event.getLevel().isGreaterOrEqual(Level.WARN));
        try (Connection next = pool.getConnection()) {
            assertThat(next.unwrap(Connection.class)).isNotSameAs(branchConnection);
        }
    }

    @Test
    void lostPrepareResponseTerminatesDatabaseSessionAndUndoesBranch() {
        session.prepareFailure = FakeUndoLog.connectionLostException();

        assertThat(branch.prepare().vote()).isEqualTo(Vote.NO);
        assertThat(session.terminated).isTrue();
        assertThat(log.branchStates).containsEntry(ID, UndoState.UNDONE);
    }

    @Test
    void lostPrepareRequestMarksBranchUndoneSoThatItCannotPrepareLater() {
        session.prepareFailure = FakeUndoLog.connectionLostException();
        session.prepareReachesDatabase = false;
        log.damageDescription = "table accounts has a new column"; // Irrelevant to an unprepared branch.

        assertThat(branch.prepare().vote()).isEqualTo(Vote.NO);
        assertThat(log.branchStates).containsEntry(ID, UndoState.UNDONE);
    }

    @Test
    void onePhaseCommitWithLostResponseIsResolvedAsCommittedFromUndoLog() {
        session.prepareFailure = FakeUndoLog.connectionLostException();

        assertThat(branch.commitOnePhase().ended()).isEqualTo(Ended.COMMITTED);
    }

    @Test
    void lostOnePhaseCommitRequestEndsAsRollbackAndMarksBranchUndone() {
        session.prepareFailure = FakeUndoLog.connectionLostException();
        session.prepareReachesDatabase = false;

        assertThat(branch.commitOnePhase().ended()).isEqualTo(Ended.ROLLED_BACK);
        assertThat(log.branchStates).containsEntry(ID, UndoState.UNDONE);
    }

    @Test
    void rollbackOfExternallyChangedRowNamesRowAndLeavesBranchInDoubtWithoutRetry() {
        prepareSuccessfully();
        log.undoConflicts.put(ID, new ChangedRowException("accounts", "id=5", "balance is 70, the branch had left 90"));

        BranchEnd result = branch.rollback();

        assertThat(result.ended()).isEqualTo(Ended.UNSETTLED);
        assertThat(result.why()).contains("accounts", "id=5", "balance is 70").doesNotContain("gave up after");
        assertThat(log.usedConnections).as("it is tried once").hasSize(1);
    }

    @Test
    void rollbackWithDamagedUndoLogLeavesBranchInDoubt() {
        prepareSuccessfully();
        log.damageDescription = "trigger nemcon_undo of accounts is disabled";

        BranchEnd result = branch.rollback();

        assertThat(result.ended()).isEqualTo(Ended.UNSETTLED);
        assertThat(result.why()).contains("trigger nemcon_undo of accounts is disabled");
        assertThat(log.branchStates).containsEntry(ID, UndoState.VOTED);
    }
}
