package io.nemcon.core.ledger;

import io.nemcon.core.codec.ByteChunks;
import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.Enums;
import io.nemcon.core.protocol.IncidentCodec;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.ResultCodec;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.core.text.Plurals;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.zip.CRC32C;

/**
 * Encodes the whole ledger, followed by its state hash and a checksum of all bytes. The checksum finds damage before
 * anything is decoded; the hash finds a state that was decoded as another one.
 *
 * <p>From ledger version 11 on, that is only the head, which begins with its length and ends with {@link
 * SnapshotSection optional sections}. The outcomes follow it as {@link SequenceBlock blocks}, whose hashes and checksums
 * the head has. Blocks are neither copied nor decoded, so the time for a snapshot hardly depends on their size.
 */
public final class LedgerSnapshot {

    public static final int FORMAT_VERSION = 16;

    /** Format without blocks and optional sections; still written while a ledger version below 11 is in force. */
    private static final int WITHOUT_BLOCKS = 15;

    /** Format without log positions, and the reports that {@link ServerRestarts} asks for; only read. */
    private static final int WITHOUT_OWED_REPORTS = 14;

    /** Format without {@link ServerRuns}; still written where no session has any. */
    private static final int WITHOUT_RUNS = 13;

    /** Format without {@link IndexRanges}; still written while each incarnation has used a single range. */
    private static final int WITHOUT_RANGES = 12;

    /** Format without locks that wait for databases; still written where no session has any. */
    private static final int WITHOUT_KEPT_LOCKS = 11;

    /** Format without an audit; still written where there is none. */
    private static final int WITHOUT_AUDIT = 10;

    /** Format without deciding databases; still written where no session uses one. */
    private static final int WITHOUT_DECIDERS = 9;

    /** Format without announced branches; still written where there are none. */
    private static final int WITHOUT_ANNOUNCEMENTS = 8;

    /** Format without the identity of databases; still written where none is known. */
    private static final int WITHOUT_DATABASES = 7;

    /** Format without a ledger version; still written while the first one is in force. */
    private static final int WITHOUT_VERSION = 6;

    /** Format without services; still written where there are none. */
    private static final int WITHOUT_REGISTRY = 5;

    /** Format without locks; still written where there never was one, and no service. */
    private static final int WITHOUT_LOCKS = 4;

    /** Format without the marks of resources; still written where none has one. */
    private static final int WITHOUT_MARKS = 3;

    /** Format without joined transactions; still written where there are none, and no resource has a mark. */
    private static final int WITHOUT_JOINS = 2;

    private static final int CHECKSUM_LENGTH_BYTES = 4;

    private LedgerSnapshot() {}

    /** Returns the snapshot in one array. */
    public static byte[] write(Ledger ledger) {
        return capture(ledger).toByteArray();
    }

    /** Returns the snapshot, which stays as it is while the ledger goes on, and which any thread may read. */
    public static ByteChunks capture(Ledger ledger) {
        ByteWriter out = new ByteWriter(4_096);
        List<SnapshotSection> sections = SnapshotSection.neededBy(ledger);
        boolean inBlocks = ledger.version >= LedgerVersions.WITH_PRUNED_OUTCOMES || !sections.isEmpty();
        List<ByteBuffer> blocks = new ArrayList<>();
        writeState(out, ledger, inBlocks, inBlocks ? set -> set.writeBlocksTo(out, blocks) : set -> set.writeTo(out));
        if (inBlocks) {
            SnapshotSection.writeAll(out, sections, ledger);
        }
        byte[] head = out.writeLong(ledger.hash()).writeInt(0).toByteArray();
        if (inBlocks) {
            ByteBuffer.wrap(head).putInt(1, head.length);
        }
        int checked = head.length - CHECKSUM_LENGTH_BYTES;
        ByteBuffer.wrap(head).putInt(checked, checksum(head, checked));
        return ByteChunks.of(head).followedBy(ByteChunks.of(blocks));
    }

    private static void writeState(ByteWriter out, Ledger ledger, boolean inBlocks, Consumer<SequenceSet> sets) {
        boolean runs = inBlocks
                || ledger.sessions.all().stream().anyMatch(session -> !session.runs.isEmpty())
                || ledger.resources.all().stream()
                        .anyMatch(resource ->
                                !resource.reportsOwed.isEmpty() || !resource.reached.equals(Resources.NOWHERE));
        boolean ranges = runs || !ledger.ranges.isEmpty();
        boolean keptLocks = ranges || KeptLocksSnapshot.isNeeded(ledger);
        boolean audit = keptLocks || !ledger.audit.isEmpty();
        boolean deciders = audit || ledger.sessions.all().stream().anyMatch(Session::decidesElsewhere);
        boolean announcements = deciders || !ledger.announcements.isEmpty();
        boolean databases = announcements || ledger.resources.anyDatabase();
        boolean raised = databases || ledger.version > LedgerVersions.FIRST;
        boolean registry = raised || !ledger.registry.isEmpty();
        boolean locks = registry || !ledger.locks.isUntouched();
        boolean marks = locks || ledger.resources.anyMark();
        boolean joins = marks || hasJoins(ledger);
        int withRanges = runs ? WITHOUT_BLOCKS : WITHOUT_RUNS;
        int withKeptLocks = ranges ? withRanges : WITHOUT_RANGES;
        int withAudit = keptLocks ? withKeptLocks : WITHOUT_KEPT_LOCKS;
        int withDeciders = audit ? withAudit : WITHOUT_AUDIT;
        int withAnnouncements = deciders ? withDeciders : WITHOUT_DECIDERS;
        int withDatabases = announcements ? withAnnouncements : WITHOUT_ANNOUNCEMENTS;
        if (inBlocks) {
            out.writeByte(FORMAT_VERSION).writeInt(0); // the length of the head, once it is known
        } else {
            out.writeByte(databases ? withDatabases : format(joins, marks, locks, registry, raised));
        }
        GroupId group = ledger.group;
        out.writeLong(group == null ? 0 : group.bits()).writeInt(ledger.incarnation);
        out.writeVar(ledger.index).writeVar(ledger.term).writeLong(ledger.timeMs);
        out.writeVar(ledger.notedIndex).writeLong(ledger.notedHash);
        out.writeVar(ledger.sessions.all().size());
        ledger.sessions.all().forEach(session -> writeSession(out, session, sets));
        out.writeVar(ledger.transactions.size());
        ledger.transactions.all().forEach(transaction -> writeTransaction(out, transaction, joins));
        out.writeVar(ledger.resources.size());
        ledger.resources.all().forEach(resource -> writeResource(out, resource));
        out.writeVar(ledger.incidents.size());
        ledger.incidents.all().forEach(incident -> IncidentCodec.write(out, incident));
        out.writeVar(ledger.incidents.closedCount());
        ledger.incidents.closed().forEach(incident -> IncidentCodec.write(out, incident));
        out.writeVar(ledger.resolutions.size());
        ledger.resolutions.all().forEach(resolved -> writeResolved(out, resolved));
        if (joins) {
            out.writeVar(ledger.joins.size());
            ledger.joins.each(joined -> {
                joined.gtrid().writeTo(out);
                CommandCodec.writeSessions(out, joined.sessions());
            });
            ledger.sessions.all().forEach(session -> {
                out.writeVar(session.abortedWithJoined.size());
                session.abortedWithJoined.forEach(out::writeVar);
            });
        }
        if (marks) {
            ledger.resources.all().forEach(resource -> out.writeVar(resource.mark));
        }
        if (locks) {
            LocksSnapshot.write(out, ledger.locks);
        }
        if (registry) {
            RegistrySnapshot.write(out, ledger.registry);
        }
        if (raised) {
            out.writeVar(ledger.version);
        }
        if (databases) {
            ledger.resources
                    .all()
                    .forEach(resource -> out.writeString(resource.database).writeString(resource.databaseBy));
        }
        if (announcements) {
            out.writeVar(ledger.announcements.size());
            ledger.announcements.all().forEach(announced -> {
                announced.gtrid().writeTo(out.writeVar(announced.place()));
                CommandCodec.writeDecidedBranches(out, announced.branches());
            });
        }
        if (deciders) {
            DecidersSnapshot.write(out, ledger, sets);
        }
        if (audit) {
            AuditSnapshot.write(out, ledger.audit);
        }
        if (keptLocks) {
            KeptLocksSnapshot.write(out, ledger);
        }
        if (ranges) {
            ledger.ranges.writeTo(out);
        }
        if (runs) {
            ledger.sessions.all().forEach(session -> session.runs.writeTo(out));
            DecidersSnapshot.writeReportsAndPositions(out, ledger);
        }
    }

    /** Returns the oldest format that has room for all of this. */
    private static int format(boolean joins, boolean marks, boolean locks, boolean registry, boolean raised) {
        if (raised) {
            return WITHOUT_DATABASES;
        } else if (registry) {
            return WITHOUT_VERSION;
        } else if (locks) {
            return WITHOUT_REGISTRY;
        } else if (marks) {
            return WITHOUT_LOCKS;
        }
        return joins ? WITHOUT_MARKS : WITHOUT_JOINS;
    }

    private static boolean hasJoins(Ledger ledger) {
        return !ledger.joins.isEmpty()
                || ledger.sessions.all().stream().anyMatch(session -> !session.abortedWithJoined.isEmpty())
                || ledger.transactions.all().stream().anyMatch(transaction -> !transaction.joins.isEmpty());
    }

    /** See {@link #read(ByteChunks)}. */
    public static Ledger read(byte[] bytes) {
        return read(ByteChunks.of(bytes));
    }

    /**
     * Returns a ledger that goes on using these bytes, so they must not be changed afterwards.
     *
     * @throws MalformedBytesException if the bytes are no snapshot of a known format, or their state has another hash
     */
    public static Ledger read(ByteChunks snapshot) {
        int version = Byte.toUnsignedInt(snapshot.slice(0, 1).toBuffer().get());
        if (version < WITHOUT_JOINS || version > FORMAT_VERSION) {
            throw new MalformedBytesException(
                    "the snapshot has format " + version + ", but this Nemcon version reads formats " + WITHOUT_JOINS
                            + " to " + FORMAT_VERSION + "; upgrade this node before the group uses it");
        }
        boolean inBlocks = version > WITHOUT_BLOCKS;
        long headLength = inBlocks ? snapshot.slice(1, Integer.BYTES).toBuffer().getInt() : snapshot.length();
        ByteChunks head = snapshot.slice(0, headLength - CHECKSUM_LENGTH_BYTES);
        if (head.checksum()
                != snapshot.slice(head.length(), CHECKSUM_LENGTH_BYTES)
                        .toBuffer()
                        .getInt()) {
            throw new MalformedBytesException(
                    "a snapshot of " + Plurals.count(snapshot.length(), "byte") + " is damaged: its checksum differs");
        }
        ByteReader in =
                new ByteReader(head.from(inBlocks ? 1 + Integer.BYTES : 1).toByteArray());
        SnapshotBlocks blocks = new SnapshotBlocks(snapshot.from(headLength));
        Ledger ledger = decode(
                in,
                version,
                inBlocks ? () -> SequenceSet.readBlocksFrom(in, blocks::next) : () -> SequenceSet.readFrom(in));
        blocks.requireEnd();
        return ledger;
    }

    private static Ledger decode(ByteReader in, int version, Supplier<SequenceSet> sets) {
        Ledger ledger = new Ledger();
        try {
            readState(in, ledger, version > WITHOUT_JOINS, sets);
            if (version > WITHOUT_MARKS) {
                ledger.resources.all().forEach(resource -> resource.mark = in.readVar());
            }
            if (version > WITHOUT_LOCKS) {
                LocksSnapshot.read(in, ledger.locks);
            }
            if (version > WITHOUT_REGISTRY) {
                RegistrySnapshot.read(in, ledger);
            }
            if (version > WITHOUT_VERSION) {
                ledger.version = in.readCount(Integer.MAX_VALUE);
            }
            if (version > WITHOUT_DATABASES) {
                ledger.resources.all().forEach(resource -> {
                    resource.database = in.readString();
                    resource.databaseBy = in.readString();
                });
            }
            for (int left = version > WITHOUT_ANNOUNCEMENTS ? in.readCount(Limits.UNFINISHED_TRANSACTIONS_MAX) : 0;
                    left > 0;
                    left--) {
                ledger.announcements.add(in.readVar(), Gtrid.readFrom(in), readBranches(in));
            }
            if (version > WITHOUT_DECIDERS) {
                DecidersSnapshot.read(in, ledger, sets);
            }
            if (version > WITHOUT_AUDIT) {
                AuditSnapshot.read(in, ledger.audit);
            }
            if (version > WITHOUT_KEPT_LOCKS) {
                KeptLocksSnapshot.read(in, ledger);
            }
            if (version > WITHOUT_RANGES) {
                ledger.ranges.readFrom(in);
            }
            if (version > WITHOUT_RUNS) {
                ledger.sessions.all().forEach(session -> session.runs.readFrom(in, version > WITHOUT_OWED_REPORTS));
            }
            if (version > WITHOUT_OWED_REPORTS) {
                DecidersSnapshot.readReportsAndPositions(in, ledger);
            }
            if (version > WITHOUT_BLOCKS) {
                SnapshotSection.readAll(in, ledger);
            }
        } catch (IllegalArgumentException badValue) {
            throw new MalformedBytesException("a snapshot has an invalid value: " + badValue.getMessage());
        }
        long hash = in.readLong();
        in.requireEnd("a snapshot");
        if (hash != ledger.hash()) {
            throw new MalformedBytesException("a snapshot at index " + ledger.index
                    + " is damaged: the state read from it does not match its hash");
        }
        return ledger;
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, 0, length);
        return (int) checksum.getValue();
    }

    private static void readState(ByteReader in, Ledger ledger, boolean joins, Supplier<SequenceSet> sets) {
        long group = in.readLong();
        ledger.group = group == 0 ? null : new GroupId(group);
        ledger.incarnation = in.readInt();
        ledger.index = in.readVar();
        ledger.term = in.readVar();
        ledger.timeMs = in.readLong();
        ledger.notedIndex = in.readVar();
        ledger.notedHash = in.readLong();
        for (int left = in.readCount(Integer.MAX_VALUE); left > 0; left--) {
            ledger.sessions.add(readSession(in, sets));
        }
        for (int left = in.readCount(Integer.MAX_VALUE); left > 0; left--) {
            ledger.transactions.add(readTransaction(in, joins));
        }
        for (int left = in.readCount(Limits.RESOURCES_MAX); left > 0; left--) {
            readResource(in, ledger.resources);
        }
        for (int left = in.readCount(Limits.INCIDENTS_OPEN_MAX); left > 0; left--) {
            ledger.incidents.add(IncidentCodec.read(in));
        }
        for (int left = in.readCount(Limits.INCIDENTS_CLOSED_MAX); left > 0; left--) {
            ledger.incidents.add(IncidentCodec.read(in));
        }
        for (int left = in.readCount(Limits.RESOLUTIONS_MAX); left > 0; left--) {
            ledger.resolutions.add(readResolved(in));
        }
        for (int left = joins ? in.readCount(Limits.JOINED_TRANSACTIONS_MAX) : 0; left > 0; left--) {
            Gtrid gtrid = Gtrid.readFrom(in);
            CommandCodec.readSessions(in).forEach(session -> ledger.joins.add(gtrid, session));
        }
        if (joins) {
            ledger.sessions.all().forEach(session -> readAbortedWithJoined(in, session));
        }
    }

    private static void readAbortedWithJoined(ByteReader in, Session session) {
        for (int left = in.readCount(Integer.MAX_VALUE); left > 0; left--) {
            session.abortedWithJoined.add(in.readVar());
        }
    }

    private static void writeSession(ByteWriter out, Session session, Consumer<SequenceSet> sets) {
        out.writeVar(session.id.index()).writeLong(session.keyHigh).writeLong(session.keyLow);
        Enums.write(out, session.kind);
        out.writeString(session.name).writeInt(session.ttlMs).writeLong(session.openedMs);
        out.writeBoolean(session.endReason != null);
        if (session.endReason != null) {
            Enums.write(out, session.endReason);
            out.writeLong(session.endedMs).writeVar(session.endIndex);
        }
        out.writeVar(session.watermark);
        sets.accept(session.committed);
        sets.accept(session.aborted);
        out.writeVar(session.acknowledged).writeVar(session.results.size());
        session.results.forEach((number, kept) ->
                out.writeVar(number).writeLong(kept.requestHash()).writeBytes(ResultCodec.encode(kept.result())));
        out.writeVar(session.unfinished);
    }

    private static Session readSession(ByteReader in, Supplier<SequenceSet> sets) {
        Session session = new Session(
                new SessionId(in.readVar()),
                in.readLong(),
                in.readLong(),
                Enums.read(in, SessionKind.values()),
                in.readString(),
                in.readInt(),
                in.readLong());
        if (in.readBoolean()) {
            session.endReason = Enums.read(in, EndReason.values());
            session.endedMs = in.readLong();
            session.endIndex = in.readVar();
        }
        session.watermark = in.readVar();
        session.committed = sets.get();
        session.aborted = sets.get();
        session.acknowledged = in.readVar();
        for (int left = in.readCount(Integer.MAX_VALUE);
                left > 0;
                left--) { // no limit here: released claims are kept beyond it
            session.results.put(in.readVar(), new Session.Kept(in.readLong(), ResultCodec.decode(in.readBytes())));
        }
        session.unfinished = in.readCount(Integer.MAX_VALUE);
        return session;
    }

    private static void writeTransaction(ByteWriter out, Transactions.Transaction transaction, boolean joins) {
        transaction.gtrid.writeTo(out.writeVar(transaction.place));
        Enums.write(out, transaction.decision);
        Enums.write(out, transaction.reason);
        out.writeLong(transaction.decidedMs).writeVar(transaction.branchCount);
        CommandCodec.writeDecidedBranches(out, transaction.branches);
        if (joins) {
            CommandCodec.writeSessions(out, transaction.joins);
        }
    }

    private static List<DecidedBranch> readBranches(ByteReader in) {
        return in.readList(Integer.MAX_VALUE, DecidedBranch::readFrom);
    }

    private static Transactions.Transaction readTransaction(ByteReader in, boolean joins) {
        long place = in.readVar();
        Gtrid gtrid = Gtrid.readFrom(in);
        Decision decision = Enums.read(in, Decision.values());
        Reason reason = Enums.read(in, Reason.values());
        long decidedMs = in.readLong();
        int branchCount = in.readCount(Integer.MAX_VALUE);
        List<DecidedBranch> branches = readBranches(in);
        List<SessionId> joined = joins ? CommandCodec.readSessions(in) : List.of();
        return new Transactions.Transaction(place, gtrid, decision, reason, decidedMs, branchCount, branches, joined);
    }

    private static void writeResource(ByteWriter out, Resources.Resource resource) {
        out.writeString(resource.name.value()).writeVar(resource.scannedThrough).writeLong(resource.scannedMs);
        out.writeList(resource.agents, (to, agent) -> to.writeVar(agent.index()));
        out.writeVar(resource.words.size());
        resource.words.forEach((session, number) -> out.writeVar(session).writeVar(number));
    }

    private static void readResource(ByteReader in, Resources resources) {
        Resources.Resource resource = resources.add(new ResourceName(in.readString()));
        resource.scannedThrough = in.readVar();
        resource.scannedMs = in.readLong();
        resource.agents.addAll(in.readList(Limits.AGENTS_PER_RESOURCE_MAX, from -> new SessionId(from.readVar())));
        for (int left = in.readCount(Limits.SESSIONS_ALIVE_MAX); left > 0; left--) {
            resource.words.put(in.readVar(), in.readVar());
        }
    }

    private static void writeResolved(ByteWriter out, Resolutions.Resolved resolved) {
        resolved.gtrid().writeTo(out);
        Enums.write(out, resolved.decision());
        out.writeString(resolved.who())
                .writeString(resolved.why())
                .writeLong(resolved.atMs())
                .writeVar(resolved.atIndex());
    }

    private static Resolutions.Resolved readResolved(ByteReader in) {
        return new Resolutions.Resolved(
                Gtrid.readFrom(in),
                Enums.read(in, Decision.values()),
                in.readString(),
                in.readString(),
                in.readLong(),
                in.readVar());
    }
}
