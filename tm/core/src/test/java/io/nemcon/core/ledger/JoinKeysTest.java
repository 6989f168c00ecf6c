package io.nemcon.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.calls.JoinSecret;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who may join a transaction. After each command the ledger is replaced by one read from its snapshot. */
class JoinKeysTest {

    private static final JoinSecret OF_ORDERS = new JoinSecret(11, 1_200);
    private static final Result JOINED = new Result.Joined(1);
    private static final Result REFUSED = new Result.NotApplicable();
    private static final int TTL_MS = 10_000;

    private Ledger ledger = new Ledger();
    private long nowMs = 1_000;
    private SessionId orders;
    private SessionId stock;

    @BeforeEach
    void formGroup() {
        apply(new Command.FormGroup(StoryNames.GROUP, StoryNames.INCARNATION));
    }

    @Test
    void aJoinNeedsTheKeyOfItsOwnTransactionEvenIfTheSessionHasJoinedBefore() {
        raiseVersion();
        openApplications();

        assertThat(join(1, JoinSecret.NO_KEY)).isEqualTo(REFUSED);
        assertThat(join(2, OF_ORDERS.keyOf(transaction(1)))).isEqualTo(REFUSED);
        assertThat(ledger.joinsOf(transaction(2))).isEmpty();

        assertThat(join(1, OF_ORDERS.keyOf(transaction(1)))).isEqualTo(JOINED);
        assertThat(join(1, JoinSecret.NO_KEY)).isEqualTo(REFUSED);
    }

    @Test
    void noKeyIsNeededWhileAnOlderApplicationRunsAndForAWhileAfterIt() {
        raiseVersion();
        openApplications();
        SessionId older = open(new Command.OpenSession(5, 6, SessionKind.CLIENT, "older", TTL_MS));

        assertThat(ledger.answer(new Query.JoinKeys())).isEqualTo(new Answer.JoinKeys(false));
        assertThat(join(1, JoinSecret.NO_KEY)).isEqualTo(JOINED);
        assertThat(join(2, 12_345)).isEqualTo(REFUSED);

        apply(new Command.EndSession(older, EndReason.CLOSED, 0));
        assertKeysAreSentAtOnceAndNeededAfterTheGracePeriod();
    }

    @Test
    void noKeyIsNeededWhileAnOlderNodeRunsAndForAWhileAfterIt() {
        openApplications();
        assertThat(ledger.answer(new Query.JoinKeys())).isEqualTo(new Answer.JoinKeys(false));
        assertThat(join(1, JoinSecret.NO_KEY)).isEqualTo(JOINED);

        raiseVersion();
        assertKeysAreSentAtOnceAndNeededAfterTheGracePeriod();
    }

    @Test
    void anOlderStandaloneAgentDoesNotSwitchTheKeysOff() {
        raiseVersion();
        openApplications();
        open(new Command.OpenSession(5, 6, SessionKind.AGENT, "agent", TTL_MS));

        assertThat(join(1, JoinSecret.NO_KEY)).isEqualTo(REFUSED);
    }

    @Test
    void joinKeyStaysValidWhenClientIncrementsItsSessionKey() {
        Command.OpenSession first = OF_ORDERS.openSession(SessionKind.CLIENT, "orders", TTL_MS);
        raiseVersion();
        openApplications();
        orders = open(new Command.OpenSession(first.keyHigh(), first.keyLow() + 1, first.kind(), "orders", TTL_MS));

        assertThat(join(1, OF_ORDERS.keyOf(transaction(1)))).isEqualTo(JOINED);
    }

    private void assertKeysAreSentAtOnceAndNeededAfterTheGracePeriod() {
        assertThat(ledger.answer(new Query.JoinKeys())).isEqualTo(new Answer.JoinKeys(true));
        nowMs += JoinKeys.GRACE_MS - 1;
        assertThat(join(3, JoinSecret.NO_KEY)).isEqualTo(JOINED);
        nowMs++;
        assertThat(join(4, JoinSecret.NO_KEY)).isEqualTo(REFUSED);
    }

    private void raiseVersion() {
        apply(new Command.RaiseVersion(LedgerVersions.WITH_JOIN_KEYS));
    }

    private void openApplications() {
        orders = open(OF_ORDERS.openSession(SessionKind.CLIENT, "orders", TTL_MS));
        stock = open(new JoinSecret(21, 2_200).openSession(SessionKind.CLIENT, "stock", TTL_MS));
    }

    private SessionId open(Command.OpenSession command) {
        return ((Result.SessionOpened) apply(command)).session();
    }

    private Gtrid transaction(long sequence) {
        return new Gtrid(StoryNames.GROUP, StoryNames.INCARNATION, orders, sequence);
    }

    private Result join(long sequence, long key) {
        return apply(new Command.FromSession(
                new RequestHeader(stock, RequestHeader.IDEMPOTENT, 1, 1),
                new SessionCommand.Join(transaction(sequence), key)));
    }

    private Result apply(Command command) {
        Result result = ledger.apply(ledger.index() + 1, 1, new Entry(nowMs, List.of(command)))
                .results()
                .get(0);
        long hash = ledger.hash();
        ledger = LedgerSnapshot.read(LedgerSnapshot.write(ledger));
        assertThat(ledger.hash()).isEqualTo(hash);
        return result;
    }
}
