package io.nemcon.benchmarks.spring;

import java.util.concurrent.ThreadLocalRandom;

/** The items of one thread. No two threads share an item, so that they neither wait for row locks nor deadlock. */
record IdRange(int first, int count) {

    static IdRange of(int thread, int threads) {
        int count = Item.COUNT / threads;
        return new IdRange(thread * count, count);
    }

    int random() {
        return randomStart(1);
    }

    /** Returns the first of so many consecutive ids. */
    int randomStart(int length) {
        return first + ThreadLocalRandom.current().nextInt(count - length + 1);
    }
}
