package io.nemcon.benchmarks.coordination.load;

import io.nemcon.benchmarks.load.MeasuringProcess;
import io.nemcon.benchmarks.result.MemoryRow;
import io.nemcon.fixtures.process.Parallel;
import java.util.ArrayList;
import java.util.List;

/**
 * Spreads many locks or instances over several sessions, because a server may limit what one session holds, or be slow
 * to end a large one. Used by one thread.
 */
record Spread<S extends AutoCloseable>(List<S> sessions) implements AutoCloseable {

    private static final int SESSIONS = 32;
    private static final double BYTES_A_MIB = 1 << 20;

    interface Opening<S> {
        S open() throws Exception;
    }

    interface Work<S> {
        void run(S session, int number) throws Exception;
    }

    static <S extends AutoCloseable> Spread<S> open(Opening<S> opening) throws Exception {
        Spread<S> spread = new Spread<>(new ArrayList<>());
        try {
            for (int i = 0; i < SESSIONS; i++) {
                spread.sessions.add(opening.open());
            }
            return spread;
        } catch (Exception e) {
            spread.close();
            throw e;
        }
    }

    /** Holds so many things as the plan says, and says what they take of the servers' memory. */
    static <S extends AutoCloseable> void measureHeld(CoordinationPlan plan, Opening<S> opening, Work<S> holding)
            throws Exception {
        int count = plan.sizes().held();
        try (Spread<S> spread = open(opening)) {
            long before = LiveHeap.ofFullest(plan.jvms());
            spread.run(count, holding);
            double taken = (LiveHeap.ofFullest(plan.jvms()) - before) / BYTES_A_MIB;
            MeasuringProcess.say(
                    new MemoryRow(plan.subject().held(), count, plan.system().toString(), taken));
        }
    }

    /** Does it for each number from 0 on, some at once. */
    void run(int count, Work<S> work) throws Exception {
        Parallel.run(count, i -> work.run(sessions.get(i % sessions.size()), i));
    }

    @Override
    public void close() throws Exception {
        for (S session : sessions) {
            session.close();
        }
    }
}
