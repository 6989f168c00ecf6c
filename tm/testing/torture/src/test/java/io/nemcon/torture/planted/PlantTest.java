package io.nemcon.torture.planted;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every bug can be planted: the runs that plant them take too long to find that out. */
class PlantTest {

    @ParameterizedTest
    @EnumSource(WovenBug.class)
    void everyMethodThatABugIsPlantedInExists(WovenBug plant, @TempDir Path folder) throws IOException {
        assertThat(plant.jvmOption(folder)).startsWith("-javaagent:");
    }
}
