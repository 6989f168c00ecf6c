package io.nemcon.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.node.log.LogException;
import io.nemcon.wire.WireEndpoint;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class KnownIncarnationsTest {

    private static final WireEndpoint VOTER = new WireEndpoint("tm1.example", 7420);
    private static final WireEndpoint OTHER = new WireEndpoint("tm2.example", 7420);

    @TempDir
    Path folder;

    private KnownIncarnations incarnations;

    @BeforeEach
    void open() throws LogException {
        incarnations = KnownIncarnations.read(folder.resolve("peers"), List.of(VOTER));
    }

    @Test
    void aVoterWithAnotherLifeIsFoundOutAlsoAfterARestart() throws Exception {
        assertThat(incarnations.learn(VOTER, 7)).isTrue();
        open();

        assertThat(incarnations.expected(VOTER)).isEqualTo(7);
        assertThat(incarnations.learn(VOTER, 8)).isFalse();
        assertThat(incarnations.learn(VOTER, 7)).isTrue();
    }

    @Test
    void anObserverMayComeBackWithAnotherLife() {
        assertThat(incarnations.learn(OTHER, 7)).isTrue();
        assertThat(incarnations.learn(OTHER, 8)).isTrue();
    }

    @Test
    void aVoterThatLeftIsForgotten() {
        incarnations.learn(VOTER, 7);
        incarnations.onVoters(List.of(OTHER));
        incarnations.onVoters(List.of(VOTER, OTHER));

        assertThat(incarnations.learn(VOTER, 8)).isTrue();
    }

    @Test
    void theLifeThatANewVoterLedBeforeItWasOneCounts() throws Exception {
        incarnations.learn(OTHER, 7);
        incarnations.onVoters(List.of(VOTER, OTHER));
        open();

        assertThat(incarnations.expected(OTHER)).isEqualTo(7);
    }

    /** Until the log tells the voters, a node that starts knows those of its configuration. */
    @Test
    void aVoterThatIsNotInTheConfigurationIsFoundOutToo() throws Exception {
        incarnations.learn(OTHER, 7);
        incarnations.onVoters(List.of(VOTER, OTHER));
        open();

        assertThat(incarnations.learn(OTHER, 8)).isFalse();
    }

    @Test
    void aDamagedFileIsRefused() throws Exception {
        Files.writeString(folder.resolve("peers"), "tm1.example:7420\n");
        assertThatThrownBy(this::open).isInstanceOf(LogException.class).hasMessageContaining("cannot be read");
    }
}
