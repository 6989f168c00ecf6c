package io.nemcon.core.deadlock;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The facts of a ledger without locks. */
final class KnownSessions implements WaitFacts {

    final Map<Gtrid, SessionId> joined = new HashMap<>();

    @Override
    public List<SessionId> sessionsOf(Gtrid gtrid) {
        return Stream.of(gtrid.session(), joined.get(gtrid))
                .filter(Objects::nonNull)
                .toList();
    }

    @Override
    public String nameOf(SessionId session) {
        return session.toString();
    }

    @Override
    public List<LockBlocker> blockersOf(LockHolder.Claim claim) {
        return List.of();
    }
}
