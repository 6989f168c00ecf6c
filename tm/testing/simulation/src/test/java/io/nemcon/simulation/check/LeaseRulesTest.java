package io.nemcon.simulation.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.SessionKind;
import org.junit.jupiter.api.Test;

/** When a session with a time to live of four seconds may expire. */
class LeaseRulesTest {

    private static final long SECOND = 1_000_000_000L;

    private final LeaseRules rules = new LeaseRules(SECOND);
    private final LoggedDecisions.Session session = new LoggedDecisions.Session(
            new SessionId(1), new Command.OpenSession(1, 1, SessionKind.CLIENT, "app1", 4_000), 0);

    @Test
    void repeatedOpenSessionRenewsLease() {
        rules.opened("tm1", "connection", 2 * SECOND, session, 3 * SECOND);

        assertThat(rules.wrongExpiry(session, 1, 4 * SECOND)).isNotEmpty();
        assertThat(rules.wrongExpiry(session, 1, 6 * SECOND)).isEmpty();
    }

    @Test
    void repeatedOpenSessionAnsweredAfterExpiryDoesNotRenewLease() {
        rules.opened("tm1", "connection", 2 * SECOND, session, 4 * SECOND);

        assertThat(rules.wrongExpiry(session, 1, 4 * SECOND)).isEmpty();
    }
}
