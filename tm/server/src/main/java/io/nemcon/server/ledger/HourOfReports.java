package io.nemcon.server.ledger;

import io.nemcon.node.recent.AgentReport;
import io.nemcon.node.recent.ReportHistory;
import io.nemcon.node.recent.ReportHistory.Point;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Reports about one resource in the last hour, as the highest numbers of each minute. Not thread-safe. */
final class HourOfReports {

    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);

    private record Minute(long beganNs, Point highest) {}

    private final Deque<Minute> minutes = new ArrayDeque<>();

    void add(AgentReport report, long nowNs) {
        Point told = Point.of(report);
        Minute last = minutes.peekLast();
        if (last != null && nowNs - last.beganNs < MINUTE_NS) {
            minutes.removeLast();
            minutes.addLast(new Minute(last.beganNs, last.highest.highest(told)));
            return;
        }
        if (minutes.size() == ReportHistory.POINTS_MAX) {
            minutes.removeFirst();
        }
        minutes.addLast(new Minute(nowNs, told));
    }

    List<Point> points(long nowNs) {
        return minutes.stream()
                .map(minute -> minute.highest.after(TimeUnit.NANOSECONDS.toMillis(nowNs - minute.beganNs)))
                .filter(point -> point.agoMs() < HOUR_MS)
                .toList();
    }
}
