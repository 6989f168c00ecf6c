package io.nemcon.xa.conformance;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** MariaDB, by the suite. */
class MariaDbConformanceTest {

    private static final ConformanceDatabase DATABASE = new MariaDbConformance();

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
    }

    @Nested
    @Tag("long")
    class Recovery extends RecoveryConformance {
        Recovery() {
            super(DATABASE);
        }
    }

    @Nested
    @Tag("long")
    class Identity extends IdentityConformance {
        Identity() {
            super(DATABASE);
        }
    }

    @Nested
    @Tag("long")
    class Client extends ClientConformance {
        Client() {
            super(DATABASE);
        }
    }

    @Nested
    @Tag("long")
    class StoredDecisions extends StoredDecisionsConformance {
        StoredDecisions() {
            super(DATABASE, MARIADB_TABLE);
        }
    }

    @Nested
    @Tag("long")
    class Pool extends PoolConformance {
        Pool() {
            super(DATABASE);
        }
    }

    @Nested
    @Tag("long")
    class ErrorCodes extends ErrorCodeConformance {
        ErrorCodes() {
            super(DATABASE);
        }
    }
}
