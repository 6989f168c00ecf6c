package io.nemcon.core.protocol;

import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer.PrimaryAnswer;
import io.nemcon.core.text.Plurals;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A session's request about transactions that one of their databases decides, by its own commit. The ledger is told of
 * those decisions late, and knows which databases to ask until then.
 */
public sealed interface DeciderCommand extends SessionCommand {

    /**
     * Names resources in which transactions of this session may be decided. Has to be answered before the first one is.
     * Without any resource it only finds out whether the ledger knows of deciding databases.
     *
     * @param sequence of a transaction of this session that was begun before and is to be decided there all the same; 0
     *     for none. Answered with NotApplicable if it is aborted by now: its branches may be rolled back already,
     *     because nobody would have asked that database
     */
    record DecidesIn(List<ResourceName> resources, long sequence) implements DeciderCommand {

        /**
         * Last resources that one command registers. Before ledger version 7 it is also the limit for a whole session.
         */
        public static final int RESOURCES_MAX = 64;

        public DecidesIn {
            resources = List.copyOf(resources);
        }

        /** Creates one for transactions that begin once this is answered. */
        public DecidesIn(List<ResourceName> resources) {
            this(resources, 0);
        }
    }

    /**
     * Takes a resource off the list of those that may decide transactions of this session, because its data source was
     * closed. The sender knows that every decision that it sent there is rolled back, or was reported to the group. Has
     * to be sent with a request number, so that a late copy does not undo a later {@link DecidesIn}.
     */
    record DecidesNoMore(ResourceName resource) implements DeciderCommand {}

    /**
     * Says that the session is about to work in this run of a resource's server, and which transaction number it drew
     * there. Commits that databases decide are reported late, so a report from an earlier run may come after the
     * resource was checked. With this number the ledger can still tell whether the resource has lost them. A
     * process sends it for each of its sessions that has open transactions, also for one that has ended.
     *
     * @param run is higher for each later start of the server
     */
    record Admitted(ResourceName resource, long run, long number) implements DeciderCommand {}

    /**
     * Reports where a database's write-ahead log stood at a commit of this process. A standby that takes over with less
     * has lost that commit, which transaction numbers show only until other programs have used them again.
     */
    record Reached(ResourceName resource, long timeline, long position) implements DeciderCommand {}

    /**
     * Reports that a complete logical copy has replaced the resource's database, so that its transaction numbers count
     * anew. Answered with {@link Result.NotApplicable} if anything may have stayed behind in the former one.
     *
     * @param database the copy's identity
     * @param endedBelow the copy has all transactions of the former database that had a lower number
     */
    record Moved(ResourceName resource, String database, long endedBelow) implements DeciderCommand {

        public Moved {
            if (database.isEmpty() || database.length() > Recognize.DATABASE_LENGTH_MAX) {
                throw new IllegalArgumentException("the identity of a database has " + database.length()
                        + " characters, but must have 1 to " + Recognize.DATABASE_LENGTH_MAX);
            }
        }
    }

    /**
     * Reports how far the commits reach that a database has decided for a session, and that the group does not know.
     * The transactions themselves are left to their owner, which may be alive. Sent by the agent of the deciding
     * database when {@link DeciderQuery.ReportsOwed} names the session.
     *
     * @param marks of each other resource the branch with the highest witness; empty if there are no such commits
     */
    record Unreported(ResourceName decider, SessionId owner, List<DecidedBranch> marks) implements DeciderCommand {

        public Unreported {
            marks = List.copyOf(marks);
        }
    }

    /**
     * Asks whether a database has committed these transactions. Sent by the agent of a resource in which branches of
     * them are prepared, and whose session has ended or does nothing about them. Answered with {@link Result.Outcomes}:
     * COMMITTED and ABORTED are final; PENDING means that the databases are being asked, or that the owner may still
     * decide. The resource's agent is woken when they have answered.
     *
     * @param deciders for each transaction, who could have decided it; empty if that is not known of any. Needs version
     *     7 of the ledger
     */
    record Settle(ResourceName resource, List<Gtrid> gtrids, List<DeciderTag> deciders) implements DeciderCommand {

        /** Transactions in one question to the last resources. */
        public static final int GTRIDS_MAX = 100;

        public Settle {
            gtrids = List.copyOf(gtrids);
            deciders = deciders.stream().allMatch(DeciderTag.UNKNOWN::equals) ? List.of() : List.copyOf(deciders);
            if (!deciders.isEmpty() && deciders.size() != gtrids.size()) {
                throw new IllegalArgumentException("each transaction needs one decider tag, but the command has "
                        + Plurals.count(deciders.size(), "tag") + " for "
                        + Plurals.count(gtrids.size(), "transaction"));
            }
        }

        /** Creates one that has every database asked in which the sessions decide. */
        public Settle(ResourceName resource, List<Gtrid> gtrids) {
            this(resource, gtrids, List.of());
        }

        /** Returns who could have decided the transaction at this index. */
        public DeciderTag deciderOf(int index) {
            return deciders.isEmpty() ? DeciderTag.UNKNOWN : deciders.get(index);
        }
    }

    /**
     * Reports a resource's answer. The question was a write there, so a transaction that it did not commit it never
     * will.
     *
     * @param committed transactions that it has committed
     * @param not transactions that it has not committed
     */
    record Settled(ResourceName decider, List<Gtrid> committed, List<Gtrid> not) implements DeciderCommand {
        public Settled {
            committed = List.copyOf(committed);
            not = List.copyOf(not);
        }
    }

    /**
     * Reports transactions that one of their databases decided to commit. Answered with {@link Result.Suspended} where
     * the group should have decided.
     *
     * @param marks of each resource the branch with the highest witness, which tells later whether the database was set
     *     back; their numbers mean nothing
     */
    record Committed(List<CommittedThere> transactions, List<DecidedBranch> marks) implements DeciderCommand {

        /** Last resource commits in one report. */
        public static final int TRANSACTIONS_MAX = 4_096;

        public Committed {
            transactions = List.copyOf(transactions);
            marks = List.copyOf(marks);
        }

        /** Creates one whose marks are the highest witnesses of each resource among these branches. */
        public static Committed of(List<CommittedThere> transactions, List<DecidedBranch> branches) {
            return new Committed(transactions, marksOf(branches));
        }

        /** Returns of each resource the branch with the highest witness. */
        public static List<DecidedBranch> marksOf(List<DecidedBranch> branches) {
            Map<ResourceName, DecidedBranch> highest = new TreeMap<>();
            for (DecidedBranch branch : branches) {
                if (number(branch) > 0) {
                    highest.merge(branch.resource(), branch, (old, next) -> number(next) > number(old) ? next : old);
                }
            }
            return highest.values().stream().limit(CommandCodec.BRANCHES_MAX).toList();
        }

        private static long number(DecidedBranch branch) {
            return branch.witness().withoutTimeline().number();
        }
    }

    /**
     * Says that databases may decide transactions of this session under locks of their own, and names the resources in
     * which such transactions may have branches. Once it is answered, such a lock is kept until it is known what became
     * of its transaction, also if the session ends or an operator takes the lock away. That holds for transactions that
     * begin later; the group decides the others. Answered with NotApplicable if a resource has no agent that could
     * tell.
     */
    record KeepsLocks(List<ResourceName> resources) implements DeciderCommand {
        public KeepsLocks {
            resources = List.copyOf(resources);
        }
    }

    /**
     * Reports that no branch of these committed transactions is prepared in this resource any more. Their locks may
     * wait for that.
     */
    record LookedThrough(ResourceName resource, List<Gtrid> gtrids) implements DeciderCommand {
        public LookedThrough {
            gtrids = List.copyOf(gtrids);
        }
    }

    /**
     * Names databases of transactions that the ledger has just heard of, as unfinished or in an incident. Only for
     * operators: the ledger does not otherwise learn a transaction's last resource, or its finished branches.
     */
    record UsedDatabases(List<Gtrid> gtrids, List<ResourceName> resources) implements DeciderCommand {
        public UsedDatabases {
            gtrids = List.copyOf(gtrids);
            resources =
                    resources.stream().distinct().limit(DecidesIn.RESOURCES_MAX).toList();
        }
    }

    /**
     * Reports the server that accepts writes under a resource's name. The sender has to read {@code version} first, and
     * look at the server second. Answered with NotApplicable if the version has changed since.
     *
     * @param server its id; empty if an agent has found none
     */
    record ServerFound(ResourceName resource, String server, long version, Kind kind) implements DeciderCommand {

        /** Characters in the text that identifies a database server. */
        public static final int SERVER_LENGTH_MAX = 200;

        /** New constants go at the end. */
        public enum Kind {
            /** An agent does its {@link PrimaryAnswer.Duty}. */
            BY_AGENT,
            /** The sender wants to work in this server. */
            CLAIM,
            /** The same, and it has waited long enough for the agents. */
            CLAIM_AFTER_TIMEOUT
        }

        public ServerFound {
            if (server.length() > SERVER_LENGTH_MAX || server.isEmpty() && kind != Kind.BY_AGENT) {
                throw new IllegalArgumentException(
                        "a server's id has 1 to " + SERVER_LENGTH_MAX + " characters, not " + server.length());
            }
        }
    }

    /**
     * Reports a durable step of the sender's commit counter. Answered with NotApplicable if the ledger does not go on with
     * this row, so that the sender has to begin another.
     *
     * @param first whether the row is new. It replaces the sender's former row
     * @param verified the rows of ended sessions that the transaction of a first step has found intact. The new row stands
     *     for them, so the ledger forgets them
     */
    record Counted(ResourceName resource, PrimaryAnswer.Counter counter, boolean first, List<Long> verified)
            implements DeciderCommand {

        /** Commit counters that are kept for one resource. Beyond it, the one with the oldest step is forgotten. */
        public static final int COUNTERS_MAX = 1_000;

        public Counted {
            verified = List.copyOf(verified);
        }
    }

    /**
     * A transaction that was committed by a database's own decision.
     *
     * @param left its branches that are not known to be committed, for agents to finish
     */
    record CommittedThere(Gtrid gtrid, List<DecidedBranch> left) {
        public CommittedThere {
            left = List.copyOf(left);
        }
    }
}
