package io.nemcon.simulation.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Some seconds of worlds, by which the profile {@code mutation} judges changes of the core that the core's own tests do
 * not notice. No build runs it by itself: {@link SimulationIT} runs these seeds too. Each change takes up
 * to two minutes:
 *
 * <pre>
 * mvn -pl tm/testing/simulation -am test-compile dependency:build-classpath \
 *     -Dmdep.outputFile=target/worlds.txt -Dmdep.pathSeparator=,
 * worlds=$PWD/tm/testing/simulation/target
 * mvn -Pmutation -pl tm/core process-test-classes -Dmutation.classes='io.nemcon.core.lease.*' \
 *     -Dmutation.tests='io.nemcon.core.lease.*Test,io.nemcon.simulation.run.WorldsAsJudge' \
 *     -DadditionalClasspathElements="$worlds/classes,$worlds/test-classes,$(cat $worlds/worlds.txt)"
 * </pre>
 */
class WorldsAsJudge {

    private static final int SEEDS = 10;

    @ParameterizedTest
    @ValueSource(longs = {1, 11, 21, 31, 41})
    void nothingIsViolated(long firstSeed) {
        Campaign campaign = new Campaign();
        for (long seed = firstSeed; seed < firstSeed + SEEDS; seed++) {
            assertThat(campaign.run(seed).violation()).as("seed %d", seed).isNull();
        }
    }
}
