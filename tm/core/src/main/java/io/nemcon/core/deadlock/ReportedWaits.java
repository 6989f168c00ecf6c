package io.nemcon.core.deadlock;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The latest report of each session, by transaction and by what the transactions hold. Not thread-safe. */
final class ReportedWaits {

    /** Age at which a report no longer counts. Processes repeat theirs twice a second. */
    static final long VALID_MS = 2_000;

    /** Waits, blockers, connections and locks in all reports together. Further transactions are left out. */
    static final int ITEMS_MAX = 1_000_000;

    /** A part of a transaction, with the report that it came in. */
    record Entry(SessionId session, WaitReport.Part part, long round, long atMs) {
        Gtrid gtrid() {
            return part.gtrid();
        }
    }

    private record Report(long atMs, List<Entry> entries) {}

    /** In the order of arrival. */
    private final Map<SessionId, Report> reports = new LinkedHashMap<>();

    /** Never iterated, like the next one. */
    private final Map<Gtrid, List<Entry>> byTransaction = new HashMap<>();

    private final Map<LockHolder, List<Entry>> byHolder = new HashMap<>();
    private int items;

    /** Replaces the session's report. Returns the parts that were accepted. */
    List<Entry> put(WaitReport report, Predicate<WaitReport.Part> accepted, long nowMs) {
        remove(reports.remove(report.session()));
        List<Entry> entries = new ArrayList<>();
        for (WaitReport.Part part : report.parts()) {
            if (items + sizeOf(part) <= ITEMS_MAX && accepted.test(part)) {
                Entry entry = new Entry(report.session(), part, report.round(), nowMs);
                entries.add(entry);
                items += sizeOf(part);
                byTransaction
                        .computeIfAbsent(part.gtrid(), first -> new ArrayList<>())
                        .add(entry);
                part.holds()
                        .forEach(held -> byHolder.computeIfAbsent(held, first -> new ArrayList<>())
                                .add(entry));
            }
        }
        if (!entries.isEmpty()) {
            reports.put(report.session(), new Report(nowMs, entries));
        }
        return entries;
    }

    private static int sizeOf(WaitReport.Part part) {
        int size = 1 + part.holds().size();
        for (WaitReport.Wait wait : part.waits()) {
            size += wait instanceof WaitReport.RowWait row ? 1 + row.blockers().size() : 1;
            size += wait instanceof WaitReport.PoolWait pool ? pool.holders().size() : 0;
        }
        return size;
    }

    void expire(long nowMs) {
        for (Iterator<Report> oldest = reports.values().iterator(); oldest.hasNext(); ) {
            Report report = oldest.next();
            if (nowMs - report.atMs < VALID_MS) {
                return;
            }
            oldest.remove();
            remove(report);
        }
    }

    private void remove(@Nullable Report report) {
        for (Entry entry : report == null ? List.<Entry>of() : report.entries) {
            items -= sizeOf(entry.part);
            remove(byTransaction, entry.gtrid(), entry.session);
            entry.part.holds().forEach(held -> remove(byHolder, held, entry.session));
        }
    }

    private static <K> void remove(Map<K, List<Entry>> index, K key, SessionId session) {
        List<Entry> entries = index.get(key);
        if (entries != null && entries.removeIf(entry -> entry.session.equals(session)) && entries.isEmpty()) {
            index.remove(key);
        }
    }

    List<Entry> of(Gtrid gtrid) {
        return byTransaction.getOrDefault(gtrid, List.of());
    }

    /** Returns the parts of waiting transactions that this holder belongs to. */
    List<Entry> of(LockHolder holder) {
        return holder instanceof LockHolder.Transaction transaction
                ? of(transaction.gtrid()).stream().limit(1).toList()
                : byHolder.getOrDefault(holder, List.of());
    }

    Stream<Entry> all() {
        return reports.values().stream().flatMap(report -> report.entries.stream());
    }
}
