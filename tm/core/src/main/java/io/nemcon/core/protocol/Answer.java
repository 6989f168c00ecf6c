package io.nemcon.core.protocol;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The ledger's answer to a {@link Query}. */
public sealed interface Answer
        permits Answer.Outcomes,
                Answer.Unfinished,
                Answer.Sessions,
                Answer.Incidents,
                Answer.Transactions,
                Answer.TransactionDetail,
                Answer.Resources,
                Answer.Rehearsed,
                Answer.Standing,
                Answer.LogPosition,
                Answer.Deciders,
                Answer.Audit,
                Answer.Status,
                Answer.Group,
                Answer.JoinKeys,
                Answer.OnLoss,
                Answer.Marker,
                Answer.Agents,
                Answer.Clearances,
                LockAnswer,
                Answer.PrimaryAnswer,
                RegistryAnswer {

    /** Answers {@link Query.Outcomes}: one row for each gtrid, in the order of the question. */
    record Outcomes(List<OutcomeOf> outcomes) implements Answer {
        public Outcomes {
            outcomes = List.copyOf(outcomes);
        }
    }

    /**
     * The outcome of one transaction. A PENDING one is undecided, or a database may have committed it by its own
     * decision.
     *
     * @param ownerAlive whether the session that began it is alive, so that it may still be carrying it out itself
     */
    record OutcomeOf(Gtrid gtrid, Outcome outcome, Reason reason, boolean ownerAlive) {}

    /**
     * Answers {@link Query.Unfinished}.
     *
     * @param index the ledger index of this answer
     * @param scanWanted whether a session ended since the resource's last full scan was reported
     */
    record Unfinished(long index, boolean scanWanted, List<UnfinishedBranch> branches) implements Answer {
        public Unfinished {
            branches = List.copyOf(branches);
        }
    }

    /**
     * A branch that is decided and not reported finished.
     *
     * @param witness without a timeline, for agents of the first release read it too; {@link TransactionDetail} has all
     *     of it
     * @param decidedAgoMs age of the decision, by the ledger's time
     */
    record UnfinishedBranch(
            BranchId branch, Decision decision, Witness witness, boolean ownerAlive, long decidedAgoMs) {
        public UnfinishedBranch {
            witness = witness.withoutTimeline();
        }

        /** Whether the branch's work was seen before the abort, and has to be undone. */
        public boolean isToBeUndone() {
            return decision == Decision.ABORT && witness.isUndo();
        }
    }

    /** Answers {@link Query.RestoreQuery.MayCommit}: one row for each branch, in the order of the question. */
    record Clearances(List<Clearance> clearances) implements Answer {
        public Clearances {
            clearances = List.copyOf(clearances);
        }
    }

    record Sessions(List<SessionInfo> sessions) implements Answer {
        public Sessions {
            sessions = List.copyOf(sessions);
        }
    }

    record SessionInfo(SessionId session, SessionKind kind, String name, int ttlMs, long openedMs) {}

    /**
     * A page of incidents.
     *
     * @param more whether further ones come after these
     */
    record Incidents(List<IncidentInfo> incidents, boolean more) implements Answer {
        public Incidents {
            incidents = List.copyOf(incidents);
        }
    }

    /**
     * A problem that agents reported and only a person can settle.
     *
     * @param branch a {@link BranchId} as text; for a foreign branch the name that its database has for it
     * @param evidence the words of the first report
     * @param reports number of reports; agents repeat themselves every few minutes
     * @param closing null while it is open
     */
    record IncidentInfo(
            long incident,
            IncidentKind kind,
            ResourceName resource,
            String branch,
            String evidence,
            long openedMs,
            long lastSeenMs,
            int reports,
            @Nullable Closing closing) {

        /** Prefix of the evidence where a branch's work could not be undone. */
        public static final String NOT_UNDONE = "not undone: ";

        /** Prefix of the evidence where a branch is held in a restored database. */
        public static final String HELD = "held after a restore: ";

        /** Part of that evidence once an agent has looked for the transaction in its other databases. */
        public static final String EXAMINED = ". Evidence: ";

        /** Prefix of the evidence where a database has lost commits, and an operator has chosen not to suspend it. */
        public static final String WORK_GOES_ON = "work goes on: ";

        /** Part of the evidence of lost commits, which is followed by an instant. */
        public static final String COMPLETE_UNTIL = "; it has all commits up to ";

        /** Whether applications cannot use the incident's database while it is open. */
        public boolean suspends() {
            return kind == IncidentKind.RESOURCE_SET_BACK && !evidence.startsWith(WORK_GOES_ON);
        }

        /** Part of the evidence where a foreign branch may be that of a ledger that was lost. */
        public static final String OTHER_LEDGER = "Nemcon group or embedded ledger that uses the same resource name";

        /** Whether another ledger has left the branch. If that one is lost, nobody but an operator will finish it. */
        public boolean isOfOtherLedger() {
            return kind == IncidentKind.FOREIGN_BRANCH && evidence.contains(OTHER_LEDGER);
        }

        /**
         * Whether a branch in undo mode can't be undone before a person has settled something in its database. It has
         * no kind of its own, because clients of the first release read it too: the branch is committed, and was to be
         * rolled back.
         */
        public boolean isNotUndone() {
            return kind == IncidentKind.HEURISTIC_COMMIT && evidence.startsWith(NOT_UNDONE);
        }

        /**
         * Whether a branch of a committed transaction stays prepared because its database was restored. It has no kind
         * of its own, because older clients read it too: as for a forgotten branch, an operator has to decide.
         */
        public boolean isHeld() {
            return kind == IncidentKind.FORGOTTEN_BRANCH && evidence.startsWith(HELD);
        }

        /**
         * Whether the resource may have decided a transaction, and can no longer tell how. Then {@link #branch} is the
         * id of the transaction. An operator decides it, as for a branch whose outcome the group has forgotten.
         */
        public boolean isUnanswered() {
            return kind == IncidentKind.FORGOTTEN_BRANCH && Gtrid.parse(branch) != null;
        }
    }

    /** The end of an incident: the person who settled it, and the reason. */
    record Closing(String who, String why, long closedMs) {

        /** Stands for the person where the ledger closed the incident. */
        public static final String BY_ITSELF = "the ledger";
    }

    /**
     * A page of transactions.
     *
     * @param more whether further ones come after these
     */
    record Transactions(List<TransactionInfo> transactions, boolean more) implements Answer {
        public Transactions {
            transactions = List.copyOf(transactions);
        }
    }

    /**
     * A transaction in a listing.
     *
     * @param place position among those that are not over; 0 if it is none of them
     * @param outcome PENDING also where a database may have committed it and the group does not know that
     * @param sinceMs time of the decision, or of the first report where a person has to decide; 0 if that is not kept
     * @param owner the name of the session that began it; empty if the group does not know it
     * @param branches number of branches that the decision named, or that were reported where a person has to decide
     * @param unfinished how many of them are left
     * @param resources their resources, at most {@link #RESOURCES_SHOWN_MAX}
     */
    record TransactionInfo(
            long place,
            Gtrid gtrid,
            Outcome outcome,
            Reason reason,
            long sinceMs,
            String owner,
            boolean ownerAlive,
            int branches,
            int unfinished,
            List<ResourceName> resources) {

        /** Resources that a listing shows for one transaction. */
        public static final int RESOURCES_SHOWN_MAX = 8;

        public TransactionInfo {
            resources = List.copyOf(resources);
        }
    }

    /**
     * A session that has joined another session's transaction. Its name is empty if the group does not know it any
     * more.
     */
    record JoinedSession(SessionId session, String name, boolean alive) {}

    /**
     * Answers {@link Query.Transaction}.
     *
     * @param left its branches that are not finished
     * @param joined the sessions that joined it, in that order, while it is undecided, or committed and not finished
     * @param incidents about its branches, the open ones first; at most {@link #INCIDENTS_SHOWN_MAX}
     */
    record TransactionDetail(
            TransactionInfo info,
            List<DecidedBranch> left,
            List<JoinedSession> joined,
            @Nullable Resolution resolution,
            List<IncidentInfo> incidents)
            implements Answer {

        /** Incidents that are shown for one transaction. */
        public static final int INCIDENTS_SHOWN_MAX = 100;

        public TransactionDetail {
            left = List.copyOf(left);
            joined = List.copyOf(joined);
            incidents = List.copyOf(incidents);
        }
    }

    /** An operator's decision. */
    record Resolution(Decision decision, String who, String why, long resolvedMs) {}

    /**
     * A page of resources.
     *
     * @param more whether further ones come after these
     */
    record Resources(List<ResourceRow> resources, boolean more) implements Answer {
        public Resources {
            resources = List.copyOf(resources);
        }
    }

    /**
     * A resource in a listing.
     *
     * @param agents the sessions that offer themselves, the active one first; at most {@link #AGENTS_SHOWN_MAX}
     * @param scannedMs time of the report of its last full scan; 0 if there was none
     * @param scanWanted whether something has happened since that needs another scan
     * @param oldestDecidedMs time of the oldest decision that is not finished there; 0 if there is none
     */
    record ResourceRow(
            ResourceName resource,
            int agentCount,
            List<SessionInfo> agents,
            long scannedMs,
            boolean scanWanted,
            int unfinished,
            long oldestDecidedMs,
            int incidentsOpen) {

        /** Agents that a listing shows for one resource. */
        public static final int AGENTS_SHOWN_MAX = 16;

        public ResourceRow {
            agents = List.copyOf(agents);
        }
    }

    /**
     * Answers {@link Query.Rehearse}.
     *
     * @param refusal the words with which the ledger would refuse; empty if it would carry the command out
     */
    record Rehearsed(String refusal) implements Answer {}

    /**
     * Answers {@link Query.Standing}: the state that a resource's database must have reached, and whether work there is
     * suspended.
     *
     * @param mark the highest transaction number that was witness of a decided branch there; 0 if there is none
     * @param incident the open {@link IncidentKind#RESOURCE_SET_BACK}, 0 if there is none
     */
    record Standing(long mark, long incident) implements Answer {}

    /** Answers {@link Query.Group}. */
    record Group(GroupId group, int incarnation) implements Answer {}

    /** Answers {@link Query.JoinKeys}: whether all nodes and applications of the group know join keys. */
    record JoinKeys(boolean knownToAll) implements Answer {}

    /**
     * Answers {@link Query.RestoreQuery.OnLoss}.
     *
     * @param workGoesOn see {@link OperatorCommand.ChooseOnLoss}
     * @param takesPositions whether witnesses may have log positions, because every node hides them from older agents
     */
    record OnLoss(boolean workGoesOn, boolean takesPositions) implements Answer {}

    /** Answers {@link Query.RestoreQuery.Marker}; {@link Witness#NONE} if the branch is finished. */
    record Marker(Witness witness) implements Answer {}

    /** Answers {@link Query.Agents}: one row for each resource, in the order of the question. */
    record Agents(List<AgentState> agents) implements Answer {
        public Agents {
            agents = List.copyOf(agents);
        }
    }

    /**
     * The state of one session's agent of one resource.
     *
     * @param registered false if the agent has to register: it is not known, or it ranks before the active one, which
     *     happens when the ledger's version is raised
     * @param workWaiting whether the group may have work for the resource's active agent
     */
    record AgentState(boolean registered, boolean active, boolean workWaiting, Standing standing) {}

    /** Answers {@link DeciderQuery.LogPosition}. Both are 0 if no position is known. */
    record LogPosition(long timeline, long position) implements Answer {}

    /**
     * Answers {@link DeciderQuery.DecidersOf}: the databases that may have decided a transaction in the group's place.
     *
     * @param resources where its session decides; empty where the outcome is known, or the group alone decides
     * @param silent those that are being asked and have not answered
     */
    record Deciders(List<ResourceName> resources, List<ResourceName> silent) implements Answer {
        public Deciders {
            resources = List.copyOf(resources);
            silent = List.copyOf(silent);
        }
    }

    /**
     * A page of the audit.
     *
     * @param kept whether the ledger keeps an audit yet: not before version {@link LedgerVersions#WITH_AUDIT}
     * @param more whether older ones come after these
     */
    record Audit(boolean kept, List<AuditRow> rows, boolean more) implements Answer {
        public Audit {
            rows = List.copyOf(rows);
        }
    }

    /**
     * What an operator said, and what came of it, as text: so a client can show the deeds of later releases too.
     *
     * @param lastMs when it was said for the last time, if the same was said again at once
     * @param times how often
     * @param what the deed as the command line names it, such as {@code tx resolve commit}
     * @param done false if it was refused, or failed
     */
    record AuditRow(
            long row,
            long atMs,
            long lastMs,
            int times,
            String who,
            String why,
            String what,
            String subject,
            boolean done,
            String outcome) {}

    record Status(
            GroupId group,
            int incarnation,
            long index,
            long term,
            int sessionsAlive,
            int transactionsUnfinished,
            long committed,
            int incidentsOpen,
            List<ResourceInfo> resources)
            implements Answer {
        public Status {
            resources = List.copyOf(resources);
        }
    }

    /**
     * A resource in {@link Status}.
     *
     * @param agents the sessions that offer themselves, the active one first
     */
    record ResourceInfo(ResourceName resource, List<SessionId> agents, long scannedThrough, int unfinished) {
        public ResourceInfo {
            agents = List.copyOf(agents);
        }
    }

    /** What an agent has to do with a prepared branch of a committed transaction. See {@link Query.RestoreQuery.MayCommit}. */
    enum Clearance {
        COMMIT,
        /** Leave it prepared. */
        HOLD,
        /** Leave it prepared, and open the incident that lists it as held. */
        HOLD_AND_REPORT,
        /** Leave it prepared, and report what the other databases show of its transaction. */
        HOLD_AND_EXAMINE,
        /**
         * It is recorded as finished. If a list that is read after this answer still has it, the database was restored,
         * unless a crash can undo a commit there.
         */
        FINISHED_BEFORE,
        /**
         * It may be left over from a restore whose incident was closed before an agent had reported the branch. If a list
         * that is read after this answer still has it, an operator has to say what was restored.
         */
        UNREVIEWED
    }

    /** An answer about the database servers behind resources. */
    sealed interface PrimaryAnswer extends Answer {

        /** What a server is to its resource. New constants go at the end. */
        enum Role {
            /** The resource is bound to it. */
            PRIMARY,
            /** It becomes the primary unless an agent finds that the present one still accepts writes. */
            CANDIDATE,
            /** A candidate that is refused if it is found again, because the primary still accepts writes. */
            CONTESTED,
            /** It has accepted writes at the same time as the primary, or an operator has chosen another server. */
            REFUSED,
            /** It was the primary once. */
            REPLACED
        }

        /** What the ledger expects of one agent. New constants go at the end. */
        enum Duty {
            /** It has not reported since it registered, so it would not be asked. */
            ENROL,
            NONE,
            /** It has to report whether the primary still accepts writes. */
            LOOK,
            /** The same, and its answers do not count until then, because the primary has changed. */
            CATCH_UP
        }

        /**
         * One run of a database server, from its start to its end.
         *
         * @param number by which an operator chooses it
         * @param foundBy the name of the session that found it
         */
        record Server(long number, Role role, String id, String foundBy, long foundMs) {
            public static Server readFrom(ByteReader in) {
                return new Server(
                        in.readVar(), Enums.read(in, Role.values()), in.readString(), in.readString(), in.readLong());
            }

            public void writeTo(ByteWriter out) {
                Enums.write(out.writeVar(number), role);
                out.writeString(id).writeString(foundBy).writeLong(foundMs);
            }

            public Server with(Role next) {
                return new Server(number, next, id, foundBy, foundMs);
            }
        }

        /**
         * Answers {@link DeciderQuery.Servers}.
         *
         * @param bindable false if the resource is unknown, may have several primaries, or the ledger's version is too old
         * @param version changes with the servers. A report counts only if it is based on the present version
         * @param agentsAwaited how many agents have to report
         */
        record Servers(boolean bindable, long version, List<Server> servers, int agentsAwaited, Duty duty)
                implements PrimaryAnswer {

            public Servers {
                servers = List.copyOf(servers);
            }

            public Optional<Server> inRole(Role role) {
                return servers.stream().filter(server -> server.role() == role).findFirst();
            }

            /** Returns the candidate, contested or not. */
            public Optional<Server> candidate() {
                return inRole(Role.CANDIDATE).or(() -> inRole(Role.CONTESTED));
            }

            /** Returns the id of the primary; empty if there is none yet. */
            public String primaryId() {
                return inRole(Role.PRIMARY).map(Server::id).orElse("");
            }

            public boolean isRefused(String id) {
                return servers.stream()
                        .anyMatch(server ->
                                server.role() == Role.REFUSED && server.id().equals(id));
            }
        }

        /**
         * One step of a commit counter. A process has a row in each database to which it commits branches, and raises it
         * after checking that those commits are there. A database in which the row is lower has lost commits.
         *
         * @param session of the process
         * @param table a checksum of the counter table's name, which may differ between the users of one database
         * @param database the random id that is stored in that table
         * @param server a checksum of the server's id; 0 if that is unknown
         * @param writer the key of the row
         * @param steps its value; 0 if it no longer counts, because an operator has accepted the database as it is
         */
        record Counter(SessionId session, long table, long database, long server, long writer, long steps) {

            public Counter withSteps(long value) {
                return new Counter(session, table, database, server, writer, value);
            }

            public ByteWriter writeTo(ByteWriter out) {
                return out.writeVar(session.index())
                        .writeLong(table)
                        .writeLong(database)
                        .writeLong(server)
                        .writeLong(writer)
                        .writeLong(steps);
            }

            public static Counter readFrom(ByteReader in) {
                return new Counter(
                        new SessionId(in.readVar()),
                        in.readLong(),
                        in.readLong(),
                        in.readLong(),
                        in.readLong(),
                        in.readLong());
            }
        }

        /**
         * Answers {@link DeciderQuery.Counters}.
         *
         * @param supported false if the ledger's version keeps no counters, or the resource may have several primaries
         * @param lastCrashIndex the index at which a session has last ended without being closed, so that its last
         *     commits may be uncounted; 0 if there is none
         */
        record Counters(
                boolean supported, List<Counter> ofLivingSessions, List<Counter> ofEndedSessions, long lastCrashIndex)
                implements PrimaryAnswer {
            public Counters {
                ofLivingSessions = List.copyOf(ofLivingSessions);
                ofEndedSessions = List.copyOf(ofEndedSessions);
            }

            public List<Counter> all() {
                return Stream.concat(ofLivingSessions.stream(), ofEndedSessions.stream())
                        .toList();
            }
        }

        /** One database under two names, of which only the first has a standalone agent. */
        record Alias(ResourceName recovered, ResourceName other) {}

        /** Answers {@link DeciderQuery.Aliases}. */
        record Aliases(List<Alias> aliases) implements PrimaryAnswer {
            public Aliases {
                aliases = List.copyOf(aliases);
            }
        }
    }
}
