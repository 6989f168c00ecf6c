package io.nemcon.server.raft;

import io.nemcon.node.GroupException;
import io.nemcon.server.peer.Founding;
import io.nemcon.server.raft.rpc.GroupIdentity;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a node with an empty log may found its group. Until then JRaft knows no members, so the node starts no
 * election, and it refuses to vote. It always accepts a leader's entries, and is an ordinary member once it has some.
 * Thread-safe.
 *
 * <p>It founds a group only when every listed voter has answered that its log is empty, however long that takes: a
 * silent one may have the log of a group whose other nodes have lost their disks.
 *
 * <p>A node that has heard from a peer that the group exists records that in its folder. It then founds a group only at
 * an operator's request.
 *
 * <p>The only voter of a configuration has nobody to ask, but its group may have grown. Members that were added later
 * keep connecting to its address, so it listens for their greetings before it founds a group.
 */
final class Founder implements GroupIdentity {

    private static final Logger LOG = LoggerFactory.getLogger(Founder.class);

    /** An observer may be the last node that knows the group, but a group is often started without its observers. */
    private static final Duration OBSERVER_TIMEOUT = Duration.ofSeconds(3);

    /**
     * A peer may have to give up an attempt to connect (2 s) and pause (0.5 s) before the next one. The rest is for the
     * first TLS handshake of a process that has just started.
     */
    static final Duration GREETING_TIMEOUT = Duration.ofSeconds(5);

    /** Answers older than this count as none. Peers are greeted several times a second until the group is founded. */
    private static final Duration ANSWER_LIFETIME = Duration.ofSeconds(3);

    private record PeerState(Founding founding, long atNanos) {}

    /** A greeting from a peer that has known this node with another data folder. */
    private record FormerPeer(String name, long atNanos) {}

    private final RaftLogConfig config;
    private final DataFolder folder;
    private final Engine engine;
    private final LongSupplier appliedGroupId;
    private final LongSupplier clock;
    private final long startedNanos;
    private final Map<WireEndpoint, PeerState> peers = new ConcurrentHashMap<>();

    /** WAITING, AUTOMATIC or REQUESTED. */
    private volatile Founding state;

    private volatile boolean groupExists;
    private volatile @Nullable FormerPeer formerPeer;
    private volatile OptionalLong listeningSinceNanos = OptionalLong.empty();
    private volatile boolean hasCommitted;
    private volatile boolean hadEntries;
    private volatile boolean started;
    private String lastLogged = "";

    /** @param appliedGroupId returns the id of the group by the applied entries, or 0 */
    Founder(RaftLogConfig config, DataFolder folder, Engine engine, LongSupplier appliedGroupId, LongSupplier clock) {
        this.config = config;
        this.folder = folder;
        this.engine = engine;
        this.appliedGroupId = appliedGroupId;
        this.clock = clock;
        this.startedNanos = clock.getAsLong();
        this.groupExists = folder.identity().groupExists() || GroupRestore.isRestored(config);
        this.hasCommitted = folder.identity().begun();
        this.state = foundsAtOnce(config, folder.identity()) ? Founding.AUTOMATIC : Founding.WAITING;
    }

    /** Whether the node founds its group as it starts, because it has nobody to ask and is told not to wait. */
    static boolean foundsAtOnce(RaftLogConfig config, NodeIdentity identity) {
        return foundsAlone(config) && config.foundingConfig().peerTimeout().isZero() && !identity.groupExists();
    }

    /** Whether the node, with an empty folder, founds a group without asking a peer or an operator. */
    static boolean foundsAlone(RaftLogConfig config) {
        return isOnlyVoter(config)
                && config.observers().isEmpty()
                && !config.foundingConfig().manual()
                && !GroupRestore.isRestored(config);
    }

    private static boolean isOnlyVoter(RaftLogConfig config) {
        return config.voters().equals(List.of(config.self()));
    }

    /** Called when peers can connect to this node. */
    void onListening() {
        listeningSinceNanos = OptionalLong.of(clock.getAsLong());
    }

    /** Whether this node is about to found a group by itself, or has begun to. */
    boolean isFoundingAlone() {
        return foundsAlone(config) && !config.foundingConfig().peerTimeout().isZero() && !groupExists && groupId() == 0;
    }

    /** Returns the name of a peer that has just greeted this node, and that knew it with another data folder. */
    Optional<String> formerPeer() {
        return Optional.ofNullable(formerPeer)
                .filter(peer -> clock.getAsLong() - peer.atNanos < ANSWER_LIFETIME.toNanos())
                .map(FormerPeer::name);
    }

    @Override
    public long groupId() {
        long applied = appliedGroupId.getAsLong();
        return applied != 0 ? applied : folder.identity().groupId();
    }

    @Override
    public Founding founding() {
        if (hasCommitted || groupId() != 0) {
            return Founding.DONE;
        }
        return groupExists && !hadEntries ? Founding.EMPTY : state;
    }

    @Override
    public boolean mayVote() {
        Founding now = founding();
        return now == Founding.AUTOMATIC || now == Founding.REQUESTED || hasEntries();
    }

    private boolean hasEntries() {
        return hasCommitted || (started && engine.lastIndex() > 0);
    }

    @Override
    public void peerAnswered(WireEndpoint peer, @Nullable Founding founding) {
        if (founding != null) {
            peers.put(peer, new PeerState(founding, clock.getAsLong()));
        }
        if (founding == Founding.DONE && founding() != Founding.DONE) {
            setGroupExists(true);
        }
    }

    @Override
    public void knownWithAnotherFolder(String peer) {
        formerPeer = new FormerPeer(peer, clock.getAsLong());
    }

    private void setGroupExists(boolean exists) {
        groupExists = exists;
        record(identity -> identity.withGroupExists(exists));
    }

    private void record(UnaryOperator<NodeIdentity> change) {
        try {
            folder.change(change);
        } catch (IOException e) {
            LOG.warn("what this node knows of its group could not be recorded in {}", folder, e);
        }
    }

    /**
     * Founds the group if the time has come, and records its id once that is known. Called regularly after JRaft has
     * started, until it returns false.
     */
    synchronized boolean check() {
        started = true;
        hasCommitted |= engine.node().getLastCommittedIndex() > 0;
        long id = appliedGroupId.getAsLong();
        if (id != 0) {
            record(identity -> identity.withGroupId(id).withGroupExists(false));
            return folder.identity().groupId() != id;
        }
        hadEntries = hasEntries();
        if (config.founding() && !hadEntries) {
            foundIfDue();
        }
        return true;
    }

    private void foundIfDue() {
        if (state == Founding.WAITING && !groupExists && isKnownToAMember()) {
            setGroupExists(true);
        }
        Founding now = founding();
        if (now == Founding.AUTOMATIC || now == Founding.REQUESTED) {
            return;
        }
        if (anyPeerIs(Founding.REQUESTED) && refusalOfRequest().isEmpty()) {
            found(Founding.REQUESTED);
        } else if (now == Founding.EMPTY) {
            logOnce("this node's data folder is empty, but its group exists, so it does not vote until a leader has"
                    + " sent it the log; 'nemcon status' says whether anything has to be done");
        } else if (config.foundingConfig().manual()) {
            logOnce("this node's data folder is empty, so it waits for a leader; if the group is new, start all its"
                    + " nodes and run 'nemcon group found'");
        } else if (hasWaitedForPeers()) {
            found(Founding.AUTOMATIC);
        }
    }

    /** Whether a member has reached this node. It may have been added later, so that this node does not ask it. */
    private boolean isKnownToAMember() {
        return formerPeer().isPresent() || (isOnlyVoter(config) && engine.node().getLeaderId() != null);
    }

    private boolean hasListenedForPeers(Duration timeout) {
        OptionalLong since = listeningSinceNanos;
        return since.isPresent()
                && clock.getAsLong() - since.getAsLong() >= Math.min(GREETING_TIMEOUT.toNanos(), timeout.toNanos());
    }

    private boolean hasWaitedForPeers() {
        Duration waited = Duration.ofNanos(clock.getAsLong() - startedNanos);
        Duration timeout = config.foundingConfig().peerTimeout();
        if (foundsAlone(config)) {
            return hasListenedForPeers(timeout);
        }
        List<WireEndpoint> silent = silent(config.voters());
        if (silent.isEmpty()) {
            return silent(config.observers()).isEmpty()
                    || waited.compareTo(OBSERVER_TIMEOUT) >= 0
                    || waited.compareTo(timeout) >= 0;
        }
        if (waited.compareTo(ANSWER_LIFETIME) >= 0) {
            logOnce("this node's data folder is empty, so it waits for " + silent + ", which may have the log of an"
                    + " existing group: start all voters, or correct group.nodes. If a majority of an existing group"
                    + " is lost for good, restore the group with --restore-from");
        }
        return false;
    }

    /**
     * Founds the group at an operator's request. The other nodes follow when they next greet this one.
     *
     * @throws GroupException if that is not known to be safe
     */
    synchronized void foundOnRequest() {
        if (founding() == Founding.DONE) {
            return;
        }
        String refusal = refusalOfRequest();
        if (!refusal.isEmpty()) {
            throw new GroupException(GroupException.Knowledge.REFUSED, refusal);
        }
        found(Founding.REQUESTED);
    }

    private String refusalOfRequest() {
        if (!config.founding()) {
            return "this node has group.join=true, so it can only be added to a running group";
        }
        if (GroupRestore.isRestored(config)) {
            return "group " + config.group() + " was restored from a backup: start its nodes with --restore-from";
        }
        if (anyPeerIs(Founding.DONE)) {
            return "another node has the log of an existing group; 'nemcon status' says what to do";
        }
        Optional<String> former = formerPeer();
        if (isOnlyVoter(config) && former.isPresent()) {
            return former.get() + " has known this node with another data folder, so its group exists: run 'nemcon"
                    + " member replace " + config.self() + "' in that group, or stop all its nodes to discard it";
        }
        List<WireEndpoint> silent = silent(config.voters());
        return silent.isEmpty()
                ? ""
                : "there is no answer from " + silent + ", which may know an existing group: start all voters with this"
                        + " release, and repeat the command";
    }

    private void found(Founding how) {
        setGroupExists(false);
        state = how;
        if (anyPeerIs(Founding.DONE)) { // it has answered meanwhile
            setGroupExists(true);
        } else if (!hasEntries()) {
            LOG.debug("no peer knows an existing group, so this node takes part in founding one");
            engine.found();
        }
    }

    private boolean anyPeerIs(Founding founding) {
        return peers.values().stream().anyMatch(peer -> peer.founding == founding && isRecent(peer));
    }

    private List<WireEndpoint> silent(List<WireEndpoint> members) {
        return members.stream()
                .filter(member -> !member.equals(config.self()) && !isRecent(peers.get(member)))
                .toList();
    }

    private boolean isRecent(@Nullable PeerState peer) {
        return peer != null && clock.getAsLong() - peer.atNanos < ANSWER_LIFETIME.toNanos();
    }

    private void logOnce(String message) {
        if (!message.equals(lastLogged)) {
            lastLogged = message;
            LOG.info(message);
        }
    }
}
