package io.nemcon.client.session;

import io.nemcon.core.calls.JoinSecret;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.RequestHeader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * One session of this process: its lease, the numbers given out under it, its claims on locks, and whether it has
 * ended. Thread-safe.
 */
final class ClientSession {

    /**
     * Limit of unanswered claims. The ledger keeps a few more results for one session, which leaves room for claims
     * that are released early.
     */
    private static final int REQUESTS_MAX = 9_000;

    private final SessionId id;
    private final GroupId group;
    private final int incarnation;
    private final JoinSecret secret;
    private final Lease lease;
    private final NumberWindow<TransactionSlot> sequences;

    /** Numbers of requests whose results the ledger keeps until they are known here. */
    private final NumberWindow<NumberWindow.Slot> requests = new NumberWindow<>(REQUESTS_MAX);

    /** Claims that are held or waiting, by request number. */
    private final Map<Long, LockClaim> claims = new ConcurrentHashMap<>();

    private final SessionDeciders deciders = new SessionDeciders();

    /**
     * Resources in which transactions may have branches that a database decides under locks of their own, as the group
     * knows. Each with the sequence of the last transaction that was begun before the group knew.
     */
    private final Map<ResourceName, Long> locksKept = new ConcurrentHashMap<>();

    private volatile boolean ended;

    /** Created on first use. Guarded by this. */
    private @Nullable ServiceSession service;

    ClientSession(SessionId id, GroupId group, int incarnation, JoinSecret secret, Lease lease, int transactionsMax) {
        this.id = id;
        this.group = group;
        this.incarnation = incarnation;
        this.secret = secret;
        this.lease = lease;
        this.sequences = new NumberWindow<>(transactionsMax);
    }

    SessionId id() {
        return id;
    }

    JoinSecret secret() {
        return secret;
    }

    synchronized ServiceSession service(Sessions sessions) {
        if (service == null) {
            service = new ServiceSession(sessions, this);
        }
        return service;
    }

    Lease lease() {
        return lease;
    }

    NumberWindow<TransactionSlot> sequences() {
        return sequences;
    }

    SessionDeciders deciders() {
        return deciders;
    }

    Map<ResourceName, Long> locksKept() {
        return locksKept;
    }

    boolean ended() {
        return ended;
    }

    /** The ledger says that the session has ended, which is final. */
    void markEnded() {
        ended = true;
    }

    Gtrid gtrid(long sequence) {
        return new Gtrid(group, incarnation, id, sequence);
    }

    /** Header of a request that may be repeated and keeps no result. */
    RequestHeader header() {
        return new RequestHeader(id, RequestHeader.IDEMPOTENT, requests.lowest(), sequences.lowest());
    }

    /** Header of a request that is carried out once however often it is sent, such as a claim. */
    RequestHeader header(NumberWindow.Slot request) {
        return new RequestHeader(id, request.number(), requests.lowest(), sequences.lowest());
    }

    NumberWindow<NumberWindow.Slot> requests() {
        return requests;
    }

    Map<Long, LockClaim> claims() {
        return claims;
    }

    /** Returns those of the gtrids that began under this session and are no longer open. */
    List<Gtrid> unknownOf(List<Gtrid> asked) {
        Map<Long, Gtrid> unknown = new LinkedHashMap<>();
        for (Gtrid gtrid : asked) {
            // skips sequences that were never given out: to abort one would abort a transaction to come
            if (gtrid.equals(gtrid(gtrid.sequence())) && sequences.wasOpened(gtrid.sequence())) {
                unknown.put(gtrid.sequence(), gtrid);
            }
        }
        if (!unknown.isEmpty()) {
            sequences.forEachOpen(slot -> unknown.remove(slot.number()));
        }
        return List.copyOf(unknown.values());
    }
}
