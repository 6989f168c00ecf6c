package io.nemcon.simulation.exhaustive;

import io.nemcon.simulation.check.Rule;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A step under way: the state that it starts from, the one that it makes, and the violations found meanwhile. Steps are
 * made one after the other, each from {@link #begin} to {@link #done}.
 */
final class Move {

    /** Gets each possible step. */
    interface Sink {

        /**
         * @param calm order of the steps that are taken when no more faults happen, the lowest first; {@link #NEVER}
         *     for a fault
         */
        void take(int code, State next, int calm);
    }

    static final int NEVER = Integer.MAX_VALUE;

    final ExhaustiveWorld world;
    final State at = new State();
    final State next = new State();

    private final Sink sink;
    private @Nullable Rule broken;
    private String what = "";
    private Object about = "";
    private Object detail = "";
    private final long[] covers = new long[Cover.values().length];

    Move(ExhaustiveWorld world, Sink sink) {
        this.world = world;
        this.sink = sink;
    }

    State begin() {
        next.set(at);
        about = "";
        detail = "";
        return next;
    }

    void done(StepKind kind, int argument, int calm) {
        next.settle();
        next.preparedLate &= world.scope.forgets();
        sink.take(kind.code(argument), next, calm);
    }

    void cover(Cover cover) {
        covers[cover.ordinal()]++;
    }

    /** Records a violation. The first one of a step counts. */
    void violated(Rule rule, String message) {
        if (broken == null) {
            broken = rule;
            what = message;
        }
    }

    /** @param message called only if something is wrong, since every step comes here */
    void violatedIf(boolean wrong, Rule rule, Supplier<String> message) {
        if (wrong) {
            violated(rule, message.get());
        }
    }

    /** Reports a failure of production code (SOUND). */
    void faultIf(String fault) {
        if (!fault.isEmpty()) {
            violated(Rule.SOUND, fault);
        }
    }

    /** Records what was answered in this step, for people. */
    void detail(Object words) {
        detail = words;
    }

    /** Records what was about to be done in this step, for people. */
    void about(Object words) {
        about = words;
    }

    String detail() {
        return (about + " " + detail).strip();
    }

    /** Returns how often each event has happened; those that have not are absent. */
    Map<Cover, Long> covers() {
        Map<Cover, Long> seen = new EnumMap<>(Cover.class);
        for (Cover cover : Cover.values()) {
            if (covers[cover.ordinal()] > 0) {
                seen.put(cover, covers[cover.ordinal()]);
            }
        }
        return seen;
    }

    @Nullable
    Rule broken() {
        return broken;
    }

    String what() {
        return what;
    }
}
