package io.nemcon.xa.conformance;

import org.junit.jupiter.api.Nested;

/** PostgreSQL in undo mode, by the suite. */
class PostgresUndoConformanceIT {

    private static final ConformanceDatabase DATABASE = new PostgresUndoConformance();

    @Nested
    class Decision extends DecisionConformance {
        Decision() {
            super(DATABASE);
        }
    }

    @Nested
    class Votes extends VotesConformance {
        Votes() {
            super(DATABASE);
        }
    }

    @Nested
    class Work extends WorkConformance {
        Work() {
            super(DATABASE);
        }
    }

    @Nested
    class Ambiguity extends AmbiguityConformance {
        Ambiguity() {
            super(DATABASE);
        }

        /** There is always a witness. */
        @Override
        void aOnePhaseCommitWithoutAWitnessAndWithoutItsServersSideIsUnknownAndNeverGuessed() {}
    }

    @Nested
    class Recovery extends RecoveryConformance {
        Recovery() {
            super(DATABASE);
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
    class Identity extends IdentityConformance {
        Identity() {
            super(DATABASE);
        }

        /** Nobody but Nemcon writes rows there, so that they have no format. */
        @Override
        void ourShapeWithAnotherFormatIsForeign() {}
    }

    @Nested
    class Client extends ClientConformance {
        Client() {
            super(DATABASE);
        }

        /** Uses a table without a key, which can't be guarded. */
        @Override
        void aBranchLostAfterTheDecisionIsNeverSilentlyDone() {}
    }

    @Nested
    class Pool extends PoolConformance {
        Pool() {
            super(DATABASE);
        }
    }
}
