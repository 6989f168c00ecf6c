package io.nemcon.simulation.planted;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.simulation.planted.Garden.Harvest;
import io.nemcon.simulation.run.Seeds;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The simulation finds the planted bugs in the scenarios of the {@link Catalogue}. The following bugs are not planted,
 * and are left to other tests:
 *
 * <ul>
 *   <li>The end of a session that joined aborts nothing: {@code LoggedDecisionsTest}, the model, the ledger's stories.
 *   <li>A thread gets a lock again under which its last commit may still come: {@code LateDecisionTest}.
 *   <li>A thread keeps its lock though its work is not undone yet: {@code LockUntilUndoneTest}, the model.
 *   <li>An agent takes for done what is no longer prepared, and does not ask the witness: the story {@code
 *     against-the-decision.txt}.
 *   <li>A process that voted read-only takes new work: none, for the call must come in the millisecond before the
 *     decision.
 * </ul>
 */
class PlantedBugsIT {

    private static final Garden GARDEN = new Garden();

    /** One bug of each part of the product. */
    @ParameterizedTest
    @EnumSource(
            names = {
                "SNAPSHOT_WITHOUT_OUTCOMES",
                "LOCK_IS_GIVEN_TWICE",
                "LOCK_PASSES_BEFORE_THE_UNDO",
                "UNANSWERED_DATABASE_HAS_ABORTED",
                "VISIBLE_DECISION_IS_BELIEVED",
                "READS_FROM_MEMORY",
                "COMMITS_BEFORE_DECIDE",
                "NAMES_THE_OWNERS_BRANCHES",
                "INSTANCES_OUTLIVE_THEIR_SESSION",
                "AGENT_SEES_NO_BRANCH",
                "READ_ONLY_LEAK",
                "PINNED_NODE_IS_REMOVED"
            })
    void aPlantedBugIsFound(Plant plant) {
        assertFound(plant, Seeds.FIXED);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("release")
    void everyPlantedBugIsFoundWithFreshSeeds(Plant plant) {
        assertFound(plant, Seeds.FRESH);
    }

    /** The scenarios reach situations that random worlds rarely do, so they also test the product. */
    @ParameterizedTest
    @EnumSource
    void theScenarioViolatesNoRuleWithoutItsBug(Plant plant) {
        assertThat(GARDEN.control(plant, Seeds.FIXED))
                .as(command(plant, Seeds.FIXED))
                .isEmpty();
    }

    private static void assertFound(Plant plant, long firstSeed) {
        Harvest harvest = GARDEN.harvest(plant, firstSeed, Garden.SEEDS_MAX);

        assertThat(harvest.controlViolation()).as(command(plant, firstSeed)).isEmpty();
        assertThat(harvest.found())
                .as("%s: %s", command(plant, firstSeed), plant.message())
                .isTrue();
    }

    private static String command(Plant plant, long firstSeed) {
        return "./nemcon simulate --planted --only " + plant + " --first-seed " + firstSeed;
    }

    @Test
    void noneGrowsOutsideOfItsGarden() {
        assertThat(Stream.of(Plant.values()).filter(Plant::grows)).isEmpty();
    }
}
