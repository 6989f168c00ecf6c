package io.nemcon.core.protocol;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.text.Plurals;
import java.util.List;

/** A session's request to the ledger. */
public sealed interface SessionCommand
        permits SessionCommand.Decide,
                SessionCommand.Join,
                SessionCommand.DescribeService,
                SessionCommand.Finished,
                SessionCommand.RegisterAgent,
                SessionCommand.UnregisterAgent,
                SessionCommand.Scanned,
                SessionCommand.OpenIncident,
                SessionCommand.Recognize,
                DeciderCommand,
                LockCommand,
                RegistryCommand {

    /**
     * Decides a transaction. Only the session that began it may decide COMMIT; any session that must not wait for it
     * may decide ABORT.
     *
     * @param branches the prepared branches, each to be reported finished before the transaction retires
     * @param joins for COMMIT: the sessions that joined it and agreed, in the order of their joining; refused if any is
     *     missing
     * @param tokens for COMMIT: of the locks that it relies on; if one of them is lost, the transaction is aborted
     */
    record Decide(
            Gtrid gtrid,
            Decision decision,
            Reason reason,
            List<DecidedBranch> branches,
            List<SessionId> joins,
            List<Long> tokens)
            implements SessionCommand {
        /** Earlier releases can't read the reason DEADLOCK, so it never reaches the ledger. */
        public Decide {
            reason = reason == Reason.DEADLOCK ? Reason.APPLICATION : reason;
            branches = List.copyOf(branches);
            joins = List.copyOf(joins);
            tokens = List.copyOf(tokens);
        }

        /** Creates the decision of a transaction that relies on no lock. */
        public Decide(
                Gtrid gtrid, Decision decision, Reason reason, List<DecidedBranch> branches, List<SessionId> joins) {
            this(gtrid, decision, reason, branches, joins, List.of());
        }

        /** Creates the decision of a transaction that no other session has joined. */
        public Decide(Gtrid gtrid, Decision decision, Reason reason, List<DecidedBranch> branches) {
            this(gtrid, decision, reason, branches, List.of(), List.of());
        }
    }

    /**
     * Joins a transaction that another session began; refused once the transaction is decided. Answered with
     * NotApplicable if the key is wrong, or missing where it is needed. Without a key it has to be answered before any
     * work is done. With one it follows the leader's admission, and aborts the transaction if the session has ended.
     *
     * @param key see {@code JoinSecret}
     */
    record Join(Gtrid gtrid, long key) implements SessionCommand {

        /** Stands for a missing key. */
        public static final long NO_KEY = 0;

        /** Creates a join without a key. */
        public Join(Gtrid gtrid) {
            this(gtrid, NO_KEY);
        }

        /** Leaves out the key, which is a secret. */
        @Override
        public String toString() {
            return "Join[gtrid=" + gtrid + "]";
        }
    }

    /**
     * Describes the session's part in calls of services, before the first one.
     *
     * @param number counts up within the session from 1: copies overtake each other, and the highest number counts
     * @param servesCalls whether a leader may admit calls for it, so that the next leader has to ask it for them
     * @param hashes sessions that have one of these in common are instances of the same service
     */
    record DescribeService(long number, boolean servesCalls, List<Integer> hashes) implements SessionCommand {

        /** Hashes by which the instances of a service recognize each other. */
        public static final int HASHES_MAX = 64;

        /** Describes a session that has said nothing. */
        public static final DescribeService NONE = new DescribeService(0, false, List.of());

        public DescribeService {
            hashes = List.copyOf(hashes);
        }

        /** Reads what {@link #writeTo} has written. */
        public static DescribeService readFrom(ByteReader in) {
            return new DescribeService(in.readVar(), in.readBoolean(), in.readList(HASHES_MAX, ByteReader::readInt));
        }

        public ByteWriter writeTo(ByteWriter out) {
            out.writeVar(number).writeBoolean(servesCalls).writeVar(hashes.size());
            hashes.forEach(out::writeInt);
            return out;
        }
    }

    /** Reports branches in which the decision was carried out. Repeats and unknown branches are ignored. */
    record Finished(List<FinishedBranch> branches) implements SessionCommand {
        public Finished {
            branches = List.copyOf(branches);
        }
    }

    /**
     * Offers the session as agent of a resource. The first one alive is the active one.
     *
     * @param number higher than those of all that the session sent before about being an agent of this resource: copies
     *     of requests overtake each other on the way, and the highest number counts
     */
    record RegisterAgent(ResourceName resource, long number) implements SessionCommand {

        /**
         * Lowest number of an agent that also finishes branches whose transaction another database may have decided.
         * Agents of the first release leave these alone, and count from 1.
         */
        public static final long KNOWS_DECIDERS = 1L << 32;

        /** Lowest number of an agent that also asks {@link Query.RestoreQuery.MayCommit} before it commits a branch. */
        public static final long HOLDS_BRANCHES = 1L << 33;
    }

    /**
     * Withdraws the session as agent of a resource.
     *
     * @param number as in {@link RegisterAgent}
     */
    record UnregisterAgent(ResourceName resource, long number) implements SessionCommand {}

    /**
     * Reports a full scan: nothing of an ended session is left prepared in the resource.
     *
     * @param throughIndex the ledger index at which the scan began
     */
    record Scanned(ResourceName resource, long throughIndex) implements SessionCommand {}

    /** Opens an incident that a person has to settle. There is one open incident for each kind, resource and branch. */
    record OpenIncident(IncidentKind kind, ResourceName resource, String branch, String evidence)
            implements SessionCommand {

        /** Characters in the evidence of an incident. */
        public static final int EVIDENCE_LENGTH_MAX = 1_000;

        private static final int BRANCH_LENGTH_MAX = 400;

        public OpenIncident {
            if (branch.length() > BRANCH_LENGTH_MAX || evidence.length() > EVIDENCE_LENGTH_MAX) {
                throw new IllegalArgumentException("the incident can't be opened: its branch name has "
                        + Plurals.count(branch.length(), "character") + " (limit " + BRANCH_LENGTH_MAX
                        + "), and its description has "
                        + evidence.length() + " (limit " + EVIDENCE_LENGTH_MAX + ")");
            }
        }

        /** Cuts texts that are too long, such as a driver's message, because the incident must be opened anyway. */
        public static OpenIncident of(IncidentKind kind, ResourceName resource, String branch, String evidence) {
            return new OpenIncident(kind, resource, cut(branch, BRANCH_LENGTH_MAX), cut(evidence, EVIDENCE_LENGTH_MAX));
        }

        private static String cut(String text, int max) {
            if (text.length() <= max) {
                return text;
            }
            return text.substring(0, Character.isHighSurrogate(text.charAt(max - 1)) ? max - 1 : max);
        }
    }

    /**
     * Says which database the session reaches under the resource's name. Answered with {@link Result.OtherDatabase} if
     * the group knows another one by that name, and with NotApplicable if no agent has made the resource known yet.
     *
     * @param database the identity of the database
     * @param before its identity until now, where the session has found that it is the same database; else empty. Equal
     *     to {@code database} to ask without making it known: then it is answered with NotApplicable if the group knows
     *     none
     */
    record Recognize(ResourceName resource, String database, String before) implements SessionCommand {

        /** Characters in the identity of a database. */
        public static final int DATABASE_LENGTH_MAX = 200;

        public Recognize {
            if (database.isEmpty()
                    || database.length() > DATABASE_LENGTH_MAX
                    || before.length() > DATABASE_LENGTH_MAX) {
                throw new IllegalArgumentException(
                        "the identity of a database must have 1 to " + DATABASE_LENGTH_MAX + " characters, but has "
                                + database.length() + ", and its previous identity has " + before.length());
            }
        }
    }
}
