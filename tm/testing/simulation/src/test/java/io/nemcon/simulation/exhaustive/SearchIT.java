package io.nemcon.simulation.exhaustive;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Visits every state of the short scopes. The covers show that a search still reaches the situations that it is meant
 * to check.
 */
class SearchIT {

    @Test
    void exhaustiveSearchOfOneTransactionFindsNoViolation() {
        EnumSet<Cover> ofOtherScopes = EnumSet.of(
                Cover.AGENT_CRASHED_AMID,
                Cover.AGENT_FINISHES_FOR_THE_DEAD,
                Cover.VOTE_AFTER_UNDO,
                Cover.LOCK_PASSES_AFTER_UNDO);

        assertThat(search(Scope.ONE)).containsAll(EnumSet.complementOf(ofOtherScopes));
    }

    @Test
    void exhaustiveSearchOfUndoModeWithLockFindsNoViolation() {
        assertThat(search(Scope.UNDO)).contains(Cover.VOTE_AFTER_UNDO, Cover.LOCK_PASSES_AFTER_UNDO);
    }

    @Test
    @Tag("release")
    void exhaustiveSearchOfShortScopesCoversAllCasesAndFindsNoViolation() {
        Set<Cover> covered = EnumSet.noneOf(Cover.class);
        Scope.SHORT.forEach(scope -> covered.addAll(search(scope)));

        assertThat(covered).containsExactlyInAnyOrder(Cover.values());
    }

    /** Returns the covers that were reached. */
    private static Set<Cover> search(Scope scope) {
        Findings findings = Search.of(scope, progress -> {});

        System.out.println(scope.name() + ": " + findings.states() + " states, " + findings.transitions()
                + " transitions, depth " + findings.depth() + ", " + findings.seconds() + " s");
        assertThat(findings.steps())
                .as("%s: %s", findings.rule(), findings.what())
                .isEmpty();
        assertThat(findings.rule()).isNull();
        return findings.covers().keySet();
    }
}
