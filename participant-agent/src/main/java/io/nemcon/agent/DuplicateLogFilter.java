package io.nemcon.agent;

import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Remembers the last message for each command, so that repetitions are not logged. A branch that cannot be finished is
 * retried five times a second. Agent thread only.
 */
final class DuplicateLogFilter {

    private static final int ENTRIES_MAX = 10_000;

    private final SequencedMap<String, String> lastMessageByCommand = new LinkedHashMap<>();

    /** Records the message, and returns whether it differs from the previous one for the same command. */
    boolean isNewMessage(String command, String message) {
        String previous = lastMessageByCommand.put(command, message);
        if (lastMessageByCommand.size() > ENTRIES_MAX) {
            lastMessageByCommand.pollFirstEntry();
        }
        return !message.equals(previous);
    }
}
