package io.nemcon.xa.conformance;

import java.util.Set;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** MariaDB in undo mode, by the suite. */
class MariaDbUndoConformanceIT {

    private static final ConformanceDatabase DATABASE = new InUndoMode(new MariaDbConformance()) {
        @Override
        public boolean decides() {
            return false;
        }

        @Override
        public Set<Trait> traits() {
            Set<Trait> traits = super.traits();
            traits.add(Trait.COMMITS_LATE);
            return traits;
        }

        @Override
        public String wireText(StruckCommand moment) {
            return switch (moment) {
                case PREPARE, COMMIT_ONE_PHASE -> "nemcon_vote";
                case COMMIT_PREPARED -> "nemcon_commit";
                case ROLLBACK_PREPARED -> "nemcon_undo";
                case ROLLBACK -> "nemcon_rollback";
            };
        }
    };

    @Nested
    class StoredDecisions extends StoredDecisionsConformance {
        StoredDecisions() {
            super(DATABASE, MARIADB_TABLE);
        }
    }

    @Nested
    class Votes extends VotesConformance {
        Votes() {
            super(DATABASE);
        }
    }

    @Nested
    @Tag("release")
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
    }

    @Nested
    class Recovery extends RecoveryConformance {
        Recovery() {
            super(DATABASE);
        }
    }

    @Nested
    class Identity extends IdentityConformance {
        Identity() {
            super(DATABASE);
        }
    }

    @Nested
    @Tag("release")
    class Client extends ClientConformance {
        Client() {
            super(DATABASE);
        }
    }

    @Nested
    @Tag("release")
    class Pool extends PoolConformance {
        Pool() {
            super(DATABASE);
        }
    }
}
