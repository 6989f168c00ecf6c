package io.nemcon.client.internal;

import jakarta.transaction.RollbackException;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a transaction from committing if it is unknown whether one of its service calls has done its work. Thread-safe.
 */
public final class ServiceCallGuard {

    private static final Logger LOG = LoggerFactory.getLogger(ServiceCallGuard.class);

    /** Bad Gateway, Service Unavailable and Gateway Timeout: what a proxy sends in place of an answer that it lost. */
    private static final Set<Integer> STATUSES_OF_PROXIES = Set.of(502, 503, 504);

    private static final int CAUSES_MAX = 20;

    /** Limit of the different calls of one transaction that are remembered because they could not connect. */
    public static final int UNREACHED_CALLS_MAX = 1_000;

    /** Stands among those calls for the ones beyond their limit. */
    public static final String FURTHER_CALLS = "*";

    private static final Pattern USER_INFO_OR_QUERY = Pattern.compile("(?<=://)[^/?]*@|\\?.*");

    private final Transaction transaction;
    private final Consumer<String> rollbackMarker;
    private final Set<String> unreachedCalls;
    private volatile boolean sent;
    private volatile boolean answered;

    /** Guards one call whose failure to connect is not reported at the commit. */
    public ServiceCallGuard(Transaction transaction, Consumer<String> rollbackMarker) {
        this(transaction, rollbackMarker, ConcurrentHashMap.newKeySet());
    }

    /**
     * Guards one call in the given transaction.
     *
     * @param rollbackMarker marks the transaction for rollback with a reason, or throws {@link IllegalStateException}
     *     if it is too late for that
     * @param unreachedCalls the transaction's calls that have failed to connect, and have not been answered since
     */
    public ServiceCallGuard(Transaction transaction, Consumer<String> rollbackMarker, Set<String> unreachedCalls) {
        this.unreachedCalls = unreachedCalls;
        this.transaction = transaction;
        this.rollbackMarker = rollbackMarker;
    }

    /** A service call that knows its transaction. */
    public interface Factory {
        /** Returns a new guard for the call. */
        ServiceCallGuard newGuard();
    }

    /** Whether the attempt that failed has not reached the service. */
    public static boolean isFailureToConnect(@Nullable Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .anyMatch(cause -> cause instanceof ConnectException
                        || cause instanceof UnknownHostException
                        || cause instanceof UnresolvedAddressException);
    }

    /**
     * Makes the commit fail until the call has been answered or has failed.
     *
     * @param call names the call, for messages
     * @throws IllegalStateException if the transaction's end has begun, or it is marked for rollback
     */
    public void requireAnswerBeforeCommit(String call) {
        try {
            transaction.registerSynchronization(new Synchronization() {
                @Override
                public void beforeCompletion() {
                    if (!answered) {
                        throw new IllegalStateException(withoutSecrets(call)
                                + " has no answer yet: wait for the answers of all services before the commit");
                    }
                }

                @Override
                public void afterCompletion(int status) {
                    // The service learns the outcome from the coordinator.
                }
            });
        } catch (RollbackException | SystemException notOpen) {
            throw new IllegalStateException(withoutSecrets(call) + " is not sent: " + notOpen.getMessage(), notOpen);
        }
    }

    /** Notes that the call may have reached the service, even if it ends with a failure to connect. */
    public void onSent() {
        sent = true;
    }

    /** Notes that the service has begun to answer. */
    public void onAnswer() {
        answered = true;
    }

    /** Like {@link #onAnswer()}, and makes up for an earlier call of that name that could not connect. */
    public void onAnswer(String call) {
        if (!unreachedCalls.isEmpty()) {
            unreachedCalls.remove(withoutSecrets(call));
        }
        onAnswer();
    }

    /** Notes an HTTP response, and marks the transaction for rollback if a proxy may have sent it. */
    public void onHttpResponse(String call, int status) {
        if (STATUSES_OF_PROXIES.contains(status)) {
            markForRollback(call, "it was answered with the status " + status);
        }
        onAnswer(call);
    }

    /**
     * Marks the transaction for rollback, unless the call has certainly not reached the service.
     *
     * @param failure null if the call was cancelled
     */
    public void onFailure(String call, @Nullable Throwable failure) {
        if (sent || !isFailureToConnect(failure)) {
            markForRollback(call, failure == null ? "it was cancelled" : failure.toString());
        } else {
            String name = withoutSecrets(call);
            boolean fits = unreachedCalls.size() < UNREACHED_CALLS_MAX || unreachedCalls.contains(name);
            unreachedCalls.add(fits ? name : FURTHER_CALLS);
        }
        answered = true; // This comes last, so that no commit can begin before the mark is set.
    }

    /** Removes the user information and the query from a URI in the name of a call. */
    private static String withoutSecrets(String call) {
        return USER_INFO_OR_QUERY.matcher(call).replaceAll("");
    }

    private void markForRollback(String fullName, String why) {
        String call = withoutSecrets(fullName);
        try {
            rollbackMarker.accept("the call " + call + " has failed: " + why);
            LOG.warn(
                    "{} has failed in {}, which can only roll back now, because some of that work may have been"
                            + " done: {}",
                    call,
                    transaction,
                    why);
        } catch (IllegalStateException completionHasBegun) {
            LOG.warn(
                    "{} failed after the commit or rollback of {} had begun, so the failure does not affect the"
                            + " outcome: {}",
                    call,
                    transaction,
                    why);
        }
    }
}
