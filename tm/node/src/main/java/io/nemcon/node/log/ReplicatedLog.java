package io.nemcon.node.log;

import io.nemcon.core.protocol.Result;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An ordered, durable, linearizable log of entries with a state machine on top (Raft 5, 8). Two forms: a file log of
 * one node, and a Raft group.
 *
 * <p>Methods are thread-safe and do not block, except {@link #start} and {@link #close}. Callbacks run on the log's
 * apply thread, in line with {@link LogListener}'s calls, so what a callback reads of the state machine is consistent.
 * It need not be the same thread each time, but only one runs at a time, and it sees all that was done before. There is
 * one exception: a request that is refused outright may be answered on the calling thread, before the method returns.
 */
public interface ReplicatedLog extends AutoCloseable {

    /**
     * Opens the log, restores the newest snapshot and begins to call the listener.
     *
     * @throws LogException if it cannot be opened: what failed, for which folder or port, and what to do
     */
    void start(LogListener listener) throws LogException;

    /**
     * Appends an entry. The callback is called exactly once: after this node applied the entry (so after
     * {@link LogListener#onCommitted} returned for it), or with the reason it was not taken.
     *
     * @throws IllegalArgumentException if the entry is larger than the log's limit; the callback is not called
     * @param expectedTerm refused with {@link ProposeFailure#NOT_LEADER} if this node does not lead in that term
     */
    void propose(byte[] entry, long expectedTerm, ProposeCallback callback);

    /**
     * Runs something that proposes, on a thread that is going to wait for the answer. A log may use that thread for its
     * own work before this returns.
     */
    default <T> T awaited(Supplier<T> proposing) {
        return proposing.get();
    }

    /**
     * Calls back on the apply thread once this node has confirmed, after this call, that the state machine holds every
     * entry acknowledged before this call (ReadIndex, Raft thesis 6.4). Works on any role.
     */
    void readIndex(ReadCallback callback);

    /**
     * Runs the action on the apply thread. Returns false if it will not run: the log is stopped, or too much is
     * waiting.
     */
    boolean execute(Runnable action);

    /** The newest state. Any thread. */
    LogState state();

    /**
     * Tells which version of the ledger each other member of the group knows, observers too, by the member's name; 0
     * for one that was not heard yet. Null if this node does not lead, or has not found out.
     */
    @Nullable
    Map<String, Integer> versionsOfOthers();

    /** Asks for a snapshot now, in the background; older entries are purged by it. */
    void snapshot();

    /**
     * Stops taking proposals, fails the ones unanswered with {@link ProposeFailure#UNKNOWN}, closes files. Idempotent.
     */
    @Override
    void close();

    /** Answer to a proposal. One of its methods is called, once. */
    interface ProposeCallback {
        /** Durable, and applied at this index with these results. */
        void committed(long index, List<Result> results);

        void failed(ProposeFailure failure, String why);

        /** Whether a client may watch for the entry's effect at a follower, which should then learn of it at once. */
        default boolean mayBeWatched() {
            return true;
        }
    }

    /** Answer to a read. One of its methods is called, once. */
    interface ReadCallback {
        /** For a read whose answer nobody waits for. */
        ReadCallback IGNORED = new ReadCallback() {
            @Override
            public void ready() {}

            @Override
            public void failed(String why) {}
        };

        void ready();

        /** No leadership could be confirmed now; asking again may work. */
        void failed(String why);
    }

    /** What the proposer knows after a failure. */
    enum ProposeFailure {
        /** The entry is in no log and never will be by this call. */
        NOT_LEADER,
        /** Too much is waiting; not taken. */
        BUSY,
        /** The entry may or may not be committed, now or later. */
        UNKNOWN
    }
}
