package io.nemcon.endtoend.locks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.registry.Registration;
import io.nemcon.core.protocol.RegisteredInstance;
import io.nemcon.endtoend.EndToEnd;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.harness.group.TmGroup;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Half of the sessions of a service fall silent together. Locks pass on at once; instances leave the registry slowly,
 * for the network may be at fault.
 */
@Timeout(value = 600, unit = TimeUnit.SECONDS)
class ManyFallSilentIT extends EndToEnd {

    private static final int CROWD = 10;

    @Test
    void ofTwentyInstancesSixGoAndFourAreSuspectWhileAllLocksPassOn() throws Exception {
        TmGroup group = teardown.add(TmGroup.start(folder, 3));
        ChildProcess crowd = teardown.add(ChildProcess.start(
                "crowd", folder, JvmLaunch.SMALL, ManySessions.class, group.endpoints(), Integer.toString(CROWD)));
        Nemcon left = connect(group.endpoints(), "left");
        for (int i = 1; i <= CROWD; i++) {
            left.registry().register(Registration.of(ManySessions.SERVICE, "left:" + i));
        }
        crowd.awaitLine(ManySessions.READY);
        assertThat(left.registry().instances(ManySessions.SERVICE)).hasSize(2 * CROWD);

        crowd.kill();

        String[] locks =
                IntStream.rangeClosed(1, CROWD).mapToObj(ManySessions::lock).toArray(String[]::new);
        assertThat(left.locks().all(locks).tryLock(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .as("all that the dead held")
                .isTrue();
        await().atMost(TIMEOUT).untilAsserted(() -> {
            List<RegisteredInstance> there = left.registry().instances(ManySessions.SERVICE);
            assertThat(there).hasSize(14); // 30 percent of 20 may go within a minute
            assertThat(there)
                    .filteredOn(RegisteredInstance::suspect)
                    .hasSize(4)
                    .allSatisfy(one -> assertThat(one.key().id()).startsWith("crowd"));
        });
        assertThat(left.registry().choose(ManySessions.SERVICE).key().id())
                .as("who gets work")
                .startsWith("left");
    }
}
