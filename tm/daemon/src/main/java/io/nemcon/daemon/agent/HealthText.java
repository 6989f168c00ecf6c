package io.nemcon.daemon.agent;

import io.nemcon.agent.PreparedUse;
import io.nemcon.agent.UndoUse;
import io.nemcon.agent.VitalSigns;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats an agent's health as JSON. Fields may be added, but never removed or changed. */
final class HealthText {

    /** Describes the fields. */
    static final String HELP = """
            Health check, GET /health: 200 if all is well, otherwise 503. The JSON has
            agent, healthy, and for each of its resources
              resource, healthy, faults     its name, whether all is well, each fault
              active                        whether this is the active agent
              groupAnswers, resourceAnswers whether they answered last time
              scannedAgoMs                  time since it read the list of prepared
                                            branches; null if never
              index                         newest log index received from the group
              unfinished                    decided branches still to be finished
              oldestUnfinishedMs            age of the oldest of them
              oldestPreparedMs              age of the group's oldest prepared branch
              prepared, preparedMax         prepared transactions of the whole server,
                                            and its limit; null on MariaDB and H2
            and in undo mode
              undoUndecided                 branches that wait for the decision
              undoOldestUndecidedMs         age of the oldest of them
              undoUnclean                   finished branches not yet cleaned up
            Later releases may add fields.
            """;

    private static final int FIRST_PRINTABLE = 0x20;

    private HealthText() {}

    static boolean isHealthy(List<VitalSigns> vitals) {
        return vitals.stream().allMatch(VitalSigns::isHealthy);
    }

    static String of(String agent, List<VitalSigns> vitals) {
        return "{\"agent\":" + quoted(agent) + ",\"healthy\":" + isHealthy(vitals) + ",\"resources\":"
                + vitals.stream().map(HealthText::resource).collect(Collectors.joining(",", "[", "]")) + "}";
    }

    private static String resource(VitalSigns signs) {
        PreparedUse prepared = signs.prepared();
        return "{\"resource\":" + quoted(signs.resource().value())
                + ",\"healthy\":" + signs.isHealthy()
                + ",\"faults\":"
                + signs.faults().stream().map(HealthText::quoted).collect(Collectors.joining(",", "[", "]"))
                + ",\"active\":" + signs.active()
                + ",\"groupAnswers\":" + signs.groupAnswers()
                + ",\"resourceAnswers\":" + signs.resourceAnswers()
                + ",\"scannedAgoMs\":" + age(signs.scannedAgoMs())
                + ",\"index\":" + signs.index()
                + ",\"unfinished\":" + signs.unfinished()
                + ",\"oldestUnfinishedMs\":" + age(signs.oldestUnfinishedMs())
                + ",\"prepared\":" + (prepared == null ? "null" : String.valueOf(prepared.prepared()))
                + ",\"preparedMax\":"
                + (prepared == null || !prepared.hasLimit() ? "null" : String.valueOf(prepared.limit()))
                + ",\"oldestPreparedMs\":" + age(signs.oldestPreparedMs())
                + undo(signs.undo()) + "}";
    }

    /** Returns the fields of the undo log; empty if the resource has none. */
    private static String undo(@Nullable UndoUse undo) {
        return undo == null
                ? ""
                : ",\"undoUndecided\":" + undo.undecided()
                        + ",\"undoOldestUndecidedMs\":" + undo.oldestUndecidedMs()
                        + ",\"undoUnclean\":" + undo.unclean();
    }

    private static String age(long ms) {
        return ms == VitalSigns.NEVER ? "null" : String.valueOf(ms);
    }

    /** Quotes a text, which may hold anything that a database or driver has said. */
    static String quoted(String text) {
        StringBuilder json = new StringBuilder(text.length() + 2).append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                json.append('\\').append(c);
            } else if (c < FIRST_PRINTABLE || Character.isSurrogate(c)) {
                json.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
            } else {
                json.append(c);
            }
        }
        return json.append('"').toString();
    }
}
