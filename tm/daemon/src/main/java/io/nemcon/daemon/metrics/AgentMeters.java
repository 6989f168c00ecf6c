package io.nemcon.daemon.metrics;

import io.micrometer.core.instrument.Tags;
import io.nemcon.agent.PreparedUse;
import io.nemcon.agent.RecoveryWork;
import io.nemcon.agent.UndoUse;
import io.nemcon.agent.VitalSigns;
import io.nemcon.agent.outbox.OutboxHealth;
import io.nemcon.core.id.ResourceName;
import io.nemcon.daemon.http.HttpRoute;
import io.nemcon.wire.handshake.CertificateWatch;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** The meters of a standalone agent: what it knows of each of its databases, and has done there. Thread-safe. */
public final class AgentMeters {

    private static final double SECOND_MS = 1_000;

    private final Meters meters = new Meters(Tags.empty());
    private final Supplier<List<VitalSigns>> vitals;
    private final OutboxMeters outboxes;
    private final Map<ResourceName, VitalSigns> latest = new ConcurrentHashMap<>();

    /**
     * @param vitals the health of every resource, as the agent's last rounds found it; never blocks
     * @param outboxes likewise, the state of every outbox that it may deliver
     */
    public AgentMeters(Supplier<List<VitalSigns>> vitals, Supplier<List<OutboxHealth>> outboxes) {
        this.vitals = vitals;
        this.outboxes = new OutboxMeters(meters, outboxes);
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
        outboxes.refresh();
        for (VitalSigns signs : vitals.get()) {
            if (latest.put(signs.resource(), signs) == null) {
                addRecovery(signs.resource());
                addDatabase(signs.resource());
            }
        }
    }

    private void addRecovery(ResourceName of) {
        gauge(
                of,
                "recovery.active",
                "",
                "1 while this agent is the database's active recovery" + " agent",
                now -> now.active() ? 1 : 0);
        gauge(
                of,
                "recovery.healthy",
                "",
                "0 if recovery has a fault; /health describes it",
                now -> now.isHealthy() ? 1 : 0);
        gauge(
                of,
                "recovery.pending",
                "",
                "Branches of decided transactions that this agent has not finished yet",
                VitalSigns::unfinished);
        gauge(
                of,
                "recovery.pending.age",
                "seconds",
                "Time since the transaction of the oldest unfinished branch was decided",
                now -> seconds(now.oldestUnfinishedMs()));
        gauge(
                of,
                "recovery.scan.age",
                "seconds",
                "Time since this agent last read the list of prepared branches",
                now -> seconds(now.scannedAgoMs()));
        String rounds = "Rounds of recovery";
        counter(of, "recovery.rounds", rounds, RecoveryWork::rounds, "result", "ok");
        counter(of, "recovery.rounds", rounds, RecoveryWork::roundsFailed, "result", "failed");
        String finished = "Branches that crashed applications left, and this agent has finished";
        counter(of, "recovery.finished", finished, RecoveryWork::committed, "outcome", "committed");
        counter(of, "recovery.finished", finished, RecoveryWork::rolledBack, "outcome", "rolled_back");
    }

    private void addDatabase(ResourceName of) {
        ofPrepared(of, "prepared", "Prepared transactions of the whole database server", PreparedUse::prepared);
        ofPrepared(
                of,
                "prepared.limit",
                "Prepared transactions that the server allows",
                use -> use.hasLimit() ? use.limit() : Double.NaN);
        gauge(
                of,
                "prepared.age",
                "seconds",
                "Time since the group's oldest prepared branch was prepared",
                now -> seconds(now.oldestPreparedMs()));
        ofUndo(of, "undo.undecided", "", "Branches in undo mode that wait for the decision", UndoUse::undecided);
        ofUndo(
                of,
                "undo.undecided.age",
                "seconds",
                "Age of the oldest undecided branch in undo mode",
                use -> seconds(use.oldestUndecidedMs()));
        ofUndo(
                of,
                "undo.unclean",
                "",
                "Finished branches in undo mode that have not been cleaned up" + " yet",
                UndoUse::unclean);
        gauge(
                of,
                "redo.lag",
                "seconds",
                "Time since the redo log last contained all commits",
                now -> seconds(now.work().redoBehindMs()));
    }

    private void ofPrepared(ResourceName of, String name, String what, ToDoubleFunction<PreparedUse> value) {
        part(of, name, "", what, VitalSigns::prepared, value);
    }

    private void ofUndo(ResourceName of, String name, String unit, String what, ToDoubleFunction<UndoUse> value) {
        part(of, name, unit, what, VitalSigns::undo, value);
    }

    /** Makes a gauge of something that not every database has. */
    private <T> void part(
            ResourceName of,
            String name,
            String unit,
            String what,
            Function<VitalSigns, @Nullable T> part,
            ToDoubleFunction<T> value) {
        gauge(of, name, unit, what, now -> {
            T there = part.apply(now);
            return there == null ? Double.NaN : value.applyAsDouble(there);
        });
    }

    private void gauge(ResourceName of, String name, String unit, String what, ToDoubleFunction<VitalSigns> value) {
        meters.gauge(name, unit, what, () -> value.applyAsDouble(now(of)), "resource", of.value());
    }

    private void counter(
            ResourceName of, String name, String what, Function<RecoveryWork, Long> count, String key, String value) {
        meters.counted(name, what, () -> count.apply(now(of).work()), "resource", of.value(), key, value);
    }

    private VitalSigns now(ResourceName of) {
        return latest.getOrDefault(of, VitalSigns.notOpen(of, ""));
    }

    /** Returns not a number for a time that there is not. */
    private static double seconds(long ms) {
        return ms == VitalSigns.NEVER ? Double.NaN : ms / SECOND_MS;
    }
}
