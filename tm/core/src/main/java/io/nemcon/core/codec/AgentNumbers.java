package io.nemcon.core.codec;

/**
 * Encodes in the number of an agent's deregistration that its process has closed the resource. An agent also deregisters
 * when it steps down, and its process then goes on using the resource.
 *
 * <p>A client doubles its agents' sequence numbers, and reports a closed resource with the odd number after the last of
 * them. The order of the commands stays the same, so a ledger that does not know this takes the report for one more
 * deregistration.
 */
public final class AgentNumbers {

    /** The lowest doubled number. Clients of earlier releases count in single steps from half of it, or from 1. */
    private static final long DOUBLED_MIN = 1L << 33;

    private AgentNumbers() {}

    /** Returns the number under which a registration or a deregistration is sent. */
    public static long of(long sequence) {
        return sequence < DOUBLED_MIN / 2 ? sequence : 2 * sequence;
    }

    /** Returns the number that reports a closed resource after the deregistration with this number. */
    public static long closedAfter(long number) {
        return number < DOUBLED_MIN ? number : number + 1;
    }

    public static boolean isClosed(long number) {
        return number >= DOUBLED_MIN && number % 2 == 1;
    }
}
