package io.nemcon.simulation.check;

import io.nemcon.server.tree.Code;
import io.nemcon.server.tree.Identity;
import io.nemcon.server.tree.Operation;
import io.nemcon.server.tree.Outcome;
import io.nemcon.server.tree.TreeCommand;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.BiConsumer;

/** Checks that writes to the tree are applied once and in order. Each write carries its number as its caller's name. */
final class WriteRules {

    private final BiConsumer<Rule, String> violated;

    /** By connection, the numbers of the writes that were sent and are not applied yet. */
    private final Map<Long, Queue<Long>> open = new HashMap<>();

    private final Map<Long, Long> zxidByNumber = new HashMap<>();
    private final Map<Long, Long> lastNumberBySession = new HashMap<>();
    private long sent;

    WriteRules(BiConsumer<Rule, String> violated) {
        this.violated = violated;
    }

    TreeCommand.Write next(long connection, long session, List<Operation> operations) {
        sent++;
        open.computeIfAbsent(connection, first -> new ArrayDeque<>()).add(sent);
        return new TreeCommand.Write(
                connection, session, List.of(new Identity(Identity.DIGEST, Long.toString(sent))), operations);
    }

    static long numberOf(TreeCommand.Write write) {
        return Long.parseLong(write.caller().get(0).id());
    }

    /** Checks the next write of the log. */
    void applied(TreeCommand.Write write, Outcome outcome, long zxid) {
        long number = numberOf(write);
        Long before = zxidByNumber.put(number, zxid);
        Long due = open.getOrDefault(write.connection(), new ArrayDeque<>()).poll();
        if (before != null) {
            violated.accept(Rule.TREE_WRITES, "write " + number + " is applied at zxid " + before + " and at " + zxid);
        } else if (due == null || due != number) {
            violated.accept(Rule.TREE_ORDER, "write " + number + " is applied before write " + due);
        } else if (outcome.code() != Code.SESSION_MOVED && outcome.code() != Code.SESSION_EXPIRED) {
            Long last = lastNumberBySession.put(write.session(), number);
            if (last != null && last > number) {
                violated.accept(Rule.TREE_ORDER, "write " + number + " is applied after write " + last);
            }
        }
    }

    void acknowledged(TreeCommand.Write write, long zxid) {
        Long applied = zxidByNumber.get(numberOf(write));
        if (applied == null || applied != zxid) {
            violated.accept(
                    Rule.TREE_WRITES,
                    "write " + numberOf(write) + " is acknowledged with zxid " + zxid + ", but has zxid " + applied);
        }
    }
}
