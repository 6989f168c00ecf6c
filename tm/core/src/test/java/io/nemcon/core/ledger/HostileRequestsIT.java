package io.nemcon.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.protocol.AnswerCodec;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.EntryCodec;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.QueryCodec;
import io.nemcon.core.protocol.RegistryCodec;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.core.transcript.Seeds;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Every request is answered, however wrong it is: an exception here would stop all nodes of a group, and again at each
 * start. The state after it can be written and read back.
 */
class HostileRequestsIT {

    @Test
    void randomClientRequestsNeverCrashLedger() {
        Seeds.each(40, seed -> play(seed, 1_500));
    }

    @Test
    @Tag("release")
    void randomClientRequestsNeverCrashLedgerInLongRuns() {
        Seeds.each(60, seed -> play(10_000 + seed, 6_000));
    }

    /** Each is kept, so that a claim that comes late is not carried out. */
    @Test
    void snapshotStaysReadableAfterReleaseOfManyUnknownClaims() {
        Ledger ledger = new Ledger();
        ledger.apply(1, 1, new Entry(1_000, List.of(new Command.FormGroup(StoryNames.GROUP, StoryNames.INCARNATION))));
        Command opening = new Command.OpenSession(1, 1, SessionKind.CLIENT, "app", 10_000);
        Result opened =
                ledger.apply(2, 1, new Entry(1_000, List.of(opening))).results().get(0);
        RequestHeader header = new RequestHeader(((Result.SessionOpened) opened).session(), 0, 0, 0);
        for (long index = 3; index < 20; index++) {
            List<Long> claims =
                    LongStream.range(index * 1_000, (index + 1) * 1_000).boxed().toList();
            Command release = new Command.FromSession(header, new LockCommand.Release(claims));
            ledger.apply(index, 1, new Entry(1_000, List.of(release)));
        }

        assertThat(LedgerSnapshot.read(LedgerSnapshot.write(ledger)).hash()).isEqualTo(ledger.hash());
    }

    private static void play(long seed, int steps) {
        HostileRequests hostile = new HostileRequests(seed);
        Ledger ledger = new Ledger();
        long index = 1;
        ledger.apply(
                index, 1, new Entry(1_000, List.of(new Command.FormGroup(StoryNames.GROUP, StoryNames.INCARNATION))));
        for (int i = 0; i < steps; i++) {
            index++;
            Command command = hostile.command();
            try {
                byte[] entry = EntryCodec.encode(new Entry(1_000 + 10 * index, List.of(command)));
                for (Result result :
                        ledger.apply(index, 1, EntryCodec.decode(entry)).results()) {
                    hostile.learn(result);
                }
                ask(ledger, hostile);
            } catch (RuntimeException failure) {
                throw new IllegalStateException("entry " + index + ", " + command, failure);
            }
            if (i % 500 == 499) {
                Ledger restored = LedgerSnapshot.read(LedgerSnapshot.write(ledger));
                assertThat(restored.hash()).isEqualTo(ledger.hash());
                ledger = restored;
            }
        }
    }

    private static void ask(Ledger ledger, HostileRequests hostile) {
        byte[] question = QueryCodec.encode(hostile.query());
        AnswerCodec.decode(AnswerCodec.encode(ledger.answer(QueryCodec.decode(question))));
        ByteWriter out = new ByteWriter();
        ledger.stateOf(hostile.topics()).forEach(change -> RegistryCodec.writeChange(out, change));
    }
}
