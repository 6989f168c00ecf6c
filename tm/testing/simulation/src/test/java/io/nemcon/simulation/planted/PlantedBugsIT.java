package io.nemcon.simulation.planted;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.simulation.planted.MutationTester.Detection;
import io.nemcon.simulation.run.Seeds;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that the simulation finds the planted bugs in the scenarios of the {@link ScenarioCatalogue}. The following
 * bugs are not planted, and are left to other tests:
 *
 * <ul>
 *   <li>The end of a joined session does not abort the transaction: {@code LoggedDecisionsTest}, the model and the
 *       ledger's transcripts.
 *   <li>A thread reacquires a lock under which its previous commit may still arrive: {@code LateDecisionTest}.
 *   <li>A thread keeps its lock although its work is not undone yet: {@code LockUntilUndoneTest} and the model.
 *   <li>An agent treats a branch that is no longer prepared as finished, without checking its commit marker: the
 *       transcript {@code against-the-decision.txt}.
 *   <li>A process that voted read-only accepts new work: no test, because the call would have to arrive in the
 *       millisecond before the decision.
 * </ul>
 */
class PlantedBugsIT {

    private static final MutationTester MUTATION_TESTER = new MutationTester();

    /** Covers one bug in each part of the product. */
    @ParameterizedTest
    @EnumSource(
            names = {
                "SNAPSHOT_LOSES_TRANSACTION_OUTCOMES",
                "LOCK_GRANTED_TWICE",
                "LOCK_RELEASED_BEFORE_UNDO",
                "AGENT_ABORTS_BEFORE_LAST_RESOURCE_RESPONDS",
                "UNREPLICATED_DECISION_ROW_TRUSTED",
                "READS_SKIP_QUORUM_CHECK",
                "COMMITS_BEFORE_DECISION_IS_LOGGED",
                "DECISION_OMITS_BRANCHES_OF_JOINED_SERVICES",
                "NEW_LEADER_DOES_NOT_WAIT_FOR_SERVICES",
                "NEW_LEADER_FORGETS_ADMITTED_CALLS",
                "SERVICE_INSTANCES_OUTLIVE_THEIR_SESSION",
                "RECOVERY_SCAN_FINDS_NO_BRANCHES",
                "BROKERS_COMMIT_BESIDE_DATABASES",
                "BROKERS_IGNORE_DATABASES_OF_SERVICES",
                "AGENT_COMMITS_BROKERS_AT_ONCE",
                "AGENT_COMMITS_UNDECIDED_BRANCHES",
                "WRITING_BRANCH_VOTES_READ_ONLY",
                "ZNODE_REMOVED_WHILE_PINNED_BY_LOCK"
            })
    void selectedPlantedBugsAreFoundWithFixedSeeds(PlantedBug bug) {
        assertFound(bug, Seeds.FIXED);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("release")
    void everyPlantedBugIsFoundWithFreshSeeds(PlantedBug bug) {
        assertFound(bug, Seeds.FRESH);
    }

    /** The scenarios reach situations that random simulations rarely do, so they also test the product. */
    @ParameterizedTest
    @EnumSource
    void theScenarioViolatesNoRuleWithoutItsBug(PlantedBug bug) {
        assertThat(MUTATION_TESTER.runWithoutBug(bug, Seeds.FIXED))
                .as(commandToReproduce(bug, Seeds.FIXED))
                .isEmpty();
    }

    private static void assertFound(PlantedBug bug, long firstSeed) {
        Detection detection = MUTATION_TESTER.detectBug(bug, firstSeed, MutationTester.SEEDS_MAX);

        assertThat(detection.controlViolation())
                .as(commandToReproduce(bug, firstSeed))
                .isEmpty();
        assertThat(detection.isBugFound())
                .as("%s: %s", commandToReproduce(bug, firstSeed), bug.description())
                .isTrue();
    }

    private static String commandToReproduce(PlantedBug bug, long firstSeed) {
        return "./nemcon simulate --planted --only " + bug + " --first-seed " + firstSeed;
    }

    @Test
    void noBugIsActiveOutsideWeavingClassLoader() {
        assertThat(Stream.of(PlantedBug.values()).filter(PlantedBug::isActive)).isEmpty();
    }
}
