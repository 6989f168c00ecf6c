package io.nemcon.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Properties;
import org.junit.jupiter.api.Test;

class BuildVersionTest {

    @Test
    void theCommitFollowsTheVersionIfTheBuildKnewIt() {
        Properties build = new Properties();
        build.setProperty("version", "1.2.3");
        assertThat(BuildVersion.versionOf(build)).isEqualTo("1.2.3");

        build.setProperty("commit", "0123456789abcdef0123456789abcdef01234567");
        assertThat(BuildVersion.versionOf(build)).isEqualTo("1.2.3+0123456789");
    }
}
