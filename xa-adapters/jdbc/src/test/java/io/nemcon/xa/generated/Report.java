package io.nemcon.xa.generated;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The totals and failures of a run. It prints each failure at once, and groups them for the summary. Thread-safe. */
final class Report {
    private static final int MESSAGE_LENGTH_MAX = 400;

    private final Map<Answer, Integer> answers = new EnumMap<>(Answer.class);
    private final Map<String, List<String>> failures = new TreeMap<>();
    private int transactions;
    private int lostConnections;

    synchronized void count(Outcome outcome) {
        transactions++;
        lostConnections += outcome.lostConnection() ? 1 : 0;
        answers.merge(outcome.answer(), 1, Integer::sum);
    }

    synchronized void fail(String kind, Series series, int transaction, String details) {
        String group =
                kind + " (" + series.setup().product() + ", " + series.setup().mode() + ")";
        String text = "    " + details + "\n    repeat with " + series.options(transaction);
        failures.computeIfAbsent(group, any -> new ArrayList<>()).add(text);
        System.out.println("FAILED: " + group + "\n" + text);
    }

    synchronized int transactions() {
        return transactions;
    }

    synchronized String totals() {
        return transactions + " generated transactions, " + lostConnections + " with a lost connection: " + answers
                + "; " + failures.values().stream().mapToInt(List::size).sum() + " failures";
    }

    /** Returns each kind of failure with its count and its shortest example. */
    synchronized List<String> failures() {
        return failures.entrySet().stream()
                .map(group -> group.getValue().size() + " times: " + group.getKey() + "\n"
                        + Collections.min(group.getValue(), Comparator.comparingInt(String::length)))
                .toList();
    }

    /** Returns an exception and its root cause in one line. */
    static String describe(Throwable error) {
        Throwable root = error;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return oneLine(error) + (error.getCause() == null ? "" : ", caused by " + oneLine(root));
    }

    private static String oneLine(Throwable error) {
        String text = (error.getClass().getSimpleName() + ": " + error.getMessage()).replaceAll("\\s+", " ");
        return text.substring(0, Math.min(text.length(), MESSAGE_LENGTH_MAX));
    }
}
