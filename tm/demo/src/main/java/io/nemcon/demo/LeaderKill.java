package io.nemcon.demo;

import io.nemcon.demo.bank.AppNotes;
import io.nemcon.demo.bank.Note;
import io.nemcon.harness.ObservedOutcome;
import java.util.List;
import java.util.OptionalLong;

/**
 * The kill of the leader. Times are those of {@link System#currentTimeMillis}, the one clock that the
 * apps share with the demo.
 *
 * @param sentMs just before it was killed
 * @param goneMs when the process had ended
 * @param decided whether the leader decided transactions, and no database did
 */
record LeaderKill(String node, long sentMs, long goneMs, boolean decided) {

    /**
     * Returns the time from the kill to the next acknowledged commit, in milliseconds; empty if there was none.
     *
     * <p>If the leader decided, only a commit that was called after its process had ended counts, since that leader
     * can't have decided it. Commits that were under way, and were decided by the new leader, are acknowledged a moment
     * earlier. So the result is never too short.
     */
    OptionalLong failoverMs(List<AppNotes> notes) {
        return notes.stream()
                .flatMap(app -> app.told().stream())
                .filter(note -> note.told() == ObservedOutcome.COMMITTED
                        && note.toldMs() > sentMs
                        && (!decided || note.endBeganMs() > goneMs))
                .mapToLong(Note::toldMs)
                .min()
                .stream()
                .map(toldMs -> toldMs - sentMs)
                .findFirst();
    }
}
