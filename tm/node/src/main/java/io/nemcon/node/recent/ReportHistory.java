package io.nemcon.node.recent;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.text.Durations;
import java.util.List;

/**
 * States of a resource in the last hour, as its agents have told one leader, for people. Kept in memory like an
 * {@link AgentReport}, so a new leader begins anew. Immutable.
 *
 * @param keptMs time since the leader began to keep what it is told
 * @param points one for each minute in which an agent told something, the oldest first
 */
public record ReportHistory(long keptMs, List<Point> points) {

    /** Points of one resource: an hour. */
    public static final int POINTS_MAX = 60;

    /**
     * The highest numbers of a minute; {@link AgentReport#NONE} for what was never told in it.
     *
     * @param agoMs time since the minute began
     * @param prepared prepared transactions in the whole server
     * @param undecided branches in the undo log that waited for the decision
     * @param unclean branches in the undo log that were over, and still took up room
     * @param redoBehindMs how far the redo log was behind
     */
    public record Point(long agoMs, long prepared, long undecided, long unclean, long redoBehindMs) {

        /** Returns the numbers of one report, as a minute that begins now. */
        public static Point of(AgentReport report) {
            AgentReport.Undo undo = report.undo();
            return new Point(
                    0,
                    report.prepared(),
                    undo == null ? AgentReport.NONE : undo.undecided(),
                    undo == null ? AgentReport.NONE : undo.unclean(),
                    report.redoBehindMs());
        }

        /** Returns the higher one of each number. */
        public Point highest(Point other) {
            return new Point(
                    Math.max(agoMs, other.agoMs),
                    Math.max(prepared, other.prepared),
                    Math.max(undecided, other.undecided),
                    Math.max(unclean, other.unclean),
                    Math.max(redoBehindMs, other.redoBehindMs));
        }

        /** Returns the same minute some time later. */
        public Point after(long ms) {
            return new Point(agoMs + ms, prepared, undecided, unclean, redoBehindMs);
        }
    }

    public ReportHistory {
        points = List.copyOf(points);
    }

    public byte[] toBytes() {
        ByteWriter out = new ByteWriter().writeVar(keptMs).writeVar(points.size());
        for (Point point : points) {
            out.writeVar(point.agoMs).writeLong(point.prepared).writeLong(point.undecided);
            out.writeLong(point.unclean).writeLong(point.redoBehindMs);
        }
        return out.toByteArray();
    }

    /** Decodes a history. Fields that a later version adds at the end are ignored. */
    public static ReportHistory fromBytes(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        long keptMs = in.readVar();
        List<Point> points = in.readList(
                POINTS_MAX,
                from -> new Point(from.readVar(), from.readLong(), from.readLong(), from.readLong(), from.readLong()));
        if (keptMs < 0) {
            throw new MalformedBytesException(
                    "a report history has the negative retention time " + Durations.exact(keptMs));
        }
        return new ReportHistory(keptMs, points);
    }
}
