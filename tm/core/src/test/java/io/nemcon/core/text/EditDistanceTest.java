package io.nemcon.core.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EditDistanceTest {

    @ParameterizedTest
    @CsvSource({"listen,listen,0", "listen,lisen,1", "listen,lysten,1", "listen,litsen,1", "home,name,2", "'',url,3"})
    void eachMissingExtraWrongOrSwappedCharacterCountsOnce(String one, String other, int errors) {
        assertThat(EditDistance.between(one, other)).isEqualTo(errors);
        assertThat(EditDistance.between(other, one)).isEqualTo(errors);
    }
}
