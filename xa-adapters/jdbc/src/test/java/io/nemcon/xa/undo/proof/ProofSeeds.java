package io.nemcon.xa.undo.proof;

/**
 * Runs a random test for some seeds. {@code -Dnemcon.seed=N} runs that one alone; {@code -Dnemcon.seeds=N} runs N times
 * as many. A failure names its seed.
 */
final class ProofSeeds {

    private ProofSeeds() {}

    /** One run. */
    interface Run {
        void with(long seed) throws Exception;
    }

    static void each(int count, Run run) throws Exception {
        Long only = Long.getLong("nemcon.seed");
        if (only != null) {
            run.with(only);
            return;
        }
        long all = count * Long.getLong("nemcon.seeds", 1);
        for (long seed = 1; seed <= all; seed++) {
            try {
                run.with(seed);
            } catch (Exception | AssertionError failure) {
                throw new AssertionError(
                        "seed " + seed + " failed; run it alone with -Dnemcon.seed=" + seed + ": "
                                + failure.getMessage(),
                        failure);
            }
        }
    }
}
