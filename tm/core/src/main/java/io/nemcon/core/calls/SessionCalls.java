package io.nemcon.core.calls;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The calls that leaders have admitted for one session, as long as their transactions run here. A new leader gets them
 * in a {@link #report}. Not thread-safe.
 *
 * <p>A call goes through {@link #arrive}, then {@link #request} and {@link #accept} unless it needs no admission, and
 * finally {@link #leave}.
 */
public final class SessionCalls {

    private static final class Transaction {
        final List<Long> calls = new ArrayList<>(1);

        /** The calls that have arrived and not left. */
        int present;

        boolean joined;
        long key;
        int place;
        long exclusiveSince;
        long releasedThrough;

        /** Whether this process may have work in the transaction. */
        boolean running;

        boolean completed;
        boolean written;
        boolean wantedByOtherInstance;
    }

    private final SessionId session;
    private final Map<Gtrid, Transaction> transactions = new LinkedHashMap<>();

    /** The epoch of the newest leader that has admitted a call or asked for a report. */
    private long epoch;

    private long lastRequest;
    private boolean closed;

    public SessionCalls(SessionId session) {
        this.session = session;
    }

    /** Notes that a call has arrived. Returns false if this session serves no more calls. */
    public boolean arrive(Gtrid gtrid) {
        if (!closed) {
            transactions.computeIfAbsent(gtrid, first -> new Transaction()).present++;
        }
        return !closed;
    }

    /** Whether other instances are kept out of the transaction, which then lasts until the call leaves. */
    public boolean isExclusive(Gtrid gtrid) {
        Transaction transaction = present(gtrid);
        return transaction.exclusiveSince > transaction.releasedThrough;
    }

    /** Returns the request for a call that has arrived. The parameters are those of the request. */
    public CallRequest.Admit request(Gtrid gtrid, long key, long startIndex, @Nullable Long call, boolean exclusive) {
        return new CallRequest.Admit(session, ++lastRequest, gtrid, key, startIndex, call, exclusive);
    }

    /** Records an admission. Returns false if it comes from a deposed leader, so that the request must be repeated. */
    public boolean accept(CallRequest.Admit request, CallAnswer.Joined answer) {
        if (answer.epoch() < epoch) {
            return false;
        }
        epoch = answer.epoch();
        Transaction transaction = present(request.gtrid());
        if (!transaction.joined) {
            transaction.joined = true;
            transaction.key = request.key();
            transaction.place = answer.place();
        }
        Long call = request.call();
        if (call != null && !answer.repeat()) {
            transaction.calls.add(call);
        }
        if (request.exclusive() && !answer.repeat()) {
            transaction.exclusiveSince = Math.max(transaction.exclusiveSince, request.number());
        }
        return true;
    }

    /** Whether the transaction has completed here since a call that is still present has arrived. */
    public boolean hasCompleted(Gtrid gtrid) {
        return present(gtrid).completed;
    }

    /**
     * Keeps a transaction, because a call is about to work in it. Returns true the first time, and {@link #completed}
     * must follow then.
     */
    public boolean beginWork(Gtrid gtrid) {
        Transaction transaction = present(gtrid);
        boolean first = !transaction.running;
        transaction.running = true;
        return first;
    }

    /**
     * Notes that a call has ended or was refused. Returns the release to send, if one is due.
     *
     * @param written whether this process has written in the transaction
     */
    public CallRequest.@Nullable Release leave(Gtrid gtrid, boolean written) {
        Transaction transaction = present(gtrid);
        transaction.present--;
        transaction.written |= written;
        CallRequest.Release release = transaction.wantedByOtherInstance ? releaseIfUnused(gtrid) : null;
        removeIfUnused(gtrid, transaction);
        return release;
    }

    /** Handles another instance's wish to work in a transaction. Returns the release to send, if that is possible. */
    public CallRequest.@Nullable Release releaseIfUnused(Gtrid gtrid) {
        Transaction transaction = transactions.get(gtrid);
        if (transaction != null) {
            transaction.wantedByOtherInstance = transaction.present > 0 || transaction.written;
            if (transaction.wantedByOtherInstance) {
                return null;
            }
            transaction.releasedThrough = lastRequest;
        }
        return new CallRequest.Release(session, gtrid, lastRequest);
    }

    /** Notes that the outcome of a transaction is known. */
    public void completed(Gtrid gtrid) {
        Transaction transaction = transactions.get(gtrid);
        if (transaction != null) {
            transaction.running = false;
            transaction.completed = true;
            removeIfUnused(gtrid, transaction);
        }
    }

    private void removeIfUnused(Gtrid gtrid, Transaction transaction) {
        if (transaction.present == 0 && !transaction.running) {
            transactions.remove(gtrid);
        }
    }

    private Transaction present(Gtrid gtrid) {
        return Objects.requireNonNull(transactions.get(gtrid), "no call of the transaction has arrived");
    }

    /** Returns the parts of the report for a leader. Earlier leaders' admissions are ignored from now on. */
    public List<CallRequest.Report> report(long leaderEpoch) {
        epoch = Math.max(epoch, leaderEpoch);
        List<CallRequest.Report> parts = new ArrayList<>();
        List<CallRequest.Admitted> part = new ArrayList<>();
        int items = 0;
        for (CallRequest.Admitted admitted : admitted()) {
            int size = Math.max(1, admitted.calls().size());
            if (items + size > CallRequest.Report.ITEMS_MAX) {
                parts.add(new CallRequest.Report(session, leaderEpoch, part, false));
                part.clear();
                items = 0;
            }
            part.add(admitted);
            items += size;
        }
        parts.add(new CallRequest.Report(session, leaderEpoch, part, true));
        return parts;
    }

    /** Lists a transaction several times if its calls do not fit into one part of a report. */
    private List<CallRequest.Admitted> admitted() {
        List<CallRequest.Admitted> all = new ArrayList<>();
        transactions.forEach((gtrid, one) -> {
            int count = one.calls.size();
            for (int from = 0; one.joined && from < Math.max(1, count); from += CallRequest.Report.ITEMS_MAX) {
                List<Long> calls = one.calls.subList(from, Math.min(count, from + CallRequest.Report.ITEMS_MAX));
                all.add(new CallRequest.Admitted(
                        gtrid, one.key, one.place, one.exclusiveSince, one.releasedThrough, calls));
            }
        });
        return all;
    }

    /** Whether it has a transaction that another session began. */
    public boolean hasJoinedOthers() {
        return transactions.keySet().stream().anyMatch(gtrid -> !gtrid.session().equals(session));
    }

    /** Refuses further calls. Returns whether a new leader has nothing to learn from this session. */
    public boolean close() {
        closed = true;
        return transactions.isEmpty();
    }
}
