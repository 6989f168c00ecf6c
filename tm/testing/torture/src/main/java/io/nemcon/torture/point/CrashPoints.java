package io.nemcon.torture.point;

import static java.util.stream.Collectors.toMap;

import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.node.GroupException;
import io.nemcon.node.GroupException.Knowledge;
import io.nemcon.node.log.ReplicatedLog.ProposeCallback;
import io.nemcon.node.log.ReplicatedLog.ProposeFailure;
import io.nemcon.node.log.ReplicatedLog.ReadCallback;
import io.nemcon.node.watch.WatchListener;
import io.nemcon.torture.point.InjectionSite.InjectedFailure;
import io.nemcon.torture.woven.WovenClasses;
import io.nemcon.wire.WireCall;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireStatus;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maps each crash point to the methods of the product before or after which it is reached, and defines how each method
 * fails when an error is injected. The product has no code for this. The points are woven into its classes in processes
 * that are started with {@link #jvmOption}.
 *
 * <p>To add a point, declare it in {@link CrashPoint}, and add an injection site here. The step must have a method of
 * its own.
 */
public final class CrashPoints {

    private static final String NODE_PACKAGE = "io.nemcon.node.";
    private static final String SERVER_PACKAGE = "io.nemcon.server.";
    private static final String CLIENT_PACKAGE = "io.nemcon.client.";
    private static final String SESSION_PACKAGE = "io.nemcon.client.session.";
    private static final String UNDO_PACKAGE = "io.nemcon.xa.undo.";
    private static final String AGENT_PACKAGE = "io.nemcon.agent.";

    // Each injected failure imitates the way in which a method reports a real failure to its callers.
    private static final @Nullable InjectedFailure CANNOT_FAIL = null;
    private static final InjectedFailure MESSAGE_LOST = returning(reason -> null);
    private static final InjectedFailure SEND_REJECTED = returning(reason -> false);
    private static final InjectedFailure INTERNAL_ERROR = throwing(IllegalStateException::new);
    private static final InjectedFailure DISK_FAILS = throwing(IOException::new);
    private static final InjectedFailure NO_CONNECTION = throwing(SQLException::new);
    private static final InjectedFailure SQL_RESPONSE_LOST = throwing(reason -> new SQLException(reason, "08006"));
    private static final InjectedFailure PREPARE_RESPONSE_LOST = returning(PrepareAnswer::unanswered);
    private static final InjectedFailure OUTCOME_UNKNOWN = returning(OnePhaseEnd::unknown);
    private static final InjectedFailure BRANCH_IN_DOUBT = returning(BranchEnd::unsettled);

    @SuppressWarnings("unchecked") // The intercepted methods take only a Consumer<BranchEnd>.
    private static final InjectedFailure BRANCH_IN_DOUBT_ASYNC = (reason, self, arguments) -> {
        argumentOfType(arguments, Consumer.class).accept(BranchEnd.unsettled(reason));
        return null;
    };

    private static final InjectedFailure RESPONSE_LOST =
            returningFailedFuture(reason -> new GroupException(Knowledge.UNKNOWN, reason));
    private static final InjectedFailure REQUEST_NOT_SENT =
            returningFailedFuture(reason -> new GroupException(Knowledge.NOT_DONE, reason));
    private static final InjectedFailure NODE_RESPONSE_LOST =
            returningFailedFuture(reason -> new WireException(WireStatus.UNKNOWN_OUTCOME, reason));
    private static final InjectedFailure NODE_UNREACHABLE =
            returningFailedFuture(reason -> new WireException(WireStatus.UNAVAILABLE, reason));
    private static final InjectedFailure COORDINATOR_DOWN = throwing(CrashPoints::newGroupUnreachableException);
    private static final InjectedFailure RESOURCE_DOWN =
            throwing(reason -> new ResourceUnreachableException(reason, new IllegalStateException(reason)));
    private static final InjectedFailure WATCH_LOST = (reason, watch, arguments) -> {
        ((WatchListener) Objects.requireNonNull(watch)).lost(reason, false);
        return null;
    };
    private static final InjectedFailure CALL_REJECTED = (reason, service, arguments) -> {
        argumentOfType(arguments, WireCall.class).fail(WireStatus.UNAVAILABLE, reason, "");
        return null;
    };
    private static final InjectedFailure LOG_BUSY = (reason, log, arguments) -> {
        argumentOfType(arguments, ProposeCallback.class).failed(ProposeFailure.BUSY, reason);
        return null;
    };
    private static final InjectedFailure READ_FAILED = (reason, log, arguments) -> {
        argumentOfType(arguments, ReadCallback.class).failed(reason);
        return null;
    };

    static final List<InjectionSite> INJECTION_SITES = List.of(
            before(CrashPoint.NODE_REQUEST_RECEIVED, SERVER_PACKAGE + "ledger.LedgerService.answer", 2, CALL_REJECTED),
            before(CrashPoint.NODE_BEFORE_PROPOSE, NODE_PACKAGE + "GuardedLog.propose", 3, LOG_BUSY),
            after(CrashPoint.NODE_PROPOSED, NODE_PACKAGE + "GuardedLog.propose", 3, CANNOT_FAIL),
            before(CrashPoint.NODE_BEFORE_APPLY, NODE_PACKAGE + "LedgerNode$Applier.onCommitted", 3, CANNOT_FAIL),
            after(CrashPoint.NODE_APPLIED, NODE_PACKAGE + "LedgerNode$Applier.onCommitted", 3, CANNOT_FAIL),
            before(CrashPoint.NODE_BEFORE_READ_INDEX, NODE_PACKAGE + "GuardedLog.readIndex", 1, READ_FAILED),
            before(CrashPoint.NODE_READ_CONFIRMED, NODE_PACKAGE + "GuardedLog.confirmed", 1, READ_FAILED),
            before(CrashPoint.NODE_BEFORE_REPLY, SERVER_PACKAGE + "ledger.LedgerService.replyOf", 2, INTERNAL_ERROR),
            before(
                    CrashPoint.NODE_BEFORE_LEADER_STARTED,
                    NODE_PACKAGE + "LeaderDuties.proposeFirstEntry",
                    0,
                    REQUEST_NOT_SENT),
            before(
                    CrashPoint.NODE_BEFORE_EXPIRY_PROPOSED,
                    NODE_PACKAGE + "LeaderDuties.proposeEnd",
                    1,
                    REQUEST_NOT_SENT),
            before(
                    CrashPoint.NODE_BEFORE_AGENT_WANTED,
                    SERVER_PACKAGE + "ledger.PushedNotifications.agentWanted",
                    1,
                    MESSAGE_LOST),
            before(
                    CrashPoint.NODE_BEFORE_AGENT_WANTED,
                    SERVER_PACKAGE + "ledger.PushedNotifications.ownersDisconnected",
                    1,
                    MESSAGE_LOST),
            before(
                    CrashPoint.NODE_BEFORE_OWNER_ASKED,
                    SERVER_PACKAGE + "ledger.PushedNotifications.ownerAsked",
                    1,
                    MESSAGE_LOST),
            before(
                    CrashPoint.NODE_BEFORE_VOTES_ASKED,
                    SERVER_PACKAGE + "ledger.PushedNotifications.votesWanted",
                    2,
                    MESSAGE_LOST),
            before(
                    CrashPoint.NODE_BEFORE_OUTCOME_TOLD,
                    SERVER_PACKAGE + "ledger.PushedNotifications.joinedDecided",
                    2,
                    MESSAGE_LOST),
            before(
                    CrashPoint.NODE_BEFORE_LOCK_NEWS,
                    SERVER_PACKAGE + "ledger.PushedNotifications.lockNews",
                    1,
                    MESSAGE_LOST),
            before(CrashPoint.NODE_BEFORE_WATCHER_TOLD, SERVER_PACKAGE + "ledger.PeerWatches.push", 2, SEND_REJECTED),
            before(
                    CrashPoint.NODE_BEFORE_SESSION_END_TOLD,
                    SERVER_PACKAGE + "ledger.PushedNotifications.sessionEnded",
                    1,
                    MESSAGE_LOST),
            before(CrashPoint.NODE_BEFORE_SNAPSHOT_SAVED, SERVER_PACKAGE + "raft.SnapshotFile.write", 1, DISK_FAILS),
            after(CrashPoint.NODE_SNAPSHOT_SAVED, SERVER_PACKAGE + "raft.SnapshotFile.write", 1, DISK_FAILS),
            before(CrashPoint.NODE_BEFORE_SNAPSHOT_LOADED, SERVER_PACKAGE + "raft.SnapshotFile.read", 1, DISK_FAILS),
            before(
                    CrashPoint.NODE_BEFORE_RAFT_REQUEST,
                    SERVER_PACKAGE + "raft.rpc.WirePeerLinks.call",
                    4,
                    NODE_UNREACHABLE),
            before(
                    CrashPoint.NODE_RAFT_REQUEST_RECEIVED,
                    SERVER_PACKAGE + "raft.rpc.RaftReceiver.take",
                    3,
                    CALL_REJECTED),
            before(
                    CrashPoint.NODE_BEFORE_RAFT_REPLY,
                    SERVER_PACKAGE + "raft.rpc.RaftCall.sendResponse",
                    1,
                    MESSAGE_LOST),
            before(
                    CrashPoint.CLIENT_BEFORE_SESSION_OPENED,
                    SESSION_PACKAGE + "SessionOpener.requestSession",
                    0,
                    RESPONSE_LOST),
            after(CrashPoint.CLIENT_SESSION_OPENED, SESSION_PACKAGE + "SessionOpener.requestSession", 0, RESPONSE_LOST),
            before(
                    CrashPoint.CLIENT_BEFORE_GROUP_ASKED,
                    SESSION_PACKAGE + "SessionOpener.requestGroupId",
                    0,
                    RESPONSE_LOST),
            before(CrashPoint.CLIENT_BEFORE_HEARTBEAT, SESSION_PACKAGE + "Heartbeats.renew", 1, RESPONSE_LOST),
            after(CrashPoint.CLIENT_HEARTBEAT_ANSWERED, SESSION_PACKAGE + "Heartbeats.renew", 1, RESPONSE_LOST),
            before(CrashPoint.CLIENT_BEFORE_CALL, CLIENT_PACKAGE + "group.NodeConnection.call", 4, NODE_UNREACHABLE),
            after(CrashPoint.CLIENT_CALL_ANSWERED, CLIENT_PACKAGE + "group.NodeConnection.call", 4, NODE_RESPONSE_LOST),
            before(CrashPoint.CLIENT_NEWS_RECEIVED, CLIENT_PACKAGE + "group.RemoteGroup.onPush", 3, MESSAGE_LOST),
            before(
                    CrashPoint.CLIENT_BEFORE_BRANCH_OPENED,
                    CLIENT_PACKAGE + "transaction.BranchList.openBranch",
                    5,
                    NO_CONNECTION),
            before(
                    CrashPoint.CLIENT_BEFORE_READ_ONLY_END,
                    CLIENT_PACKAGE + "transaction.Enlistment.completeIfReadOnly",
                    0,
                    PREPARE_RESPONSE_LOST),
            after(
                    CrashPoint.CLIENT_READ_ONLY_ENDED,
                    CLIENT_PACKAGE + "transaction.Enlistment.completeIfReadOnly",
                    0,
                    PREPARE_RESPONSE_LOST),
            before(
                    CrashPoint.CLIENT_BEFORE_PREPARE,
                    CLIENT_PACKAGE + "transaction.Enlistment.prepare",
                    1,
                    PREPARE_RESPONSE_LOST),
            after(
                    CrashPoint.CLIENT_PREPARED,
                    CLIENT_PACKAGE + "transaction.Enlistment.prepare",
                    1,
                    PREPARE_RESPONSE_LOST),
            before(CrashPoint.CLIENT_BEFORE_DECIDE, SESSION_PACKAGE + "DecideUntilKnown.sendOnce", 0, RESPONSE_LOST),
            after(CrashPoint.CLIENT_DECIDED, SESSION_PACKAGE + "DecideUntilKnown.sendOnce", 0, RESPONSE_LOST),
            before(
                    CrashPoint.CLIENT_BEFORE_OUTCOME_ASKED,
                    SESSION_PACKAGE + "DecideUntilKnown.requestOutcome",
                    0,
                    RESPONSE_LOST),
            before(
                    CrashPoint.CLIENT_BEFORE_COMMIT,
                    CLIENT_PACKAGE + "transaction.Enlistment.commit",
                    0,
                    BRANCH_IN_DOUBT),
            after(CrashPoint.CLIENT_COMMITTED, CLIENT_PACKAGE + "transaction.Enlistment.commit", 0, BRANCH_IN_DOUBT),
            before(
                    CrashPoint.CLIENT_BEFORE_COMMIT,
                    CLIENT_PACKAGE + "transaction.Enlistment.commitAsynchronously",
                    1,
                    BRANCH_IN_DOUBT_ASYNC),
            before(
                    CrashPoint.CLIENT_COMMITTED,
                    CLIENT_PACKAGE + "transaction.Enlistment.onAsyncCommitCompleted",
                    3,
                    BRANCH_IN_DOUBT_ASYNC),
            before(
                    CrashPoint.CLIENT_BEFORE_LATE_COMMIT,
                    UNDO_PACKAGE + "AsyncPhaseTwo.sendCommits",
                    1,
                    SQL_RESPONSE_LOST),
            after(CrashPoint.CLIENT_LATE_COMMITTED, UNDO_PACKAGE + "AsyncPhaseTwo.sendCommits", 1, SQL_RESPONSE_LOST),
            before(
                            CrashPoint.CLIENT_BEFORE_TAKEN_ALONG,
                            UNDO_PACKAGE + "UndoCommands.sendLocalCommit",
                            2,
                            SQL_RESPONSE_LOST)
                    .onlyIfArgument(CrashPoints::isNonEmptyList),
            after(CrashPoint.CLIENT_TAKEN_ALONG, UNDO_PACKAGE + "UndoCommands.sendLocalCommit", 2, SQL_RESPONSE_LOST)
                    .onlyIfArgument(CrashPoints::isNonEmptyList),
            before(
                    CrashPoint.CLIENT_BEFORE_ROLLBACK,
                    CLIENT_PACKAGE + "transaction.Enlistment.rollback",
                    0,
                    BRANCH_IN_DOUBT),
            after(
                    CrashPoint.CLIENT_ROLLED_BACK,
                    CLIENT_PACKAGE + "transaction.Enlistment.rollback",
                    0,
                    BRANCH_IN_DOUBT),
            before(
                    CrashPoint.CLIENT_BEFORE_ONE_PHASE,
                    CLIENT_PACKAGE + "transaction.Enlistment.commitOnePhase",
                    0,
                    OUTCOME_UNKNOWN),
            after(
                    CrashPoint.CLIENT_ONE_PHASE_COMMITTED,
                    CLIENT_PACKAGE + "transaction.Enlistment.commitOnePhase",
                    0,
                    OUTCOME_UNKNOWN),
            before(
                    CrashPoint.CLIENT_BEFORE_ONE_PHASE,
                    CLIENT_PACKAGE + "transaction.Enlistment.commitAsLastResource",
                    1,
                    OUTCOME_UNKNOWN),
            after(
                    CrashPoint.CLIENT_ONE_PHASE_COMMITTED,
                    CLIENT_PACKAGE + "transaction.Enlistment.commitAsLastResource",
                    1,
                    OUTCOME_UNKNOWN),
            before(
                    CrashPoint.CLIENT_BEFORE_FINISHED_REPORTED,
                    SESSION_PACKAGE + "CompletionReportBatcher.report",
                    1,
                    RESPONSE_LOST),
            after(
                    CrashPoint.CLIENT_FINISHED_REPORTED,
                    SESSION_PACKAGE + "CompletionReportBatcher.report",
                    1,
                    RESPONSE_LOST),
            before(CrashPoint.CLIENT_BEFORE_JOIN, SESSION_PACKAGE + "JoinRequests.admit", 1, RESPONSE_LOST),
            after(CrashPoint.CLIENT_JOINED, SESSION_PACKAGE + "JoinRequests.admit", 1, RESPONSE_LOST),
            before(CrashPoint.CLIENT_BEFORE_VOTE, SESSION_PACKAGE + "JoinRequests.vote", 1, RESPONSE_LOST),
            after(CrashPoint.CLIENT_VOTED, SESSION_PACKAGE + "JoinRequests.vote", 1, RESPONSE_LOST),
            before(
                    CrashPoint.CLIENT_BEFORE_JOINED_OUTCOMES_ASKED,
                    SESSION_PACKAGE + "JoinRequests.outcomes",
                    1,
                    RESPONSE_LOST),
            before(
                    CrashPoint.CLIENT_BEFORE_UNKNOWN_ABORTED,
                    SESSION_PACKAGE + "SessionNotifications.abort",
                    2,
                    MESSAGE_LOST),
            before(
                    CrashPoint.CLIENT_BEFORE_LOCK_CLAIMED,
                    SESSION_PACKAGE + "LockClaims$Sending.request",
                    0,
                    RESPONSE_LOST),
            after(CrashPoint.CLIENT_LOCK_CLAIMED, SESSION_PACKAGE + "LockClaims$Sending.request", 0, RESPONSE_LOST),
            before(CrashPoint.CLIENT_BEFORE_LOCK_RELEASED, SESSION_PACKAGE + "LockClaims.send", 1, RESPONSE_LOST),
            before(CrashPoint.CLIENT_BEFORE_CLAIMS_ASKED, SESSION_PACKAGE + "LockClaims.ask", 1, RESPONSE_LOST),
            before(
                    CrashPoint.CLIENT_BEFORE_ANNOUNCED,
                    SESSION_PACKAGE + "AnnounceUntilAnswered.sendOnce",
                    0,
                    RESPONSE_LOST),
            after(CrashPoint.CLIENT_ANNOUNCED, SESSION_PACKAGE + "AnnounceUntilAnswered.sendOnce", 0, RESPONSE_LOST),
            before(CrashPoint.CLIENT_BEFORE_DECIDER_TOLD, SESSION_PACKAGE + "Deciders.propose", 2, RESPONSE_LOST)
                    .onlyIfArgument(CrashPoints::isLastResourceRegistration),
            after(CrashPoint.CLIENT_DECIDER_TOLD, SESSION_PACKAGE + "Deciders.propose", 2, RESPONSE_LOST)
                    .onlyIfArgument(CrashPoints::isLastResourceRegistration),
            before(CrashPoint.CLIENT_BEFORE_DECISION_DOUBTED, SESSION_PACKAGE + "Deciders.outcome", 2, MESSAGE_LOST),
            before(CrashPoint.CLIENT_BEFORE_DECISION_DOUBTED, SESSION_PACKAGE + "Deciders.claims", 2, REQUEST_NOT_SENT),
            before(
                    CrashPoint.CLIENT_BEFORE_INSTANCE_TOLD,
                    CLIENT_PACKAGE + "registry.OwnInstance.send",
                    1,
                    RESPONSE_LOST),
            after(CrashPoint.CLIENT_INSTANCE_TOLD, CLIENT_PACKAGE + "registry.OwnInstance.send", 1, RESPONSE_LOST),
            before(
                    CrashPoint.CLIENT_BEFORE_INSTANCES_ASKED,
                    CLIENT_PACKAGE + "registry.RegistryMeans.ask",
                    2,
                    REQUEST_NOT_SENT),
            before(CrashPoint.CLIENT_BEFORE_WATCH, CLIENT_PACKAGE + "watch.LastingWatch$Attempt.begin", 1, WATCH_LOST),
            before(CrashPoint.CLIENT_BEFORE_SESSION_CLOSED, SESSION_PACKAGE + "Sessions.end", 1, RESPONSE_LOST),
            before(CrashPoint.AGENT_BEFORE_REGISTERED, AGENT_PACKAGE + "ResourceAgent.register", 0, COORDINATOR_DOWN),
            after(CrashPoint.AGENT_REGISTERED, AGENT_PACKAGE + "ResourceAgent.register", 0, COORDINATOR_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_GROUP_ASKED,
                    AGENT_PACKAGE + "CoordinatorCalls.queryGroupId",
                    0,
                    COORDINATOR_DOWN),
            before(CrashPoint.AGENT_BEFORE_POLL, AGENT_PACKAGE + "AgentPoll.sendQuery", 1, REQUEST_NOT_SENT),
            before(CrashPoint.AGENT_BEFORE_POSITION_ASKED, AGENT_PACKAGE + "ResourcePosition.take", 0, RESOURCE_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_STANDING_ASKED,
                    AGENT_PACKAGE + "RestoreDetector.check",
                    4,
                    COORDINATOR_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_STANDING_ASKED,
                    AGENT_PACKAGE + "RestoreDetector.recordOrCompareIdentity",
                    3,
                    COORDINATOR_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_STANDING_ASKED,
                    AGENT_PACKAGE + "RestoreDetector.isReplaceable",
                    1,
                    COORDINATOR_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_STANDING_ASKED,
                    AGENT_PACKAGE + "RestoreDetector.findOpenRestoreIncident",
                    1,
                    COORDINATOR_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_STANDING_ASKED,
                    AGENT_PACKAGE + "RestoreDetector.awaitCommitReportsAndFindIncident",
                    1,
                    COORDINATOR_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_STANDING_ASKED,
                    AGENT_PACKAGE + "RestoreDetector.findLostCommitEvidence",
                    3,
                    COORDINATOR_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_STANDING_ASKED,
                    AGENT_PACKAGE + "RestoreDetector.acceptMove",
                    5,
                    COORDINATOR_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_SET_BACK_REPORTED,
                    AGENT_PACKAGE + "RestoreDetector.openRestoreIncident",
                    3,
                    COORDINATOR_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_UNFINISHED_ASKED,
                    AGENT_PACKAGE + "RecoveryRound.queryUnfinishedBranches",
                    0,
                    COORDINATOR_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_PREPARED_LISTED,
                    AGENT_PACKAGE + "RecoveryRound.listPreparedIn",
                    1,
                    RESOURCE_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_PREPARED_COUNTED,
                    AGENT_PACKAGE + "ResourceAgent.countPrepared",
                    1,
                    RESOURCE_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_OUTCOMES_ASKED,
                    AGENT_PACKAGE + "RecoveryRound.queryOutcomes",
                    1,
                    COORDINATOR_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_OUTCOMES_ASKED,
                    AGENT_PACKAGE + "RecoveryRound.resolveViaLastResources",
                    1,
                    COORDINATOR_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_OUTCOMES_ASKED,
                    AGENT_PACKAGE + "RecoveryRound.markerWithTimeline",
                    1,
                    COORDINATOR_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_OUTCOMES_ASKED,
                    AGENT_PACKAGE + "RecoveryRound.askWithPosition",
                    1,
                    COORDINATOR_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_OUTCOMES_ASKED,
                    AGENT_PACKAGE + "RecoveryRound.wasReportedAsRolledBack",
                    1,
                    COORDINATOR_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_OUTCOMES_ASKED,
                    AGENT_PACKAGE + "RecoveryRound.queryTransactions",
                    1,
                    COORDINATOR_DOWN),
            before(CrashPoint.AGENT_BEFORE_COMMIT, AGENT_PACKAGE + "RecoveryRound.commit", 1, RESOURCE_DOWN),
            after(CrashPoint.AGENT_COMMITTED, AGENT_PACKAGE + "RecoveryRound.commit", 1, RESOURCE_DOWN),
            before(CrashPoint.AGENT_BEFORE_ROLLBACK, AGENT_PACKAGE + "RecoveryRound.rollback", 1, RESOURCE_DOWN),
            after(CrashPoint.AGENT_ROLLED_BACK, AGENT_PACKAGE + "RecoveryRound.rollback", 1, RESOURCE_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_WITNESS_ASKED,
                    AGENT_PACKAGE + "RecoveryRound.checkCommitMarker",
                    1,
                    RESOURCE_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_WITNESS_ASKED,
                    AGENT_PACKAGE + "RecoveryRound.checkMarkerBatch",
                    2,
                    RESOURCE_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_OWNER_ASKED,
                    AGENT_PACKAGE + "CoordinatorCalls.inquire",
                    1,
                    COORDINATOR_DOWN),
            before(
                            CrashPoint.AGENT_BEFORE_FINISHED_REPORTED,
                            AGENT_PACKAGE + "RecoveryRound.sendToCoordinator",
                            2,
                            COORDINATOR_DOWN)
                    .onlyIfArgument(SessionCommand.Finished.class),
            before(
                            CrashPoint.AGENT_BEFORE_SCAN_REPORTED,
                            AGENT_PACKAGE + "RecoveryRound.sendToCoordinator",
                            2,
                            COORDINATOR_DOWN)
                    .onlyIfArgument(SessionCommand.Scanned.class),
            before(
                            CrashPoint.AGENT_BEFORE_INCIDENT_REPORTED,
                            AGENT_PACKAGE + "RecoveryRound.sendToCoordinator",
                            2,
                            COORDINATOR_DOWN)
                    .onlyIfArgument(SessionCommand.OpenIncident.class),
            after(CrashPoint.AGENT_REPORTED, AGENT_PACKAGE + "RecoveryRound.sendToCoordinator", 2, COORDINATOR_DOWN),
            before(CrashPoint.AGENT_BEFORE_FORGET, AGENT_PACKAGE + "RecoveryRound.forget", 1, RESOURCE_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_OLD_WITNESSES_LISTED,
                    AGENT_PACKAGE + "CommitMarkerPurge.run",
                    0,
                    RESOURCE_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_OLD_OUTCOMES_ASKED,
                    AGENT_PACKAGE + "CommitMarkerPurge.queryOutcomes",
                    1,
                    COORDINATOR_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_OLD_UNFINISHED_ASKED,
                    AGENT_PACKAGE + "CommitMarkerPurge.queryUnfinishedBranches",
                    0,
                    COORDINATOR_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_OLD_WITNESSES_REMOVED,
                    AGENT_PACKAGE + "CommitMarkerPurge.removeMarkers",
                    1,
                    RESOURCE_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_DECISIONS_ASKED,
                    AGENT_PACKAGE + "LastResourceRecovery.queryTransactionsToResolve",
                    0,
                    COORDINATOR_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_DECISIONS_ASKED,
                    AGENT_PACKAGE + "LastResourceRecovery.lookUpOutcomes",
                    1,
                    COORDINATOR_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_DECISIONS_ASKED,
                    AGENT_PACKAGE + "LastResourceRecovery.reportCommitsOnRestartedServers",
                    0,
                    COORDINATOR_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_DECISIONS_REPORTED,
                    AGENT_PACKAGE + "LastResourceRecovery.report",
                    2,
                    COORDINATOR_DOWN),
            after(
                    CrashPoint.AGENT_DECISIONS_REPORTED,
                    AGENT_PACKAGE + "LastResourceRecovery.report",
                    2,
                    COORDINATOR_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_OLD_DECISIONS_ASKED,
                    AGENT_PACKAGE + "LastResourceRecovery.queryOutcomes",
                    1,
                    COORDINATOR_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_TIDIED,
                    AGENT_PACKAGE + "ResourceAgent.purgeObsoleteRecords",
                    1,
                    RESOURCE_DOWN),
            before(
                    CrashPoint.AGENT_BEFORE_COPIED,
                    AGENT_PACKAGE + "RedoShippingWorker.copyNextBatch",
                    0,
                    RESOURCE_DOWN),
            after(CrashPoint.AGENT_COPIED, AGENT_PACKAGE + "RedoShippingWorker.copyNextBatch", 0, RESOURCE_DOWN),
            before(CrashPoint.AGENT_BEFORE_SIGNED_OFF, AGENT_PACKAGE + "ResourceAgent.deregister", 0, MESSAGE_LOST),
            before(
                    CrashPoint.AGENT_BEFORE_SIGNED_OFF,
                    AGENT_PACKAGE + "ResourceAgent.stepDownUntilRoundEnds",
                    0,
                    MESSAGE_LOST),
            before(CrashPoint.AGENT_BEFORE_SIGNED_OFF, AGENT_PACKAGE + "ResourceAgent.stepDown", 1, COORDINATOR_DOWN));

    private static final Map<String, InjectionSite> SITES_BY_NAME =
            INJECTION_SITES.stream().collect(toMap(InjectionSite::toString, site -> site));

    private CrashPoints() {}

    /**
     * Returns the JVM option that adds the crash points to a child process, which must have the same class path as this
     * one. The points are armed through {@link ControlProtocol}.
     *
     * @param folder the folder in which a jar with the woven classes is written
     * @throws IllegalStateException if a listed method no longer exists in the product; the message names it
     */
    public static String jvmOption(Path folder) throws IOException {
        return WovenClasses.jvmOption(
                folder.resolve("crash-points.jar"),
                INJECTION_SITES.stream().map(InjectionSite::toWeaveTarget).toList());
    }

    /** Returns the injection site for a name that the woven code passes. */
    static InjectionSite siteByName(String name) {
        return Objects.requireNonNull(SITES_BY_NAME.get(name), name);
    }

    private static InjectionSite before(
            CrashPoint point, String method, int parameterCount, @Nullable InjectedFailure failure) {
        return new InjectionSite(point, true, method, parameterCount, failure, null);
    }

    private static InjectionSite after(
            CrashPoint point, String method, int parameterCount, @Nullable InjectedFailure failure) {
        return new InjectionSite(point, false, method, parameterCount, failure, null);
    }

    private static boolean isLastResourceRegistration(Object argument) {
        return argument instanceof DeciderCommand.DecidesIn;
    }

    private static boolean isNonEmptyList(Object argument) {
        return argument instanceof List<?> all && !all.isEmpty();
    }

    private static InjectedFailure returning(Function<String, @Nullable Object> value) {
        return (reason, self, arguments) -> value.apply(reason);
    }

    private static InjectedFailure throwing(Function<String, ? extends Exception> failure) {
        return (reason, self, arguments) -> {
            throw failure.apply(reason);
        };
    }

    /** Returns a failure that makes the intercepted method return a failed future. */
    private static InjectedFailure returningFailedFuture(Function<String, ? extends Exception> failure) {
        return (reason, self, arguments) -> CompletableFuture.failedFuture(failure.apply(reason));
    }

    private static <T> T argumentOfType(Object[] arguments, Class<T> type) {
        return Stream.of(arguments)
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow();
    }

    /** Creates the agent's exception by reflection, because its class is not public. */
    private static Exception newGroupUnreachableException(String reason) {
        try {
            Constructor<?> constructor =
                    Class.forName(AGENT_PACKAGE + "GroupUnreachableException").getDeclaredConstructor(String.class);
            constructor.setAccessible(true);
            return (Exception) constructor.newInstance(reason);
        } catch (ReflectiveOperationException changed) {
            throw new IllegalStateException(changed);
        }
    }
}
