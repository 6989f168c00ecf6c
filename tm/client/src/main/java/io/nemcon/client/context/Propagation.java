package io.nemcon.client.context;

import org.jspecify.annotations.Nullable;

/**
 * Passes transactions from process to process. All methods are about the calling thread. Thread-safe.
 *
 * <p>Up to 64 sessions join a transaction, with 256 branches in all. A group has 100,000 undecided transactions that
 * others have joined.
 *
 * <pre>{@code
 * // the process that calls
 * request.setHeader(TransactionContext.HEADER, nemcon.propagation().require().toHeader());
 *
 * // the process that is called
 * try (JoinedScope joined = nemcon.propagation().joinRequired(request.getHeader(TransactionContext.HEADER))) {
 *     ... // databases used here are part of the caller's transaction
 * }
 * }</pre>
 */
public interface Propagation {

    /**
     * Returns the context of the thread's transaction, to be sent to another process; null if the thread has no
     * transaction. From then on a commit asks the group who has joined, also if nobody did.
     *
     * @throws IllegalStateException if the transaction's end has begun, or if it has used a database in local mode
     */
    @Nullable
    TransactionContext current();

    /**
     * Like {@link #current}, for a thread that must have a transaction.
     *
     * @throws IllegalStateException if the thread has no transaction, or its end has begun
     */
    default TransactionContext require() {
        TransactionContext context = current();
        if (context == null) {
            throw new IllegalStateException(
                    "the thread has no transaction that could be propagated to another process");
        }
        return context;
    }

    /**
     * Joins a transaction: the calling thread works in it until the scope is closed. The first time in this process
     * this blocks for one entry of the group's log.
     *
     * @throws JoinRefusedException if the transaction has ended, or the group refuses it or does not answer
     * @throws IllegalStateException if the thread has another transaction
     */
    JoinedScope join(TransactionContext context);

    /**
     * Like {@link #join}, but refuses a call that this or another process has served before, and then marks the
     * transaction for rollback. Blocks for one entry of the group's log.
     *
     * @param target what is called, such as {@code POST /take}; the same at every instance of the service. A call with
     *     the same number and another target is no repeat, but was redirected
     * @throws JoinRefusedException also if the call is a repeat
     */
    default JoinedScope joinOnce(NumberedCall call, String target) {
        return join(call.context());
    }

    /**
     * Whether the calling thread has joined a transaction and not yet closed the scope, even if it has suspended that
     * transaction meanwhile.
     */
    default boolean isJoined() {
        return false;
    }

    /**
     * Like {@link #join}, with the header of a request. A request without one is refused: its work would commit by
     * itself.
     *
     * @throws JoinRefusedException also if the header is missing or can't be parsed
     */
    default JoinedScope joinRequired(@Nullable String header) {
        if (header == null || header.isBlank()) {
            throw new JoinRefusedException(
                    JoinRefusedException.Kind.MISSING,
                    "the header " + TransactionContext.HEADER
                            + " is missing, but this request must run in its caller's transaction");
        }
        return join(TransactionContext.parse(header));
    }

    /**
     * Like {@link #joinRequired}, but accepts requests without a header. Their work is not part of a caller's
     * transaction.
     */
    default JoinedScope joinIfPresent(@Nullable String header) {
        return header == null || header.isBlank() ? NoScope.INSTANCE : join(TransactionContext.parse(header));
    }
}
