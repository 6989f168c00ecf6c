package io.nemcon.daemon.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.node.GroupException;
import io.nemcon.node.GroupException.Knowledge;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent that is there before its group. */
class StandingAgentTest {

    private final AtomicInteger attempts = new AtomicInteger();

    @Test
    void aGroupThatDoesNotAnswerYetIsAskedUntilItDoes(@TempDir Path folder) {
        try (Nemcon nemcon = StandingAgent.openUntilAnswered(() -> {
            if (attempts.incrementAndGet() < 4) {
                throw new GroupException(Knowledge.NOT_DONE, "no leader answered");
            }
            return Nemcon.open(NemconConfig.embedded(folder).name("agent"));
        })) {
            assertThat(nemcon.agentPort()).isNotNull();
        }
        assertThat(attempts).hasValue(4);
    }

    @Test
    void aGroupThatRefusesTheAgentIsNotAskedAgain() {
        assertThatThrownBy(() -> StandingAgent.openUntilAnswered(() -> {
                    attempts.incrementAndGet();
                    throw new GroupException(Knowledge.REFUSED, "wrong secret");
                }))
                .hasMessage("wrong secret");
        assertThat(attempts).hasValue(1);
    }
}
