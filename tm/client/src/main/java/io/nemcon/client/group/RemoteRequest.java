package io.nemcon.client.group;

import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.retry.Backoff;
import io.nemcon.core.text.Durations;
import io.nemcon.node.GroupException;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.Reply;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireRequest;
import io.nemcon.wire.WireStatus;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One request, sent with the same bytes to one node after another until one answers it or its time is over. Every
 * request to the ledger may be repeated: sessions are opened by key, the first decision holds, and others have a number
 * or change nothing when they are repeated.
 *
 * <p>One attempt is under way at a time. Steps run on event loops or on the timer's thread.
 */
final class RemoteRequest<T> {

    private static final long BACKOFF_FIRST_MS = 4;
    private static final long BACKOFF_LONGEST_MS = 100;

    /**
     * A request is not repeated with less time left than this, or than a tenth of a short timeout. Such an attempt
     * could time out on a healthy node, which would make the outcome unknown and hide why the earlier attempts failed.
     */
    private static final long REPEAT_NEEDS_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final RemoteGroup group;
    private final Route<T> route;
    private final int method;
    private final byte[] payload;
    private final long timeoutNanos;
    private final long deadlineNanos;
    private final CompletableFuture<T> answer = new CompletableFuture<>();
    private final Backoff backoff;
    private final int groupChanges;

    /** Attempts made so far. */
    private int attempts;

    /** Whether an attempt may have been carried out, or may yet be. */
    private boolean maybeDone;

    /** @param groupChanges {@link ExpectedGroup#changes} before the request's session was checked */
    RemoteRequest(RemoteGroup group, Route<T> route, int method, byte[] payload, Duration timeout, int groupChanges) {
        this.groupChanges = groupChanges;
        this.group = group;
        this.route = route;
        this.method = method;
        this.payload = payload;
        this.timeoutNanos = timeout.toNanos();
        this.deadlineNanos = group.host().nanoTime() + timeoutNanos;
        this.backoff = new Backoff(group.host()::randomLong, BACKOFF_FIRST_MS, BACKOFF_LONGEST_MS);
    }

    /** Completes with the answer, or fails with a {@link GroupException}. */
    CompletableFuture<T> answer() {
        return answer;
    }

    /** Whether an attempt may have been carried out without an answer. To be read when the answer is there. */
    boolean maybeDone() {
        return maybeDone;
    }

    void send() {
        attempt(null);
    }

    private void attempt(@Nullable NodeConnection avoid) {
        long leftNanos = deadlineNanos - group.host().nanoTime();
        if (leftNanos <= 0 || group.isClosed()) {
            giveUp();
            return;
        }
        if (attempts > 0 && leftNanos < Math.min(REPEAT_NEEDS_NANOS, timeoutNanos / 10)) {
            group.later(this::giveUp, TimeUnit.NANOSECONDS.toMillis(leftNanos) + 1);
            return;
        }
        if (hasGroupChanged()) {
            return;
        }
        NodeConnection line = route.choose(avoid);
        if (line == null) {
            if (!maybeDone && group.nodes().refusedByAll()) {
                // A revoked secret may be restored, and callers take REFUSED as the final answer to their request.
                fail(
                        group.wasAnswered() ? GroupException.Knowledge.NOT_DONE : GroupException.Knowledge.REFUSED,
                        "the group refuses this client: " + group.nodes().describe());
            } else {
                later(null);
            }
            return;
        }
        long patienceNanos = route.timeout(group.attemptTimeout(), attempts).toNanos();
        attempts++;
        Duration waitTimeout = Duration.ofNanos(Math.min(leftNanos, patienceNanos));
        NodeConnection.Epoch epoch = line.epoch();
        if (!group.checksIdentity() || group.expected().isVerified(epoch)) {
            call(line, epoch, waitTimeout);
            return;
        }
        group.expected().verify(line, epoch, waitTimeout).whenComplete((verified, failure) -> {
            long left = deadlineNanos - group.host().nanoTime();
            if (failure != null) {
                onFailure(line, wireFailure(failure));
            } else if (left <= 0) {
                giveUp();
            } else if (line.epoch() != epoch) {
                later(null);
            } else {
                call(line, epoch, Duration.ofNanos(Math.min(left, patienceNanos)));
            }
        });
    }

    private void call(NodeConnection line, NodeConnection.Epoch epoch, Duration timeout) {
        if (hasGroupChanged()) {
            return;
        }
        long askedNs = group.host().nanoTime();
        route.call(line, method, payload, timeout).whenComplete((reply, failure) -> {
            if (reply == null) {
                WireException known = wireFailure(failure);
                maybeDone |= known.status() == WireStatus.UNKNOWN_OUTCOME;
                onFailure(line, known);
            } else if (group.checksIdentity() && line.epoch() != epoch) {
                maybeDone = true; // the answer may have come over a new connection, whose group is not known
                later(null);
            } else {
                onReply(line, reply, askedNs);
            }
        });
    }

    /** Fails the request if the client has changed to another group since it began, or has refused to. */
    private boolean hasGroupChanged() {
        Risk refusal = group.expected().refusal();
        if (refusal != null) {
            // Not REFUSED, which callers take as the group's own answer.
            answer.completeExceptionally(new GroupException(
                    maybeDone ? GroupException.Knowledge.UNKNOWN : GroupException.Knowledge.NOT_DONE,
                    refusal.message(),
                    new RiskRefusedException(refusal)));
            return true;
        }
        if (group.expected().changes() == groupChanges) {
            return false;
        }
        fail(GroupException.Knowledge.NOT_DONE, "the nodes now belong to another group than when the request began");
        return true;
    }

    private void onReply(NodeConnection line, byte[] bytes, long askedNs) {
        try {
            Reply reply = Reply.fromBytes(bytes);
            T read = route.read(line, reply.body(), askedNs);
            if (group.expected().changes() == groupChanges) {
                group.saw(reply.index());
            }
            answer.complete(read);
        } catch (Route.NoUseException noUse) {
            line.said(String.valueOf(noUse.getMessage()));
            later(line);
        } catch (MalformedBytesException | IllegalArgumentException bad) {
            answer.completeExceptionally(new GroupException(
                    GroupException.Knowledge.UNKNOWN,
                    "a node's answer to " + WireRequest.nameOf(LedgerProtocol.SERVICE, method) + " can't be read: "
                            + bad.getMessage(),
                    bad));
        }
    }

    static WireException wireFailure(Throwable failure) {
        Throwable bare =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (bare instanceof WireException known) {
            return known;
        }
        throw new IllegalStateException(
                "internal error: a request to the group failed with an unexpected exception", failure);
    }

    private void onFailure(NodeConnection line, WireException known) {
        line.said(String.valueOf(known.getMessage()));
        boolean anotherAtOnce = route.failed(line, known);
        switch (known.status()) {
            case REFUSED -> {
                if (line.isRefused()) {
                    later(line); // the node refuses the client, not the request; another one may accept it
                } else {
                    fail(GroupException.Knowledge.REFUSED, line.endpoint() + " refused: " + known.getMessage());
                }
            }
            case UNKNOWN_METHOD ->
                answer.completeExceptionally(new GroupException(
                        maybeDone ? GroupException.Knowledge.UNKNOWN : GroupException.Knowledge.REFUSED,
                        line.endpoint() + " runs a version that does not know this request: " + known.getMessage(),
                        known));
            case BUSY -> later(null);
            case UNKNOWN_OUTCOME, UNAVAILABLE, NOT_LEADER, OK -> {
                if (anotherAtOnce) {
                    attempt(line);
                } else {
                    later(line);
                }
            }
        }
    }

    private void later(@Nullable NodeConnection avoid) {
        group.later(() -> attempt(avoid), backoff.nextMillis());
    }

    /** Fails the request, because its time is over or the client is closed. */
    void giveUp() {
        String message = "no answer within " + Durations.exact(timeoutNanos / 1_000_000) + ": "
                + group.nodes().describe();
        fail(maybeDone ? GroupException.Knowledge.UNKNOWN : GroupException.Knowledge.NOT_DONE, message);
    }

    private void fail(GroupException.Knowledge knowledge, String message) {
        GroupException.Knowledge known = maybeDone ? GroupException.Knowledge.UNKNOWN : knowledge;
        answer.completeExceptionally(new GroupException(known, message));
    }
}
