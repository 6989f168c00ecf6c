package io.nemcon.daemon.metrics;

import io.micrometer.core.instrument.Tags;
import io.nemcon.agent.PreparedUse;
import io.nemcon.agent.UndoUse;
import io.nemcon.agent.VitalSigns;
import io.nemcon.agent.outbox.OutboxHealth;
import io.nemcon.daemon.http.HttpRoute;
import io.nemcon.wire.handshake.CertificateWatch;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** The meters of a standalone agent: what it knows of each of its databases, and has done there. Thread-safe. */
public final class AgentMeters {

    private static final double SECOND_MS = 1_000;

    private final Meters meters = new Meters(Tags.empty());
    private final Supplier<List<VitalSigns>> vitals;
    private final Supplier<List<OutboxHealth>> outboxes;
    private final ResourceMeters<VitalSigns> database =
            new ResourceMeters<>(meters, signs -> signs.resource().value());
    private final ResourceMeters<OutboxHealth> outbox = new ResourceMeters<>(meters, OutboxHealth::resource);

    /**
     * @param vitals the health of every resource, as the agent's last rounds found it; never blocks
     * @param outboxes likewise, the state of every outbox that it may deliver
     */
    public AgentMeters(Supplier<List<VitalSigns>> vitals, Supplier<List<OutboxHealth>> outboxes) {
        this.vitals = vitals;
        this.outboxes = outboxes;
        addRecovery();
        addDatabase();
        addOutbox();
        ProcessMeters.bindTo(meters.registry());
    }

    /** Adds the version of this software, as {@code --version} prints it. */
    public void version(String version) {
        meters.version(version);
    }

    /** Adds when the certificates of this process expire. */
    public void measure(CertificateWatch certificates) {
        CertificateGauges.register(meters, certificates);
    }

    /** Returns the route for {@code /metrics}. */
    public HttpRoute route() {
        return new MetricsRoute(meters.registry(), this::refresh);
    }

    private void refresh() {
        outbox.refresh(outboxes.get());
        database.refresh(vitals.get());
    }

    private void addRecovery() {
        database.gauge(
                "recovery.active",
                "1 while this agent is the database's active recovery agent",
                now -> now.active() ? 1 : 0);
        database.gauge(
                "recovery.healthy", "0 if recovery has a fault; /health describes it", now -> now.isHealthy() ? 1 : 0);
        database.gauge(
                "recovery.pending",
                "Branches of decided transactions that this agent has not finished yet",
                VitalSigns::unfinished);
        database.seconds(
                "recovery.pending.age",
                "Time since the transaction of the oldest unfinished branch was decided",
                now -> seconds(now.oldestUnfinishedMs()));
        database.seconds(
                "recovery.scan.age",
                "Time since this agent last read the list of prepared branches",
                now -> seconds(now.scannedAgoMs()));
        String rounds = "Rounds of recovery";
        database.counter("recovery.rounds", rounds, now -> now.work().rounds(), "result", "ok");
        database.counter("recovery.rounds", rounds, now -> now.work().roundsFailed(), "result", "failed");
        String finished = "Branches that crashed applications left, and this agent has finished";
        database.counter("recovery.finished", finished, now -> now.work().committed(), "outcome", "committed");
        database.counter("recovery.finished", finished, now -> now.work().rolledBack(), "outcome", "rolled_back");
    }

    private void addDatabase() {
        database.gauge(
                "prepared", "Prepared transactions of the whole database server", ofPrepared(PreparedUse::prepared));
        database.gauge(
                "prepared.limit",
                "Prepared transactions that the server allows",
                ofPrepared(use -> use.hasLimit() ? use.limit() : Double.NaN));
        database.seconds(
                "prepared.age",
                "Time since the group's oldest prepared branch was prepared",
                now -> seconds(now.oldestPreparedMs()));
        database.gauge(
                "undo.undecided", "Branches in undo mode that wait for the decision", ofUndo(UndoUse::undecided));
        database.seconds(
                "undo.undecided.age",
                "Age of the oldest undecided branch in undo mode",
                ofUndo(use -> seconds(use.oldestUndecidedMs())));
        database.gauge(
                "undo.unclean",
                "Finished branches in undo mode that have not been cleaned up yet",
                ofUndo(UndoUse::unclean));
        database.seconds(
                "redo.lag",
                "Time since the redo log last contained all commits",
                now -> seconds(now.work().redoBehindMs()));
    }

    private void addOutbox() {
        outbox.gauge("outbox.active", "1 while this agent delivers the outbox messages", now -> now.active() ? 1 : 0);
        outbox.gauge(
                "outbox.healthy",
                "0 if outbox delivery has a fault; the log describes it",
                now -> now.isHealthy() ? 1 : 0);
        outbox.gauge("outbox.waiting", "Messages that are not delivered yet", OutboxHealth::waiting);
        outbox.gauge("outbox.failing", "Messages that were refused, and are tried again", OutboxHealth::failing);
        outbox.seconds("outbox.lag", "Age of the oldest undelivered message", now -> now.oldestMs() / SECOND_MS);
        outbox.counter("outbox.delivered", "Messages that this agent has delivered", OutboxHealth::delivered);
    }

    /** Not every database has this part of the report, or the next one. */
    private static ToDoubleFunction<VitalSigns> ofPrepared(ToDoubleFunction<PreparedUse> value) {
        return now -> now.prepared() instanceof PreparedUse use ? value.applyAsDouble(use) : Double.NaN;
    }

    private static ToDoubleFunction<VitalSigns> ofUndo(ToDoubleFunction<UndoUse> value) {
        return now -> now.undo() instanceof UndoUse use ? value.applyAsDouble(use) : Double.NaN;
    }

    /** Returns not a number for a time that there is not. */
    private static double seconds(long ms) {
        return ms == VitalSigns.NEVER ? Double.NaN : ms / SECOND_MS;
    }
}
