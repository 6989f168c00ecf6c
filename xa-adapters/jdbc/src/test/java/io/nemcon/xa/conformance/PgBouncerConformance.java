package io.nemcon.xa.conformance;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nemcon.fixtures.database.PgBouncer.PoolMode;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.TestPgBouncer;
import java.sql.SQLException;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The suites of PostgreSQL's three modes, with data sources and agents behind PgBouncer. */
abstract class PgBouncerConformance {

    private final PoolMode pooling;
    private final ConformanceDatabase twoPhase;
    private final ConformanceDatabase local;
    private final ConformanceDatabase undo;

    PgBouncerConformance(PoolMode pooling) {
        this.pooling = pooling;
        twoPhase = new PostgresConformance() {
            @Override
            public int port() {
                return TestPgBouncer.shared(pooling).port();
            }
        };
        local = new PostgresConformance() {
            @Override
            public int port() {
                return TestPgBouncer.shared(pooling).port();
            }

            @Override
            public Mode mode() {
                return Mode.LOCAL;
            }

            @Override
            public NemconDataSourceBuilder connectTo(NemconDataSourceBuilder source, String url) {
                return source.url(url).mode(Mode.LOCAL);
            }
        };
        undo = new PostgresUndoConformance() {
            @Override
            public int port() {
                return TestPgBouncer.shared(pooling).port();
            }
        };
    }

    private void assumeBackendIsKept() {
        assumeTrue(pooling == PoolMode.SESSION, "in transaction mode a connection does not die with its last backend");
    }

    /** Only a database that can't prepare decides behind a pooler. */
    @Nested
    class LocalDecision extends DecisionConformance {
        LocalDecision() {
            super(local);
        }
    }

    @Nested
    class Votes extends VotesConformance {
        Votes() {
            super(twoPhase);
        }
    }

    @Nested
    class Work extends WorkConformance {
        Work() {
            super(twoPhase);
        }
    }

    @Nested
    class Ambiguity extends AmbiguityConformance {
        Ambiguity() {
            super(twoPhase);
        }
    }

    @Nested
    class Recovery extends RecoveryConformance {
        Recovery() {
            super(twoPhase);
        }
    }

    @Nested
    class Client extends ClientConformance {
        Client() {
            super(twoPhase);
        }
    }

    @Nested
    class Pool extends PoolConformance {
        Pool() {
            super(twoPhase);
        }

        @Test
        @Override
        void aConnectionThatDiedInPhaseTwoDoesNotComeBack() throws SQLException {
            assumeBackendIsKept();
            super.aConnectionThatDiedInPhaseTwoDoesNotComeBack();
        }
    }

    @Nested
    class UndoVotes extends VotesConformance {
        UndoVotes() {
            super(undo);
        }
    }

    @Nested
    @Tag("release")
    class UndoWork extends WorkConformance {
        UndoWork() {
            super(undo);
        }
    }

    @Nested
    class UndoAmbiguity extends AmbiguityConformance {
        UndoAmbiguity() {
            super(undo);
        }

        /** There is always a witness. */
        @Override
        void aOnePhaseCommitWithoutAWitnessAndWithoutItsServersSideIsUnknownAndNeverGuessed() {}
    }

    @Nested
    class UndoRecovery extends RecoveryConformance {
        UndoRecovery() {
            super(undo);
        }

        /** A second command is acknowledged too, where the branch is as that wants it: its row proves it. */
        @Override
        void anAgentCommitsWhatItsOwnerLeftAndTellsSoOnlyOnce() {}

        /** As above. */
        @Override
        void anAgentRollsBackWhatItsOwnerLeft() {}

        /** A rollback of it is acknowledged, for it can't vote from then on. */
        @Override
        void anUnknownBranchIsNeverAcknowledged() {}
    }

    @Nested
    @Tag("release")
    class UndoClient extends ClientConformance {
        UndoClient() {
            super(undo);
        }

        /** Uses a table without a key, which can't be guarded. */
        @Override
        void aBranchLostAfterTheDecisionIsNeverSilentlyDone() {}
    }

    @Nested
    @Tag("release")
    class UndoPool extends PoolConformance {
        UndoPool() {
            super(undo);
        }

        @Test
        @Override
        void aConnectionThatDiedInPhaseTwoDoesNotComeBack() throws SQLException {
            assumeBackendIsKept();
            super.aConnectionThatDiedInPhaseTwoDoesNotComeBack();
        }
    }
}
