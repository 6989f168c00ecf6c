package io.nemcon.core.calls;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.Result;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The calls that were admitted to undecided transactions, in the memory of one leader for one term. It refuses repeated
 * calls and second instances, and knows whose votes a commit needs. Not thread-safe.
 *
 * <p>A transaction whose start index lies in this term is known completely. For an older one, every session that served
 * calls when the term began has to report first. If such a session ends without a report, or has ended since the
 * transaction's start, nobody knows whether it had work in it. The transaction can then only roll back.
 */
public final class AdmittedCalls {

    /** What the leader knows of the calls of a transaction. */
    public enum Knowledge {
        COMPLETE,
        AWAITS_REPORTS,
        LOST
    }

    /** Why a transaction whose calls are {@link Knowledge#LOST} is rolled back. */
    public static final String LOST_MESSAGE =
            "the group has changed its leader, and a service that may have had work in"
                    + " the transaction has stopped or lost its session";

    /** The most calls and joins that are remembered. Reports may fill twice as much. */
    static final int REMEMBERED_MAX = 200_000;

    /** The request by which a call was admitted. The number is 0 if an earlier leader admitted it. */
    private record Origin(SessionId session, long number) {}

    /** A session with work in a transaction. */
    private static final class Member {
        final int place;
        long exclusiveSince;
        long releasedThrough;

        Member(int place) {
            this.place = place;
        }
    }

    private static final class Transaction {
        final Map<SessionId, Member> members = new LinkedHashMap<>();
        final Map<Long, Origin> calls = new HashMap<>();
        long key;
        boolean closed;
        boolean seenBefore;
    }

    private final CallFacts facts;
    private final long term;
    private final long firstIndex;
    private final Set<SessionId> unreported;
    private final Map<Gtrid, Transaction> transactions = new LinkedHashMap<>();

    /** The calls of transactions with a lower start index are lost. */
    private long lostBelowIndex;

    private int remembered;

    /** Begins a term. The ledger must have applied an entry of that term. */
    public AdmittedCalls(CallFacts facts) {
        this.facts = facts;
        this.term = facts.term();
        this.firstIndex = facts.index();
        this.unreported = new LinkedHashSet<>(facts.services());
        this.lostBelowIndex = facts.lastServiceEndIndex();
    }

    /** Returns the index of the entry with which this leader began. That of each later leader is higher. */
    public long epoch() {
        return firstIndex;
    }

    /** Returns the sessions whose reports are missing. */
    public List<SessionId> unreported() {
        forgetThoseThatLeft();
        return List.copyOf(unreported);
    }

    public boolean awaitsReportOf(SessionId session) {
        return unreported.contains(session);
    }

    private void forgetThoseThatLeft() {
        unreported.removeIf(session -> !facts.mayServeCalls(session));
        if (unreported.removeIf(session -> !facts.isAlive(session))) {
            lostBelowIndex = firstIndex;
        }
    }

    public Knowledge knowledgeOf(long startIndex) {
        if (startIndex > facts.index() || facts.term() != term) {
            return Knowledge.AWAITS_REPORTS; // Another node may lead by now.
        }
        if (startIndex >= firstIndex) {
            return Knowledge.COMPLETE;
        }
        forgetThoseThatLeft();
        if (startIndex < lostBelowIndex) {
            return Knowledge.LOST;
        }
        return unreported.isEmpty() ? Knowledge.COMPLETE : Knowledge.AWAITS_REPORTS;
    }

    public CallAnswer answer(CallRequest request) {
        return switch (request) {
            case CallRequest.Admit admit -> admit(admit);
            case CallRequest.Report report -> addReport(report);
            case CallRequest.ListJoins list -> listJoins(list);
            case CallRequest.Release release -> release(release);
        };
    }

    private CallAnswer release(CallRequest.Release release) {
        Transaction transaction = transactions.get(release.gtrid());
        Member member = transaction == null ? null : transaction.members.get(release.session());
        if (member != null) {
            member.releasedThrough = Math.max(member.releasedThrough, release.through());
        }
        return new CallAnswer.Done();
    }

    private CallAnswer listJoins(CallRequest.ListJoins request) {
        if (request.startIndex() <= facts.index() && !facts.isUndecided(request.gtrid())) {
            return new CallAnswer.Closed("it is decided");
        }
        CallAnswer unknown = answerUnlessKnown(request.startIndex());
        return unknown == null ? new CallAnswer.Joins(joinsOf(request.gtrid())) : unknown;
    }

    private @Nullable CallAnswer answerUnlessKnown(long startIndex) {
        return switch (knowledgeOf(startIndex)) {
            case COMPLETE -> null;
            case AWAITS_REPORTS -> new CallAnswer.NotYet();
            case LOST -> new CallAnswer.Closed(LOST_MESSAGE);
        };
    }

    private CallAnswer admit(CallRequest.Admit request) {
        CallAnswer refusal = refusalOf(request);
        if (refusal != null) {
            return refusal;
        }
        Gtrid gtrid = request.gtrid();
        Transaction transaction = transactions.getOrDefault(gtrid, new Transaction());
        Origin origin = new Origin(request.session(), request.number());
        Long call = request.call();
        boolean repeat =
                call != null && !transaction.calls.getOrDefault(call, origin).equals(origin);
        boolean exclusive = request.exclusive() && !repeat;
        SessionId holder = exclusive ? otherInstance(request, transaction) : null;
        if (holder != null) {
            return new CallAnswer.OtherInstance(holder);
        }
        int place = placeFor(request, transaction);
        if (place > CommandCodec.JOINS_MAX) {
            return refused("tx " + gtrid + ": limit joinsPerTransactionMax of " + CommandCodec.JOINS_MAX + " reached");
        }
        transactions.put(gtrid, transaction);
        Member member = addMember(transaction, request.key(), request.session(), place);
        if (exclusive) {
            member.exclusiveSince = Math.max(member.exclusiveSince, request.number());
        }
        if (call != null) {
            addCall(transaction, call, origin);
        }
        return new CallAnswer.Joined(firstIndex, place, repeat);
    }

    private @Nullable CallAnswer refusalOf(CallRequest.Admit request) {
        if (request.startIndex() > facts.index() || facts.isInFuture(request.session())) {
            return new CallAnswer.NotYet();
        }
        Result result = facts.refusalOfJoin(request.session(), request.gtrid(), request.key());
        if (result != null) {
            return new CallAnswer.Refused(result);
        }
        if (!facts.mayServeCalls(request.session())) {
            return new CallAnswer.NotYet(); // Only a deposed leader can have missed that.
        }
        if (remembered >= REMEMBERED_MAX) {
            return limitReached();
        }
        Transaction transaction = transactions.get(request.gtrid());
        return transaction != null && transaction.closed
                ? new CallAnswer.Closed("its commit has begun")
                : answerUnlessKnown(request.startIndex());
    }

    /** Returns an instance of the sender's service that excludes it. The one that began the transaction always does. */
    private @Nullable SessionId otherInstance(CallRequest.Admit request, Transaction transaction) {
        SessionId sender = request.session();
        SessionId owner = request.gtrid().session();
        if (sender.equals(owner)) {
            return null;
        }
        List<Integer> hashes = facts.serviceHashes(sender);
        if (!Collections.disjoint(hashes, facts.serviceHashes(owner))) {
            return owner;
        }
        for (Map.Entry<SessionId, Member> other : transaction.members.entrySet()) {
            if (!other.getKey().equals(sender)
                    && other.getValue().exclusiveSince > other.getValue().releasedThrough
                    && !Collections.disjoint(hashes, facts.serviceHashes(other.getKey()))) {
                return other.getKey();
            }
        }
        return null;
    }

    private int placeFor(CallRequest.Admit request, Transaction transaction) {
        Member known = transaction.members.get(request.session());
        if (known != null) {
            return known.place;
        }
        if (request.session().equals(request.gtrid().session())) {
            return 0;
        }
        int highest = facts.loggedJoins(request.gtrid()).size();
        for (Member member : transaction.members.values()) {
            highest = Math.max(highest, member.place);
        }
        return highest + 1;
    }

    private CallAnswer addReport(CallRequest.Report report) {
        if (report.epoch() != firstIndex) {
            return new CallAnswer.NotYet();
        }
        if (!unreported.contains(report.session())) {
            return new CallAnswer.Done();
        }
        for (CallRequest.Admitted admitted : report.transactions()) {
            if (remembered >= 2 * REMEMBERED_MAX) {
                return limitReached();
            }
            if (facts.refusalOfJoin(report.session(), admitted.gtrid(), admitted.key()) == null) {
                addReported(report.session(), admitted);
            }
        }
        if (report.last() && facts.isAlive(report.session())) {
            unreported.remove(report.session());
        }
        return new CallAnswer.Done();
    }

    private void addReported(SessionId session, CallRequest.Admitted admitted) {
        Transaction transaction = transactions.computeIfAbsent(admitted.gtrid(), first -> new Transaction());
        Member member = addMember(transaction, admitted.key(), session, admitted.place());
        member.exclusiveSince = Math.max(member.exclusiveSince, admitted.exclusiveSince());
        member.releasedThrough = Math.max(member.releasedThrough, admitted.releasedThrough());
        Origin origin = new Origin(session, 0);
        admitted.calls().forEach(call -> addCall(transaction, call, origin));
    }

    private Member addMember(Transaction transaction, long key, SessionId session, int place) {
        transaction.key = key;
        return transaction.members.computeIfAbsent(session, first -> {
            remembered++;
            return new Member(place);
        });
    }

    private void addCall(Transaction transaction, long call, Origin origin) {
        if (transaction.calls.putIfAbsent(call, origin) == null) {
            remembered++;
        }
    }

    private static CallAnswer limitReached() {
        return refused("limit admittedCallsMax of " + REMEMBERED_MAX
                + " reached: undecided transactions have made that many calls of services");
    }

    private static CallAnswer refused(String why) {
        return new CallAnswer.Refused(new Result.Refused(why));
    }

    /** Returns all sessions that have joined, in the order that the ledger will have after {@link #joinsToLog}. */
    public List<SessionId> joinsOf(Gtrid gtrid) {
        List<SessionId> all = new ArrayList<>(facts.loggedJoins(gtrid));
        all.addAll(membersExcept(gtrid, all));
        return all;
    }

    private List<SessionId> membersExcept(Gtrid gtrid, List<SessionId> known) {
        Transaction transaction = transactions.get(gtrid);
        return transaction == null
                ? List.of()
                : transaction.members.keySet().stream()
                        .filter(session -> !session.equals(gtrid.session()) && !known.contains(session))
                        .toList();
    }

    /** Returns the commands for the joins of a transaction that are only in this memory. */
    public List<Command> joinsToLog(Gtrid gtrid) {
        Transaction transaction = transactions.get(gtrid);
        if (transaction == null) {
            return List.of();
        }
        return membersExcept(gtrid, facts.loggedJoins(gtrid)).stream()
                .map(session -> CallRequest.join(session, gtrid, transaction.key))
                .toList();
    }

    /** Admits no more calls to a transaction, because its decision is about to be proposed. */
    public void close(Gtrid gtrid) {
        transactions.computeIfAbsent(gtrid, first -> new Transaction()).closed = true;
    }

    /** Returns the transactions that were here already when this method was last called. */
    public List<Gtrid> lastingTransactions() {
        List<Gtrid> lasting = new ArrayList<>();
        transactions.forEach((gtrid, transaction) -> {
            if (transaction.seenBefore) {
                lasting.add(gtrid);
            }
            transaction.seenBefore = true;
        });
        return lasting;
    }

    /**
     * Forgets a decided transaction, and returns all sessions that had joined it.
     *
     * @param logged those whose joins were in the log
     */
    public List<SessionId> remove(Gtrid gtrid, List<SessionId> logged) {
        List<SessionId> all = new ArrayList<>(logged);
        all.addAll(membersExcept(gtrid, logged));
        Transaction transaction = transactions.remove(gtrid);
        if (transaction != null) {
            remembered -= transaction.members.size() + transaction.calls.size();
        }
        return all;
    }

    public boolean has(Gtrid gtrid) {
        return transactions.containsKey(gtrid);
    }

    /** Whether it has no transaction, and waits for no report. */
    public boolean isIdle() {
        return transactions.isEmpty() && unreported.isEmpty();
    }
}
