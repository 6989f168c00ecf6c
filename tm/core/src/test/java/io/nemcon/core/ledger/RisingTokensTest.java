package io.nemcon.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.LockName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionKind;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An application that goes from one ledger to another never gets a lower fencing token. */
class RisingTokensTest {

    private static final int GRANTS = 100;

    private long nowMs = Instant.parse("2030-01-01T00:00:00Z").toEpochMilli();
    private long sessions;

    private record Tokens(long first, long last) {}

    private Result apply(Ledger ledger, Command command) {
        return ledger.apply(ledger.index() + 1, 1, new Entry(nowMs, List.of(command)))
                .results()
                .get(0);
    }

    private Ledger found(int version) {
        Ledger ledger = new Ledger();
        apply(ledger, new Command.FormGroup(StoryNames.GROUP, 1));
        apply(ledger, new Command.RaiseVersion(version));
        return ledger;
    }

    private Ledger found() {
        return found(LedgerVersions.WITH_TOKENS_FROM_TIME);
    }

    /** A millisecond later, an application opens a session and takes some locks. */
    private Tokens use(Ledger ledger) {
        nowMs++;
        sessions++;
        Command open = new Command.OpenSession(sessions, sessions, SessionKind.CLIENT, "shop", 10_000);
        SessionId session = ((Result.SessionOpened) apply(ledger, open)).session();
        long first = lock(ledger, session, 1);
        long last = first;
        for (int number = 2; number <= GRANTS; number++) {
            last = lock(ledger, session, number);
        }
        return new Tokens(first, last);
    }

    private long lock(Ledger ledger, SessionId session, long number) {
        List<LockWant> wants = List.of(LockWant.exclusive(new LockName("lock-" + sessions + "-" + number)));
        Command acquire = new Command.FromSession(
                new RequestHeader(session, number, number, 1), new LockCommand.Acquire(1, 0, wants, false, 0, ""));
        return ((Result.LockGranted) apply(ledger, acquire)).token();
    }

    @Test
    void aNewGroupGivesHigherTokensThanTheLostOne() {
        long before = use(found()).last();

        assertThat(use(found()).first()).isGreaterThan(before);
    }

    @Test
    void aGroupGivesHigherTokensThanALedgerThatWasFoundedAfterIt() {
        Ledger group = found();
        use(group);
        long ofEmbeddedLedger = use(found()).last();

        assertThat(use(group).first()).isGreaterThan(ofEmbeddedLedger);
    }

    @Test
    void aSecondRestoreOfOneBackupGivesHigherTokensThanTheFirst() {
        Ledger lost = found();
        use(lost);
        byte[] backup = LedgerSnapshot.write(lost);
        long afterBackup = use(lost).last();

        Tokens first = use(Restoration.of(LedgerSnapshot.read(backup)));
        Tokens second = use(Restoration.of(LedgerSnapshot.read(backup)));

        assertThat(first.first()).isGreaterThan(afterBackup);
        assertThat(second.first()).isGreaterThan(first.last());
    }

    @Test
    void tokensComeFromTheIndexUntilTheVersionIsRaised() {
        Ledger ledger = found(LedgerVersions.WITH_TOKENS_FROM_TIME - 1);
        assertThat(use(ledger).last()).isEqualTo(ledger.index() * Ledger.IDS_PER_ENTRY);

        apply(ledger, new Command.RaiseVersion(LedgerVersions.WITH_TOKENS_FROM_TIME));

        assertThat(use(ledger).first()).isEqualTo(nowMs * 1_000 + 1);
    }

    @Test
    void aSnapshotKeepsTheSkippedTokensBeforeAnyLockIsTaken() {
        Ledger ledger = found();
        Command open = new Command.OpenSession(7, 7, SessionKind.CLIENT, "shop", 10_000);
        SessionId session = ((Result.SessionOpened) apply(ledger, open)).session();

        Ledger read = LedgerSnapshot.read(LedgerSnapshot.write(ledger));

        assertThat(read.hash()).isEqualTo(ledger.hash());
        assertThat(lock(read, session, 1)).isEqualTo(lock(ledger, session, 1));
    }

    @Test
    void aTokenFitsIntoANumberOfJavaScript() {
        nowMs = Instant.parse("2250-01-01T00:00:00Z").toEpochMilli();

        assertThat(use(found()).last()).isLessThan(1L << 53);
    }
}
