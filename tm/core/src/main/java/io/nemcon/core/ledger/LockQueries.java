package io.nemcon.core.ledger;

import io.nemcon.core.id.LockName;
import io.nemcon.core.protocol.Change;
import io.nemcon.core.protocol.LockAnswer;
import io.nemcon.core.protocol.LockAnswer.ClaimInfo;
import io.nemcon.core.protocol.LockAnswer.ClaimState;
import io.nemcon.core.protocol.LockAnswer.Claimant;
import io.nemcon.core.protocol.LockAnswer.LockInfo;
import io.nemcon.core.protocol.LockQuery;
import io.nemcon.core.protocol.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Answers questions about locks. */
record LockQueries(Ledger ledger) {

    LockAnswer answer(LockQuery query) {
        if (query instanceof LockQuery.Claims claims) {
            return new LockAnswer.Claims(
                    claims.claims().stream().map(number -> info(claims, number)).toList());
        }
        if (query instanceof LockQuery.Awaited page) {
            return page(
                    page.prefix(),
                    page.after(),
                    page.limit(),
                    lock -> lock.waiting() > 0 && !lock.name.value().startsWith(Topics.ELECTIONS));
        }
        LockQuery.Locks page = (LockQuery.Locks) query;
        return page(page.prefix(), page.after(), page.limit(), lock -> true);
    }

    private ClaimInfo info(LockQuery.Claims query, long number) {
        LedgerClaim claim = ledger.locks.find(query.session(), number);
        return claim == null
                ? new ClaimInfo(number, ClaimState.NONE, 0)
                : new ClaimInfo(number, claim.state(), claim.token);
    }

    private LockAnswer page(String prefix, String after, int limit, Predicate<Lock> which) {
        List<LockInfo> rows = new ArrayList<>();
        boolean first = after.compareTo(prefix) < 0;
        for (Lock lock : ledger.locks.from(first ? prefix : after, first).values()) {
            if (!lock.name.value().startsWith(prefix)) {
                break; // names are sorted: those with the prefix stand together
            }
            if (which.test(lock)) {
                if (rows.size() == limit) {
                    return new LockAnswer.Locks(rows, true);
                }
                rows.add(info(lock));
            }
        }
        return new LockAnswer.Locks(rows, false);
    }

    /** Returns the leaders of these elections. */
    List<Change> leadersOf(Topics topics) {
        String names = topics.namesOf(Topics.ELECTIONS);
        List<Change> leaders = new ArrayList<>();
        if (names == null) {
            return leaders;
        }
        String start = Topics.ELECTIONS + names;
        for (Lock lock : ledger.locks.from(start, true).values()) {
            if (!lock.name.value().startsWith(start)) {
                break;
            }
            lock.holders().stream()
                    .filter(holder -> !holder.lost && topics.contain(lock.name.value()))
                    .forEach(holder -> leaders.add(leader(ledger, lock.name, holder)));
        }
        return leaders;
    }

    static Change leader(Ledger ledger, LockName election, @Nullable LedgerClaim claim) {
        if (claim == null) {
            return new Change.LeaderChanged(election, "", "", 0);
        }
        Session session = ledger.sessions.find(claim.session);
        return new Change.LeaderChanged(election, session == null ? "" : session.name, claim.note, claim.token);
    }

    private LockInfo info(Lock lock) {
        return new LockInfo(
                lock.name,
                lock.capacity,
                lock.holders().size(),
                lock.holders().stream()
                        .limit(LockInfo.CLAIMS_SHOWN_MAX)
                        .map(holder -> claimant(lock, holder))
                        .toList(),
                lock.waiting(),
                lock.queue(LockInfo.CLAIMS_SHOWN_MAX).stream()
                        .map(waiter -> claimant(lock, waiter))
                        .toList());
    }

    private Claimant claimant(Lock lock, LedgerClaim claim) {
        Session session = ledger.sessions.find(claim.session);
        return new Claimant(
                claim.session,
                session == null ? "" : session.name,
                session == null ? 0 : session.ttlMs,
                claim.number,
                claim.sequence,
                claim.state(),
                lock.wantOf(claim).permits(),
                claim.token,
                ledger.timeMs - (claim.token == 0 ? claim.askedMs : claim.grantedMs),
                claim.note);
    }
}
