package io.nemcon.agent;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Remembers the last answer to each command, so that repeated ones are not logged: a branch that can't be finished is
 * tried again five times a second. Agent thread only.
 */
final class LoggedAnswers {

    private static final int REMEMBERED_MAX = 10_000;

    private final Map<String, String> lastWords = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, String> eldest) {
            return size() > REMEMBERED_MAX;
        }
    };

    /** Whether this answer differs from the last one to the same command. */
    boolean isNew(String command, String message) {
        return !message.equals(lastWords.put(command, message));
    }
}
