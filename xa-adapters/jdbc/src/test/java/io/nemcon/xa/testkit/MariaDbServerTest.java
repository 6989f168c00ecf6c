package io.nemcon.xa.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Test equipment that has to be right. */
@Tag("long")
class MariaDbServerTest {

    @Test
    void anotherServersPortIsNotTakenForItsOwn() {
        int taken = TestMariaDb.port();
        Iterator<Integer> ports =
                List.of(taken, taken + 1, taken + 2, taken + 3).iterator();

        try (MariaDbServer server = MariaDbServer.start(ports::next)) {
            assertThat(server.port()).isGreaterThan(taken);
            server.crash();
            assertThat(server.log()).contains("ready for connections");
        }
    }
}
