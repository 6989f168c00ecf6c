package io.nemcon.spring.boot.failure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpringBootVersionCheckTest {

    @ParameterizedTest
    @CsvSource({
        "2.7.18, true",
        "3.3.13, true",
        "3.4.3, true",
        "3.4.4, false",
        "3.4.13, false",
        "3.10.1, false",
        "4.0.0, false",
        "null, false"
    })
    void aSpringBootThatIsTooOldIsRefused(String version, boolean refused) {
        assertThat(catchThrowable(() -> SpringBootVersionCheck.require(version)) != null)
                .isEqualTo(refused);
    }
}
