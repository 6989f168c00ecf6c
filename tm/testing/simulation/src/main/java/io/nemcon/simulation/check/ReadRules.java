package io.nemcon.simulation.check;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.node.ReadAnswer;
import io.nemcon.node.ReadLevel;
import io.nemcon.simulation.network.TraceFormat;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Checks P12: what applications read, against the entries that were in the log when they asked and when they were
 * answered.
 */
final class ReadRules {

    private static final long MILLI = 1_000_000;

    /**
     * Tolerance for slow clocks, which take an answer for younger than it is: a 32nd, a little more than the 3 % of
     * simulated clocks.
     */
    private static final int CLOCK_SHARE = 32;

    private static final int REMEMBERED_MAX = 5;

    private static final class Reader {
        /** The newest transactions that it was told are committed. */
        final ArrayDeque<Gtrid> committed = new ArrayDeque<>();

        long index;
    }

    private final LoggedDecisions decisions;
    private final BiConsumer<Rule, String> violated;
    private final Map<String, Reader> readers = new HashMap<>();

    /** When each entry became durable, by index. */
    private final TreeMap<Long, Long> durableNs = new TreeMap<>();

    ReadRules(LoggedDecisions decisions, BiConsumer<Rule, String> violated) {
        this.decisions = decisions;
        this.violated = violated;
    }

    void durable(long index, long atNs) {
        durableNs.put(index, atNs);
    }

    void committed(String app, Gtrid gtrid) {
        Reader reader = readers.computeIfAbsent(app, name -> new Reader());
        reader.committed.add(gtrid);
        if (reader.committed.size() > REMEMBERED_MAX) {
            reader.committed.remove();
        }
    }

    List<Gtrid> committedBy(String app) {
        Reader reader = readers.get(app);
        return reader == null ? List.of() : List.copyOf(reader.committed);
    }

    /** Checks an answer. Called in the order of each application's answers. */
    void read(String app, ReadLevel level, ReadAnswer read, long askedNs, long nowNs) {
        Reader reader = readers.computeIfAbsent(app, name -> new Reader());
        Map.Entry<Long, Long> missing = durableNs.higherEntry(read.index());
        long missingNs = missing == null ? Long.MAX_VALUE : missing.getValue();
        String what = app + " reads at " + level + " up to entry " + read.index();
        switch (level.kind()) {
            case LINEARIZABLE -> {
                if (missingNs < askedNs) {
                    wrong(what + ", and the next one was there before it asked");
                }
            }
            case BOUNDED -> {
                long boundNs = (level.value() + 1) * MILLI;
                if (missingNs < nowNs - boundNs - boundNs / CLOCK_SHARE) {
                    wrong(what + ", and the next one was there " + (nowNs - missingNs) / MILLI + " ms ago");
                }
            }
            case SESSION -> {
                if (read.index() < reader.index) {
                    wrong(what + ", and has read up to " + reader.index + " before");
                }
            }
            case ANY -> {
                // any age is allowed
            }
        }
        reader.index = Math.max(reader.index, read.index());
        if (read.answer() instanceof Answer.Outcomes outcomes) {
            outcomes.outcomes().forEach(one -> checkOutcome(what, level, read.index(), one));
        }
    }

    /** Checks that the answer fits the state that it names, and that a session sees its own writes. */
    private void checkOutcome(String what, ReadLevel level, long index, Answer.OutcomeOf said) {
        LoggedDecisions.Decided decided = decisions.decided(said.gtrid());
        if (decided == null || decided.decision() != Decision.COMMIT) {
            return;
        }
        boolean isIn = decided.index() <= index;
        boolean isOwn = level.kind() == ReadLevel.Kind.SESSION;
        if (said.outcome() == Outcome.PENDING && (isIn || isOwn) || said.outcome() == Outcome.COMMITTED && !isIn) {
            wrong(what + " that " + TraceFormat.of(said.gtrid()) + " is " + said.outcome() + ", and entry "
                    + decided.index() + " committed it");
        }
    }

    private void wrong(String what) {
        violated.accept(Rule.P12, what);
    }
}
