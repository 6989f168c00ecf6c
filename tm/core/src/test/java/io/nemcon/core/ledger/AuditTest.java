package io.nemcon.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.LockName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.AuditRow;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.transcript.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The ledger keeps what operators said, and what came of it. */
class AuditTest {

    private static final long DAY_MS = 24 * 3_600_000L;

    private Ledger ledger = new Ledger();
    private long timeMs = 1_000;

    private void formed(int version) {
        apply(new Command.FormGroup(StoryNames.GROUP, 1));
        apply(new Command.RaiseVersion(version));
    }

    private void apply(Command... commands) {
        ledger.apply(ledger.index() + 1, 1, new Entry(timeMs, List.of(commands)));
    }

    private void says(String who, OperatorCommand body) {
        apply(new Command.FromOperator(who, "because", body));
    }

    private void notes(String who, String what, String subject) {
        says(who, new OperatorCommand.Note(what, subject, true, "done"));
    }

    private Answer.Audit ask(long after, int limit, String who, String what, long sinceMs) {
        return (Answer.Audit) ledger.answer(new Query.Audit(after, limit, who, what, sinceMs));
    }

    private List<AuditRow> all() {
        return ask(0, 1_000, "", "", 0).rows();
    }

    @Test
    void successfulAndRefusedOperatorCommandsAreRecordedWithDetails() {
        formed(LedgerVersions.WITH_AUDIT);
        notes("ann", "member add", "tm4:7650");
        timeMs += 5;
        says("Bob", new OperatorCommand.ReleaseLock(new LockName("cash"), 9));

        AuditRow refused = all().get(0);
        assertThat(refused.who()).isEqualTo("Bob");
        assertThat(refused.why()).isEqualTo("because");
        assertThat(refused.atMs()).isEqualTo(1_005);
        assertThat(refused.what()).isEqualTo("lock release");
        assertThat(refused.subject()).isEqualTo("cash");
        assertThat(refused.done()).isFalse();
        assertThat(refused.outcome()).isEqualTo("refused: nobody holds lock cash");
        assertThat(all().get(1))
                .isEqualTo(new AuditRow(
                        all().get(1).row(), 1_000, 1_000, 1, "ann", "because", "member add", "tm4:7650", true, "done"));
    }

    @Test
    void auditLogIsFilteredByUserActionAndTime() {
        formed(LedgerVersions.WITH_AUDIT);
        notes("ann@db1", "member add", "tm4:7650");
        timeMs += DAY_MS;
        notes("bob", "member remove", "tm1:7650");
        notes("Ann", "backup save", "/backup/a");

        assertThat(ask(0, 10, "ann", "", 0).rows())
                .extracting(AuditRow::what)
                .containsExactly("backup save", "member add");
        assertThat(ask(0, 10, "", "member", 0).rows()).extracting(AuditRow::who).containsExactly("bob", "ann@db1");
        assertThat(ask(0, 10, "ann", "", timeMs).rows())
                .extracting(AuditRow::who)
                .containsExactly("Ann");
        assertThat(ask(0, 1, "", "member", 0).more()).isTrue();
        assertThat(ask(0, 2, "", "member", 0).more()).isFalse();
    }

    /** A node of the release before would come to another state. */
    @Test
    void olderLedgerVersionRecordsNoAuditAndKeepsSnapshotFormat() {
        formed(LedgerVersions.WITH_AUDIT - 1);
        byte format = LedgerSnapshot.write(ledger)[0];
        says("ann", new OperatorCommand.CloseIncident(7));
        assertThat(ledger.audit.isEmpty()).isTrue();
        assertThat(ask(0, 10, "", "", 0)).isEqualTo(new Answer.Audit(false, List.of(), false));
        apply(new Command.RaiseVersion(LedgerVersions.WITH_AUDIT));
        assertThat(LedgerSnapshot.write(ledger)[0]).isEqualTo(format);
        assertThat(ask(0, 10, "", "", 0)).isEqualTo(new Answer.Audit(true, List.of(), false));

        says("ann", new OperatorCommand.CloseIncident(7));

        assertThat(LedgerSnapshot.write(ledger)[0]).isGreaterThan(format);
        assertThat(all()).hasSize(1);
    }

    /** A client repeats what it got no answer to, and a script may go on for ever. */
    @Test
    void identicalCommandsInQuickSuccessionAreMergedIntoOneRow() {
        formed(LedgerVersions.WITH_AUDIT);
        for (int i = 0; i < 3; i++) {
            says("ann", new OperatorCommand.CloseIncident(7));
            timeMs += 60_000;
        }
        assertThat(all()).singleElement().satisfies(row -> {
            assertThat(row.times()).isEqualTo(3);
            assertThat(row.lastMs() - row.atMs()).isEqualTo(120_000);
        });
        timeMs += DAY_MS;
        says("ann", new OperatorCommand.CloseIncident(7));
        says("bob", new OperatorCommand.CloseIncident(7));
        assertThat(all()).extracting(AuditRow::times).containsExactly(1, 1, 3);
    }

    /** Or replicas of two releases would differ as soon as one of them refuses in better words. */
    @Test
    void refusalMessageTextDoesNotAffectStateHash() {
        formed(LedgerVersions.WITH_AUDIT);
        Ledger other = LedgerSnapshot.read(LedgerSnapshot.write(ledger));
        Command.FromOperator command = new Command.FromOperator("ann", "why", new OperatorCommand.CloseIncident(7));
        ledger.audit.add(new Audit.Said(8, 1, 1, 1, command, "there is none"));
        other.audit.add(new Audit.Said(8, 1, 1, 1, command, "incident 7 does not exist"));
        assertThat(other.hash()).isEqualTo(ledger.hash());

        Ledger done = LedgerSnapshot.read(LedgerSnapshot.write(new Ledger()));
        done.audit.add(new Audit.Said(8, 1, 1, 1, command, ""));
        Ledger refused = new Ledger();
        refused.audit.add(new Audit.Said(8, 1, 1, 1, command, "no"));
        assertThat(refused.hash()).isNotEqualTo(done.hash());
    }

    /** Against a list that forgets nothing: the newest rows that are young enough, whatever was said and when. */
    @Test
    void auditLogKeepsNewestRowsWithinCountAndAgeLimitsAcrossSnapshots() {
        Seeds.each(3, seed -> {
            ledger = new Ledger();
            timeMs = 1_000;
            formed(LedgerVersions.WITH_AUDIT);
            Random random = new Random(seed);
            int days = 1 + random.nextInt(3);
            List<String> said = new ArrayList<>();
            List<Long> times = new ArrayList<>();
            for (int i = 0; i < Limits.AUDIT_ROWS_MAX + 2_000; i++) {
                timeMs += random.nextInt(40) == 0 ? random.nextInt((int) (days * DAY_MS)) : random.nextInt(1_000);
                notes("ann", "member add", "tm" + i);
                said.add("tm" + i);
                times.add(timeMs);
                if (i % 3_000 == 0) {
                    Ledger restored = LedgerSnapshot.read(LedgerSnapshot.write(ledger));
                    assertThat(restored.hash()).isEqualTo(ledger.hash());
                    ledger = restored;
                }
            }
            int from = Math.max(0, said.size() - Limits.AUDIT_ROWS_MAX);
            while (timeMs - times.get(from) > Limits.AUDIT_AGE_MS_MAX) {
                from++;
            }
            List<String> kept = new ArrayList<>();
            Answer.Audit page;
            long after = 0;
            do {
                page = ask(after, 997, "", "", 0);
                page.rows().forEach(row -> kept.add(0, row.subject()));
                after = page.rows().get(page.rows().size() - 1).row();
            } while (page.more());
            assertThat(kept).isEqualTo(said.subList(from, said.size()));
        });
    }

    /** Forgetting old sessions forgets old words too, in a group where no operator says anything more. */
    @Test
    void auditRowIsPurgedAfterMaximumAge() {
        formed(LedgerVersions.WITH_AUDIT);
        notes("ann", "member add", "tm4:7650");
        timeMs += Limits.AUDIT_AGE_MS_MAX;
        apply(new Command.ForgetExpired(1));
        assertThat(all()).hasSize(1);
        timeMs++;
        apply(new Command.ForgetExpired(1));
        assertThat(all()).isEmpty();
    }

    @Test
    void auditLogSurvivesGroupRestore() {
        formed(LedgerVersions.WITH_AUDIT);
        notes("ann", "backup save", "/backup/a");
        Ledger restored = Restoration.of(LedgerSnapshot.read(LedgerSnapshot.write(ledger)));
        ledger = LedgerSnapshot.read(LedgerSnapshot.write(restored));
        notes("bob", "member add", "tm4:7650");
        assertThat(all()).extracting(AuditRow::who).containsExactly("bob", "ann");
    }

    /** Everything else in the ledger too, so that the audit stands in its place behind all of it. */
    @Test
    void auditLogOfRandomWorkloadSurvivesSnapshots() {
        RandomLog log = new RandomLog(21);
        Ledger straight = new Ledger();
        Ledger restored = new Ledger();
        for (int i = 0; i < 300; i++) {
            Entry entry = log.next();
            if (i == 20) {
                entry = new Entry(
                        entry.leaderTimeMs(),
                        Stream.concat(
                                        entry.commands().stream(),
                                        Stream.of(new Command.RaiseVersion(LedgerVersions.WITH_AUDIT)))
                                .toList());
            }
            log.learn(straight.apply(log.index(), log.term(), entry).results());
            restored.apply(log.index(), log.term(), entry);
            if (i % 7 == 0) {
                restored = LedgerSnapshot.read(LedgerSnapshot.write(restored));
            }
        }
        assertThat(restored.hash()).isEqualTo(straight.hash());
        Query everything = new Query.Audit(0, 1_000, "", "", 0);
        assertThat(((Answer.Audit) straight.answer(everything)).rows()).hasSizeGreaterThan(20);
        assertThat(restored.answer(everything)).isEqualTo(straight.answer(everything));
    }
}
