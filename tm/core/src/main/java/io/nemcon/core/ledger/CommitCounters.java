package io.nemcon.core.ledger;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer.PrimaryAnswer;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Counter;
import io.nemcon.core.protocol.DeciderCommand.Counted;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The newest reported step of each session's commit counter in one database. A counter outlives its session, until the
 * first step of another one has verified its row.
 */
final class CommitCounters {

    /** At most one for each session. The one with the newest step is the last. */
    private final List<Counter> counters = new ArrayList<>();

    boolean isEmpty() {
        return counters.isEmpty();
    }

    /** Whether a step was reported since {@link #forgetSteps}. */
    boolean hasSteps() {
        return counters.stream().anyMatch(counter -> counter.steps() != 0);
    }

    /** Returns false if the sender has to begin another row. */
    boolean counted(Counted report, Predicate<SessionId> isAlive) {
        Counter step = report.counter();
        Counter former = counters.stream()
                .filter(counter -> counter.session().equals(step.session()))
                .findFirst()
                .orElse(null);
        if (former != null && former.writer() == step.writer()) {
            if (former.steps() != 0 && former.steps() < step.steps()) {
                counters.remove(former);
                counters.add(step);
            }
            return former.steps() != 0;
        }
        if (!report.first() || step.steps() <= (former == null ? 0 : former.steps())) {
            return false; // Its row may have been deleted by now.
        }
        Set<Long> verified = new HashSet<>(report.verified());
        counters.removeIf(counter -> counter.equals(former)
                || (counter.table() == step.table() && counter.database() != step.database())
                || (verified.contains(counter.writer()) && !isAlive.test(counter.session())));
        counters.add(step);
        if (counters.size() > Counted.COUNTERS_MAX) {
            counters.remove(0);
        }
        return true;
    }

    /** Keeps only the database's id, and which rows may be deleted. Late reports about these rows are refused. */
    void forgetSteps() {
        counters.replaceAll(counter -> counter.withSteps(0));
    }

    PrimaryAnswer.Counters answer(Predicate<SessionId> isAlive, long lastCrashIndex) {
        return new PrimaryAnswer.Counters(
                true,
                counters.stream()
                        .filter(counter -> isAlive.test(counter.session()))
                        .toList(),
                counters.stream()
                        .filter(counter -> !isAlive.test(counter.session()))
                        .toList(),
                lastCrashIndex);
    }

    void hashInto(StateHash hash) {
        for (Counter counter : counters) {
            hash.add(counter.session().index()).add(counter.table()).add(counter.database());
            hash.add(counter.server()).add(counter.writer()).add(counter.steps());
        }
    }

    void writeTo(ByteWriter out) {
        out.writeVar(counters.size());
        counters.forEach(counter -> counter.writeTo(out));
    }

    void readFrom(ByteReader in) {
        for (int left = in.readCount(Counted.COUNTERS_MAX); left > 0; left--) {
            counters.add(Counter.readFrom(in));
        }
    }
}
