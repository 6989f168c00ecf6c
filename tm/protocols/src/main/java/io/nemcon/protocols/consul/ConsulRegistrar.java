package io.nemcon.protocols.consul;

import io.nemcon.core.id.ForeignText;
import io.nemcon.core.ledger.RegistryCopy;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.protocols.consul.ConsulInstance.Result;
import io.nemcon.protocols.consul.TrackedInstance.Timer;
import io.nemcon.protocols.http.Json;
import io.nemcon.protocols.http.RefusedException;
import io.nemcon.protocols.http.Request;
import io.nemcon.protocols.http.Response;
import io.nemcon.protocols.http.Warnings;
import io.nemcon.protocols.registry.Registrar;
import io.nemcon.protocols.registry.Registrations;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Carries out the writes of Consul's clients at the leader, and runs their checks.
 *
 * <p>Spring's ids have no host in them, so many instances of a service have the same id. Consul tells them apart by their
 * agents, and this class by the address of the client. A request only changes the instances of its own address. The
 * exceptions are a passing heartbeat for an id that only one instance has, and a registration with the same id and
 * service address, which moves the instance to its new client.
 */
final class ConsulRegistrar implements Registrar {
    private static final Warnings WARNINGS = new Warnings(LoggerFactory.getLogger(ConsulRegistrar.class));

    private record Name(String caller, String id) {}

    private final Registrations registrations;
    private final Prober prober;
    private final Executor thread;
    private final LongSupplier nanoTime;
    private final Map<InstanceKey, TrackedInstance> byKey = new LinkedHashMap<>();
    private final Map<Name, TrackedInstance> byName = new HashMap<>();

    /** By the id of the check, and then by the client's address. */
    private final Map<String, Map<String, Timer>> checks = new HashMap<>();

    /** The HTTP and TCP checks that are due, and wait for one of the running ones to end. */
    private final Queue<Timer> due = new ArrayDeque<>();

    private int running;
    private int silent;

    ConsulRegistrar(
            Registrations registrations,
            List<RegistryCopy.Row> rows,
            Prober prober,
            Executor thread,
            LongSupplier nanoTime) {
        this.registrations = registrations;
        this.prober = prober;
        this.thread = thread;
        this.nanoTime = nanoTime;
        rows.forEach(row -> track(ConsulInstance.fromDocument(row.document())));
    }

    @Override
    public CompletableFuture<Response> handle(Request request) {
        Route route = Route.of(request);
        switch (route.action()) {
            case "agent/service/register" -> {
                return register(ConsulInstance.fromClient(Json.parse(request.body()), request.caller()));
            }
            case "agent/service/deregister" -> // as in Consul, it is no error if the instance is gone
                Optional.ofNullable(byName.get(new Name(request.caller(), route.argument())))
                        .ifPresent(own -> remove(own, false));
            case "agent/service/maintenance" -> setMaintenance(find(request.caller(), route.argument()), request);
            case "agent/check/pass" -> heartbeat(route.argument(), request, CheckStatus.PASSING, noteOf(request));
            case "agent/check/warn" -> heartbeat(route.argument(), request, CheckStatus.WARNING, noteOf(request));
            case "agent/check/fail" -> heartbeat(route.argument(), request, CheckStatus.CRITICAL, noteOf(request));
            case "agent/check/update" -> {
                Json update = Json.parse(request.body());
                heartbeat(route.argument(), request, CheckStatus.parse(update.text("Status")), update.text("Output"));
            }
            case "catalog/deregister" -> {
                Json named = Json.parse(request.body());
                remove(find(named.text("Node"), named.text("ServiceID")), false);
            }
            default -> throw Route.unsupported();
        }
        return CompletableFuture.completedFuture(Response.empty(Response.OK));
    }

    private CompletableFuture<Response> register(ConsulInstance sent) {
        InstanceKey key = sent.toInstance().key();
        CompletableFuture<?>[] approvals = sent.checks().stream()
                .filter(check -> check.kind() != Check.Kind.TTL)
                .map(check -> prober.approve(check, sent.caller()))
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(approvals)
                .whenCompleteAsync((approved, refusal) -> {}, thread)
                .thenCompose(approved -> registrations.claim(key))
                .thenApply(free -> {
                    replace(sent);
                    return Response.empty(Response.OK);
                });
    }

    private void replace(ConsulInstance sent) {
        TrackedInstance same = byKey.get(sent.key());
        TrackedInstance named = byName.get(new Name(sent.caller(), sent.id()));
        ConsulInstance now = same == null ? sent : withStateOf(same.instance(), sent);
        requireOwnCheckIds(now, same, named);
        registrations.requireRoom(now.toInstance(), now.toDocument());
        if (named != null && !named.equals(same)) {
            WARNINGS.warn("the Consul client at " + sent.caller() + " has replaced the instance " + named.key + " with "
                    + sent.key() + ", because both have the same id. If that address is a load balancer's, list it in"
                    + " consul.proxies, or give each instance an id of its own");
            remove(named, false);
        }
        if (same != null) {
            untrack(same);
        }
        TrackedInstance tracked = track(now);
        tracked.set(now);
        if (same != null) {
            tracked.continueAfter(same, nanoTime.getAsLong());
        }
        tracked.timers.forEach(timer -> runIfDue(timer, nanoTime.getAsLong()));
    }

    /** As in Consul, a check keeps its status when it is registered again. */
    private static ConsulInstance withStateOf(ConsulInstance before, ConsulInstance sent) {
        ConsulInstance now = sent.withMaintenance(before.maintenance());
        for (Check check : before.checks()) {
            now = now.with(check.id(), before.resultOf(check));
        }
        return now;
    }

    private void requireOwnCheckIds(
            ConsulInstance instance, @Nullable TrackedInstance same, @Nullable TrackedInstance named) {
        for (Check check : instance.checks()) {
            Timer other = checks.getOrDefault(check.id(), Map.of()).get(instance.caller());
            if (other != null && !other.owner().equals(same) && !other.owner().equals(named)) {
                throw new RefusedException(
                        Response.CONFLICT, "the check " + check.id() + " belongs to " + other.owner().key);
            }
        }
    }

    private TrackedInstance track(ConsulInstance instance) {
        TrackedInstance tracked = new TrackedInstance(instance, registrations, nanoTime.getAsLong());
        byKey.put(tracked.key, tracked);
        byName.put(new Name(instance.caller(), instance.id()), tracked);
        for (Timer timer : tracked.timers) {
            checks.computeIfAbsent(timer.check.id(), first -> new HashMap<>()).put(instance.caller(), timer);
        }
        return tracked;
    }

    private void untrack(TrackedInstance tracked) {
        ConsulInstance instance = tracked.instance();
        byKey.remove(tracked.key);
        byName.remove(new Name(instance.caller(), instance.id()));
        for (Check check : instance.checks()) {
            checks.computeIfPresent(check.id(), (id, byCaller) -> {
                byCaller.remove(instance.caller());
                return byCaller.isEmpty() ? null : byCaller;
            });
        }
    }

    private void remove(TrackedInstance tracked, boolean expired) {
        untrack(tracked);
        registrations.remove(tracked.key, expired);
    }

    private TrackedInstance find(String caller, String id) {
        TrackedInstance tracked = byName.get(new Name(caller, id));
        if (tracked == null) {
            throw new RefusedException(
                    Response.NOT_FOUND, "Unknown service ID \"" + id + "\" for the client at " + caller);
        }
        return tracked;
    }

    private void setMaintenance(TrackedInstance tracked, Request request) {
        String enable = request.parameter("enable");
        if (!"true".equals(enable) && !"false".equals(enable)) {
            throw RefusedException.badRequest("the parameter 'enable' has to be true or false");
        }
        String reason = Objects.requireNonNullElse(request.parameter("reason"), "");
        String shown =
                reason.isEmpty() ? "No reason was given." : ForeignText.shown(reason, ConsulLimits.OUTPUT_LENGTH_MAX);
        tracked.set(tracked.instance().withMaintenance("true".equals(enable) ? shown : ""));
    }

    private static String noteOf(Request request) {
        return Objects.requireNonNullElse(request.parameter("note"), "");
    }

    private void heartbeat(String checkId, Request request, CheckStatus status, String output) {
        Map<String, Timer> byCaller = checks.getOrDefault(checkId, Map.of());
        Timer timer = status == CheckStatus.PASSING && byCaller.size() == 1
                ? byCaller.values().iterator().next()
                : byCaller.get(request.caller());
        if (timer == null || timer.check.kind() != Check.Kind.TTL) {
            // Spring's client looks for the last words, and registers again.
            throw new RefusedException(Response.NOT_FOUND, "CheckID \"" + checkId + "\" does not have associated TTL");
        }
        long nowNanos = nanoTime.getAsLong();
        timer.dueNanos = nowNanos + timer.check.period().toNanos();
        timer.report(new Result(status, output), nowNanos);
    }

    @Override
    public void tick() {
        long nowNanos = nanoTime.getAsLong();
        List<TrackedInstance> dead = new ArrayList<>();
        silent = 0;
        for (TrackedInstance tracked : byKey.values()) {
            boolean isDead = false;
            for (Timer timer : tracked.timers) {
                runIfDue(timer, nowNanos);
                isDead |= timer.wasCriticalTooLong(nowNanos);
            }
            silent += tracked.isSilent() ? 1 : 0;
            if (isDead) {
                dead.add(tracked);
            }
        }
        dead.forEach(tracked -> remove(tracked, true));
    }

    private void runIfDue(Timer timer, long nowNanos) {
        if (timer.running || nowNanos - timer.dueNanos < 0) {
            return;
        }
        if (timer.check.kind() != Check.Kind.TTL) {
            timer.running = true;
            due.add(timer);
            probeDueOnes();
        } else if (timer.status() != CheckStatus.CRITICAL) {
            timer.report(new Result(CheckStatus.SILENT, "TTL expired"), nowNanos);
        }
    }

    private void probeDueOnes() {
        while (running < ConsulLimits.RUNNING_CHECKS_MAX && !due.isEmpty() && !registrations.isClosed()) {
            Timer timer = due.remove();
            if (isTracked(timer)) {
                running++;
                prober.probe(timer.check, timer.owner().instance().caller())
                        .thenAcceptAsync(result -> probed(timer, result), thread);
            }
        }
    }

    private void probed(Timer timer, Result result) {
        running--;
        long nowNanos = nanoTime.getAsLong();
        timer.running = false;
        timer.dueNanos = nowNanos + timer.check.period().toNanos();
        if (isTracked(timer)) {
            timer.report(result, nowNanos);
        }
        probeDueOnes();
    }

    private boolean isTracked(Timer timer) {
        return timer.owner().equals(byKey.get(timer.owner().key));
    }

    @Override
    public int silentInstances() {
        return silent;
    }
}
