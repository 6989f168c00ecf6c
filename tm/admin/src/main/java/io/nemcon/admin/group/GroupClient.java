package io.nemcon.admin.group;

import io.nemcon.client.group.ReleaseCheck;
import io.nemcon.client.group.RemoteGroup;
import io.nemcon.client.group.RemoteGroupConfig;
import io.nemcon.client.group.WireLines;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.deadlock.BlockedTransaction;
import io.nemcon.core.deadlock.WaitCodec;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.PrimaryAnswer;
import io.nemcon.core.protocol.AnswerCodec;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.QueryCodec;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.ResultCodec;
import io.nemcon.core.text.Durations;
import io.nemcon.node.GroupException;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.host.Host;
import io.nemcon.node.recent.AgentReport;
import io.nemcon.node.recent.OutboxProblem;
import io.nemcon.node.recent.ReportHistory;
import io.nemcon.node.recent.SessionClient;
import io.nemcon.node.recent.TransactionEvent;
import io.nemcon.server.members.MemberList;
import io.nemcon.server.members.MemberRequest;
import io.nemcon.server.registry.InstanceDetails;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.WireSecurity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends an operator's request to the group's leader, as an application's client does, and waits for the answer. Says in
 * exit codes and words what became of it. A request may be sent twice: every operator's command may be carried out
 * twice without harm. Thread-safe.
 */
public final class GroupClient implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(GroupClient.class);

    /** How long one node may take to answer before another one is asked. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);

    private final List<WireEndpoint> endpoints;
    private final WireSecurity security;
    private final Duration timeout;

    /** Exactly one of these two is null. */
    private final @Nullable RemoteGroup group;

    private final @Nullable LedgerFolder folder;

    private @Nullable NodeStatusClient nodes;

    /** @throws GroupException if a file of the security settings can't be used */
    public GroupClient(List<WireEndpoint> nodes, WireSecurity security, Duration timeout) {
        this.endpoints = List.copyOf(nodes);
        this.security = security;
        this.timeout = timeout;
        this.folder = null;
        this.group = new RemoteGroup(
                Host.real(),
                new RemoteGroupConfig("operator", nodes, timeout, ANSWER_TIMEOUT, timeout, List.of()),
                new ReleaseCheck(Host.real(), new WireLines("operator", security, WireLimits.defaults())));
    }

    /** Opens the embedded ledger in a folder that no process holds. It has no nodes. */
    public GroupClient(Path ledger, Duration timeout) throws AskFailedException {
        this.endpoints = List.of();
        this.security = WireSecurity.none();
        this.timeout = timeout;
        this.group = null;
        this.folder = LedgerFolder.open(ledger, timeout);
    }

    /** Runs a linearizable read. */
    public <A extends Answer> A query(Query query, Class<A> type) throws AskFailedException, InterruptedException {
        byte[] request = QueryCodec.encode(query);
        return ask(LedgerProtocol.QUERY, request, false, answered -> type.cast(AnswerCodec.decode(answered.answer())));
    }

    /** Records in the audit log what an operator did outside the ledger. Returns why that failed; empty if it did not. */
    public String note(Operator operator, OperatorCommand note) throws InterruptedException {
        try {
            return refusalOf(operator.asks(note), false, "the audit log entry", "nemcon audit list");
        } catch (AskFailedException lost) {
            return String.valueOf(lost.getMessage());
        }
    }

    /**
     * Returns why the group refuses a command; empty if it was carried out, or would be with {@code dryRun}.
     *
     * @param subject names what the command changes, in the message of a lost answer
     * @param lookup command line that shows whether it was changed
     */
    public String refusalOf(Command.FromOperator command, boolean dryRun, String subject, String lookup)
            throws AskFailedException, InterruptedException {
        if (dryRun) {
            return LedgerRefusals.forDisplay(
                    query(new Query.Rehearse(command), Answer.Rehearsed.class).refusal());
        }
        Result result;
        try {
            result = ask(
                    command.body() instanceof OperatorCommand.RemoveInstance
                            ? LedgerProtocol.REMOVE_INSTANCE
                            : LedgerProtocol.PROPOSE,
                    CommandCodec.encode(command),
                    true,
                    answered -> ResultCodec.decode(answered.answer()));
        } catch (AskFailedException failed) {
            throw failed.exitCode() == ExitCodes.UNKNOWN_OUTCOME
                    ? new AskFailedException(
                            ExitCodes.UNKNOWN_OUTCOME,
                            subject + ": " + failed.getMessage() + "; check with '" + lookup + "' when a leader is"
                                    + " available. The command can safely be repeated")
                    : failed;
        }
        if (result instanceof Result.Refused refused) {
            return LedgerRefusals.forDisplay(refused.why());
        }
        if (result instanceof Result.Done
                || result instanceof Result.Decided
                || result instanceof Result.NotApplicable) {
            return "";
        }
        throw new AskFailedException(ExitCodes.FAILED, "unexpected answer: " + result);
    }

    /** Asks the group something. */
    public interface Question<T> {
        T ask() throws AskFailedException, InterruptedException;
    }

    /**
     * Asks what has become of something that was changed. If that fails, the change is made all the same, so it must
     * not look like a request that was not carried out.
     *
     * @param done what was changed, for the message; empty if nothing was
     */
    public static <T> T askAfter(String done, Question<T> question) throws AskFailedException, InterruptedException {
        try {
            return question.ask();
        } catch (AskFailedException failed) {
            throw done.isEmpty()
                    ? failed
                    : new AskFailedException(
                            ExitCodes.UNKNOWN_OUTCOME,
                            done + ", but its result cannot be looked up now: " + failed.getMessage()
                                    + ". The command can safely be repeated");
        }
    }

    /**
     * Lists or changes the group's members. The list says that it was changed also where an earlier attempt may have
     * done it, so that the one that was answered found it done.
     */
    public MemberList members(MemberRequest request) throws AskFailedException, InterruptedException {
        return request.changes()
                ? members(LedgerProtocol.MEMBERS_BY, request.toBytesWithPerson(), true)
                : members(LedgerProtocol.MEMBERS, request.toBytes(), false);
    }

    private MemberList members(int method, byte[] request, boolean changes)
            throws AskFailedException, InterruptedException {
        return ask(method, request, changes, answered -> {
            MemberList list = MemberList.fromBytes(answered.answer());
            boolean changed = list.changed() || changes && answered.maybeDoneBefore();
            return new MemberList(changed, list.leader(), list.members());
        });
    }

    /** Lists the members; null if no leader answers within this time. */
    public @Nullable MemberList membersWithin(Duration waitTimeout) throws InterruptedException {
        try {
            byte[] answer = group().ask(
                            LedgerProtocol.MEMBERS, MemberRequest.list().toBytes())
                    .get(waitTimeout.toMillis(), TimeUnit.MILLISECONDS)
                    .answer();
            return MemberList.fromBytes(answer);
        } catch (ExecutionException | TimeoutException silent) {
            return null;
        }
    }

    /** Returns what the leader remembers of a transaction. */
    List<TransactionEvent> events(Gtrid gtrid) throws AskFailedException, InterruptedException {
        return read(LedgerProtocol.EVENTS, LedgerProtocol.encodeGtrid(gtrid), TransactionEvent::decode);
    }

    /** Returns what agents have told the leader about these resources lately. */
    Map<ResourceName, AgentReport> reports(List<ResourceName> resources)
            throws AskFailedException, InterruptedException {
        return read(LedgerProtocol.REPORTS, LedgerProtocol.encodeResources(resources), AgentReport::decode).stream()
                .collect(Collectors.toMap(AgentReport::resource, report -> report));
    }

    /** Returns what agents have told the leader about a resource in the last hour. */
    public ReportHistory history(ResourceName resource) throws AskFailedException, InterruptedException {
        return read(LedgerProtocol.REPORT_HISTORY, LedgerProtocol.encodeResource(resource), ReportHistory::fromBytes);
    }

    /** Returns the transactions that wait in databases. */
    public List<BlockedTransaction> rowWaits() throws AskFailedException, InterruptedException {
        return read(LedgerProtocol.ROW_WAITS, new byte[0], WaitCodec::decodeBlocked);
    }

    /** Returns the databases whose standalone agent knows them by another name. */
    public List<PrimaryAnswer.Alias> aliases() throws AskFailedException, InterruptedException {
        return query(new DeciderQuery.Aliases(), PrimaryAnswer.Aliases.class).aliases();
    }

    /** Returns the processes of these sessions, as far as the leader knows them. */
    Map<SessionId, SessionClient> clientsOf(List<SessionId> sessions) throws AskFailedException, InterruptedException {
        return read(LedgerProtocol.SESSION_CLIENTS, LedgerProtocol.encodeSessions(sessions), SessionClient::decode)
                .stream()
                .collect(Collectors.toMap(SessionClient::session, client -> client));
    }

    /** Returns the details of those instances that exist. */
    public List<InstanceDetails> detailsOf(List<InstanceKey> keys) throws AskFailedException, InterruptedException {
        return read(LedgerProtocol.INSTANCE_DETAILS, InstanceDetails.encodeKeys(keys), InstanceDetails::decode);
    }

    /** Returns the current problems of outboxes. */
    public List<OutboxProblem> outboxProblems() throws AskFailedException, InterruptedException {
        return read(LedgerProtocol.OUTBOX_PROBLEMS, new byte[0], OutboxProblem::decode);
    }

    /**
     * Asks for a part of a view that the role {@code application} may see only without it. If the group refuses, the
     * part is left out with a warning.
     */
    static <T> List<T> ifAllowed(String part, Question<List<T>> question)
            throws AskFailedException, InterruptedException {
        try {
            return question.ask();
        } catch (AskFailedException failed) {
            if (!failed.isRefusal()) {
                throw failed;
            }
            LOG.warn("{} are left out: {}", part, failed.getMessage());
            return List.of();
        }
    }

    /** Sends a request that changes nothing. */
    private <T> T read(int method, byte[] request, Function<byte[], T> decode)
            throws AskFailedException, InterruptedException {
        return ask(method, request, false, answered -> decode.apply(answered.answer()));
    }

    /** @param changes whether the request changes something, so that its outcome is unknown if the answer is lost */
    private <T> T ask(int method, byte[] request, boolean changes, Function<RemoteGroup.Answered, T> decode)
            throws AskFailedException, InterruptedException {
        try {
            return decode.apply(
                    folder == null
                            ? group().ask(method, request).get()
                            : new RemoteGroup.Answered(
                                    folder.ask(method, request).get(), false));
        } catch (ExecutionException failed) {
            throw inWords(failed.getCause(), changes);
        } catch (MalformedBytesException | IllegalArgumentException | ClassCastException otherVersion) {
            throw new AskFailedException(
                    changes ? ExitCodes.UNKNOWN_OUTCOME : ExitCodes.FAILED,
                    "the node's answer can't be decoded, probably because it runs a different version: "
                            + otherVersion.getMessage());
        }
    }

    private AskFailedException inWords(@Nullable Throwable failure, boolean changes) {
        if (!(failure instanceof GroupException known)) {
            throw new IllegalStateException("internal error: a request failed with an unexpected exception", failure);
        }
        if (folder != null) {
            return AskFailedException.refused(known);
        }
        return switch (known.knowledge()) {
            case REFUSED -> AskFailedException.refused(known);
            case UNKNOWN ->
                changes
                        ? new AskFailedException(
                                ExitCodes.UNKNOWN_OUTCOME,
                                "no answer within " + Durations.exact(timeout.toMillis())
                                        + ", so the change may or may not have been made ("
                                        + group().describeNodes() + ")")
                        : noLeader();
            case NOT_DONE -> noLeader();
        };
    }

    private AskFailedException noLeader() {
        return new AskFailedException(
                ExitCodes.NO_LEADER,
                "no leader answered within " + Durations.exact(timeout.toMillis()) + " (" + group().describeNodes()
                        + "); 'nemcon status' shows the nodes");
    }

    public RemoteGroup group() {
        return Objects.requireNonNull(group, "a ledger folder has no nodes");
    }

    public Duration timeout() {
        return timeout;
    }

    /** Returns the nodes that it was given. */
    public List<WireEndpoint> endpoints() {
        return endpoints;
    }

    /** Returns a client that asks single nodes; closed with this one. */
    public synchronized NodeStatusClient nodes() {
        if (nodes == null) {
            nodes = new NodeStatusClient(security);
        }
        return nodes;
    }

    @Override
    public void close() {
        if (folder == null) {
            group().close();
        } else {
            folder.close();
        }
        synchronized (this) {
            if (nodes != null) {
                nodes.close();
            }
        }
    }
}
