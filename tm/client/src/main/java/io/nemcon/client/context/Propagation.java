package io.nemcon.client.context;

import io.nemcon.node.host.Host;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Passes transactions from process to process. All methods are about the calling thread. Thread-safe.
 *
 * <p>Up to 64 sessions join a transaction, with 256 branches in all. A group has 100,000 undecided transactions that
 * others have joined.
 *
 * <pre>{@code
 * // the process that calls; PropagatingHttpClient and the other client integrations do this
 * ServiceCall call = nemcon.propagation().beginCall();
 * call.forEachHeader(request::setHeader);
 * ... // sends the request
 * call.repliedOverHttp("stock", "POST", status, reply.getHeader(Receipt.HEADER));
 *
 * // the process that is called; Nemcon's filters do this
 * try (JoinedScope joined = nemcon.propagation().joinRequired(request::getHeader, "POST /take")) {
 *     try {
 *         ... // databases used here are part of the caller's transaction
 *     } catch (Throwable failed) {
 *         joined.setRollbackOnly(); // or the caller could commit what was done before the failure
 *         throw failed;
 *     }
 *     ... // sends joined.receipt(), unless that is null, in the header Receipt.HEADER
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
     * Begins a call of a service in the thread's transaction; null if the thread has none. Unlike a bare context, it
     * lets the service refuse repeats and calls that reach the wrong instance, and checks that the service has joined.
     *
     * @throws IllegalStateException like {@link #current}
     */
    default @Nullable ServiceCall beginCall() {
        TransactionContext context = current();
        if (context == null) {
            return null;
        }
        NumberedCall call = new NumberedCall(context, Host.real().randomLong());
        return () -> call;
    }

    /**
     * Joins a transaction: the calling thread works in it until the scope is closed. The first time in this process
     * this waits for the group's leader.
     *
     * <p>Use it for further threads of a call. If a process writes in a transaction that it has joined only in this way,
     * that is refused as the risk {@code unnumbered-call}.
     *
     * @throws JoinRefusedException if the transaction has ended, or the group refuses it or does not answer
     * @throws IllegalStateException if the thread has another transaction
     */
    JoinedScope join(TransactionContext context);

    /**
     * Like {@link #join}, but refuses a call that this or another process has served before, and then marks the
     * transaction for rollback. Waits for the group's leader.
     *
     * @param target what is called, such as {@code POST /take}; the same at every instance of the service. A call with
     *     the same number and another target is no repeat, but was redirected
     * @throws JoinRefusedException also if the call is a repeat
     */
    default JoinedScope joinOnce(NumberedCall call, String target) {
        return join(call.context());
    }

    /**
     * Like {@link #joinOnce(NumberedCall, String)}, but also refuses the call if another instance of this service has
     * written in the transaction. Send {@link JoinedScope#receipt} with the reply.
     *
     * @param participants the call's header {@value ServiceCall#PARTICIPANTS_HEADER}, or null
     */
    default JoinedScope joinOnce(NumberedCall call, String target, @Nullable String participants) {
        return joinOnce(call, target);
    }

    /**
     * Like {@link #join}, for a call that every instance of the service is meant to serve, so that it can't have a
     * number. Its caller must not repeat it, and has to roll back unless all instances have answered.
     */
    default JoinedScope joinBroadcast(TransactionContext context) {
        return join(context);
    }

    /**
     * Refuses transactions and connections on the calling thread, until the scope is closed or the thread joins a
     * transaction. This is for a request that carries a transaction which nobody is known to join.
     *
     * @param why the message of the exceptions
     */
    default JoinedScope refuseWorkUntilJoined(String why) {
        return NoScope.INSTANCE;
    }

    /**
     * Names the service of which this process is an instance. That is necessary only if its instances have different
     * client names, because they could not recognize each other otherwise. Call it before the first transaction.
     */
    default void setServiceName(String name) {}

    /** Adds a listener for all threads that join a transaction from now on. */
    default void addJoinListener(JoinListener listener) {}

    /**
     * Refuses to join further transactions, and waits until those that this process has joined are over, for the close
     * timeout at most. Calls of these transactions are still served. {@code Nemcon.close()} does the same, so call this
     * only to let them finish before your server stops accepting requests.
     */
    default void drain() {}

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
     * Joins the transaction of a request with all of Nemcon's headers: like {@link #joinOnce(NumberedCall, String,
     * String)} if the call has a number, and otherwise like {@link #joinRequired(String)}.
     *
     * @param headers returns the request's header of a name, or null
     * @param target what is called, such as {@code POST /take}
     */
    default JoinedScope joinRequired(Function<String, @Nullable String> headers, String target) {
        String header = headers.apply(TransactionContext.HEADER);
        NumberedCall call = NumberedCall.parse(header, headers.apply(NumberedCall.HEADER));
        return call == null
                ? joinRequired(header)
                : joinOnce(call, target, headers.apply(ServiceCall.PARTICIPANTS_HEADER));
    }

    /**
     * Like {@link #joinRequired(String)}, but accepts requests without a header. Their work is not part of a caller's
     * transaction.
     */
    default JoinedScope joinIfPresent(@Nullable String header) {
        return header == null || header.isBlank() ? NoScope.INSTANCE : join(TransactionContext.parse(header));
    }
}
