package io.nemcon.zookeeperclients;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.harness.group.TmGroup;
import io.nemcon.harness.group.TmNodeProcess;
import java.nio.file.Path;
import org.apache.curator.framework.CuratorFramework;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Curator's recipes on a group whose leaders are killed with SIGKILL and restarted. */
class KilledLeadersIT {

    private static final int KILLS = 4;

    /** Clients pick their nodes at random, so it can take more kills until one of them is at the leader. */
    private static final int KILLS_MAX = 20;

    @Test
    @Tag("release")
    void recipesNeverHaveTwoHoldersAndLoseNoEphemeralNodeAndNoEvent(@TempDir Path folder) throws Exception {
        try (TmGroup group = TmGroup.start(folder, Groups.THREE_NODES);
                Recipes recipes = new Recipes(group)) {
            recipes.start();
            Election election = new Election();
            for (CuratorFramework client : recipes.clients()) {
                election.join(client);
            }

            for (int kills = 0; kills < KILLS || recipes.disconnects() == 0; kills++) {
                assertThat(kills).as("kills that disconnected no client").isLessThan(KILLS_MAX);
                TmNodeProcess leader = group.awaitLeader();
                leader.process().kill();
                recipes.awaitProgress();
                election.check();

                leader.startAgain();
                Groups.awaitServing(leader);
                election.handOver();
                election.check();
            }

            recipes.stopAndCheck();
        }
    }
}
