package io.nemcon.torture.plan;

import java.util.List;
import java.util.Locale;

/**
 * A planned fault. Immutable.
 *
 * @param atMs start, from the beginning of the faults
 * @param victim names of processes or databases, {@code tm-1+tm-3} if several; {@code leader} for the node that leads
 *     then; or {@code from>to} for a link
 * @param lastsMs time until it is undone
 */
public record PlannedFault(long atMs, PlannedFaultKind kind, String victim, long lastsMs) {

    /** Stands for the leader, which is determined when the fault begins. */
    public static final String LEADER = "leader";

    /** Stands for the lock that apps want when the fault begins. */
    public static final String LOCK = "lock";

    private static final String ARROW = ">";
    private static final String AND = "+";

    public long endMs() {
        return atMs + lastsMs;
    }

    static String link(String from, String to) {
        return from + ARROW + to;
    }

    static String several(List<String> victims) {
        return String.join(AND, victims);
    }

    /** Returns the names of the victims; not for a link. */
    public List<String> victims() {
        return List.of(victim.split("\\" + AND, -1));
    }

    /** Returns the caller on this link; the victim of {@link PlannedFaultKind#APP_STALL_KILL}. */
    public String from() {
        return victim.substring(0, victim.indexOf(ARROW));
    }

    /** Returns the callee on this link. */
    public String to() {
        return victim.substring(victim.indexOf(ARROW) + ARROW.length());
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT, "at %7.3f s  %-16s %-16s for %6.3f s", atMs / 1e3, kind.word(), victim, lastsMs / 1e3);
    }
}
