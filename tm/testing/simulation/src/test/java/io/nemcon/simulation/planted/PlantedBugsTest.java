package io.nemcon.simulation.planted;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.simulation.planted.Garden.Harvest;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The simulation sees what it is there to see. Worlds hardly ever bring about what shows these bugs, so other tests
 * find them:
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
class PlantedBugsTest {

    private static final int SEEDS_MAX = 500;
    private static final int PLANTS_LEAST = 40;

    private static final Garden GARDEN = new Garden();

    /** One of each part of the product, of those that few worlds find. */
    @ParameterizedTest
    @EnumSource(
            names = {
                "SNAPSHOT_WITHOUT_OUTCOMES",
                "LOCK_IS_GIVEN_TWICE",
                "LOCK_PASSES_BEFORE_THE_UNDO",
                "UNANSWERED_DATABASE_HAS_ABORTED",
                "READS_FROM_MEMORY",
                "COMMITS_BEFORE_DECIDE",
                "NAMES_THE_OWNERS_BRANCHES",
                "INSTANCES_OUTLIVE_THEIR_SESSION",
                "AGENT_SEES_NO_BRANCH",
                "READ_ONLY_LEAK",
                "PINNED_NODE_IS_REMOVED"
            })
    void aPlantedBugIsFound(Plant plant) {
        isFound(plant);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    @Tag("extended")
    void everyPlantedBugIsFound(Plant plant) {
        isFound(plant);
    }

    /** The search for a bug that few worlds show begins near one that does: it would take minutes else. */
    private static long firstSeed(Plant plant) {
        return switch (plant) {
            case VISIBLE_DECISION_IS_BELIEVED -> 5_620;
            case MISSING_ROW_PROVES_A_ROLLBACK, NEW_TIMELINE_IS_TRUSTED -> 1_210;
            case NUMBER_OF_A_FORMER_LIFE_IS_BELIEVED -> 960;
            case UNDO_IS_REPORTED_UNSEEN -> 1_315;
            case JOINED_LOCK_PASSES_BEFORE_THE_UNDO -> 465;
            case LATE_WORD_COUNTS -> 100;
            case LOST_DECISION_IS_ROLLED_BACK -> 535;
            case SILENCE_AFTER_YES_IS_AN_ABORT, LOST_ONE_PHASE_IS_ROLLED_BACK -> 185;
            case ABORTED_ROW_GOES_EARLY -> 760;
            case LOCK_GOES_UNSEARCHED -> 338_580;
            case GUARD_GOES_BEFORE_THE_UNDO -> 160;
            case LOCKS_ARE_NOT_LOOKED_AT -> 188;
            case LOCK_GOES_UNASKED -> 358;
            case LATE_CLAIM_COUNTS -> 118;
            case SESSION_READS_GO_BACK -> 95;
            case LOCK_PASSES_BEFORE_THE_UNDO -> 40;
            case FORMER_CONNECTION_COUNTS -> 85;
            default -> 1;
        };
    }

    private static void isFound(Plant plant) {
        Harvest harvest = GARDEN.harvest(plant, firstSeed(plant), SEEDS_MAX);
        System.out.println(plant + " is found in " + harvest.seeds() + " seeds: " + harvest.how());

        assertThat(harvest.found()).as("%s: %s", plant, plant.message()).isTrue();
    }

    @Test
    void withoutOneNothingIsFound() {
        assertThat(GARDEN.weeds(1, 20)).isEmpty();
    }

    @Test
    void thereAreEnoughOfThem() {
        assertThat(Plant.values()).hasSizeGreaterThanOrEqualTo(PLANTS_LEAST);
    }

    @Test
    void noneGrowsOutsideOfItsGarden() {
        assertThat(Stream.of(Plant.values()).filter(Plant::grows)).isEmpty();
    }
}
