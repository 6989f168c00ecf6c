package io.nemcon.xa.engine;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a session's row in the table of decisions says: for which of its transactions a missing row proves that they
 * were not committed. Stored as {@code after=17 timeline=00000001 synchronous=false}.
 *
 * @param after the highest sequence that may have been decided in an earlier state of the table
 * @param timeline see {@link DecisionStore#timeline}
 * @param synchronous whether commits waited for a synchronous standby, so that a failover loses none
 */
public record SessionRecord(long after, String timeline, boolean synchronous) {

    private static final Pattern TEXT = Pattern.compile("after=(\\d{1,18}) timeline=(\\S*) synchronous=(true|false)");

    /**
     * Rows of earlier releases, and rows of a table that lacks the column, have no text and cover every transaction. A
     * text that is not understood covers none.
     */
    public static SessionRecord parse(@Nullable String text) {
        if (text == null) {
            return new SessionRecord(0, "", false);
        }
        Matcher parts = TEXT.matcher(text);
        return parts.lookingAt()
                ? new SessionRecord(
                        Long.parseLong(parts.group(1)), parts.group(2), Boolean.parseBoolean(parts.group(3)))
                : new SessionRecord(Long.MAX_VALUE / 10, "", false);
    }

    public String text() {
        return "after=" + after + " timeline=" + timeline + " synchronous=" + synchronous;
    }

    /** Returns why the server, with this timeline now, may have lost commits since this row was written, if it may. */
    public Optional<String> suspicion(String now) {
        return timeline.isEmpty() || synchronous || timeline.equals(now)
                ? Optional.empty()
                : Optional.of("the server has changed from timeline " + timeline + " to " + now
                        + ", and the standby that took over may not have been synchronous");
    }
}
