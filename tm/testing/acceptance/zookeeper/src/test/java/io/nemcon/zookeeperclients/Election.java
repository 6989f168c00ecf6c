package io.nemcon.zookeeperclients;

import static io.nemcon.zookeeperclients.Groups.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;

/** A leader latch for each client. As long as no session expires, only the oldest latch may lead. */
final class Election {

    private record Candidate(CuratorFramework client, LeaderLatch latch) {}

    /** The oldest first. */
    private final List<Candidate> candidates = new CopyOnWriteArrayList<>();

    private final AtomicInteger ledOutOfTurn = new AtomicInteger();

    /** Returns when the latch has its place in the queue. */
    void join(CuratorFramework client) throws Exception {
        LeaderLatch latch = new LeaderLatch(client, "/election");
        Candidate candidate = new Candidate(client, latch);
        latch.addListener(new LeaderLatchListener() {
            @Override
            public void isLeader() {
                if (candidates.indexOf(candidate) > 0) {
                    ledOutOfTurn.incrementAndGet();
                }
            }

            @Override
            public void notLeader() {}
        });
        candidates.add(candidate);
        latch.start();
        eventually().until(() -> latch.getOurPath() != null);
    }

    /** Checks that the oldest latch leads, and that no other one has led before its turn. */
    void check() {
        eventually().until(candidates.get(0).latch()::hasLeadership);
        assertThat(ledOutOfTurn).as("latches that led beside an older one").hasValue(0);
    }

    /** Has the leader resign and join again at the end of the queue. */
    void handOver() throws Exception {
        Candidate leader = candidates.remove(0);
        leader.latch().close();
        join(leader.client());
    }
}
