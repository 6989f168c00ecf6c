package io.nemcon.server.access;

import io.nemcon.core.calls.CallCodec;
import io.nemcon.core.deadlock.WaitCodec;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.JoinedVote;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.QueryCodec;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.ReadCodec;
import io.nemcon.node.internal.PhaseTwo;
import io.nemcon.node.recent.AgentReport;
import io.nemcon.node.recent.OutboxProblem;
import io.nemcon.server.members.MemberRequest;
import io.nemcon.wire.WireCall;
import io.nemcon.wire.access.AccessRole;
import io.nemcon.wire.access.Credential;
import io.nemcon.wire.server.Credentials;

/** Checks the content of a request to the ledger's service, from a role that may call its method. */
record LedgerRequests(Credential credential, Permissions may, LedgerFacts facts) {

    LedgerRequests(Credential credential, Credentials all, LedgerFacts facts) {
        this(credential, new Permissions(credential, all, facts), facts);
    }

    /**
     * Returns the call to serve, which has the authenticated name in place of the one that the client gave.
     *
     * @throws PermissionDeniedException if it is not allowed
     */
    WireCall check(WireCall call) {
        byte[] payload = call.payload();
        switch (call.method()) {
            case LedgerProtocol.PROPOSE, LedgerProtocol.REMOVE_INSTANCE -> {
                Command sent = CommandCodec.decode(payload);
                Command allowed = check(sent);
                return allowed.equals(sent) ? call : new ChangedCall(call, call.method(), CommandCodec.encode(allowed));
            }
            case LedgerProtocol.MEMBERS -> {
                return members(call, MemberRequest.fromBytes(payload), "");
            }
            case LedgerProtocol.MEMBERS_BY -> {
                MemberRequest request = MemberRequest.fromBytesWithPerson(payload);
                return members(call, request, request.who());
            }
            case LedgerProtocol.QUERY -> check(QueryCodec.decode(payload));
            case LedgerProtocol.READ -> check(ReadCodec.decode(payload).query());
            case LedgerProtocol.COMMIT_JOINED ->
                check(LedgerProtocol.decodeCommitJoined(payload).decide());
            case LedgerProtocol.REPORT ->
                may.requireResource(AgentReport.fromBytes(payload).resource());
            case LedgerProtocol.REPORT_OUTBOX ->
                may.requireResource(OutboxProblem.fromBytes(payload).resource());
            default -> {
                if (isApplication()) {
                    requireOwnSessions(call.method(), payload);
                }
            }
        }
        return call;
    }

    /** Checks the requests in which an application may speak only for its own sessions. */
    private void requireOwnSessions(int method, byte[] payload) {
        switch (method) {
            case LedgerProtocol.REQUEST_VOTES ->
                LedgerProtocol.decodeGtrids(payload).forEach(gtrid -> may.requireSession(gtrid.session()));
            case LedgerProtocol.CALLS -> ApplicationRules.check(CallCodec.decodeRequest(payload), may);
            case LedgerProtocol.VOTE -> ApplicationRules.check(JoinedVote.fromBytes(payload), may);
            case LedgerProtocol.AWAIT_PHASE_TWO ->
                may.requireSession(PhaseTwo.Wait.fromBytes(payload).gtrid().session());
            case LedgerProtocol.ACKNOWLEDGE ->
                may.requireSession(PhaseTwo.Acknowledgement.fromBytes(payload).session());
            case LedgerProtocol.REPORT_WAITS ->
                may.requireSession(WaitCodec.decodeReport(payload).session());
            default -> {} // the role is enough; the node itself checks whose session a heartbeat is for
        }
    }

    private boolean isApplication() {
        return credential.role() == AccessRole.APPLICATION;
    }

    private Command check(Command command) {
        if (command instanceof Command.OpenSession open) {
            return new Command.OpenSession(
                    open.keyHigh(),
                    open.keyLow(),
                    open.kind(),
                    open.name(),
                    open.ttlMs(),
                    SessionOwners.storedName(credential));
        }
        if (isApplication()) {
            return ApplicationRules.check(command, may, facts);
        }
        return command instanceof Command.FromOperator said
                ? new Command.FromOperator(credential.auditName(said.who()), said.why(), said.body())
                : command;
    }

    private void check(Query query) {
        if (!RequestRules.rolesFor(query.getClass()).contains(credential.role())) {
            throw new PermissionDeniedException(credential.denial(
                    query instanceof Query.Rehearse
                            ? "change anything, not even in a dry run"
                            : "send the query " + query.getClass().getSimpleName()));
        }
        ApplicationRules.check(query, may);
    }

    private WireCall members(WireCall call, MemberRequest request, String who) {
        if (request.verb() == MemberRequest.Verb.LIST) {
            return call;
        }
        if (!credential.role().mayOperate()) {
            throw new PermissionDeniedException(credential.denial("change the members or the leader"));
        }
        MemberRequest named = new MemberRequest(
                request.verb(), request.node(), request.dryRun(), credential.auditName(who), request.why());
        return new ChangedCall(call, LedgerProtocol.MEMBERS_BY, named.toBytesWithPerson());
    }
}
