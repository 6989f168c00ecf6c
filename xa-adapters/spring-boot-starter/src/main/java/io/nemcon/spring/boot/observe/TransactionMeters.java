package io.nemcon.spring.boot.observe;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.nemcon.agent.ParticipantAgent;
import io.nemcon.agent.VitalSigns;
import io.nemcon.client.Nemcon;
import io.nemcon.client.metrics.Answered;
import io.nemcon.client.metrics.ClientState;
import io.nemcon.client.metrics.MetricSink;
import io.nemcon.client.metrics.TransactionMetrics;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.Risks;
import io.nemcon.core.commit.Told;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** Publishes the client's transactions, branches, locks, recovery and risks as Micrometer meters. Thread-safe. */
final class TransactionMeters implements MeterBinder, MetricSink {

    static final String PREFIX = "nemcon.";

    private static final String HEURISTIC =
            "Transactions with a heuristic outcome: a database committed or rolled back contrary to the decision";
    private static final String UNRESOLVED =
            "Transactions whose outcome was reported as unknown, and that the ledger cannot tell either";
    private static final String DEADLOCKS = "Lock requests that failed because of a deadlock";

    private final Supplier<Nemcon> nemcon;
    private final List<MeterRegistry> registries = new CopyOnWriteArrayList<>();
    private final AtomicInteger inDoubt = new AtomicInteger();
    private volatile @Nullable ClientState client;

    /** @param nemcon is called when there is a registry: the client is opened with this sink, so it comes later */
    TransactionMeters(Supplier<Nemcon> nemcon) {
        this.nemcon = nemcon;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Nemcon measured = nemcon.get();
        IncidentCount incidents = new IncidentCount(measured);
        incidents.refresh(); // so that the first scrape has a number
        gauge(
                registry,
                "transactions.active",
                "Open transactions that this application began",
                one -> one.of(ClientState::transactionsOpen));
        gauge(
                registry,
                "transactions.in.doubt",
                "Transactions whose outcome was reported as unknown, and that are still being resolved",
                one -> one.inDoubt.get());
        gauge(registry, "locks.held", "Locks that this application holds", one -> one.of(ClientState::locksHeld));
        gauge(
                registry,
                "session",
                "1 while this application has a live session with the group",
                one -> one.of(state -> state.hasSession() ? 1 : 0));
        Gauge.builder(PREFIX + "incidents", incidents, IncidentCount::open)
                .description("Open incidents of the whole group, which need an operator")
                .strongReference(true) // nothing else refers to it
                .register(registry);
        if (measured.agentPort().isEmbedded()) {
            embeddedIncidents(registry, incidents, "critical", false);
            embeddedIncidents(registry, incidents, "warning", true);
        }
        risks(registry, measured.risks());
        ParticipantAgent agent = ParticipantAgent.of(measured);
        for (VitalSigns resource : agent.vitals()) {
            Gauge.builder(PREFIX + "recovery.pending", agent, of -> pending(of, resource.resource()))
                    .description("Branches of decided transactions that this application's agent has not finished yet")
                    .tag("resource", resource.resource().value())
                    .strongReference(true)
                    .register(registry);
        }
        counter(registry, "transactions.heuristic", HEURISTIC); // there from the start: alerts look for the first one
        counter(registry, "transactions.unresolved", UNRESOLVED);
        counter(registry, "locks.deadlocks", DEADLOCKS);
        registries.add(registry);
    }

    /** A group's nodes report its incidents, so an alert on all applications would repeat theirs. */
    private static void embeddedIncidents(
            MeterRegistry registry, IncidentCount incidents, String severity, boolean minor) {
        Gauge.builder(PREFIX + "embedded.incidents", incidents, count -> count.open(minor))
                .description("Open incidents of this application's embedded ledger, which need an operator")
                .tag("severity", severity)
                .strongReference(true)
                .register(registry);
    }

    /** Every series exists from the start, so that an application without risks differs from one without metrics. */
    private static void risks(MeterRegistry registry, Risks risks) {
        for (RiskKind kind : RiskKind.values()) {
            for (Risk.Status status : Risk.Status.values()) {
                Gauge.builder(PREFIX + "risks", risks, all -> countOf(all, kind, status))
                        .description("Set-ups and code paths of this application in which data can go wrong")
                        .tags("id", kind.id(), "status", status.label())
                        .strongReference(true)
                        .register(registry);
            }
        }
    }

    private static double countOf(Risks risks, RiskKind kind, Risk.Status status) {
        return (double) risks.list().stream()
                .filter(risk -> risk.kind() == kind && risk.status() == status)
                .count();
    }

    private void gauge(MeterRegistry registry, String name, String what, ToDoubleFunction<TransactionMeters> value) {
        Gauge.builder(PREFIX + name, this, value)
                .description(what)
                .strongReference(true)
                .register(registry);
    }

    private double of(ToDoubleFunction<ClientState> value) {
        ClientState state = client;
        return state == null ? Double.NaN : value.applyAsDouble(state);
    }

    private static double pending(ParticipantAgent agent, ResourceName resource) {
        return agent.vitals().stream()
                .filter(one -> one.resource().equals(resource))
                .mapToInt(VitalSigns::unfinished)
                .sum();
    }

    private void took(String name, String what, long sinceNanos, String... tags) {
        long nanos = System.nanoTime() - sinceNanos;
        for (MeterRegistry registry : registries) {
            Timer.builder(PREFIX + name)
                    .description(what)
                    .tags(tags)
                    .register(registry)
                    .record(nanos, TimeUnit.NANOSECONDS);
        }
    }

    private void count(String name, String what) {
        registries.forEach(registry -> counter(registry, name, what).increment());
    }

    private static Counter counter(MeterRegistry registry, String name, String what) {
        return Counter.builder(PREFIX + name).description(what).register(registry);
    }

    @Override
    public void opened(ClientState state) {
        client = state;
    }

    @Override
    public TransactionMetrics begun(Gtrid transaction, boolean joined) {
        return new Timed(joined);
    }

    @Override
    public Answered lockAsked() {
        long sinceNanos = System.nanoTime();
        return how -> {
            took("locks.wait", "Time spent waiting for locks", sinceNanos, "outcome", how);
            if (how.equals("deadlock")) {
                count("locks.deadlocks", DEADLOCKS);
            }
        };
    }

    private final class Timed implements TransactionMetrics {

        private final long sinceNanos = System.nanoTime();
        private final boolean joined;

        Timed(boolean joined) {
            this.joined = joined;
        }

        @Override
        public Answered step(ResourceName resource, String step) {
            long begunNanos = System.nanoTime();
            String name = switch (step) {
                case "prepare", "endReadOnly" -> "branches.prepare";
                case "rollback" -> "branches.rollback";
                default -> "branches.commit";
            };
            return how -> took(
                    name,
                    "Duration of this step of a transaction branch",
                    begunNanos,
                    "resource",
                    resource.value(),
                    "outcome",
                    how);
        }

        @Override
        public void doubtEnded(boolean decided) {
            inDoubt.decrementAndGet();
            if (!decided) {
                count("transactions.unresolved", UNRESOLVED);
            }
        }

        @Override
        public void ended(Told told) {
            if (joined) {
                return; // the process that began it counts it
            }
            took(
                    "transactions",
                    "Duration of the transactions that this application began",
                    sinceNanos,
                    "outcome",
                    Outcomes.inWord(told),
                    "reason",
                    Outcomes.reason(told));
            if (told.kind() == Told.Kind.UNKNOWN) {
                inDoubt.incrementAndGet();
            } else if (Outcomes.isHeuristic(told)) {
                count("transactions.heuristic", HEURISTIC);
            }
        }
    }
}
