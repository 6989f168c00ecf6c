package io.nemcon.agent;

import io.nemcon.agent.internal.CounterRows;
import io.nemcon.agent.internal.CounterWriter;
import io.nemcon.agent.internal.RepeatableStep;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Counter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The last step that this process has made of its commit counter in a database. It shows a loss before the coordinator
 * knows of it.
 *
 * @param sent whether the coordinator may have heard of its row
 * @param repeatable null if its loss cannot be told from that of commits
 */
record OwnStep(Counter counter, boolean sent, @Nullable RepeatableStep repeatable) {

    /** @param replaced see {@link RepeatableStep#replaced} */
    static OwnStep of(CounterWriter.Step step, boolean sent, List<Counter> replaced) {
        CounterWriter.Proof proof = step.proof();
        return new OwnStep(
                step.counter(), sent, proof == null ? null : new RepeatableStep(step.counter(), replaced, proof));
    }

    OwnStep asSent() {
        return new OwnStep(counter, true, repeatable);
    }

    /**
     * Returns the steps that the database has to have. If the coordinator has forgotten this row, it may be deleted.
     *
     * @param own null if there is none
     */
    static List<Counter> expected(List<Counter> known, @Nullable OwnStep own) {
        List<Counter> expected = new ArrayList<>(known);
        if (own != null
                && (!own.sent
                        || known.stream().anyMatch(one -> one.writer() == own.counter.writer() && one.steps() != 0))) {
            expected.add(own.counter);
        }
        return expected;
    }

    /**
     * Describes the first of the expected steps that these rows lack; empty if they have all.
     *
     * @param embedded whether the ledger is embedded. Its databases are often created anew between two runs, as in tests
     */
    static Optional<String> loss(CounterRows rows, List<Counter> expected, @Nullable OwnStep own, boolean embedded) {
        return expected.stream()
                .flatMap(one -> rows.lossOf(one, !embedded || (own != null && one.equals(own.counter))).stream())
                .findFirst();
    }
}
