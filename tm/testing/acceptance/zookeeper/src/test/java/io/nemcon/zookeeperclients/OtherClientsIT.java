package io.nemcon.zookeeperclients;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.harness.group.GroupLaunch;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.harness.group.TmNodeProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.ZooKeeperMain;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** ZooKeeper's shell and the Python client kazoo, each in a process of its own. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OtherClientsIT {

    /** The interpreter for which Debian installs python3-kazoo. */
    private static final String PYTHON = "/usr/bin/python3";

    @TempDir
    static Path folder;

    private static TmGroup group;

    /**
     * These clients do not repeat a request, so there is a single voter, which a busy machine cannot depose. The observer
     * forwards writes to it as a follower would.
     */
    @BeforeAll
    static void start() throws Exception {
        group = TmGroup.start(folder, GroupLaunch.of(1).withObservers(1).withZooKeeperPorts());
        for (TmNodeProcess node : group.nodes()) {
            Groups.awaitServing(node);
        }
    }

    @AfterAll
    static void stop() {
        group.close();
    }

    private static List<String> outputOf(ChildProcess process) throws InterruptedException {
        List<String> lines = new ArrayList<>();
        process.readOutput(lines::add);
        assertThat(process.awaitEnd(Groups.TIMEOUT)).isTrue();
        return lines;
    }

    @Test
    void zkCliCreatesReadsWatchesAndDeletesNodes() throws Exception {
        try (ChildProcess zkCli = ChildProcess.start(
                "zkCli", folder, JvmLaunch.SMALL, ZooKeeperMain.class, "-server", group.zooKeeperEndpoints())) {
            List.of(
                            "create /shop open",
                            "create -s /shop/order- first",
                            "create -e /shop/till",
                            "get -w /shop",
                            "set -v 0 /shop closed",
                            "set -v 0 /shop stale",
                            "get -s /shop",
                            "ls /shop",
                            "addauth digest clerk:secret",
                            "setAcl /shop auth::cdrwa",
                            "getAcl /shop",
                            "getAllChildrenNumber /shop",
                            "deleteall /shop",
                            "get /shop",
                            "quit")
                    .forEach(zkCli::tell);

            List<String> output = outputOf(zkCli);

            assertThat(output)
                    .as(zkCli.obituary())
                    .containsSubsequence(
                            "open", "closed", "dataVersion = 1", "[order-0000000000, till]", ": cdrwa", "2")
                    .anyMatch(line -> line.contains("type:NodeDataChanged path:/shop"))
                    .anyMatch(line -> line.contains("'digest,'clerk:"));
            assertThat(Files.readString(folder.resolve("zkCli.log")))
                    .containsSubsequence(
                            "Created /shop/order-0000000000",
                            "version No is not valid : /shop",
                            "Node does not exist: /shop");
        }
    }

    @Test
    void kazooUsesNodesTransactionsWatchesAndRecipes() throws Exception {
        assertThat(hasKazoo())
                .withFailMessage("this test needs kazoo for %s. On Debian, run: apt-get install python3-kazoo", PYTHON)
                .isTrue();
        List<String> command = List.of(
                PYTHON,
                "src/test/python/kazoo_client.py",
                group.nodes().get(0).zooKeeperEndpoint(),
                group.nodes().get(1).zooKeeperEndpoint());

        try (ChildProcess kazoo = ChildProcess.startProgram("kazoo", folder.resolve("kazoo.log"), command)) {
            assertThat(outputOf(kazoo))
                    .as(kazoo.obituary())
                    .containsExactly(
                            "read: open 0",
                            "watch: CHANGED /kazoo/shop",
                            "failed transaction: RolledBackError BadVersionError",
                            "children: order-0000000000",
                            "without a login: NoAuthError",
                            "second holder: False",
                            "after the holder's session: True",
                            "counter: 5");
        }
    }

    private static boolean hasKazoo() throws Exception {
        return Files.isExecutable(Path.of(PYTHON))
                && new ProcessBuilder(PYTHON, "-c", "import kazoo").start().waitFor() == 0;
    }
}
