package io.nemcon.server.raft;

import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.ledger.DirectCommits;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.ledger.Limits;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.DeciderCommand.CommittedThere;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;

/**
 * A ledger whose sessions never end, and which is told of their transactions as it is after last resource commits: a
 * report names the committed ones, and a rollback leaves a gap. The transactions and the time are simulated. To save time, only one report in a hundred is applied with its transactions; the others are empty, and their commits are put directly into the session's set.
 */
final class ManyOutcomes {

    static final int SESSIONS = 100;

    private static final int PER_SECOND = 2_000;
    private static final int PER_REPORT = 1_000;
    private static final int APPLIED_ONE_IN = 100;
    private static final GroupId GROUP = new GroupId(0x1234567890L);
    private static final ResourceName RESOURCE = new ResourceName("orders");

    final Ledger ledger = new Ledger();

    private final List<SessionId> sessions = new ArrayList<>();
    private long timeMs;

    /** Applies so many transactions at this ledger version, the last one at about the present time. */
    ManyOutcomes(int version, long transactions, int rollbackPercent) {
        timeMs = System.currentTimeMillis() - transactions * 1_000 / PER_SECOND;
        apply(new Command.FormGroup(GROUP, 1));
        apply(new Command.RaiseVersion(version));
        for (int i = 0; i < SESSIONS; i++) {
            Result opened =
                    apply(new Command.OpenSession(i, i, SessionKind.CLIENT, "app-" + i, Limits.SESSION_TTL_MS_MAX));
            sessions.add(((Result.SessionOpened) opened).session());
        }
        request(sessions.get(0), 1, new SessionCommand.RegisterAgent(RESOURCE, 1));
        SplittableRandom random = new SplittableRandom(1);
        for (long report = 0; report < transactions / PER_REPORT; report++) {
            SessionId session = sessions.get((int) (report % SESSIONS));
            long first = 1 + report / SESSIONS * PER_REPORT;
            List<CommittedThere> committed = new ArrayList<>();
            LongConsumer commit = random.nextInt(APPLIED_ONE_IN) == 0
                    ? sequence -> committed.add(new CommittedThere(new Gtrid(GROUP, 1, session, sequence), List.of()))
                    : DirectCommits.of(ledger, session);
            for (long sequence = first; sequence < first + PER_REPORT; sequence++) {
                if (random.nextInt(100) >= rollbackPercent) {
                    commit.accept(sequence);
                }
            }
            timeMs += PER_REPORT * 1_000 / PER_SECOND;
            request(session, first + PER_REPORT, new DeciderCommand.Committed(committed, List.of()));
        }
    }

    /** Lets the retention time pass, and has the resource scanned. */
    void outlive(Duration retention) {
        Command forget = new Command.ForgetExpired(retention.toMillis());
        apply(forget);
        timeMs += retention.toMillis();
        apply(forget);
        request(sessions.get(0), 1, new SessionCommand.Scanned(RESOURCE, ledger.index()));
        apply(forget);
    }

    private void request(SessionId session, long watermark, SessionCommand body) {
        apply(new Command.FromSession(new RequestHeader(session, RequestHeader.IDEMPOTENT, 1, watermark), body));
    }

    Result apply(Command command) {
        return ledger.apply(ledger.index() + 1, 1, new Entry(timeMs, List.of(command)))
                .results()
                .get(0);
    }
}
