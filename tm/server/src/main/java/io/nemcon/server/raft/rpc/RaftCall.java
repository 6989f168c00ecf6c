package io.nemcon.server.raft.rpc;

import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.google.protobuf.Message;
import io.nemcon.wire.WireCall;

/** A request of another node, in the form in which JRaft's processors answer it. */
record RaftCall(WireCall call) implements RpcContext {

    @Override
    public void sendResponse(Object response) {
        call.reply(RaftFrames.answer((Message) response));
    }

    @Override
    public Connection getConnection() {
        throw new UnsupportedOperationException(
                "this method is not supported; only JRaft's own AppendEntries" + " processor would call it");
    }

    @Override
    public String getRemoteAddress() {
        return call.peer().remote();
    }
}
