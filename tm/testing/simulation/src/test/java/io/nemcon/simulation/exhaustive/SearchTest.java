package io.nemcon.simulation.exhaustive;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Every state of the short scopes. The numbers of states are exact: a change of the protocols, the ledger or this
 * search that changes what can be reached changes them. Then look whether it should (more states: something new can
 * happen; fewer: something can happen no more), run {@code ./nemcon simulate --exhaustive} and put its numbers here and
 * into docs/correctness.md.
 */
class SearchTest {

    @Test
    void everyStateOfOneTransactionIsSeenAndNothingIsViolated() {
        search("one transaction", 48_702, 182_013);
    }

    @Test
    void everyStateOfUndoModeUnderALockIsSeenAndNothingIsViolated() {
        assertThat(search("undo mode under a lock", 43_230, 155_937))
                .contains(Cover.VOTE_AFTER_UNDO, Cover.LOCK_PASSES_AFTER_UNDO);
    }

    @Test
    @Tag("long")
    @Tag("extended")
    void everyStateIsSeenAndNothingIsViolated() {
        Set<Cover> covered = EnumSet.noneOf(Cover.class);
        covered.addAll(search("one transaction", 48_702, 182_013));
        covered.addAll(search("undo mode under a lock", 43_230, 155_937));
        covered.addAll(search("two agents step by step", 1_145_504, 5_374_630));
        covered.addAll(search("two transactions", 1_328_432, 6_450_824));

        assertThat(covered).as("what is worth to be seen").containsExactlyInAnyOrder(Cover.values());
    }

    /** What was seen on the way. */
    private static Set<Cover> search(String name, long states, long transitions) {
        Scope scope = Scope.SHORT.stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();

        Findings findings = Search.of(scope, progress -> {});

        System.out.println(name + ": " + findings.states() + " states, " + findings.transitions()
                + " transitions, depth " + findings.depth() + ", " + findings.seconds() + " s");
        assertThat(findings.steps())
                .as("%s: %s", findings.rule(), findings.what())
                .isEmpty();
        assertThat(findings.rule()).isNull();
        assertThat(findings.states()).isEqualTo(states);
        assertThat(findings.transitions()).isEqualTo(transitions);
        return findings.covers().keySet();
    }
}
