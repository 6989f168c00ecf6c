package io.nemcon.simulation.planted;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The exhaustive search finds planted bugs, and reports the steps that lead to them. */
class PlantedSearchIT {

    private static final Garden GARDEN = new Garden();

    /** The rule that breaks first. */
    @ParameterizedTest
    @CsvSource({
        "SECOND_DECISION_COUNTS, P5",
        "ENDED_SESSION_COMMITS, P5",
        "COMMITS_END_WITH_THEIR_SESSION, P5",
        "WATERMARK_BEFORE_OUTCOME, P5",
        "COMMITS_BEFORE_DECIDE, P4",
        "IGNORES_A_NO, P3",
        "SILENCE_IS_A_YES, P2",
        "NAMES_ONE_BRANCH, P2",
        "FIRST_VOTE_DECIDES, P3",
        "SAYS_ROLLED_BACK_WHEN_DECIDE_IS_SILENT, P3",
        "ROLLS_BACK_WHEN_DECIDE_IS_SILENT, P4",
        "COMMITS_WHEN_DECIDE_IS_SILENT, P4",
        "AGENT_ABORTS_WHAT_IS_PENDING, P4",
        "AGENT_COMMITS_WHAT_IS_PENDING, P4",
        "AGENT_ABORTS_WHEN_OWNER_IS_GONE, P4",
        "AGENT_SEES_NO_BRANCH, P15",
        "LOCK_PASSES_BEFORE_THE_UNDO, UNDO",
        "NOTHING_IS_ANNOUNCED, UNDO",
        "UNDO_IS_REPORTED_UNSEEN, P15",
        "NOT_VOTED_IS_UNDONE, UNDO"
    })
    void aPlantedBugIsFoundWithACounterexample(Plant plant, String rule) {
        List<String> found = GARDEN.search(plant);
        System.out.println(plant + ":\n  " + String.join("\n  ", found));

        assertThat(found).as("%s: %s", plant, plant.message()).isNotEmpty();
        assertThat(found.get(0)).startsWith(rule + " ");
        assertThat(found.subList(1, found.size())).as("steps").isNotEmpty();
    }
}
