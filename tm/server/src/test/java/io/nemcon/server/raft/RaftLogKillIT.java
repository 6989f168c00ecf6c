package io.nemcon.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RaftLogKillIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(120);

    @TempDir
    Path folder;

    private final List<WireEndpoint> voters = TestGroup.addresses(3);
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final List<Child> children = new ArrayList<>();

    /** A node's process, and what it last said. */
    private final class Child {

        private final ChildProcess process;
        private volatile String said = "";

        private Child(WireEndpoint self) throws IOException {
            String name = "node-" + self.port();
            List<String> arguments =
                    new ArrayList<>(List.of(folder.resolve(name).toString(), self.toString()));
            voters.forEach(voter -> arguments.add(voter.toString()));
            process = ChildProcess.start(
                    name, folder, JvmLaunch.SMALL, KillableNode.class, arguments.toArray(String[]::new));
            process.listen(this::onLine, () -> {});
        }

        private void onLine(String line) {
            if (line.startsWith("ACK ")) {
                acknowledged.add(line.substring("ACK ".length()));
            } else {
                said = line;
            }
        }

        /** Asks once; what it holds, or nothing if it cannot say. */
        private Set<String> holds() {
            said = "";
            assertThat(process.isAlive()).as(process::obituary).isTrue();
            process.tell("?");
            await().atMost(TIMEOUT).until(() -> !said.isEmpty());
            return said.startsWith("HOLDS ")
                    ? new HashSet<>(List.of(said.substring("HOLDS ".length()).split(",")))
                    : Set.of();
        }
    }

    private void startAll() throws IOException {
        children.clear();
        for (WireEndpoint voter : voters) {
            children.add(new Child(voter));
        }
    }

    /** Sends all signals before it waits for any process, so that the nodes die together. */
    private void killAll() {
        children.stream()
                .filter(child -> child.process.isAlive())
                .flatMap(child -> ProcessHandle.of(child.process.pid()).stream())
                .forEach(ProcessHandle::destroyForcibly);
        children.forEach(child -> child.process.kill());
    }

    private void awaitAcknowledged(int count) {
        await().atMost(TIMEOUT).until(() -> acknowledged.size() >= count);
    }

    @AfterEach
    void leaveNoProcess() {
        killAll();
    }

    // SIGKILL of all nodes at once, in the middle of writing
    @Test
    void whatWasAcknowledgedSurvivesTheKillOfAllNodesAtOnce() throws Exception {
        startAll();
        for (int round = 1; round <= 2; round++) {
            awaitAcknowledged(200 * round);
            killAll();
            Set<String> before = Set.copyOf(acknowledged);
            startAll();
            awaitAcknowledged(before.size() + 1);

            Child anyone = children.get(round);
            await().atMost(TIMEOUT)
                    .pollInterval(100, TimeUnit.MILLISECONDS)
                    .untilAsserted(() -> assertThat(anyone.holds()).containsAll(before));
        }
    }

    // SIGKILL of one node after another
    @Test
    void whatWasAcknowledgedSurvivesTheKillOfEachNodeInTurn() throws Exception {
        startAll();
        for (int victim = 0; victim < 3; victim++) {
            awaitAcknowledged(acknowledged.size() + 100);
            children.get(victim).process.kill();
            awaitAcknowledged(acknowledged.size() + 100);
            children.set(victim, new Child(voters.get(victim)));
        }
        Set<String> before = Set.copyOf(acknowledged);

        await().atMost(TIMEOUT)
                .pollInterval(100, TimeUnit.MILLISECONDS)
                .untilAsserted(() -> assertThat(children.get(2).holds()).containsAll(before));
    }
}
