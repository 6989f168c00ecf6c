package io.nemcon.core.ledger;

import io.nemcon.core.check.Invariant;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import java.util.Set;
import java.util.function.Predicate;

/** Carries out the commands about the group and its sessions, and passes on a session's requests, each exactly once. */
record CommandRunner(Ledger ledger) {

    Result run(Command command) {
        return switch (command) {
            case Command.FormGroup form -> formGroup(form);
            case Command.LeaderStarted started -> leaderStarted(started);
            case Command.OpenSession open -> openSession(open);
            case Command.EndSession end -> endSession(end);
            case Command.FromOperator operator -> fromOperator(operator);
            case Command.FromSession request -> fromSession(request);
            case Command.ForgetExpired forget -> forgetExpired(forget);
            case Command.ExpireInstances _ -> new Expiry(ledger).run() ? new Result.Done() : new Result.NotApplicable();
            case Command.UpdateForeign update -> new ForeignInstances(ledger).update(update);
            case Command.EndLockDelays _ -> endLockDelays();
            case Command.RaiseVersion raise -> raiseVersion(raise);
            case Command.NoteHash _ -> noteHash();
            case Command.CompareHash compare -> compareHash(compare);
        };
    }

    private Result formGroup(Command.FormGroup command) {
        if (ledger.group != null) {
            return new Result.NotApplicable();
        }
        ledger.group = command.group();
        ledger.incarnation = command.incarnation();
        return new Result.Done();
    }

    private Result leaderStarted(Command.LeaderStarted unused) {
        ledger.registry.renewAll(ledger.timeMs);
        ledger.locks.renewDelays(ledger.newId(), ledger.timeMs);
        return new Result.Done();
    }

    private Result openSession(Command.OpenSession command) {
        if (ledger.group == null) {
            return new Result.Refused("the group is not formed yet");
        }
        Session opened = ledger.sessions.opened(command);
        if (opened != null) {
            return opened.isAsIn(command) // then it is a repeat whose first answer was lost
                    ? new Result.SessionOpened(opened.id)
                    : new Result.Refused("the key of " + opened.id + " came again with another kind, name or ttl: each"
                            + " session needs a key of its own");
        }
        if (command.ttlMs() < Limits.SESSION_TTL_MS_MIN || command.ttlMs() > Limits.SESSION_TTL_MS_MAX) {
            return new Result.Refused("a ttl of " + command.ttlMs() + " ms is outside of the limits sessionTtlMsMin of "
                    + Limits.SESSION_TTL_MS_MIN + " and sessionTtlMsMax of " + Limits.SESSION_TTL_MS_MAX);
        }
        if (ledger.sessions.aliveCount() >= Limits.SESSIONS_ALIVE_MAX) {
            return new Result.Refused("limit sessionsAliveMax of " + Limits.SESSIONS_ALIVE_MAX + " reached");
        }
        Session session = new Session(
                new SessionId(ledger.newId()),
                command.keyHigh(),
                command.keyLow(),
                command.kind(),
                command.name(),
                command.ttlMs(),
                ledger.timeMs);
        session.credential = command.credential();
        ledger.sessions.add(session);
        if (ledger.version >= LedgerVersions.WITH_TOKENS_FROM_TIME) {
            // Its process may have stored tokens of another ledger, which can be younger than this one.
            ledger.locks.skipTokensUntil(ledger.timeMs);
        }
        ledger.emit(new Effect.SessionOpened(session.id, session.ttlMs));
        return new Result.SessionOpened(session.id);
    }

    private Result endSession(Command.EndSession command) {
        Session session = ledger.sessions.find(command.session());
        if (session == null) {
            return new Result.NotApplicable();
        }
        if (!session.alive()) {
            return new Result.Done();
        }
        if (command.reason() == EndReason.EXPIRED && command.proposerTerm() != ledger.term) {
            return new Result.NotApplicable(); // a deposed leader's view of a lease
        }
        new JoinKeys(ledger).watch(() -> ledger.sessions.end(session, command.reason(), ledger.timeMs, ledger.index));
        ledger.emit(new Effect.SessionEnded(session.id, command.reason()));
        ledger.abortedBelow(session.id, Long.MAX_VALUE, Reason.SESSION_ENDED);
        ledger.joins.joinedBy(session.id).forEach(joined -> ledger.abortWithJoinedSession(joined.gtrid()));
        if (session.service.servesCalls()) {
            ledger.lastServiceEndIndex = ledger.index;
        }
        ledger.locks.sessionEnded(session.id, command.reason(), ledger.newId(), ledger.timeMs);
        new Expiry(ledger).sessionEnded(session, command.reason());
        ledger.resources.removeAgent(session.id);
        ledger.wantAgentsOf(ledger.resources.all());
        return new Result.Done();
    }

    private Result fromOperator(Command.FromOperator command) {
        OperatorRunner runner = new OperatorRunner(ledger, command);
        Result result = runner.run();
        if (ledger.version >= LedgerVersions.WITH_AUDIT) {
            String refusal = result instanceof Result.Refused refused ? refused.why() : "";
            ledger.audit.add(new Audit.Said(
                    ledger.newId(), ledger.timeMs, ledger.timeMs, 1, command, refusal, runner.affected()));
        }
        return result;
    }

    private Result fromSession(Command.FromSession command) {
        RequestHeader header = command.header();
        Session session = ledger.sessions.find(header.session());
        if (session == null || !session.alive()) {
            return new RequestRunner(ledger, header, null).run(command.body());
        }
        session.noteAcknowledged(header.acknowledged()); // first, because it may make room for this request's result
        Result result = header.number() == RequestHeader.IDEMPOTENT
                ? new RequestRunner(ledger, header, session).run(command.body())
                : once(session, header, command);
        session.noteWatermark(header.watermark());
        ledger.abortedBelow(session.id, session.watermark, Reason.BELOW_WATERMARK);
        return result;
    }

    private Result once(Session session, RequestHeader header, Command.FromSession command) {
        if (header.number() < session.acknowledged) {
            return new Result.Duplicate();
        }
        long requestHash = hashOf(header, command.body());
        Session.Kept earlier = session.results.get(header.number());
        if (earlier != null) {
            return earlier.requestHash() == requestHash
                    ? earlier.result()
                    : new Result.Refused("request " + header.number() + " of " + session.id
                            + " came again with other content: each request needs a number of its own");
        }
        if (session.results.size() >= Limits.RESULTS_PER_SESSION_MAX) {
            return new Result.Refused("limit resultsPerSessionMax of " + Limits.RESULTS_PER_SESSION_MAX
                    + " reached: the session acknowledges nothing");
        }
        Result result = new RequestRunner(ledger, header, session).run(command.body());
        session.results.put(header.number(), new Session.Kept(requestHash, result));
        return result;
    }

    /** Returns the hash of the request without its header's watermarks, which may be higher in a repeat. */
    private static long hashOf(RequestHeader header, SessionCommand body) {
        RequestHeader bare = new RequestHeader(header.session(), header.number(), 0, 0);
        return new StateHash()
                .add(CommandCodec.encode(new Command.FromSession(bare, body)))
                .value();
    }

    private Result forgetExpired(Command.ForgetExpired command) {
        Set<SessionId> beingAsked = ledger.settlements.owners();
        ledger.searches.addOwnersTo(beingAsked);
        Predicate<Session> due = session -> session.unfinished == 0
                && !beingAsked.contains(session.id)
                && ledger.timeMs - session.endedMs >= command.retentionMs();
        long scannedThrough = ledger.resources.allScannedThrough();
        ledger.sessions.forget(session -> session.endIndex <= scannedThrough && due.test(session));
        new ServerRestarts(ledger).sessionsForgotten();
        ledger.resolutions.forget(resolved -> ledger.transactions.find(resolved.gtrid()) == null
                && ledger.ownerOf(resolved.gtrid()) == null
                && resolved.atIndex() <= scannedThrough
                && ledger.timeMs - resolved.atMs() >= command.retentionMs());
        ledger.unlistedCommits.forget(gtrid -> ledger.ownerOf(gtrid) == null);
        ledger.audit.forget(ledger.timeMs);
        callForScan(
                ledger.sessions.newestEnd(
                        session -> due.test(session) && ledger.timeMs - session.endedMs > command.retentionMs()),
                " only, so the outcomes of sessions that ended later are kept though their time"
                        + " is over: does an agent of it run, and does it reach its database?");
        OutcomePruning pruning = new OutcomePruning(ledger, command.retentionMs());
        pruning.run();
        callForScan(
                pruning.overdueScanIndex(),
                " only, so old outcomes of running applications are kept beyond the retention time:"
                        + " check that an agent of it runs and reaches its database");
        return new Result.Done();
    }

    /**
     * Opens an incident for a resource that nobody scans: all outcomes since its last scan would be kept for ever. The
     * next scan closes it. One for each call, because ids of incidents are made of the command's position.
     */
    private void callForScan(long throughIndex, String consequence) {
        for (Resources.Resource resource : ledger.resources.all()) {
            if (resource.scannedThrough < throughIndex
                    && ledger.incidents.notScanned(resource.name) == null
                    && ledger.incidents.size() < Limits.INCIDENTS_OPEN_MAX) {
                RequestRunner.open(
                        ledger,
                        new SessionCommand.OpenIncident(
                                IncidentKind.RESOURCE_NOT_SCANNED,
                                resource.name,
                                "",
                                "scanned through index " + resource.scannedThrough + consequence));
                return;
            }
        }
    }

    private Result endLockDelays() {
        ledger.locks.endDelays(ledger.newId(), ledger.timeMs);
        return new Result.Done();
    }

    private Result raiseVersion(Command.RaiseVersion command) {
        if (command.version() <= ledger.version) {
            return new Result.NotApplicable();
        }
        new HeldBranches(ledger).beforeVersion(command.version());
        new JoinKeys(ledger).watch(() -> ledger.version = command.version());
        return new Result.Done();
    }

    private Result noteHash() {
        ledger.notedIndex = ledger.index;
        ledger.notedHash = ledger.hash();
        return new Result.Done();
    }

    private Result compareHash(Command.CompareHash command) {
        if (command.atIndex() != ledger.notedIndex) {
            return new Result.NotApplicable(); // restored from a snapshot since
        }
        Invariant.check(
                command.hash() == ledger.notedHash,
                "state at index %s has hash %x, the leader's has %x: this replica differs and must be rebuilt",
                command.atIndex(),
                ledger.notedHash,
                command.hash());
        return new Result.Done();
    }
}
