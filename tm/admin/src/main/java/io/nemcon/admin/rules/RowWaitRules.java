package io.nemcon.admin.rules;

import io.nemcon.core.deadlock.BlockedTransaction;
import io.nemcon.core.deadlock.LockHolder;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.text.Plurals;
import io.nemcon.node.health.Phrases;
import io.nemcon.node.health.Problem;
import io.nemcon.node.health.Rule;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The rule for transactions that wait for rows in their databases. */
public final class RowWaitRules {

    /** Shorter than {@link Rule#WAIT_MAX_MS}, because by default a wait for a row times out before a minute is over. */
    static final long WAIT_MAX_MS = 15_000;

    private record Blocker(ResourceName resource, LockHolder holder) {}

    private RowWaitRules() {}

    /** Returns a problem for each holder that a transaction has waited for too long. */
    public static List<Problem> of(List<BlockedTransaction> blocked, long nowMs) {
        Map<Blocker, List<BlockedTransaction>> waiters = new LinkedHashMap<>();
        blocked.forEach(
                one -> waiters.computeIfAbsent(new Blocker(one.resource(), one.holder()), first -> new ArrayList<>())
                        .add(one));
        List<Problem> problems = new ArrayList<>();
        waiters.forEach((blocker, all) -> {
            long waitedMs =
                    all.stream().mapToLong(BlockedTransaction::waitedMs).max().orElseThrow();
            if (waitedMs > WAIT_MAX_MS) {
                problems.add(problem(blocker, all, nowMs - waitedMs));
            }
        });
        return problems;
    }

    private static Problem problem(Blocker blocker, List<BlockedTransaction> waiters, long sinceMs) {
        String resource = blocker.resource().value();
        return new Problem(
                Rule.ROW_WAIT,
                "",
                resource,
                Plurals.count(waiters.size(), "transaction waits", "transactions wait") + " for rows in " + resource,
                describe(blocker.holder(), waiters.get(0).holderApplication()),
                sinceMs,
                "application "
                        + Phrases.some(waiters.stream()
                                .map(BlockedTransaction::application)
                                .distinct()
                                .toList()),
                blocker.holder() instanceof LockHolder.Connection connection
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
