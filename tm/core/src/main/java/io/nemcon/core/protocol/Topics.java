package io.nemcon.core.protocol;

import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ServiceName;
import org.jspecify.annotations.Nullable;

/**
 * A selection of topics to watch: one topic, or all that begin with a prefix.
 *
 * @param text the topic, or the prefix
 */
public record Topics(String text, boolean isPrefix) {

    /** Characters in the topic of a watch. */
    public static final int LENGTH_MAX = 300;

    /** Prefix of the topics of services. */
    public static final String SERVICES = "service/";

    /** Prefix of elections: a lock whose name begins with it is one, and its topic has the same name. */
    public static final String ELECTIONS = "election/";

    public Topics {
        if (text.length() > LENGTH_MAX) {
            throw new IllegalArgumentException("the topic of a watch has " + text.length()
                    + " characters, but limit topicLengthMax is " + LENGTH_MAX);
        }
    }

    public static Topics service(ServiceName service) {
        return new Topics(ofService(service), false);
    }

    public static Topics election(LockName election) {
        return new Topics(election.value(), false);
    }

    /** Returns the topics of all services whose names begin with that prefix. */
    public static Topics services(String prefix) {
        return new Topics(SERVICES + prefix, true);
    }

    static String ofService(ServiceName service) {
        return SERVICES + service;
    }

    /**
     * Returns the prefix that is left to compare with names, for topics that consist of this beginning and a name.
     *
     * @return null if none of them is selected
     */
    public @Nullable String namesOf(String beginning) {
        if (text.startsWith(beginning)) {
            return text.substring(beginning.length());
        }
        return isPrefix && beginning.startsWith(text) ? "" : null;
    }

    public boolean contain(String topic) {
        return isPrefix ? topic.startsWith(text) : topic.equals(text);
    }

    @Override
    public String toString() {
        return isPrefix ? text + "*" : text;
    }
}
