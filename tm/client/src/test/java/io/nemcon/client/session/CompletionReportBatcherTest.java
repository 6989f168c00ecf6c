package io.nemcon.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.fake.FakeGroup;
import io.nemcon.client.fake.FakeGroup.Delivery;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.node.host.Host;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Agents and new connections wait for the reports of their process, also while it goes on committing. */
class CompletionReportBatcherTest {

    private static final CompletionReportBatcher.Pace ONLY_WHEN_ASKED =
            new CompletionReportBatcher.Pace(TimeUnit.HOURS.toMillis(1), Integer.MAX_VALUE);

    private final FakeGroup group = new FakeGroup();
    private final Sessions sessions = Sessions.open(
            Host.real(),
            group,
            new SessionConfig(SessionKind.CLIENT, "test", Duration.ofSeconds(10), Duration.ofSeconds(10), 100, 1_000));
    private final List<String> acknowledged = new CopyOnWriteArrayList<>();
    private final CompletionReportBatcher<String> reports = new CompletionReportBatcher<>(
            sessions,
            ONLY_WHEN_ASKED,
            100_000,
            batch -> new SessionCommand.Finished(List.of()),
            result -> {},
            (report, known) -> acknowledged.add(report));

    @AfterEach
    void close() {
        group.deliverHeldRequests();
        sessions.close(Duration.ZERO);
    }

    @Test
    void aDrainDoesNotWaitForReportsThatComeLater() {
        group.treatNextRequests(SessionCommand.Finished.class, Delivery.HELD, 2);
        reports.add(List.of("before"));
        CompletableFuture<Void> drained = reports.drain();
        reports.add(List.of("later"));
        assertThat(drained).isNotDone();

        group.deliverHeldRequests();

        assertThat(drained).isDone();
        assertThat(acknowledged).containsExactly("before");
    }

    @Test
    void aDrainWaitsForTheMessageUnderWayAndForAllThatIsQueuedBehindIt() {
        group.treatNextRequests(SessionCommand.Finished.class, Delivery.HELD, 1);
        reports.add(List.of("under way"));
        reports.flush();
        reports.add(Collections.nCopies(CommandCodec.FINISHED_MAX + 1, "queued"));
        CompletableFuture<Integer> acknowledgedWhenDrained = reports.drain().thenApply(done -> acknowledged.size());

        group.deliverHeldRequests();

        assertThat(acknowledgedWhenDrained).isCompletedWithValue(CommandCodec.FINISHED_MAX + 2);
    }

    @Test
    void aDrainEndsWhenItsMessageFailsAndTheNextOneSendsTheReportAgain() {
        group.treatNextRequests(SessionCommand.Finished.class, Delivery.LOST, 1);
        reports.add(List.of("first"));

        assertThat(reports.drain()).isDone();
        assertThat(acknowledged).isEmpty();

        assertThat(reports.drain()).isDone();
        assertThat(acknowledged).containsExactly("first");
    }
}
