package io.nemcon.daemon.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.admin.group.GroupClient;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Health;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.LockCommand.Acquire;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.QueryCodec;
import io.nemcon.daemon.OperatedNode;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.recent.AgentReport;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.WireStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The API's answers about a ledger, and its changes to it. {@link ApiCaller} holds every answer against openapi.json.
 */
class ApiRouteTest {

    private static final String WHY = "'why':'stock shows no trace of it'";

    @TempDir
    Path folder;

    private OperatedNode node;
    private ApiRoute api;
    private ApiCaller caller;
    private long claims;

    @BeforeEach
    void start() throws Exception {
        node = new OperatedNode(folder.resolve("log"), WireSecurity.none());
        api = open(Duration.ofSeconds(20));
        caller = new ApiCaller(api, "ann");
    }

    private ApiRoute open(Duration timeout) {
        WireEndpoint self = WireEndpoint.parse(node.endpoint());
        GroupStatus status = new GroupStatus(
                "", self, () -> false, List.of(self), node.changes().decisions(), List::of);
        return new ApiRoute(status, WireSecurity.none(), node.changes(), null, timeout);
    }

    @AfterEach
    void stop() {
        api.close();
        node.close();
    }

    private void claim(String lock) throws Exception {
        LockWant want = LockWant.exclusive(new LockName(lock));
        claims++;
        node.request(node.app, claims, new Acquire(claims, 0, List.of(want), true, 0, ""));
    }

    @Test
    void theDescriptionNamesAllThatTheApiTakesAndNothingElse() {
        Map<String, Set<String>> operations =
                ApiOperations.all(new GroupStatus("", null, () -> false, null, null, List::of), null).stream()
                        .collect(Collectors.toMap(
                                one -> one.method() + " " + one.path(), one -> Set.copyOf(one.fields())));
        operations.put("GET /events", Set.of());
        operations.putAll(Map.of("GET /session", Set.of(), "DELETE /session", Set.of()));
        operations.put("POST /session", Set.of("person", "password"));
        operations.put("GET /openapi.json", Set.of());

        assertThat(new Description().operations()).containsExactlyInAnyOrderEntriesOf(operations);
    }

    @Test
    void aForgottenTransactionIsFoundShownAndDecided() throws Exception {
        Gtrid tx = node.forgotten(1);
        node.reportForgotten(tx);
        node.committed(7);

        List<?> found = ApiJson.at(caller.get("/transactions?state=forgotten&resource=ORD"), "transactions");
        assertThat(found).hasSize(1);
        assertThat((String) ApiJson.at(found.get(0), "tx")).isEqualTo(tx.toString());
        assertThat((List<?>) ApiJson.at(caller.get("/transactions?app=shop"), "transactions"))
                .hasSize(1);
        assertThat((Boolean) ApiJson.at(caller.get("/transactions?limit=1"), "more"))
                .isTrue();

        String resolve = "/transactions/" + tx + "/resolve";
        Object rehearsal = caller.post(resolve, "{'decision':'rollback','dryRun':true}");
        assertThat((Boolean) ApiJson.at(rehearsal, "accepted")).isTrue();
        assertThat((String) ApiJson.at(caller.get("/transactions/" + tx), "outcome"))
                .isEqualTo("FORGOTTEN");

        caller.post(resolve, "{'decision':'rollback'," + WHY + "}");
        assertThat(caller.status).isEqualTo(200);
        Object now = caller.get("/transactions/" + tx);
        assertThat((String) ApiJson.at(now, "resolution", "who")).isEqualTo("ann");
        assertThat((List<?>) ApiJson.at(now, "timeline"))
                .extracting(event -> (String) ApiJson.at(event, "event"))
                .containsExactly("BEGUN", "INCIDENT_OPENED", "RESOLVED");

        Object refusal = caller.post(resolve, "{'decision':'commit'," + WHY + "}");
        assertThat(caller.status).isEqualTo(409);
        assertThat((String) ApiJson.at(refusal, "error")).contains("was decided ABORT by operator ann");
        Object wouldBe = caller.post(resolve, "{'decision':'commit','dryRun':true}");
        assertThat(caller.status).isEqualTo(200);
        assertThat((String) ApiJson.at(wouldBe, "refusal")).contains("was decided ABORT by operator ann");
    }

    @Test
    void whatAnAgentTellsIsShownWithItsDatabase() throws Exception {
        AgentReport report = new AgentReport(
                new ResourceName("orders"),
                0,
                3,
                100,
                5_000,
                new AgentReport.Undo(1, 2_000, 7),
                AgentReport.NONE,
                4,
                2,
                List.of("a branch has been prepared for a while"));
        try (GroupClient agent = new GroupClient(
                List.of(WireEndpoint.parse(node.endpoint())), WireSecurity.none(), Duration.ofSeconds(20))) {
            agent.group().report(report).get();
        }

        Object told = ApiJson.at(caller.get("/resources/orders"), "report");
        List<?> hour = ApiJson.at(caller.get("/resources/orders"), "history", "points");
        assertThat(hour).hasSize(1);
        Map<String, Object> minute = ApiJson.at(hour.get(0));
        assertThat(minute).containsEntry("undecided", 1L).containsEntry("redoBehindMs", null);
        assertThat((Long) ApiJson.at(told, "prepared")).isEqualTo(3);
        assertThat((Long) ApiJson.at(told, "preparedLimit")).isEqualTo(100);
        assertThat((Long) ApiJson.at(told, "undo", "unclean")).isEqualTo(7);
        assertThat((String) ApiJson.at(told, "at")).isGreaterThan(ApiJson.at(told, "oldestPreparedSince"));
        List<?> all = ApiJson.at(caller.get("/resources"), "resources");
        assertThat((Long) ApiJson.at(all.get(0), "report", "committed")).isEqualTo(4);
    }

    @Test
    void aRefusedPartOfAnAnswerFailsTheRequest() throws Exception {
        node.trick(LedgerProtocol.REPORTS, call -> {
            call.fail(WireStatus.REFUSED, "not allowed", "");
            return true;
        });

        assertThat(caller.get("/resources/orders").toString()).contains("not allowed");
        assertThat(caller.status).isGreaterThanOrEqualTo(400);
    }

    @Test
    void healthFailsWithTheProblemsThatTheConsoleShows() throws Exception {
        caller.get("/health");
        assertThat(caller.status).isEqualTo(200);

        node.endAgent();
        node.register("cart", "10.0.0.1:80", Health.DOWN);

        for (Map.Entry<String, Integer> path :
                Map.of("/health", 503, "/problems", 200).entrySet()) {
            assertThat((List<?>) ApiJson.at(caller.get(path.getKey()), "problems"))
                    .extracting(problem -> (String) ApiJson.at(problem, "rule"))
                    .containsExactly("SERVICE_DOWN", "NO_AGENT");
            assertThat(caller.status).isEqualTo(path.getValue());
        }
    }

    @Test
    void applicationsAreListedInPagesAndTheirCommitsAreCounted() throws Exception {
        node.committed(1);

        Object first = caller.get("/applications?limit=1");
        Object second = caller.get("/applications?after=" + ApiJson.<String>at(first, "next"));
        assertThat(List.of(first, second, caller.get("/applications?name=AGENT")))
                .flatExtracting(page -> ApiJson.<List<Object>>at(page, "applications"))
                .extracting(row -> (String) ApiJson.at(row, "name"))
                .containsExactly("shop", "agent at db1", "agent at db1");
        assertThat((List<?>) ApiJson.at(caller.get("/decisions"), "minutes"))
                .extracting(minute -> (Long) ApiJson.at(minute, "commits"))
                .containsOnlyOnce(1L);
    }

    @Test
    void aTimeLineSaysWhoDecidedAndWhoFinished() throws Exception {
        Gtrid tx = node.committed(1);
        node.finished(tx);

        List<?> timeline = ApiJson.at(caller.get("/transactions/" + tx), "timeline");
        assertThat(timeline)
                .extracting(event -> (String) ApiJson.at(event, "words"))
                .containsExactly(
                        "begun by shop",
                        "COMMIT decided at the request of shop",
                        "committed in orders by" + " agent at db1");
    }

    @Test
    void anOperatorSaysWhatWasRestored() throws Exception {
        node.committed(1);
        String restored = "/incidents/" + node.report(IncidentKind.RESOURCE_SET_BACK, "", "older") + "/restored";

        caller.post(restored, "{'scope':'some'," + WHY + "}");
        assertThat(caller.status).isEqualTo(400);
        Object answer = caller.post(restored, "{'scope':'several-databases'," + WHY + "}");
        assertThat(caller.status).isEqualTo(200);
        assertThat((String) ApiJson.at(answer, "scope")).isEqualTo("SEVERAL_DATABASES");
    }

    @Test
    void aDatabaseIsNotRemovedIfMoreIsLeftThereThanTheOperatorHasSeen() throws Exception {
        node.committed(1);
        node.endAgent();

        caller.post("/resources/orders/remove", "{'settled':true,'left':0," + WHY + "}");
        assertThat(caller.status).isEqualTo(409);
        caller.post("/resources/orders/remove", "{'settled':true,'left':1," + WHY + "}");
        assertThat(caller.status).isEqualTo(200);
    }

    @Test
    void aCommittedTransactionNamesADatabaseThatHasLostCommitsSince() throws Exception {
        Gtrid tx = node.committed(1);
        node.finished(tx);
        assertThat((String) ApiJson.at(caller.get("/transactions/" + tx), "summary"))
                .doesNotContain("lost");

        long loss = node.report(IncidentKind.RESOURCE_SET_BACK, "", "older");

        assertThat((String) ApiJson.at(caller.get("/transactions/" + tx), "summary"))
                .contains("have lost commits: orders (incident " + loss + ")");
    }

    @Test
    void instancesAreCountedByZoneAndSearched() throws Exception {
        node.register("cart", "10.0.0.1:80", Health.UP);
        node.register("cart", "10.0.0.2:80", Health.DOWN);

        assertThat(ApiJson.<List<Map<String, Object>>>at(caller.get("/zones/cart"), "zones")
                        .getFirst())
                .containsEntry("instances", 2L)
                .containsEntry("up", 1L);
        for (String filter : List.of("health=down", "search=0.2:")) {
            assertThat((List<?>) ApiJson.at(caller.get("/services/cart?" + filter), "instances"))
                    .extracting(row -> (String) ApiJson.at(row, "address"))
                    .containsExactly("10.0.0.2:80");
        }
    }

    @Test
    void oneRequestResumesADatabase() throws Exception {
        node.committed(1);
        String incident = "/incidents/" + node.report(IncidentKind.RESOURCE_SET_BACK, "", "older");
        assertThat((String) ApiJson.at(caller.get(incident), "loss", "summary")).contains("Nothing in orders shows");

        long lost = node.report(IncidentKind.LOST_BRANCH, node.committed(2) + "-cea6b13840ee1f1d00000000", "gone");

        caller.post(incident + "/resume", "{'scope':'only-this-database'," + WHY + "}");
        assertThat(caller.status).as("a branch that the operator has not seen").isEqualTo(409);
        caller.post(incident + "/resume", "{'scope':'only-this-database','seen':'" + lost + "'," + WHY + "}");

        assertThat(caller.status).isEqualTo(200);
        assertThat((Object) ApiJson.at(caller.get(incident), "closing")).isNotNull();
    }

    @Test
    void incidentsAreListedShownAndClosed() throws Exception {
        long incident = node.report(IncidentKind.LOST_BRANCH, node.committed(1) + "-cea6b13840ee1f1d00000000", "gone");
        String close = "/incidents/" + incident + "/close";

        assertThat((List<?>) ApiJson.at(caller.get("/incidents"), "incidents")).hasSize(1);
        assertThat((List<?>) ApiJson.at(caller.get("/incidents/" + incident), "whatToDo"))
                .isNotEmpty();
        caller.post(close, "{'dryRun':true}");
        assertThat((List<?>) ApiJson.at(caller.get("/incidents?closed=true"), "incidents"))
                .isEmpty();
        caller.post(close, "{" + WHY + "}");
        assertThat((List<?>) ApiJson.at(caller.get("/incidents?closed=true"), "incidents"))
                .hasSize(1);
        caller.post("/incidents/4711/close", "{" + WHY + "}");
        assertThat(caller.status).isEqualTo(404);
        assertThat((List<?>) ApiJson.at(caller.get("/audit?who=ANN&what=incident&since=2026-01-01T00:00:00Z"), "audit"))
                .extracting(row -> (Boolean) ApiJson.at(row, "done"))
                .containsExactly(false, true);
    }

    @Test
    void locksMayHaveAnyNameAndAreTakenAway() throws Exception {
        claim("a/release");
        claim("election/mailer");
        claim("a/release");

        assertThat((List<?>) ApiJson.at(caller.get("/locks"), "locks")).hasSize(2);
        assertThat((List<?>) ApiJson.at(caller.get("/locks?prefix=b"), "locks")).isEmpty();
        assertThat((List<?>) ApiJson.at(caller.get("/waits"), "locks")).hasSize(1);
        assertThat((List<?>) ApiJson.at(caller.get("/elections"), "elections")).hasSize(1);
        assertThat((Long) ApiJson.at(caller.get("/locks/a/release"), "waiterCount"))
                .isOne();
        caller.post("/locks/a/release/release", "{" + WHY + "}");
        assertThat(caller.status).as("without a token").isEqualTo(409);
        String token = ApiJson.at(caller.get("/locks/a/release"), "releaseToken");
        caller.post("/locks/a/release/release", "{'token':" + token + "," + WHY + "}");
        assertThat((Long) ApiJson.at(caller.get("/locks/a/release"), "waiterCount"))
                .isZero();
        caller.post("/locks/b/release", "{" + WHY + "}");
        assertThat(caller.status).isEqualTo(404);
    }

    @Test
    void anOperatorRemovesAnInstanceAndTheAuditHasIt() throws Exception {
        node.register("cart", "10.0.0.1:80", Health.UP);
        caller.post("/services/cart/remove", "{'id':'10.0.0.1:80','dryRun':true}");
        assertThat(caller.get("/services/cart").toString()).contains("protocol=nemcon");

        String refusal = ApiJson.at(caller.post("/services/cart/remove", "{'id':'10.0.0.1:80'," + WHY + "}"), "error");
        assertThat(caller.status).as("it could remove a later registration").isEqualTo(409);
        String since = refusal.replaceFirst(".*'since' as ", "");
        for (int status : List.of(200, 404)) {
            caller.post("/services/cart/remove", "{'id':'10.0.0.1:80','since':'" + since + "'," + WHY + "}");
            assertThat(caller.status).isEqualTo(status);
        }
        assertThat(caller.get("/audit?what=service remove").toString()).contains("cart/10.0.0.1:80");
    }

    @Test
    void servicesAndResourcesAreListedAndShown() throws Exception {
        node.register("cart", "10.0.0.1:80", Health.UP);
        assertThat((List<?>) ApiJson.at(caller.get("/services"), "services")).hasSize(1);
        assertThat((List<?>) ApiJson.at(caller.get("/services/cart"), "instances"))
                .hasSize(1);
        caller.get("/services/none");
        assertThat(caller.status).isEqualTo(404);
        assertThat((List<?>) ApiJson.at(caller.get("/resources"), "resources")).hasSize(1);
        caller.get("/resources/orders");
        caller.post("/resources/orders/remove", "{" + WHY + "}");
        assertThat(caller.status).as("its agent is alive").isEqualTo(409);
        node.endAgent();
        caller.post("/resources/orders/remove", "{" + WHY + "}");
        caller.get("/resources/orders");
        assertThat(caller.status).isEqualTo(404);
    }

    @Test
    void anActionNeedsAPersonAndAReason() throws Exception {
        String path = "/incidents/1/close";
        ApiCaller stranger = new ApiCaller(api, "");
        assertThat((String) ApiJson.at(stranger.post(path, "{" + WHY + "}"), "error"))
                .contains("'who' is missing");
        assertThat((String) ApiJson.at(caller.post(path, "{'who':'bob'}"), "error"))
                .contains("'why' is missing");
        assertThat((String) ApiJson.at(caller.post(path, "{'why':'two\\nlines'}"), "error"))
                .contains("not one line");
    }

    @Test
    void whatCanNotBeUsedIsRefusedInWords() throws Exception {
        assertThat((String) ApiJson.at(caller.get("/transactions?status=x"), "error"))
                .contains("'status' is not a known parameter: this request takes [state, app, resource, after, limit]");
        assertThat((String) ApiJson.at(caller.get("/transactions?state=x"), "error"))
                .contains("FORGOTTEN", "not 'x'");
        assertThat((String) ApiJson.at(caller.get("/locks?limit=5000"), "error"))
                .contains("must be between 1 and 1000");
        assertThat((String) ApiJson.at(caller.get("/transactions/17"), "error")).contains("not a transaction id");
        assertThat(caller.status).isEqualTo(400);
        for (String body : List.of("", "[]", "{", "{'why':1.5}", "{'why':{}}", "{'why':'a','why':'b'}", "{} {}")) {
            caller.post("/leader", body);
            assertThat(caller.status).as(body).isEqualTo(400);
        }
        caller.get("/nothing");
        assertThat(caller.status).isEqualTo(404);
        caller.post("/status", "{}");
        assertThat(caller.status).isEqualTo(405);
    }

    @Test
    void aRefusedSearchFails() throws Exception {
        node.committed(1);
        node.trick(LedgerProtocol.QUERY, call -> {
            boolean search = QueryCodec.decode(call.payload()) instanceof Query.Search;
            if (search) {
                call.fail(WireStatus.REFUSED, "not allowed", "");
            }
            return search;
        });

        assertThat(caller.get("/transactions?app=SHOP").toString()).contains("not allowed");
        assertThat(caller.status).isGreaterThanOrEqualTo(400);
    }

    @Test
    void theStatusComesWhileAllOthersWaitForALeader() throws Exception {
        node.trick(LedgerProtocol.QUERY, call -> {
            call.fail(WireStatus.NOT_LEADER, "nobody leads", "");
            return true;
        });
        List<Thread> waiting = Stream.generate(() -> new Thread(this::askInVain))
                .limit(ApiRoute.ASKING_MAX)
                .toList();
        waiting.forEach(Thread::start);
        Set<Thread.State> waits = Set.of(Thread.State.WAITING, Thread.State.TERMINATED); // ended: a very slow machine
        while (!waiting.stream().map(Thread::getState).allMatch(waits::contains)) {
            Thread.sleep(10);
        }

        caller.get("/status");
        assertThat(caller.status).isEqualTo(200);
        waiting.forEach(Thread::interrupt);
    }

    private void askInVain() {
        try {
            new ApiCaller(api, "ann").get("/locks");
        } catch (Exception interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void aChangeThatWasMadeIsNeverCalledUndone() throws Exception {
        long incident = node.report(IncidentKind.LOST_BRANCH, node.committed(1) + "-cea6b13840ee1f1d00000000", "gone");
        node.trick(LedgerProtocol.QUERY, call -> {
            call.fail(WireStatus.REFUSED, "not now", "");
            return true;
        });

        Object answer = caller.post("/incidents/" + incident + "/close", "{" + WHY + "}");
        assertThat(caller.status).isEqualTo(504);
        assertThat((String) ApiJson.at(answer, "error")).startsWith("incident " + incident + " is closed, but");
    }

    @Test
    void aLostAnswerIsNoFailure() throws Exception {
        claim("x");
        node.trick(LedgerProtocol.PROPOSE, call -> {
            call.fail(WireStatus.UNKNOWN_OUTCOME, "lost", "");
            return true;
        });
        try (ApiRoute impatient = open(Duration.ofMillis(500))) {
            ApiCaller waiting = new ApiCaller(impatient, "ann");
            do {
                waiting.get("/locks");
            } while (waiting.status != 200);
            String token = ApiJson.at(caller.get("/locks/x"), "releaseToken");
            Object answer = waiting.post("/locks/x/release", "{'token':'" + token + "'," + WHY + "}");
            assertThat(waiting.status).isEqualTo(504);
            assertThat((String) ApiJson.at(answer, "error")).contains("may or may not have been made");
            assertThat((Long) ApiJson.at(answer, "exitCode")).isEqualTo(4);
        }
    }
}
