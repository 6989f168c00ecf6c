package io.nemcon.node.health;

import io.nemcon.node.recent.OutboxProblem;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** The rules for outboxes, from what the processes that deliver them report. */
public final class OutboxRules {

    /** Age of an undelivered message above which its outbox is behind. */
    public static final long MESSAGE_AGE_MAX_MS = 600_000;

    private OutboxRules() {}

    /** Returns the worst problem of each outbox. */
    public static List<Problem> of(List<OutboxProblem> reported, long nowMs) {
        Map<String, Problem> worst = new TreeMap<>();
        for (OutboxProblem one : reported) {
            worst.merge(one.resource().value(), problem(one, nowMs), BinaryOperator.minBy(Problem.WORST_FIRST));
        }
        return List.copyOf(worst.values());
    }

    /** Returns the rule that applies to a report. */
    public static Rule ruleOf(OutboxProblem reported) {
        if (!reported.active()) {
            return Rule.OUTBOX_NOT_DELIVERED;
        }
        return reported.oldestMs() > MESSAGE_AGE_MAX_MS ? Rule.OUTBOX_BEHIND : Rule.OUTBOX_FAILING;
    }

    private static Problem problem(OutboxProblem reported, long nowMs) {
        String name = reported.resource().value();
        Rule rule = ruleOf(reported);
        String summary = switch (rule) {
            case OUTBOX_NOT_DELIVERED -> "A process is not allowed to deliver the outbox of " + name;
            case OUTBOX_BEHIND -> "The outbox of " + name + " is behind";
            default -> "Messages in the outbox of " + name + " are not being delivered";
        };
        return new Problem(
                rule,
                name,
                name,
                summary,
                Phrases.sentence(reported.fault()),
                rule == Rule.OUTBOX_BEHIND ? nowMs - reported.oldestMs() : 0,
                "database " + name + ", process " + reported.process(),
                rule == Rule.OUTBOX_NOT_DELIVERED
                        ? "Read the cause in the process's log"
                        : "Check the receiver, and list the waiting messages");
    }
}
