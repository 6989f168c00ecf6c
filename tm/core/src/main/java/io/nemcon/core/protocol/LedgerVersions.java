package io.nemcon.core.protocol;

import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * The ledger versions that this software knows. A group has one version in force, and commands of a later one are not
 * written into its log: so nodes can be upgraded one by one, and none meets a command that it does not know. Once every
 * member knows a later version, the leader puts it in force by {@link Command.RaiseVersion}; it never goes back.
 * Snapshots keep it. A flag for each feature, in place of one version, would allow combinations that nobody has tested.
 *
 * <pre>
 * 1   all of the first release
 * 2   which database a resource is, and who made it known ({@link SessionCommand.Recognize}); witnesses may have a
 *     timeline; the evidence for a database that was set back names the reporter; branches whose work is seen before
 *     the decision are announced ({@link LockCommand.Announce})
 * 3   transactions that one of their databases decides ({@link DeciderCommand}); a lock that an operator takes away
 *     waits for undecided transactions that other sessions have joined
 * 4   agents that know of version 3 come before those that don't
 * 5   the audit: what operators said is kept, and what they did outside of the ledger ({@link OperatorCommand.Note})
 * 6   transactions that a database decides under locks of their own ({@link DeciderCommand.KeepsLocks})
 * 7   only databases that could have decided a transaction are asked about it; a session decides in any number of
 *     them, and withdraws one that it has closed; a database that was set back is not believed when it says no;
 *     commits that are reported after a restore still show it ({@link DeciderCommand.Admitted}), and
 *     agents are asked for them ({@link DeciderCommand.Unreported}); positions in the
 *     write-ahead logs of databases ({@link DeciderCommand.Reached})
 * 8   the log may have entries for the tree of ZooKeeper's clients, and snapshots may have that tree
 * 9   the registry may have instances that were registered through another protocol ({@link Command.UpdateForeign});
 *     a write to the tree may come from a superuser
 * 10  the registry may have instances of Eureka's and Consul's clients, with their documents; a session may take
 *     locks for a transaction that it has joined ({@link LockCommand.AcquireJoined})
 * 11  a session may have the name of the credential that opened it;
 *     old outcomes of living sessions are forgotten, and snapshots have outcomes in blocks;
 *     unfinished transactions and incidents name all their databases ({@link DeciderCommand.UsedDatabases})
 * 12  a database may decide a transaction under locks of its session ({@link LockCommand.Announce} without branches)
 * 13  the tree has no limits on paths, sizes and session timeouts beyond those of the ports and the memory budget; it
 *     keeps the zxids of imported nodes, and the credentials that have registered service instances; only the memory
 *     budget limits the number of foreign instances, and their documents may be longer and name a credential;
 *     an operator may remove an instance ({@link OperatorCommand.RemoveInstance})
 * 14  committed branches that are prepared in a restored database are held until an operator has said what was
 *     restored ({@link OperatorCommand.DeclareRestore}), and may then be rolled back; a resource is bound to one
 *     database server ({@link DeciderCommand.ServerFound}); it may be removed while sessions that have closed it are
 *     alive; commit counters ({@link DeciderCommand.Counted}); joins need a key ({@code JoinSecret}), and are
 *     then logged after the leader has admitted them ({@link SessionCommand.DescribeService}); the minimum time of a
 *     lock outlasts its session ({@link LockCommand.Reserve})
 * 15  fencing tokens are above the time at which the newest session was opened, in microseconds; a logical copy
 *     may replace a database ({@link DeciderCommand.Moved}); work may go on after a loss
 *     ({@link OperatorCommand.ChooseOnLoss}); a restore incident may be closed once its held transactions are decided;
 *     a {@link Witness} may have a log position
 * </pre>
 *
 * <p>A release needs a new version if it writes something that the release before would stop at, or would apply in
 * another way:
 *
 * <ul>
 *   <li>{@link #OURS} gets the next number, and the table above says what is new.
 *   <li>{@code neededBy} returns it for each command that is new or has a new constant.
 *   <li>A changed rule for an old command checks the ledger's version first. So does a changed text of a refusal or
 *       an incident, because these are part of the state.
 *   <li>Snapshots and the state's hash stay the same as long as the state has nothing new in it.
 * </ul>
 *
 * @param newest the latest known version
 * @param neededBy returns the version that a command needs
 */
public record LedgerVersions(int newest, ToIntFunction<Command> neededBy) {

    /** The version of a group that has never raised it. */
    public static final int FIRST = 1;

    /** Since this version the ledger knows which database a resource is. */
    public static final int WITH_DATABASES = 2;

    /** Since this version locks wait until work that was seen before an abort is undone. */
    public static final int WITH_ANNOUNCEMENTS = 2;

    /** Since this version the ledger knows which databases to ask for their own decisions. */
    public static final int WITH_DECIDERS = 3;

    /**
     * Since this version a lock that an operator takes away waits for undecided transactions that others have joined.
     */
    public static final int WITH_LOCKS_KEPT_FOR_JOINED = 3;

    /**
     * Since this version an agent of the first release is active only where there is no later one: it leaves branches
     * alone whose transaction a database decides.
     */
    public static final int WITH_RANKED_AGENTS = 4;

    /** Since this version the ledger keeps what operators said, and what came of it. */
    public static final int WITH_AUDIT = 5;

    /** Since this version a lock may wait for what databases say of its transaction. */
    public static final int WITH_KEPT_LOCKS = 6;

    /** Since this version a transaction waits only for databases that could have decided it. */
    public static final int WITH_DECIDER_TAGS = 7;

    /** Since this version a node knows the log entries that are not for the ledger, but for ZooKeeper's clients. */
    public static final int WITH_TREE = 8;

    /** Since this version the registry may have instances that belong to no session. */
    public static final int WITH_FOREIGN_INSTANCES = 9;

    /** Since this version a node lets the writes of a superuser pass the tree's ACLs. An older one would refuse them. */
    public static final int WITH_SUPERUSER = 9;

    /** Since this version foreign instances may come from the clients of Eureka and Consul. */
    public static final int WITH_DISCOVERY_PORTS = 10;

    /** Since this version old outcomes of living sessions are forgotten, and snapshots have outcomes in blocks. */
    public static final int WITH_PRUNED_OUTCOMES = 11;

    /** Since this version a session may take locks for a transaction that it has joined. */
    public static final int WITH_JOINED_LOCKS = 10;

    /** Since this version the ledger knows which credential has opened a session. */
    public static final int WITH_CREDENTIALS = 11;

    /** Since this version unfinished transactions and incidents name all their databases. */
    public static final int WITH_USED_DATABASES = 11;

    /** Since this version the locks of an announcement without branches wait for the session's last resources. */
    public static final int WITH_ANNOUNCED_LOCKS = 12;

    /** Since this version the state behind the ports for other protocols has limits that suit a large site. */
    public static final int WITH_LARGE_SITES = 13;

    /** Since this version the committed branches of a restored database wait for an operator. */
    public static final int WITH_HELD_BRANCHES = 14;

    /** Since this version a resource is bound to one database server, so that a copy is refused. */
    public static final int WITH_PRIMARIES = 14;

    /** Since this version the ledger keeps the commit counters of databases. */
    public static final int WITH_COUNTERS = 14;

    /** Since this version a session may have to show a key to join a transaction. */
    public static final int WITH_JOIN_KEYS = 14;

    /** Since this version a lock may have a minimum time that outlasts its session. */
    public static final int WITH_MINIMUM_TIMES = 14;

    /** Since this version fencing tokens follow the time, so that they also rise from one ledger to the next. */
    public static final int WITH_TOKENS_FROM_TIME = 15;

    /** Since this version a complete logical copy may replace a database without an operator. */
    public static final int WITH_MOVES = 15;

    /** Since this version work can go on after a loss without an operator, or without a wait for agents. */
    public static final int WITH_QUICK_RESUMPTION = 15;

    /** Since this version a witness may have a log position, which only {@link Query.RestoreQuery.Marker} shows. */
    public static final int WITH_MARKER_POSITIONS = 15;

    /** Since this version the audit names those from whom an operator has taken a lock. */
    public static final int WITH_FORMER_HOLDERS = 15;

    /**
     * The version of the oldest release that this one works with. A node that knows less is refused, so a group can
     * use this version without having heard from every member. Clients and agents need it.
     */
    public static final int OLDEST_PEER = 14;

    /** The versions that this software knows. */
    public static final LedgerVersions OURS = new LedgerVersions(WITH_TOKENS_FROM_TIME, LedgerVersions::broughtBy);

    private static int broughtBy(Command command) {
        return switch (command) {
            case Command.FromSession request -> broughtBy(request.body());
            case Command.FromOperator operator -> broughtBy(operator.body());
            case Command.OpenSession open -> open.credential().isEmpty() ? FIRST : WITH_CREDENTIALS;
            case Command.UpdateForeign update when hasLongDocument(update) -> WITH_LARGE_SITES;
            case Command.UpdateForeign update ->
                update.source().hasDocuments() ? WITH_DISCOVERY_PORTS : WITH_FOREIGN_INSTANCES;
            default -> FIRST;
        };
    }

    private static boolean hasLongDocument(Command.UpdateForeign update) {
        return update.documents().stream()
                .anyMatch(text -> text.length() > Command.UpdateForeign.SHORT_DOCUMENT_LENGTH);
    }

    private static int broughtBy(OperatorCommand command) {
        return switch (command) {
            case OperatorCommand.DeclareRestore _ -> WITH_HELD_BRANCHES;
            case OperatorCommand.ChooseOnLoss _ -> WITH_QUICK_RESUMPTION;
            case OperatorCommand.BindResource _ -> WITH_PRIMARIES;
            case OperatorCommand.RemoveInstance _ -> WITH_LARGE_SITES;
            case OperatorCommand.Note _ -> WITH_AUDIT;
            default -> FIRST;
        };
    }

    private static int broughtBy(SessionCommand command) {
        return switch (command) {
            case SessionCommand.DescribeService _ -> WITH_JOIN_KEYS;
            case SessionCommand.Join join when join.key() != SessionCommand.Join.NO_KEY -> WITH_JOIN_KEYS;
            case SessionCommand.Recognize _ -> WITH_DATABASES;
            case DeciderCommand.Moved _ -> WITH_MOVES;
            case DeciderCommand.ServerFound _ -> WITH_PRIMARIES;
            case DeciderCommand.Counted _ -> WITH_COUNTERS;
            case DeciderCommand.UsedDatabases _ -> WITH_USED_DATABASES;
            case DeciderCommand.DecidesNoMore _,
                    DeciderCommand.Admitted _,
                    DeciderCommand.Unreported _,
                    DeciderCommand.Reached _ -> WITH_DECIDER_TAGS;
            case DeciderCommand.Settle settle when !settle.deciders().isEmpty() -> WITH_DECIDER_TAGS;
            case DeciderCommand.KeepsLocks _, DeciderCommand.LookedThrough _ -> WITH_KEPT_LOCKS;
            case DeciderCommand _ -> WITH_DECIDERS;
            case LockCommand.Reserve _ -> WITH_MINIMUM_TIMES;
            case LockCommand.AcquireJoined _ -> WITH_JOINED_LOCKS;
            case LockCommand.Announce announce ->
                announce.branches().isEmpty() ? WITH_ANNOUNCED_LOCKS : WITH_ANNOUNCEMENTS;
            default -> FIRST;
        };
    }

    /**
     * Returns the latest version that this node and all others know. A member that is not heard yet knows at least
     * {@link #OLDEST_PEER}, or it will be refused.
     *
     * @param others the latest version that each other member knows; 0 where that is not heard yet
     */
    public int common(Map<String, Integer> others) {
        return others.values().stream()
                .map(known -> Math.max(known, OLDEST_PEER))
                .reduce(newest, Math::min);
    }

    /**
     * Returns why this command can't be written while that version is in force, with the nodes that are in the way and
     * the remedy. Empty if it can be.
     */
    public String refusalOf(Command command, int inForce, Map<String, Integer> others) {
        int needed = neededBy.applyAsInt(command);
        if (needed <= inForce) {
            return "";
        }
        String behind = others.entrySet().stream()
                .filter(other -> other.getValue() < needed)
                .map(other -> other.getValue() == 0
                        ? "node " + other.getKey() + " has not answered yet: start it"
                        : "node " + other.getKey() + " knows only " + other.getValue() + ": upgrade it")
                .sorted()
                .collect(Collectors.joining("; "));
        return command.name() + " needs version " + needed + " of the ledger, and version " + inForce + " is in force; "
                + (behind.isEmpty() ? "ask again in a moment" : behind);
    }

    /**
     * Returns the sentence with which a peer below {@link #OLDEST_PEER} is refused.
     *
     * @param peer such as {@code node tm2:7650}
     */
    public static String refusalOfOlder(String peer) {
        return peer + " runs a build of Nemcon older than dbe6365, which this one does not work with: stop all nodes,"
                + " agents and applications, upgrade them, and start them again on their data";
    }

    /** Returns why this software can't take part in a group with that version in force; empty if it can. */
    public String refusalOf(int inForce) {
        return inForce <= newest
                ? ""
                : "the group's ledger has version " + inForce + ", and this node knows only " + newest
                        + ": start it with the software that the other nodes have";
    }
}
