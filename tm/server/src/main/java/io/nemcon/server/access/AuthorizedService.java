package io.nemcon.server.access;

import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.id.ForeignText;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.ResultCodec;
import io.nemcon.node.GroupException;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.NotLeaderException;
import io.nemcon.node.Reply;
import io.nemcon.node.host.Host;
import io.nemcon.wire.WireCall;
import io.nemcon.wire.WirePeer;
import io.nemcon.wire.WireRequest;
import io.nemcon.wire.WireService;
import io.nemcon.wire.WireStatus;
import io.nemcon.wire.access.AccessRole;
import io.nemcon.wire.access.Credential;
import io.nemcon.wire.server.Credentials;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes on to a service only the calls that the caller's credential allows. The calls of nodes are not inspected. */
public final class AuthorizedService implements WireService {

    private static final Logger LOG = LoggerFactory.getLogger(AuthorizedService.class);

    /** A client may repeat a denied request for ever, so a connection causes only one warning in this time. */
    private static final long WARNING_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    /** What is remembered of a connection. */
    private record Memory(Map<SessionId, String> sessions, AtomicLong warnedNs) {}

    private final Host host;
    private final WireService service;
    private final LedgerNode node;
    private final Supplier<Credentials> credentials;

    public AuthorizedService(Host host, WireService service, LedgerNode node, Supplier<Credentials> credentials) {
        this.host = host;
        this.service = service;
        this.node = node;
        this.credentials = credentials;
    }

    @Override
    public int number() {
        return service.number();
    }

    @Override
    public void peerOpened(WirePeer peer) {
        service.peerOpened(peer);
    }

    @Override
    public void peerClosed(WirePeer peer) {
        service.peerClosed(peer);
    }

    @Override
    public void handle(WireCall call) {
        Credential credential = call.peer().credential();
        if (credential.role() == AccessRole.NODE) {
            service.handle(call);
        } else if (!RequestRules.rolesFor(number(), call.method()).contains(credential.role())) {
            String why = credential.denial("send the " + WireRequest.nameOf(number(), call.method()))
                    + "; that needs the role " + rolesFor(call);
            warn(call.peer(), why);
            call.fail(WireStatus.REFUSED, why, "");
        } else if (number() == LedgerProtocol.SERVICE) {
            checkContent(call, credential);
        } else {
            service.handle(call);
        }
    }

    /** Names the roles that may send the request. The role of nodes is named only if no other one may. */
    private String rolesFor(WireCall call) {
        List<String> roles = RequestRules.rolesFor(number(), call.method()).stream()
                .filter(role -> role != AccessRole.NODE)
                .sorted()
                .map(AccessRole::toString)
                .toList();
        return roles.isEmpty() ? AccessRole.NODE.toString() : String.join(" or ", roles);
    }

    private void checkContent(WireCall call, Credential credential) {
        Map<SessionId, String> sessions = memoryOf(call.peer()).sessions();
        Function<@Nullable Ledger, WireCall> check = ledger ->
                new LedgerRequests(credential, credentials.get(), new LedgerFacts(sessions, ledger)).check(call);
        WireCall allowed;
        try {
            allowed = check.apply(null);
        } catch (LedgerFacts.LedgerNeededException needed) {
            checkAtLedger(call, check);
            return;
        } catch (PermissionDeniedException | MalformedBytesException | IllegalArgumentException refused) {
            fail(call, refused);
            return;
        }
        service.handle(allowed);
    }

    /** Checks the call on the ledger's thread, which must not see an exception of the check. */
    private void checkAtLedger(WireCall call, Function<@Nullable Ledger, WireCall> check) {
        node.leaderKnown()
                .thenCompose(known -> node.lookAsLeader(
                        ledger -> CompletableFuture.completedFuture(ledger).thenApply(check)))
                .thenCompose(checked -> checked)
                .whenComplete((allowed, failure) -> {
                    if (failure == null) {
                        service.handle(allowed);
                    } else {
                        Throwable cause = failure.getCause();
                        fail(call, failure instanceof CompletionException && cause != null ? cause : failure);
                    }
                });
    }

    private void fail(WireCall call, Throwable failure) {
        String why = String.valueOf(failure.getMessage());
        switch (failure) {
            case PermissionDeniedException _ -> deny(call, why);
            case NotLeaderException notLeader -> call.fail(WireStatus.NOT_LEADER, why, notLeader.leader());
            case GroupException _ -> call.fail(WireStatus.UNAVAILABLE, why, "");
            default ->
                call.fail(
                        WireStatus.REFUSED,
                        "the request is invalid, or this node's version does not support it: " + why,
                        "");
        }
    }

    /** A command is denied with the result by which the ledger refuses one, which clients of every release handle. */
    private void deny(WireCall call, String why) {
        warn(call.peer(), why);
        if (call.method() == LedgerProtocol.PROPOSE || call.method() == LedgerProtocol.COMMIT_JOINED) {
            call.reply(new Reply(node.appliedIndex(), ResultCodec.encode(new Result.Refused(why))).toBytes());
        } else {
            call.fail(WireStatus.REFUSED, why, "");
        }
    }

    private void warn(WirePeer peer, String why) {
        long nowNs = host.nanoTime();
        AtomicLong warnedNs = memoryOf(peer).warnedNs();
        if (nowNs - warnedNs.get() >= WARNING_INTERVAL_NS) {
            warnedNs.set(nowNs);
            LOG.warn("{} at {}: {}", peer.name(), peer.remote(), ForeignText.shown(why));
        }
    }

    private Memory memoryOf(WirePeer peer) {
        Memory memory = peer.attachment(Memory.class);
        if (memory == null) {
            memory = new Memory(new ConcurrentHashMap<>(), new AtomicLong(host.nanoTime() - WARNING_INTERVAL_NS));
            peer.attach(Memory.class, memory);
        }
        return memory;
    }
}
