package io.nemcon.node.health;

import io.nemcon.core.text.Durations;
import io.nemcon.node.recent.AgentReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The rules for what only a database's agent can see. The agent applies them, and reports the resulting faults to the
 * leader as text. {@link #ruleOf} tells from such a text which rule has written it, so the group ranks the faults of
 * agents of earlier releases too.
 */
public final class AgentRules {

    /** Time without a scan after which an active agent counts as stuck: ten rounds. */
    public static final long SCAN_AGE_MAX_MS = 30_000;

    // Agents that are released send these words, so they must not change.
    private static final String GROUP_SILENT = "the group did not answer: ";
    private static final String NOT_SCANNED = "this agent is active, but has not scanned the database for ";
    private static final String UNFINISHED = " branches of decided transactions are not finished, the oldest decided ";
    private static final String PREPARED = "a branch has been prepared for ";
    private static final String NEAR_LIMIT = " prepared transactions of its server are in use";
    private static final String NOT_COPIED = "committed changes are not being copied to the redo log: ";
    private static final String DAMAGED = "its undo log is damaged";

    private static final String ONE_UNFINISHED_ON_WIRE = "1" + UNFINISHED;
    private static final String ONE_UNFINISHED = "1 branch of a decided transaction is not finished, decided ";

    private static final Pattern LEADING_COUNT = Pattern.compile("^\\d+( of \\d+)?");

    private static final Map<String, Rule> BY_BEGINNING = Map.of(
            GROUP_SILENT, Rule.GROUP_UNREACHABLE,
            NOT_SCANNED, Rule.SCAN_OVERDUE,
            UNFINISHED, Rule.BRANCHES_UNFINISHED,
            PREPARED, Rule.PREPARED_TOO_LONG,
            NEAR_LIMIT, Rule.PREPARED_NEAR_LIMIT,
            NOT_COPIED, Rule.REDO_LOG_BEHIND,
            DAMAGED, Rule.UNDO_LOG_DAMAGED);

    /**
     * What an agent has seen. A text is empty, and an age is {@link AgentReport#NONE}, if there is no such thing.
     *
     * @param groupSilent why the group did not answer
     * @param resourceSilent why the agent can't work in the database
     * @param unscannedMs for how long the agent has been active without a scan
     * @param nearLimit the fault of {@link #nearLimit}, if the agent's configured threshold is reached
     * @param notCopied why committed changes can't be copied to the redo log
     */
    public record Observation(
            String groupSilent,
            String resourceSilent,
            long unscannedMs,
            int unfinished,
            long oldestUnfinishedMs,
            long oldestPreparedMs,
            String nearLimit,
            String notCopied,
            long redoBehindMs,
            String undoDamage) {}

    private AgentRules() {}

    /** Returns the faults, the worst first. */
    public static List<String> faults(Observation seen) {
        List<String> faults = new ArrayList<>();
        if (!seen.groupSilent.isEmpty()) {
            faults.add(GROUP_SILENT + seen.groupSilent);
        }
        if (!seen.resourceSilent.isEmpty()) {
            faults.add(seen.resourceSilent);
        }
        if (seen.unscannedMs > SCAN_AGE_MAX_MS) {
            faults.add(NOT_SCANNED + Durations.rounded(seen.unscannedMs));
        }
        if (seen.oldestUnfinishedMs > Rule.WAIT_MAX_MS) {
            faults.add(seen.unfinished + UNFINISHED + Durations.rounded(seen.oldestUnfinishedMs) + " ago");
        }
        if (seen.oldestPreparedMs > Rule.WAIT_MAX_MS) {
            faults.add(PREPARED + Durations.rounded(seen.oldestPreparedMs)
                    + ", and holds its locks: its application has not decided to commit or roll back, the"
                    + " decision can't be carried out, or it is held after a restore (nemcon tx list)");
        }
        if (!seen.nearLimit.isEmpty()) {
            faults.add(seen.nearLimit);
        }
        if (!seen.notCopied.isEmpty()) {
            faults.add(NOT_COPIED + seen.notCopied);
        } else if (seen.redoBehindMs > Rule.WAIT_MAX_MS) {
            faults.add(NOT_COPIED + "it is " + Durations.rounded(seen.redoBehindMs) + " behind");
        }
        if (!seen.undoDamage.isEmpty()) {
            faults.add(damaged(seen.undoDamage));
        }
        faults.sort(Comparator.comparing(AgentRules::ruleOf));
        return faults;
    }

    /** Describes a server that has too many prepared transactions. */
    public static String nearLimit(long prepared, long limit, int warningPercent) {
        return prepared + " of " + limit + NEAR_LIMIT + ", and the warning threshold is " + warningPercent
                + " %; at the limit every prepare fails: see which branches wait (nemcon tx list), and raise the"
                + " server's limit";
    }

    /** Describes a damaged undo log. */
    public static String damaged(String damage) {
        return DAMAGED + ", so transactions can neither begin nor be undone there: " + damage;
    }

    /** Returns a fault as people should read it: the text on the wire uses the plural even for one branch. */
    public static String forDisplay(String fault) {
        return fault.startsWith(ONE_UNFINISHED_ON_WIRE) ? fault.replace(ONE_UNFINISHED_ON_WIRE, ONE_UNFINISHED) : fault;
    }

    /** Reverses {@link #forDisplay}, because released nodes recognize a fault by its exact beginning. */
    public static String forWire(String fault) {
        return fault.startsWith(ONE_UNFINISHED) ? fault.replace(ONE_UNFINISHED, ONE_UNFINISHED_ON_WIRE) : fault;
    }

    /** Returns the rule of a fault. The only one without fixed words is the error of a database or its driver. */
    public static Rule ruleOf(String fault) {
        String words = LEADING_COUNT.matcher(forWire(fault)).replaceFirst("");
        return BY_BEGINNING.entrySet().stream()
                .filter(known -> words.startsWith(known.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(Rule.DATABASE_UNREACHABLE);
    }
}
