package io.nemcon.protocols.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the same seeded operations against a real ZooKeeper server and against Nemcon, and compares every reply, Stat
 * and watch event. The system properties {@code operations} and {@code seed} make the long run longer or different.
 */
class DifferentialIT {

    private static final int OPERATIONS = Integer.getInteger("operations", 5_000);
    private static final long SEED = Long.getLong("seed", 1);

    @TempDir
    Path folder;

    @Test
    void theSameOperationsGiveTheSameRepliesAndEvents() throws Exception {
        assertThat(compare(1_000)).as("what the script has reached").isNotEmpty();
    }

    @Test
    @Tag("release")
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void aLongRunReachesEveryOutcomeWithTheSameRepliesAndEvents() throws Exception {
        assertThat(compare(OPERATIONS)).as("what the script has reached").containsOnlyKeys(RandomScript.OUTCOMES);
    }

    /** Asserts that each step has the same result, and returns how often each outcome has occurred. */
    private Map<String, Integer> compare(int operations) throws Exception {
        System.setProperty("zookeeper.extendedTypesEnabled", "true");
        System.setProperty("zookeeper.forceSync", "no");
        Path data = Files.createDirectory(folder.resolve("zookeeper"));
        ServerCnxnFactory real =
                ServerCnxnFactory.createFactory(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 100);
        real.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2_000));
        Map<String, Integer> outcomes = new TreeMap<>();
        try (Ensemble nemcon = new Ensemble(folder, 1, 0, "zookeeper.cleanUpInterval=30d").start();
                RandomScript expected = new RandomScript("127.0.0.1:" + real.getLocalPort(), SEED);
                RandomScript actual = new RandomScript(nemcon.addresses(), SEED)) {
            for (int step = 1; step <= operations; step++) {
                String wanted = expected.next();
                assertThat(actual.next()).as("step %d of seed %d", step, SEED).isEqualTo(wanted);
                RandomScript.OUTCOMES.stream()
                        .filter(wanted::contains)
                        .forEach(outcome -> outcomes.merge(outcome, 1, Integer::sum));
            }
        } finally {
            real.shutdown();
        }
        return outcomes;
    }
}
