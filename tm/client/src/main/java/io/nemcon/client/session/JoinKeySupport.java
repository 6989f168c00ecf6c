package io.nemcon.client.session;

import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Query;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows whether calls may carry join keys, which older services can't read. It asks the group only while this process
 * makes calls, and usually in the background. Thread-safe.
 */
final class JoinKeySupport {

    private static final Logger LOG = LoggerFactory.getLogger(JoinKeySupport.class);

    /** The age from which an answer is renewed in the background. */
    private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The age from which a call waits for a new answer, and the longest wait. */
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Sessions sessions;

    /** A wrong assumption is safe in both directions, because the service then refuses the call. */
    private volatile boolean knownToAll = true;

    /** The latest question to the group, or null. Guarded by this, like the fields below. */
    private @Nullable CompletableFuture<Void> question;

    private long askedNanos;
    private long validUntilNanos;

    JoinKeySupport(Sessions sessions) {
        this.sessions = sessions;
        this.validUntilNanos = sessions.host().nanoTime();
    }

    /** Whether all nodes and applications of the group know join keys. May wait for the group. */
    boolean isKnownToAll() {
        long nowNanos = sessions.host().nanoTime();
        CompletableFuture<Void> awaited;
        boolean asks;
        long waitNanos;
        synchronized (this) {
            asks = question == null || (question.isDone() && nowNanos - askedNanos >= REFRESH_NANOS);
            awaited = asks || question == null ? new CompletableFuture<>() : question;
            question = awaited;
            askedNanos = asks ? nowNanos : askedNanos;
            waitNanos = nowNanos - validUntilNanos < 0 ? 0 : askedNanos + VALID_NANOS - nowNanos;
        }
        if (asks) {
            ask(nowNanos, awaited);
        }
        if (waitNanos > 0) {
            await(awaited, waitNanos);
        }
        return knownToAll;
    }

    private void ask(long nowNanos, CompletableFuture<Void> answered) {
        sessions.group().query(new Query.JoinKeys()).whenComplete((answer, failure) -> {
            if (answer != null || Sessions.isRefusal(failure)) {
                onAnswer(answer instanceof Answer.JoinKeys keys && keys.knownToAll(), nowNanos);
            }
            answered.complete(null);
        });
    }

    private synchronized void onAnswer(boolean known, long asOfNanos) {
        if (known && !knownToAll) {
            LOG.info("calls of services carry join keys from now on");
        } else if (!known && knownToAll) {
            LOG.info("calls of services carry no join keys, because this group includes an older release of Nemcon");
        }
        knownToAll = known;
        validUntilNanos = asOfNanos + VALID_NANOS;
    }

    private void await(CompletableFuture<Void> answered, long nanos) {
        try {
            sessions.host().await(answered, nanos);
        } catch (ExecutionException | TimeoutException unanswered) {
            LOG.debug("the group has not said whether it knows join keys, so its last answer applies", unanswered);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
