package io.nemcon.server.raft.rpc;

import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.impl.core.GetFileRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.InstallSnapshotRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.ReadIndexRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.RequestVoteRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.TimeoutNowRequestProcessor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.wire.WireCall;
import io.nemcon.wire.WirePeer;
import io.nemcon.wire.WireStatus;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands the requests of other nodes to JRaft, on threads of the executor. AppendEntries, which come with each entry,
 * are handled on the connection's event loop: one after another, and without waking a thread that would only put them
 * into a queue. They wait for JRaft's node lock, and so for the disk while a vote is forced to it.
 */
final class RaftReceiver {

    private static final Logger LOG = LoggerFactory.getLogger(RaftReceiver.class);

    private final String group;
    private final long incarnation;
    private final int ledgerVersion;
    private final GroupIdentity identity;
    private final GreetedPeers peers;
    private final Executor executor;
    private final LeaderWatch watch;
    private final LeaderConnection leader = new LeaderConnection();
    private final Map<RaftMethod, RpcProcessor<?>> processors;
    private volatile boolean complained;

    RaftReceiver(
            String group,
            long incarnation,
            int ledgerVersion,
            GroupIdentity identity,
            GreetedPeers peers,
            LeaderWatch watch,
            Executor executor) {
        this.group = group;
        this.incarnation = incarnation;
        this.ledgerVersion = ledgerVersion;
        this.identity = identity;
        this.peers = peers;
        this.watch = watch;
        this.executor = executor;
        this.processors = Map.of(
                RaftMethod.REQUEST_VOTE, new RequestVoteRequestProcessor(executor),
                RaftMethod.APPEND_ENTRIES, new AppendEntries(executor),
                RaftMethod.INSTALL_SNAPSHOT, new InstallSnapshotRequestProcessor(executor),
                RaftMethod.GET_FILE, new GetFileRequestProcessor(executor),
                RaftMethod.TIMEOUT_NOW, new TimeoutNowRequestProcessor(executor),
                RaftMethod.READ_INDEX, new ReadIndexRequestProcessor(executor));
    }

    /** Called on the connection's event loop. */
    void handle(WireCall call) throws InvalidProtocolBufferException {
        if (call.method() == RaftMethod.GREETING) {
            greet(call, Greeting.of(call.payload()));
            return;
        }
        if (call.method() == RaftMethod.LEADER_LOST) {
            answer(call, LeaderConnection.Question.of(call.payload()));
            return;
        }
        RaftMethod method = RaftMethod.ofNumber(call.method());
        if (method == null) {
            call.fail(
                    WireStatus.UNKNOWN_METHOD,
                    "this node's version does not support the request (Raft" + " method " + call.method() + ")",
                    "");
            return;
        }
        byte[] payload = call.payload();
        if (isForAnother(call, RaftFrames.incarnationOf(payload))) {
            return;
        }
        take(method, call, RaftFrames.requestOf(payload, method));
    }

    private void take(RaftMethod method, WireCall call, Message request) {
        String sender = senderOf(request);
        if (peers.isOlder(sender)) {
            call.fail(WireStatus.REFUSED, LedgerVersions.refusalOfOlder("node " + sender), "");
        } else if (request instanceof AppendEntriesRequest append) {
            leader.heard(call.peer(), append.getTerm());
            process(method, call, request);
        } else if (method == RaftMethod.REQUEST_VOTE) {
            later(call, () -> vote(call, request));
        } else {
            later(call, () -> process(method, call, request));
        }
    }

    /** Returns the address of a node that leads or wants to; empty for other requests. */
    private static String senderOf(Message request) {
        if (request instanceof AppendEntriesRequest append) {
            return append.getServerId();
        }
        return request instanceof RequestVoteRequest vote ? vote.getServerId() : "";
    }

    private void vote(WireCall call, Message request) {
        if (identity.mayVote()) {
            process(RaftMethod.REQUEST_VOTE, call, request);
        } else {
            call.fail(WireStatus.UNAVAILABLE, "this node's log is empty, so it does not vote yet", "");
        }
    }

    private boolean isForAnother(WireCall call, long meant) {
        boolean another = meant != incarnation;
        if (another) {
            call.fail(
                    WireStatus.REFUSED,
                    "the request was meant for an earlier incarnation of this node, which"
                            + " had a different data folder",
                    "");
        }
        return another;
    }

    private void answer(WireCall call, LeaderConnection.Question question) {
        if (!isForAnother(call, question.incarnation())) {
            later(
                    call,
                    () -> call.reply(
                            new LeaderConnection.Answer(leader.isLost(question.term()), watch.lastIndex()).toBytes()));
        }
    }

    /** Whether the leader of this term was the last one, and its process has ended. */
    boolean isLeaderLost(long term) {
        return leader.isLost(term);
    }

    void peerClosed(WirePeer peer) {
        leader.closed(peer, watch::onLeaderLost);
    }

    private void later(WireCall call, Runnable answering) {
        try {
            executor.execute(answering);
        } catch (RejectedExecutionException e) {
            call.fail(WireStatus.BUSY, "too many Raft requests are waiting: " + e.getMessage(), "");
        }
    }

    private void greet(WireCall call, Greeting greeting) {
        if (!greeting.group().equals(group)) {
            call.fail(WireStatus.REFUSED, "this node belongs to group " + group + ", not to " + greeting.group(), "");
            return;
        }
        if (greeting.expectedIncarnation() != 0 && greeting.expectedIncarnation() != incarnation) {
            identity.knownWithAnotherFolder(call.peer().name());
            complainOnce(call.peer());
        }
        call.peer().prefer();
        call.reply(new Greeting.Answer(incarnation, ledgerVersion, identity.groupId(), identity.founding()).toBytes());
    }

    private void complainOnce(WirePeer peer) {
        if (!complained) {
            complained = true;
            LOG.error(
                    "{} remembers this node with a different data folder, so this node's vote does not count; 'nemcon"
                            + " status' says what to do",
                    peer.name());
        }
    }

    @SuppressWarnings("unchecked") // each processor is filed under the method whose requests it takes
    private void process(RaftMethod method, WireCall call, Message request) {
        RpcProcessor<Message> processor = (RpcProcessor<Message>) Objects.requireNonNull(processors.get(method));
        processor.handleRequest(new RaftCall(call), request);
    }
}
