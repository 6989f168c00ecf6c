package io.nemcon.server.raft.rpc;

import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Flow control for the entries that go to one peer. Thread-safe.
 *
 * <p>JRaft limits its unanswered requests by their number (256), whatever their size. For a peer that catches up on
 * large entries, that is more than the connection's send buffer takes, and more than arrives before the requests time
 * out. After either failure JRaft sends everything again that is not acknowledged. So requests wait here while too many
 * bytes are unanswered, and their timeout begins when they are sent. JRaft's limit bounds the number that wait.
 */
final class AppendWindow {

    /** Unanswered bytes of entries at which further requests wait. */
    static final int UNANSWERED_BYTES_MAX = 2 * AppendCall.JOINED_BYTES_MAX;

    private final Consumer<AppendCall> connection;
    private final Queue<AppendCall> waiting = new ArrayDeque<>();
    private long unansweredBytes;
    private boolean sending;

    /** How often the waiting requests were given up. The failure of an earlier request says nothing of later ones. */
    private long resets;

    /** @param connection sends a request, and reports every failure to its callback; called by one thread at a time */
    AppendWindow(Consumer<AppendCall> connection) {
        this.connection = connection;
    }

    /** Sends the request after those before it, as soon as there is room. */
    void send(AppendCall call) {
        synchronized (this) {
            waiting.add(call);
        }
        sendWhatFits();
    }

    /** Holds no lock while it sends, because an answer may be handled in there. */
    private void sendWhatFits() {
        for (AppendCall next = take(true); next != null; next = take(false)) {
            try {
                connection.accept(next);
            } catch (RuntimeException | Error unexpected) { // JRaft starts again, and the window must not stay closed
                next.callback().complete(null, unexpected);
            }
        }
    }

    /** Returns the next request to send; null if there is no room, none is left, or another thread is sending. */
    private synchronized @Nullable AppendCall take(boolean first) {
        if (first && sending) {
            return null;
        }
        AppendCall next = unansweredBytes < UNANSWERED_BYTES_MAX ? waiting.poll() : null;
        sending = next != null;
        if (next == null) {
            return null;
        }
        int bytes = next.request().getData().size();
        unansweredBytes += bytes;
        long timeouts = 1 + unansweredBytes / AppendCall.JOINED_BYTES_MAX; // large requests need time on a slow link
        return new AppendCall(
                next.request(),
                new Sent(next.callback(), bytes, resets),
                next.deadline().multipliedBy(timeouts));
    }

    /** Frees the room of a request. If it failed, returns the waiting ones: the peer would reject them for the gap. */
    private synchronized List<AppendCall> release(Sent sent, boolean appended) {
        unansweredBytes -= sent.bytes;
        if (appended || sent.resetsBefore != resets) {
            return List.of();
        }
        resets++;
        List<AppendCall> useless = List.copyOf(waiting);
        waiting.clear();
        return useless;
    }

    /** The callback of a request that was sent. */
    private final class Sent implements InvokeCallback {

        private final InvokeCallback callback;
        private final int bytes;
        private final long resetsBefore;

        Sent(InvokeCallback callback, int bytes, long resetsBefore) {
            this.callback = callback;
            this.bytes = bytes;
            this.resetsBefore = resetsBefore;
        }

        @Override
        public void complete(@Nullable Object answer, @Nullable Throwable failure) {
            List<AppendCall> useless =
                    release(this, answer instanceof AppendEntriesResponse response && response.getSuccess());
            sendWhatFits();
            callback.complete(answer, failure);
            for (AppendCall call : useless) {
                call.callback().complete(null, new RemotingException("not sent, because an earlier request failed"));
            }
        }

        @Override
        public @Nullable Executor executor() {
            return callback.executor();
        }
    }
}
