package io.nemcon.daemon.api;

import io.nemcon.admin.AuditPage;
import io.nemcon.admin.HealthJson;
import io.nemcon.admin.HealthReport;
import io.nemcon.admin.WaitJson;
import io.nemcon.admin.group.ActionJson;
import io.nemcon.admin.group.ActivityJson;
import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.JsonSchemas;
import io.nemcon.admin.group.JsonText;
import io.nemcon.admin.group.LockJson;
import io.nemcon.admin.group.NodeJson;
import io.nemcon.admin.group.ReportJson;
import io.nemcon.admin.group.ServiceJson;
import io.nemcon.admin.group.TransactionJson;
import io.nemcon.admin.tree.TreeAccess;
import io.nemcon.admin.tree.TreeJson;
import io.nemcon.admin.tree.TreeView;
import io.nemcon.daemon.http.HttpAnswer;
import io.nemcon.daemon.http.HttpAsk;
import io.nemcon.daemon.http.HttpRoute;
import io.nemcon.daemon.http.HttpStatus;
import io.nemcon.node.host.Host;
import io.nemcon.node.recent.Changes;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.wire.WireSecurity;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Answers the requests below {@link #PREFIX}, at any node: it asks the group as the command line does. Errors are
 * {@code {"error": "...", "exitCode": N}} with the exit code that the command line would have.
 */
public final class ApiRoute implements HttpRoute, AutoCloseable {

    public static final String PREFIX = "/api/v1";

    /** Requests that ask the group at once. Others wait a moment. */
    static final int ASKING_MAX = 16;

    private static final long WAIT_MS = 2_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration IDLE = Duration.ofMinutes(1);

    /** The records that {@code openapi.json} refers to, unless one of these contains them. */
    private static final List<Class<? extends Record>> DESCRIBED = List.of(
            NodeJson.Status.class,
            HealthJson.GroupHealth.class,
            ActivityJson.Applications.class,
            ActivityJson.Decisions.class,
            TransactionJson.IncidentDetail.class,
            TransactionJson.Transactions.class,
            TransactionJson.Incidents.class,
            LockJson.Locks.class,
            LockJson.Elections.class,
            WaitJson.RowWaits.class,
            ServiceJson.Services.class,
            ServiceJson.Instances.class,
            ServiceJson.Zones.class,
            ReportJson.Resources.class,
            AuditPage.Audit.class,
            TreeJson.TreeStatus.class,
            TreeJson.ZnodeDetail.class,
            TreeJson.Znodes.class,
            TreeJson.ZooKeeperSessions.class,
            TreeJson.ZooKeeperSessionDetail.class,
            ActionJson.Request.class,
            ActionJson.ResolveRequest.class,
            ActionJson.ReleaseRequest.class,
            ActionJson.RemoveRequest.class,
            ActionJson.MemberRequest.class,
            ActionJson.TransferRequest.class,
            ActionJson.Resolved.class,
            ActionJson.Closed.class,
            ActionJson.ResumeRequest.class,
            ActionJson.Resumed.class,
            ActionJson.RestoreRequest.class,
            ActionJson.RestoreDeclared.class,
            ActionJson.Released.class,
            ActionJson.Removed.class,
            ActionJson.InstanceRequest.class,
            ActionJson.InstanceRemoved.class,
            ActionJson.MembersChanged.class,
            ActionJson.LeaderChanged.class,
            ActionJson.LoginRequest.class,
            ActionJson.Login.class,
            ActionJson.Error.class);

    private final Semaphore asking = new Semaphore(ASKING_MAX);

    /** For the requests that need no leader, which must be answered while all others wait in vain for one. */
    private final Semaphore looking = new Semaphore(ASKING_MAX);

    private final GroupStatus status;
    private final GroupAccess group;
    private final EventStreams events;
    private final List<ApiOperation> operations;

    /** Creates the API of a node, which need not be started yet. */
    public ApiRoute(TmServer node, NodeConfig config) {
        this(
                new GroupStatus(
                        config.group(),
                        config.address(),
                        () -> !node.isStarted(),
                        Stream.concat(config.voters().stream(), config.observers().stream())
                                .toList(),
                        node.changes().decisions(),
                        node::certificateWarnings),
                config.security(),
                node.changes(),
                new TreeView(node.tree(), node::isStarted, TIMEOUT),
                TIMEOUT);
    }

    /**
     * @param changes in the ledger of this node
     * @param tree this node's replica of the ZooKeeper tree
     * @param timeout how long to wait for the leader's answer
     */
    ApiRoute(GroupStatus status, WireSecurity security, Changes changes, TreeView tree, Duration timeout) {
        Host host = Host.real();
        this.status = status;
        this.group = new GroupAccess(host, status.self(), security, timeout, IDLE);
        this.events = new EventStreams(host, changes);
        this.operations = ApiOperations.all(status, tree);
    }

    /** Checks the group for problems, as {@code GET /problems} does. */
    public HealthReport health() throws AskFailedException, IOException, InterruptedException {
        return group.ask(status::health);
    }

    @Override
    public HttpAnswer answer(HttpAsk ask) throws IOException, InterruptedException {
        String path = ask.path().substring(PREFIX.length());
        try {
            if (ask.method().equals("GET") && path.equals("/events")) {
                return events.open();
            } else if (ask.method().equals("GET") && path.equals("/openapi.json")) {
                return HttpAnswer.json(HttpStatus.OK, description());
            }
            return answer(ask, path);
        } catch (AskFailedException failed) {
            return error(status(failed), failed.exitCode(), String.valueOf(failed.getMessage()));
        } catch (TreeAccess.DeniedException denied) {
            return error(HttpStatus.FORBIDDEN, ExitCodes.FAILED, String.valueOf(denied.getMessage()));
        } catch (IllegalArgumentException bad) {
            return error(HttpStatus.BAD_REQUEST, ExitCodes.USAGE, String.valueOf(bad.getMessage()));
        }
    }

    private HttpAnswer answer(HttpAsk ask, String path) throws AskFailedException, IOException, InterruptedException {
        List<ApiOperation> there =
                operations.stream().filter(one -> one.matches(path)).toList();
        if (there.isEmpty()) {
            return error(
                    HttpStatus.NOT_FOUND,
                    ExitCodes.USAGE,
                    "the API has no path " + ask.path() + ": see " + PREFIX + "/openapi.json");
        }
        for (ApiOperation one : there) {
            if (one.method().equals(ask.method())) {
                return answer(one, new ApiAsk(one, path, ask));
            }
        }
        String allowed = there.stream().map(ApiOperation::method).collect(Collectors.joining(", "));
        return error(HttpStatus.NOT_ALLOWED, ExitCodes.USAGE, ask.path() + " allows only " + allowed)
                .withHeader("Allow", allowed);
    }

    private HttpAnswer answer(ApiOperation operation, ApiAsk ask)
            throws AskFailedException, IOException, InterruptedException {
        Semaphore free = ApiOperations.WITHOUT_LEADER.contains(operation.path()) ? looking : asking;
        if (!free.tryAcquire(WAIT_MS, TimeUnit.MILLISECONDS)) {
            return error(
                    HttpStatus.UNAVAILABLE,
                    ExitCodes.FAILED,
                    "limit askingMax of " + ASKING_MAX + " concurrent API requests reached: try again");
        }
        try {
            return group.ask(client -> operation.handler().answer(ask, client));
        } finally {
            free.release();
        }
    }

    /** Returns the description of this API: what can be asked, and what the answers are. */
    static String description() throws IOException {
        return JsonSchemas.description(ApiRoute.class, DESCRIBED);
    }

    private static int status(AskFailedException failed) {
        if (failed.isMissing()) {
            return HttpStatus.NOT_FOUND;
        }
        return switch (failed.exitCode()) {
            case ExitCodes.NO_LEADER -> HttpStatus.UNAVAILABLE;
            case ExitCodes.UNKNOWN_OUTCOME -> HttpStatus.GATEWAY_TIMEOUT;
            default -> HttpStatus.CONFLICT;
        };
    }

    private static HttpAnswer error(int status, int exitCode, String message) throws IOException {
        return HttpAnswer.json(status, JsonText.of(new ActionJson.Error(message, exitCode)));
    }

    @Override
    public void close() {
        events.close();
        group.close();
    }
}
