package io.nemcon.torture.matrix;

import io.nemcon.core.id.Gtrid;
import io.nemcon.harness.ObservedOutcome;
import io.nemcon.torture.point.WorkKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Records the transactions that apps begin, and their outcomes, from the apps' output. Thread-safe. */
final class Book {

    private static final String BEGAN = "began";
    private static final String TOLD = "told";
    private static final String NONE = "none";

    private final Map<Gtrid, MatrixTransaction> entries = new LinkedHashMap<>();
    private final Map<String, Gtrid> byOrder = new HashMap<>();
    private final Map<String, Boolean> notBegun = new HashMap<>();

    /** Reads a line of a process's output. Ignores lines that are not about transactions. */
    synchronized void hear(String process, String line) {
        String[] words = line.split(" ");
        switch (words[0]) {
            case BEGAN -> {
                Gtrid gtrid = Objects.requireNonNull(Gtrid.parse(words[2]));
                entries.put(gtrid, new MatrixTransaction(process, gtrid, WorkKind.valueOf(words[3]), null));
                byOrder.put(words[1], gtrid);
            }
            case TOLD -> {
                Gtrid gtrid = Objects.requireNonNull(Gtrid.parse(words[2]));
                entries.computeIfPresent(gtrid, (key, entry) -> entry.told(ObservedOutcome.valueOf(words[3])));
            }
            case NONE -> notBegun.put(words[1], true);
            default -> {
                return;
            }
        }
        notifyAll();
    }

    /** Returns the transaction of this order; null if none has begun yet. */
    synchronized @Nullable MatrixTransaction of(String order) {
        Gtrid gtrid = byOrder.get(order);
        return gtrid == null ? null : entries.get(gtrid);
    }

    /** Whether the transaction of this order has an outcome, or could not be begun. */
    synchronized boolean hasEnded(String order) {
        MatrixTransaction entry = of(order);
        return entry == null ? notBegun.containsKey(order) : entry.told() != null;
    }

    synchronized boolean awaitBegun(String order, long timeoutMs) throws InterruptedException {
        long deadline = System.nanoTime() + timeoutMs * 1_000_000;
        while (of(order) == null) {
            long leftMs = (deadline - System.nanoTime()) / 1_000_000;
            if (leftMs <= 0 || notBegun.containsKey(order)) {
                return false;
            }
            wait(leftMs);
        }
        return true;
    }

    /**
     * Waits for the outcome. Returns null if there is none within this time, and at once if no transaction was begun.
     */
    synchronized @Nullable ObservedOutcome awaitTold(String order, long timeoutMs) throws InterruptedException {
        long deadline = System.nanoTime() + timeoutMs * 1_000_000;
        while (true) {
            MatrixTransaction entry = of(order);
            if (entry != null && entry.told() != null) {
                return entry.told();
            }
            long leftMs = (deadline - System.nanoTime()) / 1_000_000;
            if (leftMs <= 0 || notBegun.containsKey(order)) {
                return null;
            }
            wait(leftMs);
        }
    }

    /** Waits until no matching transaction is open. Returns those that still are after this time. */
    synchronized List<MatrixTransaction> awaitNoneOpen(Predicate<MatrixTransaction> which, long timeoutMs)
            throws InterruptedException {
        long deadline = System.nanoTime() + timeoutMs * 1_000_000;
        while (true) {
            List<MatrixTransaction> open = entries.values().stream()
                    .filter(entry -> entry.told() == null && which.test(entry))
                    .toList();
            long leftMs = (deadline - System.nanoTime()) / 1_000_000;
            if (open.isEmpty() || leftMs <= 0) {
                return open;
            }
            wait(leftMs);
        }
    }

    synchronized List<MatrixTransaction> all() {
        return new ArrayList<>(entries.values());
    }

    /** Forgets all transactions, after they were judged. */
    synchronized void clear() {
        entries.clear();
        byOrder.clear();
        notBegun.clear();
    }
}
