package io.nemcon.xa;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.core.id.ResourceName;
import org.junit.jupiter.api.Test;

class OldHikariTest {

    @Test
    void aPoolLibraryWithoutTheClassesOfVersion6IsRefusedWithTheRemedy() {
        ClassLoader withoutThem = ClassLoader.getPlatformClassLoader();

        assertThatThrownBy(() -> PoolSettings.requireHikari6(new ResourceName("orders"), withoutThem))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("resource orders", "HikariCP 6 or newer", "hikaricp.version");
    }
}
