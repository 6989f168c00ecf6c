package io.nemcon.server.tree.mirror;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProblemLogTest {

    private final List<String> lines = new ArrayList<>();
    private final ProblemLog log = new ProblemLog(lines::add, 0);

    private void at(int second, String problem) {
        log.set(problem);
        log.tick(SECONDS.toNanos(second));
    }

    @Test
    void problemsThatKeepChangingAreLoggedOnceAMinute() {
        for (int second = 0; second < 150; second++) {
            at(second, "problem " + second);
        }
        assertThat(lines).containsExactly("problem 0", "problem 60", "problem 120");
    }

    @Test
    void aProblemIsLoggedAgainOnlyIfItWasGoneInBetween() {
        at(0, "full");
        at(100, "full");
        at(200, "");
        assertThat(lines).containsExactly("full");
        at(300, "full");
        assertThat(lines).containsExactly("full", "full");
    }
}
