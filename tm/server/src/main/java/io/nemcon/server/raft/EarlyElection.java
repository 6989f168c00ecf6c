package io.nemcon.server.raft;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowResponse;
import io.nemcon.server.raft.rpc.LeaderWatch;
import io.nemcon.server.raft.rpc.PeerAddresses;
import io.nemcon.server.raft.rpc.RaftTransport;
import io.nemcon.wire.WireEndpoint;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a new leader elected as soon as the old one's process has ended, instead of after the election timeout.
 *
 * <p>A follower that lost the leader asks the other voters. If a majority has lost it, the one with the longest log
 * stands for election. Otherwise the leader may well be alive, and an election would only disturb the group. Whatever
 * goes wrong here is left to the election timeout.
 */
record EarlyElection(Engine engine, RaftTransport transport, WireEndpoint self, ScheduledExecutorService background)
        implements LeaderWatch {

    private static final Logger LOG = LoggerFactory.getLogger(EarlyElection.class);

    private static final Duration TIMEOUT = Duration.ofMillis(100);

    /** Others may notice it a little later. */
    private static final int TIMES = 5;

    private static final long PAUSE_MILLIS = 10;

    enum Next {
        STAND,
        YIELD,

        /** No majority has lost the leader by now. */
        ASK_AGAIN
    }

    @Override
    public long lastIndex() {
        return engine.lastIndex();
    }

    @Override
    public void onLeaderLost(long term) {
        later(0, () -> ask(term, TIMES));
    }

    private void later(long millis, Runnable action) {
        try {
            background.schedule(action, millis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.trace("the node is closing, so it does not start an early election", e);
        }
    }

    private void ask(long term, int times) {
        List<WireEndpoint> voters = PeerAddresses.endpoints(engine.members().listPeers());
        if (times == 0 || !voters.contains(self) || !transport.isLeaderLost(term)) {
            return;
        }
        Map<WireEndpoint, CompletableFuture<OptionalLong>> asked = voters.stream()
                .filter(voter -> !voter.equals(self))
                .collect(Collectors.toMap(Function.identity(), voter -> transport.askForLeader(voter, term, TIMEOUT)));
        CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
                .whenComplete((all, failure) -> later(0, () -> {
                    Map<WireEndpoint, OptionalLong> answers = asked.entrySet().stream()
                            .collect(Collectors.toMap(
                                    Map.Entry::getKey, entry -> entry.getValue().join()));
                    switch (next(self, lastIndex(), answers)) {
                        case STAND -> stand(term);
                        case YIELD -> LOG.debug("the leader's process has ended: another node stands for election");
                        case ASK_AGAIN -> later(PAUSE_MILLIS, () -> ask(term, times - 1));
                    }
                }));
    }

    /**
     * Decides what a node does that lost the leader.
     *
     * @param own the newest entry of its log
     * @param others the newest entry of each other voter's log; empty if that voter has not lost the leader
     */
    static Next next(WireEndpoint self, long own, Map<WireEndpoint, OptionalLong> others) {
        int lost = 1;
        boolean first = true;
        for (Map.Entry<WireEndpoint, OptionalLong> other : others.entrySet()) {
            if (other.getValue().isPresent()) {
                lost++;
                long ahead = other.getValue().getAsLong() - own;
                first &= ahead < 0
                        || ahead == 0
                                && self.toString().compareTo(other.getKey().toString()) < 0;
            }
        }
        if (lost <= (1 + others.size()) / 2) {
            return Next.ASK_AGAIN;
        }
        return first ? Next.STAND : Next.YIELD;
    }

    /** Does what a leader asks for that hands over. JRaft does nothing if the term has changed meanwhile. */
    private void stand(long term) {
        if (!transport.isLeaderLost(term)) {
            return;
        }
        LOG.info("the leader's process has ended: this node stands for election");
        Node node = engine.node();
        String id = node.getNodeId().getPeerId().toString();
        TimeoutNowRequest request = TimeoutNowRequest.newBuilder()
                .setGroupId(node.getGroupId())
                .setServerId(id)
                .setPeerId(id)
                .setTerm(term)
                .build();
        ((NodeImpl) node)
                .handleTimeoutNowRequest(
                        request, new RpcRequestClosure(new Nobody(), TimeoutNowResponse.getDefaultInstance()));
    }

    /** Takes the answer to a request that nobody sent. */
    private static final class Nobody implements RpcContext {

        @Override
        public void sendResponse(Object response) {}

        @Override
        public Connection getConnection() {
            throw new UnsupportedOperationException("there is no connection");
        }

        @Override
        public String getRemoteAddress() {
            return "";
        }
    }
}
