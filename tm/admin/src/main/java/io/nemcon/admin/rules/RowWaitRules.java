package io.nemcon.admin.rules;

import io.nemcon.core.deadlock.BlockedTransaction;
import io.nemcon.core.deadlock.LockHolder;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.text.Plurals;
import io.nemcon.node.health.Phrases;
import io.nemcon.node.health.Problem;
import io.nemcon.node.health.Rule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The rule for transactions that wait for rows in their databases. */
public final class RowWaitRules {

    /** Shorter than {@link Rule#WAIT_MAX_MS}, because by default a wait for a row times out before a minute is over. */
    static final long WAIT_MAX_MS = 15_000;

    private record Blocker(ResourceName resource, LockHolder holder) {
        static Blocker of(BlockedTransaction waiter) {
            return new Blocker(waiter.resource(), waiter.holder());
        }
    }

    private RowWaitRules() {}

    /** Returns a problem for each holder that a transaction has waited for too long, directly or behind other waiters. */
    public static List<Problem> of(List<BlockedTransaction> blocked, long nowMs) {
        Map<Blocker, BlockedTransaction> waits = new HashMap<>();
        blocked.forEach(
                one -> waits.putIfAbsent(new Blocker(one.resource(), new LockHolder.Transaction(one.gtrid())), one));
        Map<Blocker, BlockedTransaction> heads = new LinkedHashMap<>();
        Map<Blocker, Map<Gtrid, BlockedTransaction>> queues = new LinkedHashMap<>();
        for (BlockedTransaction one : blocked) {
            BlockedTransaction head = headOfQueue(one, waits);
            heads.putIfAbsent(Blocker.of(head), head);
            queues.computeIfAbsent(Blocker.of(head), _ -> new LinkedHashMap<>()).putIfAbsent(one.gtrid(), one);
        }
        List<Problem> problems = new ArrayList<>();
        queues.forEach((blocker, queue) -> {
            long waitedMs = queue.values().stream()
                    .mapToLong(BlockedTransaction::waitedMs)
                    .max()
                    .orElseThrow();
            if (waitedMs > WAIT_MAX_MS) {
                problems.add(problem(Objects.requireNonNull(heads.get(blocker)), queue.values(), nowMs - waitedMs));
            }
        });
        return problems;
    }

    /** A database reports those that are ahead in a row's queue as blockers too. In a cycle any waiter is the head. */
    private static BlockedTransaction headOfQueue(BlockedTransaction waiter, Map<Blocker, BlockedTransaction> waits) {
        Set<BlockedTransaction> passed = new HashSet<>();
        BlockedTransaction head = waiter;
        while (passed.add(head)) {
            head = waits.getOrDefault(Blocker.of(head), head);
        }
        return head;
    }

    private static Problem problem(BlockedTransaction head, Collection<BlockedTransaction> waiters, long sinceMs) {
        String resource = head.resource().value();
        return new Problem(
                Rule.ROW_WAIT,
                "",
                resource,
                Plurals.count(waiters.size(), "transaction waits", "transactions wait") + " for rows in " + resource,
                describe(head.holder(), head.holderApplication()),
                sinceMs,
                "application "
                        + Phrases.some(waiters.stream()
                                .map(BlockedTransaction::application)
                                .distinct()
                                .toList()),
                head.holder() instanceof LockHolder.Connection connection
                        ? "If its client is gone, run " + connection.statementToEnd() + " in the database"
                        : "See what that transaction waits for");
    }

    private static String describe(LockHolder holder, String application) {
        if (holder instanceof LockHolder.Connection connection) {
            return "The rows are locked by connection " + connection.id() + " of the database server.";
        }
        String transaction = holder instanceof LockHolder.Transaction known ? " " + known.gtrid() : "";
        return "The rows are locked by transaction" + transaction
                + (application.isEmpty() ? "" : " of application " + application) + ".";
    }
}
