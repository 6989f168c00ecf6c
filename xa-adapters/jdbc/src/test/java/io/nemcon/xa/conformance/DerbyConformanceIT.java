package io.nemcon.xa.conformance;

import org.junit.jupiter.api.Nested;

/** Derby in this process, by the suite, as far as it applies; what needs a server is skipped, and says so. */
class DerbyConformanceIT {

    private static final ConformanceDatabase DATABASE = new DerbyConformance("memory:conformance");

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
    class Client extends ClientConformance {
        Client() {
            super(DATABASE);
        }
    }

    @Nested
    class ErrorCodes extends ErrorCodeConformance {
        ErrorCodes() {
            super(DATABASE);
        }
    }
}
