package io.nemcon.programs;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What one run of a program has seen, up to the first difference that ends the comparison. */
final class Observation {

    /** The results of steps, the exceptions of methods and the calls of callbacks, in their order. */
    final List<String> events = new ArrayList<>();

    /** The calls of callbacks that wait for a shared transaction, by the number of that transaction. */
    final Map<Integer, List<String>> lateEvents = new TreeMap<>();

    /** What is wrong whatever the other run has seen. */
    final List<String> faults = new ArrayList<>();

    final Set<Difference> reached = EnumSet.noneOf(Difference.class);

    /** The difference that has ended the comparison; null if none has. */
    Difference end;

    /** Whether the step at that difference has thrown. */
    boolean wasRefused;

    /** What the transaction in which the difference was reached has written. */
    Set<Integer> stampsAtEnd = Set.of();

    List<String> rows;

    /** Whether MyBatis's second-level cache agrees with those rows. */
    boolean isCacheRight;

    void add(String event) {
        if (end == null) {
            events.add(event);
        }
    }

    @Override
    public String toString() {
        return events + "\n  later " + lateEvents + "\n  until " + end + "\n  " + rows;
    }
}
