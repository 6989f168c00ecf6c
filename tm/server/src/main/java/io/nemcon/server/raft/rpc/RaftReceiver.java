package io.nemcon.server.raft.rpc;

import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.impl.core.GetFileRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.InstallSnapshotRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.ReadIndexRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.RequestVoteRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.TimeoutNowRequestProcessor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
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
    private final Greeting.Answer self;
    private final Executor executor;
    private final LeaderWatch watch;
    private final LeaderConnection leader = new LeaderConnection();
    private final Map<RaftMethod, RpcProcessor<?>> processors;
    private volatile boolean complained;

    RaftReceiver(String group, Greeting.Answer self, LeaderWatch watch, Executor executor) {
        this.group = group;
        this.self = self;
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
        if (request instanceof AppendEntriesRequest append) {
            leader.heard(call.peer(), append.getTerm());
            process(method, call, request);
        } else {
            later(call, () -> process(method, call, request));
        }
    }

    private boolean isForAnother(WireCall call, long incarnation) {
        boolean another = incarnation != self.incarnation();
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
        if (greeting.expectedIncarnation() != 0
                && greeting.expectedIncarnation() != self.incarnation()
                && !complained) {
            complained = true;
            LOG.error(
                    "{} remembers this node with a different data folder: if this node is a voter, remove"
                            + " it from the group and add it again; until then its vote does not count",
                    call.peer().name());
        }
        call.peer().prefer();
        call.reply(self.toBytes());
    }

    @SuppressWarnings("unchecked") // each processor is filed under the method whose requests it takes
    private void process(RaftMethod method, WireCall call, Message request) {
        RpcProcessor<Message> processor = (RpcProcessor<Message>) Objects.requireNonNull(processors.get(method));
        processor.handleRequest(new RaftCall(call), request);
    }
}
