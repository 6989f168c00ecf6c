package io.nemcon.node.budget;

import io.nemcon.core.id.SessionId;
import io.nemcon.core.ledger.Growth;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.ledger.LedgerUsage;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the commands that exceed the {@link StateBudget} out of the leader's log. While there is ample room, a command
 * passes on its caller's thread. Otherwise the ledger's thread finds out its owner, and whether it adds anything.
 *
 * <p>All copies of a request get the same answer. A copy passes if an earlier one is applied or under way, and a late
 * copy of a refused lock request is refused too, because its sender would never release that lock. Thread-safe.
 */
public final class LedgerAdmission {

    /** Refusals that are remembered for late copies. The oldest is dropped first. */
    private static final int REFUSALS_KEPT_MAX = 2_000;

    private static final long MEASURE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    /** The pause between measurements as a multiple of their duration, so that refusals cannot occupy the ledger. */
    private static final int PAUSE_PER_MEASUREMENT = 20;

    /** Reads the ledger on its thread. The future fails unless this node leads and has applied all earlier terms. */
    public interface LeadersLedger {
        CompletableFuture<CompletableFuture<Result>> look(Function<Ledger, CompletableFuture<Result>> reading);
    }

    /** What the copies of a request have in common. */
    private record Request(@Nullable SessionId session, long number, int contentHash) {

        static Request of(Command command) {
            if (!(command instanceof Command.FromSession request)) {
                return new Request(null, RequestHeader.IDEMPOTENT, command.hashCode());
            }
            RequestHeader header = request.header();
            boolean numbered = header.number() != RequestHeader.IDEMPOTENT;
            return new Request(
                    header.session(),
                    header.number(),
                    numbered ? 0 : request.body().hashCode());
        }
    }

    private final StateBudget budget;
    private final LongSupplier nanoTime;
    private final LeadersLedger leader;

    /** Number of copies of each request that were admitted and are not answered. Guarded by this object's monitor. */
    private final Map<Request, Integer> underWay = new HashMap<>();

    /** Guarded by this object's monitor. */
    private final Map<Request, Result> refused = new LinkedHashMap<>();

    // The remaining fields belong to the ledger's thread.

    private long measuredIndex = -1;
    private long measuredNs;
    private long pauseNs;

    public LedgerAdmission(StateBudget budget, LongSupplier nanoTime, LeadersLedger leader) {
        this.budget = budget;
        this.nanoTime = nanoTime;
        this.leader = leader;
        this.measuredNs = nanoTime.getAsLong() - MEASURE_INTERVAL_NS;
    }

    /** Proposes the command if the budget allows it, and otherwise answers with {@link Result.Refused}. */
    public CompletableFuture<Result> admit(Command command, Supplier<CompletableFuture<Result>> propose) {
        Growth most = budget.isEnforced() ? Growth.atMost(command) : null;
        if (most == null) {
            return propose.get();
        }
        Request request = Request.of(command);
        if (admitIfAmple(request, most)) {
            return track(request, most, propose);
        }
        return leader.look(ledger -> decide(ledger, command, request, propose)).thenCompose(Function.identity());
    }

    private synchronized boolean admitIfAmple(Request request, Growth most) {
        boolean admitted = !refused.containsKey(request) && budget.reserveIfAmple(most);
        if (admitted) {
            underWay.merge(request, 1, Integer::sum);
        }
        return admitted;
    }

    private CompletableFuture<Result> decide(
            Ledger ledger, Command command, Request request, Supplier<CompletableFuture<Result>> propose) {
        if (budget.needsMeasurement()) {
            measure(ledger);
        }
        Growth growth = Growth.in(ledger, command);
        if (growth == null) {
            return propose.get();
        }
        if (!budget.fits(growth)) {
            measureAfter(ledger, pauseNs); // something may have been released
        }
        boolean isCopy;
        synchronized (this) {
            isCopy = underWay.containsKey(request);
            Result refusal = isCopy ? null : reserveOrRefuse(request, growth);
            if (refusal != null) {
                return CompletableFuture.completedFuture(refusal);
            }
            underWay.merge(request, 1, Integer::sum);
        }
        return track(request, isCopy ? new Growth(growth.kind(), "", 0) : growth, propose);
    }

    /** Returns null if room was reserved. */
    private @Nullable Result reserveOrRefuse(Request request, Growth growth) {
        Result earlier = refused.get(request);
        if (earlier != null) {
            return earlier;
        }
        String why = budget.reserveOrRefuse(growth);
        if (why.isEmpty()) {
            return null;
        }
        Result refusal = new Result.Refused(why);
        if (request.number() != RequestHeader.IDEMPOTENT) {
            refused.put(request, refusal);
            if (refused.size() > REFUSALS_KEPT_MAX) {
                refused.remove(refused.keySet().iterator().next());
            }
        }
        return refusal;
    }

    private CompletableFuture<Result> track(
            Request request, Growth reserved, Supplier<CompletableFuture<Result>> propose) {
        CompletableFuture<Result> answer = new CompletableFuture<>();
        propose.get().whenComplete((result, failure) -> {
            ended(request, reserved);
            if (failure == null) {
                answer.complete(result);
            } else {
                answer.completeExceptionally(failure);
            }
        });
        return answer;
    }

    private synchronized void ended(Request request, Growth reserved) {
        underWay.computeIfPresent(request, (same, copies) -> copies > 1 ? copies - 1 : null);
        budget.applied(reserved);
    }

    /** Measures the ledger if that is due. Only for the ledger's thread. */
    public void tick(Ledger ledger) {
        measureAfter(ledger, MEASURE_INTERVAL_NS);
    }

    private void measureAfter(Ledger ledger, long intervalNs) {
        boolean changed = ledger.index() != measuredIndex || budget.unmeasuredBytes() > 0;
        if (changed && nanoTime.getAsLong() - measuredNs >= intervalNs) {
            measure(ledger);
        }
    }

    /** Measures the ledger now. Only for the ledger's thread. */
    public void measure(Ledger ledger) {
        if (budget.isEnforced()) {
            long beganNs = nanoTime.getAsLong();
            budget.ledgerMeasured(LedgerUsage.of(ledger));
            measuredIndex = ledger.index();
            measuredNs = nanoTime.getAsLong();
            pauseNs = Math.min(MEASURE_INTERVAL_NS, PAUSE_PER_MEASUREMENT * (measuredNs - beganNs));
        }
    }
}
