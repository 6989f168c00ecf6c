package io.nemcon.server.raft.rpc;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.InvokeTimeoutException;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireStatus;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends JRaft's requests to other nodes. Thread-safe. Nothing blocks, not even the method that is called sync. */
final class WireRpcClient implements RpcClient {

    private static final Logger LOG = LoggerFactory.getLogger(WireRpcClient.class);

    private final Map<WireEndpoint, AppendWindow> windows = new ConcurrentHashMap<>();
    private @Nullable GreetedPeers peers;
    private @Nullable AppendPace pace;

    /** Sets the connections. To be called before {@link #init}. */
    void use(GreetedPeers greeted, AppendPace ofEntries) {
        peers = greeted;
        pace = ofEntries;
    }

    private GreetedPeers peers() {
        if (peers == null) {
            throw new IllegalStateException(
                    "internal error: this client was created without its node's TransportOptions");
        }
        return peers;
    }

    @Override
    public boolean init(RpcOptions options) {
        return peers != null;
    }

    @Override
    public void shutdown() {
        // the transport closes the connections
    }

    @Override
    public boolean checkConnection(Endpoint endpoint) {
        return peers().isReady(PeerAddresses.wire(endpoint));
    }

    @Override
    public boolean checkConnection(Endpoint endpoint, boolean createIfAbsent) {
        WireEndpoint peer = PeerAddresses.wire(endpoint);
        if (createIfAbsent) {
            peers().open(peer);
        }
        return peers().isReady(peer);
    }

    @Override
    public void closeConnection(Endpoint endpoint) {
        // connections stay open: a peer that left may come back
    }

    @Override
    public void registerConnectEventListener(ReplicatorGroup replicators) {
        peers().onReady(peer -> replicators.checkReplicator(new PeerId(PeerAddresses.raft(peer), 0), true));
    }

    /**
     * Fails at once. JRaft uses this only for the ping with which it connects, under its node lock. It never pings a
     * connection that is up, so this one is down.
     */
    @Override
    public Object invokeSync(Endpoint endpoint, Object request, @Nullable InvokeContext context, long timeoutMs)
            throws RemotingException {
        throw new RemotingException("not connected to " + endpoint + "; connecting in the background");
    }

    @Override
    public void invokeAsync(
            Endpoint endpoint, Object request, @Nullable InvokeContext context, InvokeCallback callback, long timeoutMs)
            throws RemotingException {
        RaftMethod method = RaftMethod.ofRequest(request.getClass().getName());
        if (method == null) {
            throw new RemotingException(
                    "Raft nodes do not send " + request.getClass().getName());
        }
        WireEndpoint peer = PeerAddresses.wire(endpoint);
        Duration deadline = Duration.ofMillis(timeoutMs);
        if (pace != null && request instanceof AppendEntriesRequest append && append.getEntriesCount() > 0) {
            AppendWindow window = windows.computeIfAbsent(peer, this::newWindow);
            pace.send(peer, new AppendCall(append, callback, deadline), window::send);
        } else {
            send(peer, method, (Message) request, callback, deadline);
        }
    }

    private AppendWindow newWindow(WireEndpoint peer) {
        return new AppendWindow(
                call -> send(peer, RaftMethod.APPEND_ENTRIES, call.request(), call.callback(), call.deadline()));
    }

    private void send(
            WireEndpoint peer, RaftMethod method, Message request, InvokeCallback callback, Duration deadline) {
        Thread caller = Thread.currentThread();
        peers().call(peer, method, request, deadline).whenComplete((answer, failure) -> {
            Runnable completion = () -> complete(callback, method, answer, failure);
            // Answers come with each entry, so no thread is woken for them. But no caller is called back within its own
            // call: it may hold a lock.
            if (method == RaftMethod.APPEND_ENTRIES && answer != null && Thread.currentThread() != caller) {
                completion.run();
            } else {
                hand(callback, completion);
            }
        });
    }

    private static void hand(InvokeCallback callback, Runnable completion) {
        Executor executor = callback.executor();
        if (executor == null) {
            completion.run();
            return;
        }
        try {
            executor.execute(completion);
        } catch (RejectedExecutionException e) {
            LOG.debug("the node is closing or overloaded, so an answer is handled on the thread that received it", e);
            completion.run();
        }
    }

    private static void complete(
            InvokeCallback callback, RaftMethod method, byte @Nullable [] answer, @Nullable Throwable failure) {
        if (answer == null) {
            callback.complete(null, inTermsOfJraft(method, failure));
            return;
        }
        Message message;
        try {
            message = RaftFrames.answerOf(answer, method);
        } catch (InvalidProtocolBufferException e) {
            callback.complete(null, new RemotingException("the answer to " + method + " is malformed", e));
            return;
        }
        callback.complete(message, null);
    }

    private static RemotingException inTermsOfJraft(RaftMethod method, @Nullable Throwable failure) {
        String what = method + ": " + (failure == null ? "no answer" : failure.getMessage());
        if (failure instanceof WireException e && e.status() == WireStatus.UNKNOWN_OUTCOME) {
            return new InvokeTimeoutException(what, failure);
        }
        return new RemotingException(what, failure);
    }
}
