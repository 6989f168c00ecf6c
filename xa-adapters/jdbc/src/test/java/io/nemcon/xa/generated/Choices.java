package io.nemcon.xa.generated;

import java.util.List;
import java.util.SplittableRandom;

/** Random choices that depend only on a seed. */
final class Choices {
    private final SplittableRandom random;

    Choices(long seed) {
        random = new SplittableRandom(seed);
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    boolean oneIn(int times) {
        return below(times) == 0;
    }

    <T> T of(List<T> values) {
        return values.get(below(values.size()));
    }

    <T> T of(T[] values) {
        return values[below(values.length)];
    }
}
