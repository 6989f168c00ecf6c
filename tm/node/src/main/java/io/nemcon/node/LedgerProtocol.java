package io.nemcon.node;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.Enums;
import io.nemcon.core.protocol.JoinedVote;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.QueryCodec;
import io.nemcon.node.internal.PhaseTwo;
import io.nemcon.node.recent.AgentReport;
import io.nemcon.node.recent.ReportHistory;
import io.nemcon.node.watch.WatchCodec;
import java.util.List;

/**
 * Protocol of the ledger's service: the numbers of its methods and notifications, and the encodings that core has no
 * codec for. Every answer is wrapped in a {@link Reply}. Shared by client and server; numbers are never reused.
 */
public final class LedgerProtocol {

    public static final int SERVICE = 1;

    /** A {@code CommandCodec} command; answered with a {@code ResultCodec} result. */
    public static final int PROPOSE = 1;

    /** A {@code QueryCodec} query; answered with an {@code AnswerCodec} answer. */
    public static final int QUERY = 2;

    /** A session; answered with one byte, 1 while it is alive. */
    public static final int HEARTBEAT = 3;

    /** Gtrids; answered with nothing. */
    public static final int INQUIRE = 4;

    /** An empty request; answered by any node with its {@link NodeStatus}. */
    public static final int NODE_STATUS = 5;

    /** A {@link CommitJoined}; answered with a result. */
    public static final int COMMIT_JOINED = 6;

    /** A {@link JoinedVote}; answered with nothing. */
    public static final int VOTE = 7;

    /** A {@link PhaseTwo.Wait}; answered with a {@link PhaseTwo.Progress}. Nodes of earlier releases refuse it. */
    public static final int AWAIT_PHASE_TWO = 8;

    /** A {@link PhaseTwo.Acknowledgement}; answered with nothing. Nodes of earlier releases refuse it. */
    public static final int ACKNOWLEDGE = 9;

    /** Gtrids whose owner has begun to prepare; answered with nothing. Nodes of earlier releases refuse it. */
    public static final int REQUEST_VOTES = 10;

    /** A {@code CallCodec} request; answered by the leader with such an answer. Known from ledger version 14 on. */
    public static final int CALLS = 11;

    /** A {@link ReadCodec} read; answered by any node. */
    public static final int READ = 16;

    /**
     * A request about the group's members, for which nodes and the command line have the codec; answered by the leader.
     */
    public static final int MEMBERS = 17;

    /** A gtrid; answered by the leader with what it remembers, as {@code TransactionEvent} encodes it. */
    public static final int EVENTS = 18;

    /** Like {@link #MEMBERS}, with the person who asks and the reason before it. Not known to the first release. */
    public static final int MEMBERS_BY = 19;

    /** A {@link WatchCodec.Request}; answered with nothing. */
    public static final int WATCH = 20;

    /** The number of a watch to end; answered with nothing. */
    public static final int UNWATCH = 21;

    /**
     * Where the next piece of a copy of the ledger's state begins; answered by any node. Not known to the first
     * release.
     */
    public static final int BACKUP = 22;

    /** An {@link AgentReport}; answered by the leader with nothing. Not known to the first release. */
    public static final int REPORT = 23;

    /**
     * Resource names; answered by the leader with what it has been told of them, as {@link AgentReport#encode} encodes
     * it. Not known to the first release.
     */
    public static final int REPORTS = 24;

    /**
     * A resource name; answered by the leader with a {@link ReportHistory}. Not known to the first release.
     */
    public static final int REPORT_HISTORY = 25;

    /** A {@code WaitCodec} report; answered by the leader with a notice. Known from ledger version 11 on. */
    public static final int REPORT_WAITS = 26;

    /** An empty request; answered by the leader with the transactions that wait in databases, by {@code WaitCodec}. */
    public static final int ROW_WAITS = 27;

    /** An {@code OutboxProblem}; answered by the leader with nothing. Known from ledger version 11 on. */
    public static final int REPORT_OUTBOX = 28;

    /** An empty request; answered by the leader with the current problems, as {@code OutboxProblem} encodes them. */
    public static final int OUTBOX_PROBLEMS = 29;

    /**
     * The version of the client's library and its application's risks, on each new connection and after each change of
     * the risks; answered by any node with nothing.
     */
    public static final int CLIENT_VERSION = 40;

    /** Sessions; answered by the leader with their processes, as {@code SessionClient} encodes them. */
    public static final int SESSION_CLIENTS = 41;

    /** Keys of service instances; answered by the leader with the details of those that exist. */
    public static final int INSTANCE_DETAILS = 42;

    /** Like {@link #PROPOSE}, for an operator's removal of an instance. It also deletes the node of a mirrored one. */
    public static final int REMOVE_INSTANCE = 43;

    /** Notification: a {@link WatchCodec.Told}. */
    public static final int WATCH_TOLD = 20;

    /** Notification: a {@link WatchCodec.Lost}. */
    public static final int WATCH_LOST = 21;

    /** Notification: resource names. */
    public static final int AGENT_WANTED = 1;

    /** Notification: gtrids. */
    public static final int OWNER_ASKED = 2;

    /** Notification: a session. */
    public static final int SESSION_ENDED = 3;

    /** Notification: a session, and gtrids that it has joined. */
    public static final int VOTES_WANTED = 4;

    /** Notification: a gtrid and its outcome. */
    public static final int JOINED_DECIDED = 5;

    /** Notification: a {@link LockNews}. */
    public static final int LOCK_NEWS = 6;

    /** Notification: a {@code WaitCodec} notice. */
    public static final int WAITS_WANTED = 7;

    /** Notification: sessions. Clients of earlier releases ignore it. */
    public static final int OWNERS_DISCONNECTED = 8;

    /** Notification: a {@link CallsWanted}. */
    public static final int CALLS_WANTED = 9;

    /** Notification: a session and one gtrid, encoded like {@link #VOTES_WANTED}. */
    public static final int INSTANCE_WANTED = 10;

    /** Notification without content. */
    public static final int FINISHED_WANTED = 11;

    /** Notification without content. */
    public static final int STEPPED_DOWN = 12;

    /** Push: the addresses of the voters beside the leader. It follows a heartbeat when they have changed. */
    public static final int VOTERS = 13;

    private static final int VOTERS_MAX = 32;

    /** Sessions in one {@link #OWNERS_DISCONNECTED}. */
    static final int DISCONNECTED_MAX = 1_000;

    private static final int RESOURCES_MAX = 10_000;

    private LedgerProtocol() {}

    public static byte[] encodeSession(SessionId session) {
        return new ByteWriter(16).writeVar(session.index()).toByteArray();
    }

    public static SessionId decodeSession(byte[] bytes) {
        return sessionOf(ByteReader.decode(bytes, "a session id", ByteReader::readVar));
    }

    private static SessionId sessionOf(long index) {
        if (index <= 0) {
            throw new MalformedBytesException("session id " + index + " is not positive");
        }
        return new SessionId(index);
    }

    public static byte[] encodeSessions(List<SessionId> sessions) {
        return new ByteWriter()
                .writeList(sessions, (out, session) -> out.writeVar(session.index()))
                .toByteArray();
    }

    public static List<SessionId> decodeSessions(byte[] bytes) {
        return ByteReader.decode(
                bytes, "a list of session ids", in -> in.readList(DISCONNECTED_MAX, from -> sessionOf(from.readVar())));
    }

    public static byte[] encodeGtrid(Gtrid gtrid) {
        ByteWriter out = new ByteWriter(Gtrid.LENGTH_BYTES);
        gtrid.writeTo(out);
        return out.toByteArray();
    }

    public static Gtrid decodeGtrid(byte[] bytes) {
        return ByteReader.decode(bytes, "a gtrid", Gtrid::readFrom);
    }

    /** Content of a {@link #COMMIT_JOINED} request: see {@link GroupChannel#commitJoined}. */
    public record CommitJoined(Command.FromSession decide, long votesWithinMs, long startIndex) {}

    /** A start index of 0 is left out, so that older nodes can read the request. */
    public static byte[] encodeCommitJoined(Command.FromSession decide, long votesWithinMs, long startIndex) {
        ByteWriter out = new ByteWriter().writeVar(votesWithinMs).writeBytes(CommandCodec.encode(decide));
        return (startIndex == 0 ? out : out.writeVar(startIndex)).toByteArray();
    }

    public static CommitJoined decodeCommitJoined(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        long votesWithinMs = in.readVar();
        Command command = CommandCodec.decode(in.readBytes());
        long startIndex = in.remaining() == 0 ? 0 : in.readVar();
        in.requireEnd("a commit");
        if (command instanceof Command.FromSession decide) {
            return new CommitJoined(decide, votesWithinMs, startIndex);
        }
        throw new MalformedBytesException("a commit request must contain a session's command, but contains "
                + command.getClass().getSimpleName());
    }

    /** Content of {@link #VOTES_WANTED}: a session, and the transactions that it has to vote on. */
    public record VotesWanted(SessionId session, List<Gtrid> gtrids) {}

    public static byte[] encodeVotesWanted(SessionId session, List<Gtrid> gtrids) {
        ByteWriter out = new ByteWriter();
        QueryCodec.writeGtrids(out.writeVar(session.index()), gtrids);
        return out.toByteArray();
    }

    public static VotesWanted decodeVotesWanted(byte[] bytes) {
        return ByteReader.decode(
                bytes,
                "a list of gtrids",
                in -> new VotesWanted(new SessionId(in.readVar()), QueryCodec.readGtrids(in)));
    }

    /** Content of {@link #CALLS_WANTED}: a session, and the epoch of the leader that wants its report. */
    public record CallsWanted(SessionId session, long epoch) {}

    public static byte[] encodeCallsWanted(SessionId session, long epoch) {
        return new ByteWriter().writeVar(session.index()).writeVar(epoch).toByteArray();
    }

    public static CallsWanted decodeCallsWanted(byte[] bytes) {
        return ByteReader.decode(
                bytes, "a request for admitted calls", in -> new CallsWanted(sessionOf(in.readVar()), in.readVar()));
    }

    /** Content of {@link #JOINED_DECIDED}. */
    public record JoinedDecided(Gtrid gtrid, Outcome outcome) {}

    public static byte[] encodeJoinedDecided(Gtrid gtrid, Outcome outcome) {
        ByteWriter out = new ByteWriter();
        gtrid.writeTo(out);
        Enums.write(out, outcome);
        return out.toByteArray();
    }

    public static JoinedDecided decodeJoinedDecided(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        JoinedDecided decided = new JoinedDecided(Gtrid.readFrom(in), Enums.read(in, Outcome.values()));
        in.requireEnd("an outcome");
        return decided;
    }

    public static byte[] encodeLockNews(LockNews event) {
        ByteWriter out = new ByteWriter(32).writeVar(event.session().index()).writeVar(event.claim());
        Enums.write(out, event.kind());
        return out.writeVar(event.token()).toByteArray();
    }

    public static LockNews decodeLockNews(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        LockNews event = new LockNews(
                new SessionId(in.readVar()), in.readVar(), Enums.read(in, LockNews.Kind.values()), in.readVar());
        in.requireEnd("a lock notification");
        return event;
    }

    public static byte[] encodeAlive(boolean alive) {
        return new byte[] {(byte) (alive ? 1 : 0)};
    }

    public static boolean decodeAlive(byte[] bytes) {
        return ByteReader.decode(bytes, "a heartbeat's answer", ByteReader::readBoolean);
    }

    public static byte[] encodeGtrids(List<Gtrid> gtrids) {
        ByteWriter out = new ByteWriter(8 + gtrids.size() * Gtrid.LENGTH_BYTES);
        QueryCodec.writeGtrids(out, gtrids);
        return out.toByteArray();
    }

    public static List<Gtrid> decodeGtrids(byte[] bytes) {
        return ByteReader.decode(bytes, "a list of gtrids", QueryCodec::readGtrids);
    }

    public static byte[] encodeResource(ResourceName resource) {
        return new ByteWriter().writeString(resource.value()).toByteArray();
    }

    public static ResourceName decodeResource(byte[] bytes) {
        return ByteReader.decode(bytes, "a resource name", in -> new ResourceName(in.readString()));
    }

    public static byte[] encodeResources(List<ResourceName> resources) {
        ByteWriter out = new ByteWriter();
        out.writeVar(resources.size());
        resources.forEach(resource -> out.writeString(resource.value()));
        return out.toByteArray();
    }

    public static List<ResourceName> decodeResources(byte[] bytes) {
        return ByteReader.decode(
                bytes,
                "a list of resources",
                in -> in.readList(RESOURCES_MAX, from -> new ResourceName(from.readString())));
    }

    public static byte[] encodeVoters(List<String> addresses) {
        ByteWriter out = new ByteWriter().writeVar(Math.min(addresses.size(), VOTERS_MAX));
        addresses.stream().limit(VOTERS_MAX).forEach(out::writeString);
        return out.toByteArray();
    }

    public static List<String> decodeVoters(byte[] bytes) {
        return new ByteReader(bytes).readList(VOTERS_MAX, ByteReader::readString);
    }
}
