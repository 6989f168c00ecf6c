package io.nemcon.agent.outbox;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Topics of which nothing was accepted the last time, because the receiver is away or has no such topic, or because of
 * their messages. Messages that were refused are tried again after growing pauses. New ones pause only briefly, since
 * they may well be accepted. Used by the delivery's thread.
 */
final class PausedTopics {

    /** Maximum number of paused topics: further ones are tried with each batch. */
    private static final int TOPICS_MAX = 100;

    private static final long PAUSE_MIN_MS = 500;
    private static final long PAUSE_MAX_MS = 15_000;

    /** Time without a failure after which a topic is forgotten: its refused messages have been dropped. */
    private static final long FORGET_MS = 300_000;

    private record Pause(long sinceMs, long lengthMs, long lastMs) {}

    private final Map<String, Pause> pauses = new HashMap<>();

    /** A failure during a pause does not prolong it, or new messages that keep failing would put off all retries. */
    void refused(String topic, long nowMs) {
        Pause last = pauses.get(topic);
        if (last != null && !retries(topic, nowMs)) {
            pauses.put(topic, new Pause(last.sinceMs(), last.lengthMs(), nowMs));
        } else if (last != null || pauses.size() < TOPICS_MAX) {
            long lengthMs = last == null ? PAUSE_MIN_MS : Math.min(PAUSE_MAX_MS, 2 * last.lengthMs());
            pauses.put(topic, new Pause(nowMs, lengthMs, nowMs));
        }
    }

    void accepted(String topic) {
        pauses.remove(topic);
    }

    /** The length of a topic's latest pause; 0 if it has none. */
    long lengthMs(String topic) {
        Pause last = pauses.get(topic);
        return last == null ? 0 : last.lengthMs();
    }

    /** Returns the topics of which nothing was accepted the last time. */
    Set<String> all(long nowMs) {
        pauses.values().removeIf(pause -> Math.abs(nowMs - pause.lastMs()) > FORGET_MS);
        return Set.copyOf(pauses.keySet());
    }

    /** Whether new messages of this topic may be sent now. */
    boolean sends(String topic, long nowMs) {
        Pause last = pauses.get(topic);
        return last == null || nowMs >= last.lastMs() + PAUSE_MIN_MS;
    }

    /** Whether refused messages of this topic may be tried again now. */
    boolean retries(String topic, long nowMs) {
        Pause last = pauses.get(topic);
        return last == null || nowMs >= last.sinceMs() + last.lengthMs();
    }
}
