package io.nemcon.torture.app;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.Result;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Records what this process learns about its claims on locks, until the grant is read here. Thread-safe. */
final class Claims {

    /** @param queuedNs when the group was first known to have the claim; 0 if that is unknown */
    record Grant(long token, long queuedNs) {}

    private record Key(SessionId session, long number) {}

    private record Heard(long sequence, long token, long queuedNs) {}

    private final Map<Key, Heard> claims = new LinkedHashMap<>();

    /** Called when a request is sent, for the first time or again. */
    synchronized void sent(Command.FromSession request) {
        if (request.body() instanceof LockCommand.Acquire acquire) {
            claims.putIfAbsent(key(request), new Heard(acquire.sequence(), 0, 0));
        } else if (request.body() instanceof LockCommand.Release release) {
            // A grant stays: a timeout may release it before the thread that has got it asks here.
            release.claims()
                    .forEach(number -> claims.computeIfPresent(
                            new Key(key(request).session(), number),
                            (key, heard) -> heard.token() == 0 ? null : heard));
        }
    }

    synchronized void answered(Command.FromSession request, Result result) {
        boolean queued = result instanceof Result.LockQueued || result instanceof Result.LockGranted;
        if (queued && request.body() instanceof LockCommand.Acquire) {
            claims.computeIfPresent(
                    key(request), (key, heard) -> new Heard(heard.sequence(), heard.token(), System.nanoTime()));
        }
        if (result instanceof Result.LockGranted granted) {
            granted(key(request).session(), key(request).number(), granted.token());
        }
    }

    synchronized void granted(SessionId session, long claim, long token) {
        claims.computeIfPresent(
                new Key(session, claim), (key, heard) -> new Heard(heard.sequence(), token, heard.queuedNs()));
    }

    private static Key key(Command.FromSession request) {
        return new Key(request.header().session(), request.header().number());
    }

    /** Returns the grant with this token. Can be asked only once. */
    Grant withToken(long token) {
        Grant grant = take(claim -> claim.getValue().token() == token);
        return grant == null ? new Grant(token, 0) : grant;
    }

    /** Returns the grant of a transaction; null if there is none. Can be asked only once. */
    @Nullable
    Grant of(Gtrid gtrid) {
        return take(claim -> claim.getKey().session().equals(gtrid.session())
                && claim.getValue().sequence() == gtrid.sequence()
                && claim.getValue().token() != 0);
    }

    private synchronized @Nullable Grant take(Predicate<Map.Entry<Key, Heard>> which) {
        Iterator<Map.Entry<Key, Heard>> all = claims.entrySet().iterator();
        while (all.hasNext()) {
            Map.Entry<Key, Heard> claim = all.next();
            if (which.test(claim)) {
                all.remove();
                return new Grant(claim.getValue().token(), claim.getValue().queuedNs());
            }
        }
        return null;
    }
}
