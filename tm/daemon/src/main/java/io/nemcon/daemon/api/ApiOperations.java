package io.nemcon.daemon.api;

import static io.nemcon.daemon.api.ApiOperation.get;
import static io.nemcon.daemon.api.ApiOperation.paged;
import static io.nemcon.daemon.api.ApiOperation.post;

import io.nemcon.admin.AuditPage;
import io.nemcon.admin.HealthReport;
import io.nemcon.admin.IncidentView;
import io.nemcon.admin.WaitJson;
import io.nemcon.admin.group.ActionJson;
import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.InstanceFilter;
import io.nemcon.admin.group.JsonText;
import io.nemcon.admin.group.Listings;
import io.nemcon.admin.group.LockJson;
import io.nemcon.admin.group.Lookups;
import io.nemcon.admin.group.Page;
import io.nemcon.admin.group.TransactionView;
import io.nemcon.admin.tree.TreeView;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.ServiceName;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.daemon.http.HttpAnswer;
import io.nemcon.daemon.http.HttpStatus;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The table of all that the API can do, except the description of itself and the stream of events. */
final class ApiOperations {

    /** The paths that are answered without a leader too. */
    static final Set<String> WITHOUT_LEADER = Set.of("/status", "/problems", "/health", "/decisions");

    private ApiOperations() {}

    static List<ApiOperation> all(GroupStatus status, TreeView tree) {
        return List.of(
                get("/status", (ask, client) -> json(status.status(client))),
                get("/problems", (ask, client) -> json(status.health(client).json())),
                get("/health", (ask, client) -> health(status.health(client))),
                get("/decisions", (ask, client) -> json(status.decisions())),
                paged(
                        "/applications",
                        (ask, client) ->
                                page(Listings.applications(client, ask.text("name"), ask.number("after"), ask.limit())),
                        "name"),
                paged(
                        "/transactions",
                        (ask, client) -> page(Listings.transactions(client, search(ask))),
                        "state",
                        "app",
                        "resource"),
                get("/transactions/{tx}", ApiOperations::transaction),
                paged(
                        "/incidents",
                        (ask, client) ->
                                page(Listings.incidents(client, ask.number("after"), ask.limit(), ask.flag("closed"))),
                        "closed"),
                get(
                        "/incidents/{incident}",
                        (ask, client) -> json(
                                IncidentView.ask(client, ask.nameAsNumber()).json())),
                paged(
                        "/locks",
                        (ask, client) ->
                                page(Listings.locks(client, ask.text("prefix"), ask.text("after"), ask.limit())),
                        "prefix"),
                get(
                        "/locks/{lock}",
                        (ask, client) -> json(LockJson.Lock.of(Lookups.lock(client, new LockName(ask.name()))))),
                paged(
                        "/waits",
                        (ask, client) ->
                                page(Listings.awaitedLocks(client, ask.text("prefix"), ask.text("after"), ask.limit())),
                        "prefix"),
                get("/row-waits", (ask, client) -> json(WaitJson.RowWaits.of(client.rowWaits()))),
                paged("/elections", (ask, client) -> page(Listings.elections(client, ask.text("after"), ask.limit()))),
                paged(
                        "/services",
                        (ask, client) ->
                                page(Listings.services(client, ask.text("prefix"), ask.text("after"), ask.limit())),
                        "prefix"),
                paged(
                        "/services/{service}",
                        (ask, client) -> json(Listings.instances(
                                        client,
                                        new ServiceName(ask.name()),
                                        new InstanceFilter(ask.text("search"), ask.text("health"), ask.text("zone")),
                                        ask.text("after"),
                                        ask.limit())
                                .json()),
                        "search",
                        "health",
                        "zone"),
                get("/zones/{service}", (ask, client) -> json(Listings.zones(client, new ServiceName(ask.name())))),
                paged("/resources", (ask, client) -> page(Listings.resources(client, ask.text("after"), ask.limit()))),
                get(
                        "/resources/{resource}",
                        (ask, client) -> json(Lookups.resourceView(client, new ResourceName(ask.name()))
                                .json())),
                paged(
                        "/audit",
                        (ask, client) -> json(AuditPage.ask(
                                        client,
                                        ask.text("who"),
                                        ask.text("what"),
                                        ask.moment("since"),
                                        ask.number("after"),
                                        ask.limit())
                                .json()),
                        "who",
                        "what",
                        "since"),
                get("/zookeeper", (ask, client) -> json(tree.status())),
                get("/zookeeper/node", (ask, client) -> json(tree.node(ask.treeAccess(), ask.text("path"))), "path"),
                paged(
                        "/zookeeper/children",
                        (ask, client) -> json(tree.children(
                                ask.treeAccess(),
                                ask.text("path"),
                                ask.text("prefix"),
                                ask.text("after"),
                                ask.limit())),
                        "path",
                        "prefix"),
                paged("/zookeeper/sessions", (ask, client) -> json(tree.sessions(ask.text("after"), ask.limit()))),
                paged(
                        "/zookeeper/sessions/{session}",
                        (ask, client) ->
                                json(tree.session(ask.treeAccess(), ask.name(), ask.text("after"), ask.limit()))),
                post("/transactions/{tx}/resolve", ApiActions::resolve, ActionJson.ResolveRequest.class),
                post("/incidents/{incident}/resume", ApiActions::resume, ActionJson.ResumeRequest.class),
                post("/incidents/{incident}/restored", ApiActions::declareRestore, ActionJson.RestoreRequest.class),
                post("/incidents/{incident}/close", ApiActions::close, ActionJson.Request.class),
                post("/locks/{lock}/release", ApiActions::release, ActionJson.ReleaseRequest.class),
                post("/resources/{resource}/remove", ApiActions::remove, ActionJson.RemoveRequest.class),
                post("/services/{service}/remove", ApiActions::removeInstance, ActionJson.InstanceRequest.class),
                post("/members", ApiActions::changeMembers, ActionJson.MemberRequest.class),
                post("/leader", ApiActions::transfer, ActionJson.TransferRequest.class));
    }

    private static HttpAnswer transaction(ApiAsk ask, GroupClient client)
            throws AskFailedException, IOException, InterruptedException {
        TransactionView view = TransactionView.ask(client, ask.name());
        return json(view.json(view.acceptedDecisions(client)));
    }

    private static Query.Search search(ApiAsk ask) {
        return new Query.Search(
                ask.number("after"), ask.limit(), outcome(ask.text("state")), ask.text("app"), ask.text("resource"));
    }

    private static @Nullable Outcome outcome(String state) {
        if (state.isEmpty()) {
            return null;
        }
        try {
            return Outcome.valueOf(state.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException unknown) {
            throw new IllegalArgumentException(
                    "'state' must be one of " + Arrays.toString(Outcome.values()) + ", not '" + state + "'", unknown);
        }
    }

    private static HttpAnswer health(HealthReport report) throws IOException {
        return HttpAnswer.json(report.isHealthy() ? HttpStatus.OK : HttpStatus.UNAVAILABLE, JsonText.of(report.json()));
    }

    private static HttpAnswer page(Page<?> page) throws IOException {
        return json(page.json());
    }

    static HttpAnswer json(Record result) throws IOException {
        return HttpAnswer.json(HttpStatus.OK, JsonText.of(result));
    }
}
