package io.nemcon.protocols.zookeeper;

import static java.util.Objects.requireNonNull;

import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.server.tree.Acl;
import io.nemcon.server.tree.Code;
import io.nemcon.server.tree.Identity;
import io.nemcon.server.tree.Operation;
import io.nemcon.server.tree.Outcome;
import io.nemcon.server.tree.RefusedWrite;
import io.nemcon.server.tree.TreeCommand;
import io.nemcon.server.tree.TreeLimits;
import io.nemcon.server.tree.service.TreeService;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.SyncRequest;
import org.apache.zookeeper.proto.SyncResponse;
import org.jspecify.annotations.Nullable;

/**
 * One client's connection and its requests, which are answered in the order in which they came. Writes are sent to the
 * leader one after another, and answered when this node's tree has applied them. Any other request waits for the writes
 * before it, and holds up those after it. Created on the event loop, and used on the tree's thread.
 *
 * <p>Requests are served only while the leader has renewed the session within the last third of its timeout. A client
 * gives a connection up after two thirds without an answer. So it has stopped relying on its ephemeral nodes before any
 * leader can expire them, even if this node is cut off from the group.
 */
final class Connection {

    /** Time that a connection may wait for its session. */
    private static final long ATTACH_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Time by which the renewal after a request may be put off. The session of a client that stops ends that much later. */
    private static final long RENEWAL_DELAY_MAX_NANOS = TimeUnit.SECONDS.toNanos(1);

    private enum State {
        NEW,
        ATTACHING,
        OPEN,

        /** Waits for a sync or for the end of its session, and begins no other request. */
        BLOCKED,
        CLOSED
    }

    private final Connections all;
    private final TreeService tree;
    private final ClientSocket socket;
    private final Packets packets;
    private final ClientRights rights;
    private final Queue<Request> waiting = new ArrayDeque<>();
    private final Queue<Request> submitted = new ArrayDeque<>();
    private State state = State.NEW;

    private @Nullable Handshake handshake;
    private byte[] password = new byte[0];
    private long id;
    private long session;
    private long timeoutNanos;

    /** When the newest request was sent by which the leader has restarted the session's timeout. */
    private long renewedNanos;

    /** When the client's newest request arrived. */
    private long heardNanos;

    Connection(Connections all, TreeService tree, ClientSocket socket, Traffic traffic) {
        this.all = all;
        this.tree = tree;
        this.socket = socket;
        this.packets = new Packets(socket, traffic);
        this.rights = all.rightsOf(socket.address().getAddress());
    }

    /** See {@link TreeCommand.FromClient#connection}. */
    long id() {
        return id;
    }

    /** Returns 0 until the connection has a session. */
    long session() {
        return session;
    }

    List<Identity> identities() {
        return rights.identities();
    }

    PortLimits limits() {
        return socket.limits();
    }

    /** Returns the client's address and port. */
    String address() {
        String host = Logins.textOf(socket.address().getAddress());
        return (host.contains(":") ? "[" + host + "]" : host) + ":"
                + socket.address().getPort();
    }

    void open(Handshake first) {
        if (first.session() == 0 && tree.tree().sessions().size() >= limits().sessionsMax()) {
            closeBecause(Traffic.limit("sessionsMax", limits().sessionsMax()) + ": " + PortLimits.MORE_HEAP);
            return;
        }
        handshake = first;
        state = State.ATTACHING;
        id = all.register(this);
        renewedNanos = System.nanoTime();
        heardNanos = renewedNanos;
        password = first.session() == 0 ? all.newPassword() : first.password();
        byte[] hash = Logins.hashOfSessionPassword(password);
        int timeoutMs = limits().sessionTimeoutMs(first.timeoutMs());
        tree.submit(
                first.session() == 0
                        ? new TreeCommand.OpenSession(id, hash, timeoutMs)
                        : new TreeCommand.AttachSession(id, first.session(), hash, timeoutMs));
    }

    void receive(Request request) {
        if (state != State.CLOSED) {
            heardNanos = System.nanoTime();
            waiting.add(request);
            serve();
        }
    }

    /** Begins as many waiting requests as their order, the renewal, the throttle and the client's reading allow. */
    void serve() {
        while (state == State.OPEN && !waiting.isEmpty() && socket.isWritable()) {
            long ageNanos = System.nanoTime() - renewedNanos;
            if (ageNanos > timeoutNanos / 6) {
                all.renewSoon(this);
            }
            Request next = waiting.element();
            if (ageNanos > timeoutNanos / 3
                    || !(OpCode.isWrite(next.type()) && rights.isAdmitted() ? beginWrite(next) : beginOther(next))) {
                return;
            }
        }
    }

    /** Returns false if the write has to wait. One that is denied is answered here, after those before it. */
    private boolean beginWrite(Request request) {
        List<Operation> operations = Writes.operationsOf(request);
        for (int i = 0; i < operations.size(); i++) {
            Optional<String> denial = rights.denialOf(operations.get(i));
            if (denial.isPresent()) {
                if (!submitted.isEmpty() || !take(request)) {
                    return false;
                }
                logRefusal(denial.get());
                reply(request, Writes.replyTo(request, Outcome.failed(operations, i, Code.NO_AUTH)));
                return true;
            }
        }
        if (!take(request)) {
            return false;
        }
        operations.forEach(operation -> WriteWarnings.check(operation, identities(), this::logRefusal));
        submit(request, new TreeCommand.Write(id, session, callerOf(operations), operations));
        return true;
    }

    private boolean beginOther(Request request) {
        if (!submitted.isEmpty() || !take(request)) {
            return false;
        }
        carryOut(request);
        return true;
    }

    /** Takes the first waiting request out of the queue, unless it has to wait longer. */
    private boolean take(Request first) {
        return passesThrottle(first) && waiting.poll() != null;
    }

    /** Charges the request if it may begin. Pings are free, so that many idle sessions do not use up the limit. */
    private boolean passesThrottle(Request request) {
        if (request.type() == OpCode.PING) {
            return true;
        }
        if (all.holdsBackRequests() || !all.throttle().admits(this, TimeUnit.NANOSECONDS.toMillis(timeoutNanos))) {
            return false;
        }
        boolean asksLeader = OpCode.isWrite(request.type()) || request.type() == OpCode.SYNC;
        all.throttle().charge(this, asksLeader ? Throttle.WRITE_COST : 1, request.bytes());
        return true;
    }

    /** Called when the client checks a pin. Its transaction waits for its requests, so they should not be throttled. */
    void guardsTransaction() {
        all.throttle().forget(this);
    }

    private List<Identity> callerOf(List<Operation> operations) {
        int version = tree.ledgerVersion();
        List<Identity> caller = Logins.forLog(identities(), version);
        if (caller.size() < identities().size()) {
            logRefusal("ACLs apply to the superuser's writes until ledger version " + LedgerVersions.WITH_SUPERUSER
                    + " is in force, and the group has version " + version + ": upgrade and start all nodes");
        }
        if (TreeLimits.areFixedIn(version)
                && operations.stream().anyMatch(one -> one.path().length() > TreeLimits.PATH_LENGTH_MAX)) {
            logRefusal(Traffic.limit("pathLengthMax", TreeLimits.PATH_LENGTH_MAX) + ": upgrade and start all nodes");
        }
        return Stream.concat(caller.stream(), rights.registrantOf(operations).stream())
                .toList();
    }

    private void submit(Request request, TreeCommand.FromClient command) {
        submitted.add(request);
        tree.submit(command);
    }

    private void carryOut(Request request) {
        if (request.body() instanceof AuthPacket auth) {
            logIn(request, auth);
        } else if (request.type() == OpCode.CLOSE_SESSION || needsLogin(request)) {
            state = State.BLOCKED;
            submit(request, new TreeCommand.CloseSession(id, session));
        } else if (request.body() instanceof SyncRequest sync) {
            state = State.BLOCKED;
            tree.sync().whenComplete((done, failure) -> tree.execute(() -> synced(request, sync, failure)));
        } else {
            read(request);
        }
    }

    private boolean needsLogin(Request request) {
        return request.type() != OpCode.PING && !rights.isAdmitted();
    }

    /**
     * A read whose watch finds no room is not answered. Caches such as Curator's take any error for a missing node, but
     * read again after a lost connection, maybe at another node.
     */
    private void read(Request request) {
        Reads reads = new Reads(tree.tree(), all.watches(), this);
        Reply reply = reads.answer(request);
        if (reads.lacksRoomForWatch()) {
            closeBecause(Traffic.limit("watchBytesMax", limits().watchBytesMax()) + ": " + PortLimits.MORE_HEAP);
            return;
        }
        reply(request, reply);
        if (reply.code() == Code.UNIMPLEMENTED) {
            closeBecause("it sent a request of type " + request.type() + ", which is not supported");
        }
    }

    private void logIn(Request request, AuthPacket auth) {
        byte[] credentials = auth.getAuth() == null ? new byte[0] : auth.getAuth();
        if (Identity.IP.equals(auth.getScheme())) {
            reply(request, Reply.EMPTY);
        } else if (!Identity.DIGEST.equals(auth.getScheme())) {
            refuseLogin(request, "it tried to log in with a scheme other than digest, which is not supported");
        } else {
            boolean wasSuperuser = rights.isSuperuser();
            rights.logIn(new String(credentials, StandardCharsets.UTF_8))
                    .ifPresentOrElse(limit -> refuseLogin(request, limit), () -> reply(request, Reply.EMPTY));
            if (!wasSuperuser && rights.isSuperuser()) {
                all.traffic().superuserLoggedIn(socket.address());
            }
        }
    }

    private void refuseLogin(Request request, String why) {
        reply(request, Reply.error(Code.AUTH_FAILED));
        closeBecause(why);
    }

    private void synced(Request request, SyncRequest sync, @Nullable Throwable failure) {
        if (state != State.BLOCKED) {
            return;
        }
        if (failure != null) {
            closeBecause("the leader did not confirm its sync");
            return;
        }
        state = State.OPEN;
        reply(request, Reply.of(new SyncResponse(sync.getPath())));
        serve();
    }

    /** Called when this node's tree has applied a command of this connection. */
    void applied(TreeCommand.FromClient command, Outcome outcome) {
        if (state == State.ATTACHING) {
            attached(
                    command instanceof TreeCommand.AttachSession attach
                            ? attach.session()
                            : tree.tree().zxid(),
                    outcome.code());
            return;
        }
        Request request = submitted.remove();
        if (command instanceof TreeCommand.Write) {
            reply(request, Writes.replyTo(request, outcome));
            if (outcome.code() == Code.QUOTA_EXCEEDED) {
                String ofLeader = RefusedWrite.reasonOf(command);
                logRefusal(ofLeader.isEmpty() ? Traffic.limit("treeBytesMax", TreeLimits.TREE_BYTES_MAX) : ofLeader);
            }
            serve();
        } else if (request.type() == OpCode.CLOSE_SESSION) {
            reply(request, Reply.error(outcome.code()));
            close();
        } else {
            reply(request, Reply.error(Code.LOGIN_REQUIRED));
            closeBecause(
                    "it has not logged in with a named credential, or with the user and password of zookeeper.loginFile");
        }
    }

    private void attached(long granted, Code code) {
        Handshake first = requireNonNull(handshake);
        if (code == Code.QUOTA_EXCEEDED) {
            closeBecause(Traffic.limit("sessionsMax", TreeLimits.SESSIONS_MAX));
        } else if (code != Code.OK) {
            packets.add(out -> first.writeAnswer(out, 0, 0, new byte[Handshake.PASSWORD_BYTES]));
            close();
        } else {
            int timeoutMs = requireNonNull(tree.tree().session(granted)).timeoutMs();
            state = State.OPEN;
            session = granted;
            timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
            warnOfChangedTimeout(first.timeoutMs(), timeoutMs);
            all.attached(this);
            packets.add(out -> first.writeAnswer(out, timeoutMs, granted, password));
            all.flushSoon(this);
            serve();
        }
    }

    private void warnOfChangedTimeout(int requestedMs, int grantedMs) {
        if (requestedMs == grantedMs) {
            return;
        }
        String remedy = grantedMs != limits().sessionTimeoutMs(requestedMs)
                ? "upgrade and start all nodes, because the settings need ledger version "
                        + LedgerVersions.WITH_LARGE_SITES
                : "change zookeeper." + (grantedMs < requestedMs ? "max" : "min") + "SessionTimeout on all nodes";
        all.traffic()
                .warnHourly(
                        "timeout " + requestedMs,
                        () -> "the ZooKeeper client at " + address() + " has asked for a session timeout of "
                                + requestedMs + " ms, and gets " + grantedMs + " ms. If it relies on its own value, "
                                + remedy);
    }

    private void reply(Request request, Reply reply) {
        int bytes = packets.addReply(request.xid(), tree.tree().zxid(), reply);
        if (bytes >= Throttle.BYTES_PER_COST) {
            all.throttle().charge(this, 0, bytes);
        }
        socket.answered(request.bytes());
        all.flushSoon(this);
    }

    /** Tells the client of a change that it watches, if it may read the node. */
    void notifyOf(Outcome.Change change, long zxid) {
        if (Acl.allows(change.acl(), Acl.READ, identities())) {
            packets.addNotification(zxid, change);
            all.flushSoon(this);
        }
    }

    /** Like {@link #notifyOf}, for a change that happened while the client was disconnected. */
    void notifyOfMissed(Outcome.Change change) {
        notifyOf(change, -1);
    }

    /** Called when the leader has restarted the session's timeout, by a request that was sent at this time. */
    void renewed(long sentNanos) {
        renewedNanos = sentNanos;
        serve();
    }

    /** Closes the connection if it has waited too long, so that its client tries another node in time. */
    void checkTimeouts(long nowNanos) {
        long ageNanos = nowNanos - renewedNanos;
        if (state == State.ATTACHING) {
            if (ageNanos > ATTACH_TIMEOUT_NANOS) {
                closeBecause("this node did not receive the log entry for its session in time");
            }
        } else if (ageNanos > timeoutNanos) {
            closeBecause("its session was not renewed for its whole timeout");
        } else if (heardNanos - renewedNanos > 0 && ageNanos > Math.min(timeoutNanos / 6, RENEWAL_DELAY_MAX_NANOS)) {
            all.renewSoon(this);
        }
    }

    void credentialsChanged() {
        if (!rights.refresh()) {
            closeBecause("its secret has been revoked");
        }
    }

    void closeIfStalled() {
        socket.refuseIfStalled();
    }

    /** Called when the leader could not be asked to renew the session. */
    void notRenewed(String why) {
        if (System.nanoTime() - renewedNanos > timeoutNanos / 2) {
            closeBecause("the leader has not renewed its session (" + why + ")");
        }
    }

    void flush() {
        packets.flush();
    }

    void logRefusal(String why) {
        all.traffic().refused(socket.address(), why);
    }

    void closeBecause(String why) {
        if (state != State.CLOSED) {
            logRefusal(why);
            close();
        }
    }

    /** Closes the connection after its last replies. Its session goes on. */
    void close() {
        if (state != State.CLOSED) {
            state = State.CLOSED;
            waiting.clear();
            submitted.clear();
            all.remove(this);
            packets.flush();
            socket.close();
        }
    }

    /** Returns the connection's line in the answers to the four-letter words. */
    String describe(boolean withSession) {
        String details = withSession
                ? String.format(Locale.ROOT, ",sid=0x%x,to=%d", session, TimeUnit.NANOSECONDS.toMillis(timeoutNanos))
                : "";
        return String.format(
                Locale.ROOT, " %s[1](queued=%d%s)", socket.address(), waiting.size() + submitted.size(), details);
    }
}
