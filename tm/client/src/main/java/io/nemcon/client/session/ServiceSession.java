package io.nemcon.client.session;

import io.nemcon.core.calls.CallAnswer;
import io.nemcon.core.calls.CallRequest;
import io.nemcon.core.calls.SessionCalls;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand.DescribeService;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One session's part in calls of services. It describes the session to the group, keeps its {@link SessionCalls}, and
 * answers the leader's questions about them. The methods without a comment are those of that class. Thread-safe.
 */
public final class ServiceSession {

    private static final Logger LOG = LoggerFactory.getLogger(ServiceSession.class);

    private final Sessions sessions;
    private final ClientSession session;

    /** The epoch of the leader to which a report is being sent; 0 if there is none. */
    private final AtomicLong reportingTo = new AtomicLong();

    /** Guarded by this, like the fields below. */
    private final SessionCalls calls;

    private DescribeService description = DescribeService.NONE;
    private CompletableFuture<Result> described = CompletableFuture.completedFuture(new Result.Done());

    ServiceSession(Sessions sessions, ClientSession session) {
        this.sessions = sessions;
        this.session = session;
        this.calls = new SessionCalls(session.id());
    }

    public SessionId id() {
        return session.id();
    }

    /**
     * Tells the group which service this is, unless it knows that already. Completes with the group's answer.
     *
     * @param serves whether a call has arrived, and is to be admitted next
     */
    public CompletableFuture<Result> describe(boolean serves, List<Integer> hashes) {
        CompletableFuture<Result> answer;
        DescribeService next;
        synchronized (this) {
            boolean servesCalls = serves || description.servesCalls();
            if (servesCalls == description.servesCalls()
                    && hashes.equals(description.hashes())
                    && !described.isCompletedExceptionally()) {
                return described;
            }
            next = new DescribeService(description.number() + 1, servesCalls, hashes);
            answer = new CompletableFuture<>();
            description = next;
            described = answer;
        }
        sessions.request(session, next).whenComplete((result, failure) -> {
            if (failure == null) {
                answer.complete(result);
            } else {
                answer.completeExceptionally(failure);
            }
        });
        return answer;
    }

    /**
     * Refuses further calls. If no transaction is left, it tells the group so, because a new leader rolls back older
     * transactions when a session that still serves calls has ended.
     */
    CompletableFuture<Result> withdraw() {
        DescribeService last;
        synchronized (this) {
            if (!calls.close() || !description.servesCalls()) {
                return CompletableFuture.completedFuture(new Result.Done());
            }
            last = new DescribeService(description.number() + 1, false, description.hashes());
            description = last;
        }
        return sessions.request(session, last);
    }

    public synchronized boolean arrive(Gtrid gtrid) {
        return calls.arrive(gtrid);
    }

    synchronized boolean hasJoinedOthers() {
        return calls.hasJoinedOthers();
    }

    public synchronized boolean isExclusive(Gtrid gtrid) {
        return calls.isExclusive(gtrid);
    }

    public synchronized CallRequest.Admit request(
            Gtrid gtrid, long key, long startIndex, @Nullable Long call, boolean exclusive) {
        return calls.request(gtrid, key, startIndex, call, exclusive);
    }

    public synchronized boolean accept(CallRequest.Admit request, CallAnswer.Joined answer) {
        return calls.accept(request, answer);
    }

    public synchronized boolean hasCompleted(Gtrid gtrid) {
        return calls.hasCompleted(gtrid);
    }

    public synchronized boolean beginWork(Gtrid gtrid) {
        return calls.beginWork(gtrid);
    }

    public synchronized void completed(Gtrid gtrid) {
        calls.completed(gtrid);
    }

    public void leave(Gtrid gtrid, boolean written) {
        CallRequest.Release release;
        synchronized (this) {
            release = calls.leave(gtrid, written);
        }
        sendIfAny(release);
    }

    /** Lets another instance of this service into the transaction, now or when this one's calls have left. */
    void onInstanceWanted(Gtrid gtrid) {
        CallRequest.Release release;
        synchronized (this) {
            release = calls.releaseIfUnused(gtrid);
        }
        sendIfAny(release);
    }

    private void sendIfAny(CallRequest.@Nullable Release release) {
        if (release != null) {
            send(release).whenComplete((answer, failure) -> {
                if (failure != null) {
                    LOG.debug("tx {}: the leader will ask for the release again", release.gtrid(), failure);
                }
            });
        }
    }

    /** Reports the admitted calls to a new leader, which asks again if that fails. */
    void onCallsWanted(long epoch) {
        if (reportingTo.getAndAccumulate(epoch, Math::max) >= epoch) {
            return;
        }
        List<CallRequest.Report> parts;
        synchronized (this) {
            parts = calls.report(epoch);
        }
        sendInOrder(parts.iterator(), epoch);
    }

    private void sendInOrder(Iterator<CallRequest.Report> parts, long epoch) {
        send(parts.next()).whenComplete((answer, failure) -> {
            if (answer instanceof CallAnswer.Done && parts.hasNext()) {
                sendInOrder(parts, epoch);
                return;
            }
            reportingTo.compareAndSet(epoch, 0);
            if (!(answer instanceof CallAnswer.Done)) {
                LOG.debug("session {}: its report of admitted calls was answered with {}", id(), answer, failure);
            }
        });
    }

    private CompletableFuture<CallAnswer> send(CallRequest request) {
        return sessions.group().askAboutCalls(request);
    }
}
