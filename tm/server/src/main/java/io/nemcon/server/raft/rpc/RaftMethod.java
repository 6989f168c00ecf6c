package io.nemcon.server.raft.rpc;

import com.alipay.sofa.jraft.rpc.RpcRequests;
import com.google.protobuf.Message;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The methods of Raft's service, one for each kind of JRaft's requests. Their numbers are part of the protocol and
 * never reused.
 */
enum RaftMethod {
    /** Votes and pre-votes; a flag in the request tells them apart. */
    REQUEST_VOTE(
            2,
            RpcRequests.RequestVoteRequest.getDefaultInstance(),
            RpcRequests.RequestVoteResponse.getDefaultInstance()),
    APPEND_ENTRIES(
            3,
            RpcRequests.AppendEntriesRequest.getDefaultInstance(),
            RpcRequests.AppendEntriesResponse.getDefaultInstance()),
    INSTALL_SNAPSHOT(
            4,
            RpcRequests.InstallSnapshotRequest.getDefaultInstance(),
            RpcRequests.InstallSnapshotResponse.getDefaultInstance()),
    GET_FILE(5, RpcRequests.GetFileRequest.getDefaultInstance(), RpcRequests.GetFileResponse.getDefaultInstance()),
    TIMEOUT_NOW(
            6, RpcRequests.TimeoutNowRequest.getDefaultInstance(), RpcRequests.TimeoutNowResponse.getDefaultInstance()),
    READ_INDEX(
            7, RpcRequests.ReadIndexRequest.getDefaultInstance(), RpcRequests.ReadIndexResponse.getDefaultInstance());

    /** Number of the greeting that comes first on a connection: not one of JRaft's, see {@link Greeting}. */
    static final int GREETING = 1;

    /** Number of the question whether a node has lost the leader: not one of JRaft's, see {@link LeaderConnection}. */
    static final int LEADER_LOST = 8;

    private static final Map<Integer, RaftMethod> BY_NUMBER =
            Stream.of(values()).collect(Collectors.toUnmodifiableMap(RaftMethod::number, Function.identity()));
    private static final Map<String, RaftMethod> BY_REQUEST = Stream.of(values())
            .collect(Collectors.toUnmodifiableMap(
                    method -> method.request.getClass().getName(), Function.identity()));

    private final int number;
    private final Message request;
    private final Message response;

    RaftMethod(int number, Message request, Message response) {
        this.number = number;
        this.request = request;
        this.response = response;
    }

    int number() {
        return number;
    }

    /** An empty request, to parse others with. */
    Message request() {
        return request;
    }

    /** An empty response, to parse others with. */
    Message response() {
        return response;
    }

    static @Nullable RaftMethod ofNumber(int number) {
        return BY_NUMBER.get(number);
    }

    /** The method whose requests are of this class; null if nodes never send such. */
    static @Nullable RaftMethod ofRequest(String className) {
        return BY_REQUEST.get(className);
    }
}
