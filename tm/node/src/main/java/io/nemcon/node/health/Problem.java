package io.nemcon.node.health;

import java.util.Comparator;

/**
 * Something that a rule has found. Immutable.
 *
 * @param subject the name of the node, database, lock or service, or the number of the incident; empty if the problem
 *     is about several
 * @param database the database that it is in; empty if there is none
 * @param summary what is wrong, as a headline
 * @param detail the cause or the consequence, in sentences
 * @param sinceMs when it began, in milliseconds since 1970; 0 if that is not known
 * @param affects who is affected
 * @param advice what to do
 */
public record Problem(
        Rule rule,
        String subject,
        String database,
        String summary,
        String detail,
        long sinceMs,
        String affects,
        String advice) {

    /** Orders problems by the rank of their rules, and those of one rule by their age. */
    public static final Comparator<Problem> WORST_FIRST = Comparator.comparing(Problem::rule)
            .thenComparingLong(problem -> problem.sinceMs == 0 ? Long.MAX_VALUE : problem.sinceMs);

    public Severity severity() {
        return rule.severity();
    }
}
