package io.nemcon.xa.conformance;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** An H2 server in undo mode, by the suite, as far as it applies. */
class H2UndoConformanceIT {

    private static final ConformanceDatabase DATABASE = new H2InUndoMode();

    @Nested
    class StoredDecisions extends StoredDecisionsConformance {
        StoredDecisions() {
            super(DATABASE, H2_TABLE);
        }
    }

    @Nested
    @Tag("release")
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
    class Recovery extends RecoveryConformance {
        Recovery() {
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

    @Nested
    class Ambiguity extends AmbiguityConformance {
        Ambiguity() {
            super(DATABASE);
        }
    }
}
