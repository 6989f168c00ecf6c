package io.nemcon.daemon.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.admin.tree.TreeView;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.server.tree.Acl;
import io.nemcon.server.tree.Code;
import io.nemcon.server.tree.Identity;
import io.nemcon.server.tree.Operation;
import io.nemcon.server.tree.Operation.Create;
import io.nemcon.server.tree.Tree;
import io.nemcon.server.tree.TreeCommand;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireSecurity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The API's view of the ZooKeeper tree. The tests apply commands directly to the replica of a node that is never
 * started, so no leader expires a session. {@link ApiCaller} checks every answer against openapi.json.
 */
class TreeApiTest {

    private static final long CONNECTION = 7;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    private TmServer node;
    private ApiRoute api;
    private ApiCaller caller;
    private boolean started = true;

    @BeforeEach
    void open() throws Exception {
        WireEndpoint self = new WireEndpoint("127.0.0.1", FreePorts.find(1).get(0));
        node = new TmServer(
                NodeConfig.read(null, Map.of(), List.of("node.listen=" + self, "data.folder=" + folder)), "test");
        TreeView view = new TreeView(node.tree(), () -> started, TIMEOUT);
        GroupStatus status = new GroupStatus(
                "", self, () -> false, List.of(self), node.changes().decisions(), List::of);
        api = new ApiRoute(status, WireSecurity.none(), node.changes(), view, TIMEOUT);
        caller = new ApiCaller(api, "ann");
    }

    @AfterEach
    void close() {
        api.close();
        node.close();
    }

    private <T> T onTree(Function<Tree, T> task) throws Exception {
        return node.tree().look(task).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    private long openSession() throws Exception {
        return onTree(tree -> {
            tree.apply(new TreeCommand.OpenSession(CONNECTION, new byte[32], 10_000), 1_000);
            return tree.zxid();
        });
    }

    private void write(long session, Operation operation) throws Exception {
        TreeCommand write = new TreeCommand.Write(CONNECTION, session, List.of(), List.of(operation));
        assertThat(onTree(tree -> tree.apply(write, 1_000)).code()).isEqualTo(Code.OK);
    }

    private static Create create(String path, int flags) {
        return new Create(path, null, Acl.OPEN, flags, Create.NO_TTL);
    }

    private Map<String, Object> nodeWith(byte[] data, List<Acl> acl) throws Exception {
        long session = openSession();
        write(session, new Create("/" + session, data, acl, Create.PERSISTENT, Create.NO_TTL));
        return object("/zookeeper/node?path=/" + session);
    }

    private Map<String, Object> dataOf(byte[] data) throws Exception {
        return ApiJson.at(nodeWith(data, Acl.OPEN), "data");
    }

    private Map<String, Object> object(String asked) throws Exception {
        return ApiJson.at(caller.get(asked));
    }

    /** Returns one field of the rows of each page, two rows at a time. */
    private List<List<String>> pages(String asked, String list, String field) throws Exception {
        List<List<String>> pages = new ArrayList<>();
        for (Object after = ""; after != null && pages.size() < 10; ) {
            Map<String, Object> page = object(asked + "limit=2&after=" + after);
            List<?> rows = ApiJson.at(page, list);
            pages.add(rows.stream().map(row -> (String) ApiJson.at(row, field)).toList());
            after = page.get("next");
        }
        return pages;
    }

    private String errorOf(String asked) throws Exception {
        Object answer = caller.get(asked);
        return caller.status + " " + ApiJson.<String>at(answer, "error");
    }

    @Test
    void anUnusedTreeIsShownWithoutStartingItsThread() throws Exception {
        assertThat(object("/zookeeper")).containsEntry("state", "UNUSED");
        assertThat(pages("/zookeeper/children?path=/&", "nodes", "path")).containsExactly(List.of("/zookeeper"));
        assertThat(node.tree().isIdle()).isTrue();

        openSession();

        assertThat(object("/zookeeper")).containsEntry("state", "RUNNING").containsEntry("sessions", 1L);
    }

    @Test
    void childrenArePagedInTheOrderOfTheirNames() throws Exception {
        long session = openSession();
        for (String path : List.of("/p", "/p/zz", "/p/b2", "/p/a", "/p/b10", "/p/b1")) {
            write(session, create(path, Create.PERSISTENT));
        }

        assertThat(pages("/zookeeper/children?path=/p&", "nodes", "path"))
                .containsExactly(List.of("/p/a", "/p/b1"), List.of("/p/b10", "/p/b2"), List.of("/p/zz"));
        assertThat(pages("/zookeeper/children?path=/p&prefix=b1&", "nodes", "path"))
                .containsExactly(List.of("/p/b1", "/p/b10"));
    }

    @Test
    void sessionsAndTheirEphemeralNodesArePaged() throws Exception {
        openSession();
        openSession();
        long session = openSession();
        for (String path : List.of("/c", "/a", "/b")) {
            write(session, create(path, Create.EPHEMERAL));
        }

        assertThat(pages("/zookeeper/sessions?", "sessions", "session"))
                .containsExactly(List.of("0x1", "0x2"), List.of("0x3"));
        assertThat(pages("/zookeeper/sessions/0x3?", "nodes", "path"))
                .containsExactly(List.of("/a", "/b"), List.of("/c"));
        assertThat(object("/zookeeper/sessions/0x3"))
                .containsEntry("timeoutMs", 10_000L)
                .containsEntry("ephemeralNodes", 3L)
                .containsEntry("client", null);
    }

    @Test
    void aPinnedNodeNamesItsLockAlsoAfterItWasDeleted() throws Exception {
        long session = openSession();
        write(session, create("/lock", Create.EPHEMERAL));
        assertThat(object("/zookeeper/node?path=/lock"))
                .containsEntry("ephemeralOwner", "0x1")
                .containsEntry("pin", null);

        onTree(tree -> tree.pin(List.of("zk:/lock")));
        write(session, new Operation.Delete("/lock", Operation.ANY_VERSION));

        assertThat(object("/zookeeper/node?path=/lock"))
                .containsEntry("kind", "RELEASED")
                .containsEntry("ephemeralOwner", null)
                .containsEntry("pin", "zk:/lock");
    }

    @Test
    void neitherAPasswordsHashNorProtectedDataIsShown() throws Exception {
        Map<String, Object> shown = nodeWith(
                "confidential".getBytes(UTF_8),
                List.of(
                        new Acl(Acl.READ | Acl.ADMIN, new Identity(Identity.DIGEST, "ann:theHash")),
                        new Acl(Acl.READ, new Identity(Identity.IP, "127.0.0.1")),
                        new Acl(Acl.ALL & ~Acl.READ, Identity.ANYONE)));

        assertThat(shown.toString()).doesNotContain("theHash", "confidential");
        assertThat(shown).containsEntry("data", null).containsEntry("dataLength", 12L);
        assertThat(ApiJson.<List<Object>>at(shown, "acl"))
                .contains(Map.of("scheme", "digest", "id", "ann", "permissions", List.of("READ", "ADMIN")));
    }

    @Test
    void aReaderIsShownNothingThatAnAclHides() throws Exception {
        long session = openSession();
        write(
                session,
                new Create(
                        "/closed",
                        null,
                        List.of(new Acl(Acl.CREATE, Identity.ANYONE)),
                        Create.PERSISTENT,
                        Create.NO_TTL));
        write(session, create("/closed/password", Create.EPHEMERAL));
        write(session, create("/open", Create.EPHEMERAL));
        assertThat(object("/zookeeper/children?path=/closed").toString()).contains("password");

        caller.mayOperate = false;
        assertThat(errorOf("/zookeeper/children?path=/closed")).startsWith("403 permission denied");
        assertThat(errorOf("/zookeeper/node?path=/closed")).startsWith("403 permission denied");
        assertThat(pages("/zookeeper/sessions/0x1?", "nodes", "path")).containsExactly(List.of("/open"));
        assertThat(object("/zookeeper/children?path=/").toString())
                .contains("/open")
                .doesNotContain("closed");
    }

    @Test
    void textStaysTextAndOtherDataIsHexadecimal() throws Exception {
        assertThat(dataOf("Grüße\n".getBytes(UTF_8)))
                .isEqualTo(Map.of("encoding", "TEXT", "content", "Grüße\n", "truncated", false));
        assertThat(dataOf(null)).containsEntry("content", "");
        assertThat(dataOf(new byte[] {'a', 0x1b})).containsEntry("content", "611b");
        assertThat(dataOf(new byte[] {'a', (byte) 0xc3}))
                .isEqualTo(Map.of("encoding", "HEX", "content", "61c3", "truncated", false));
    }

    @Test
    void longDataIsCutBetweenTwoCharacters() throws Exception {
        assertThat(dataOf("€".repeat(6_000).getBytes(UTF_8)))
                .isEqualTo(Map.of("encoding", "TEXT", "content", "€".repeat(16_384 / 3), "truncated", true));
        assertThat(dataOf(new byte[20_000]))
                .isEqualTo(Map.of("encoding", "HEX", "content", "00".repeat(16_384), "truncated", true));
    }

    @Test
    void aBadRequestIsExplainedAndLeavesTheTreeRunning() throws Exception {
        openSession();

        assertThat(errorOf("/zookeeper/node?path=/none")).isEqualTo("404 the ZooKeeper tree has no node /none");
        assertThat(errorOf("/zookeeper/children?path=/none")).startsWith("404 ");
        assertThat(errorOf("/zookeeper/sessions/0xff")).startsWith("404 there is no ZooKeeper session 0xff");
        assertThat(errorOf("/zookeeper/node")).startsWith("400 'path' must be an absolute");
        assertThat(errorOf("/zookeeper/children?path=/a//b")).startsWith("400 'path' must be an absolute");
        assertThat(errorOf("/zookeeper/sessions?after=one")).startsWith("400 'one' is not a session id");
        assertThat(errorOf("/zookeeper/sessions?limit=0")).startsWith("400 limit must be between 1 and 1000");
        assertThat(errorOf("/zookeeper/children?path=/&limit=1001")).startsWith("400 limit must be");
        assertThat(object("/zookeeper")).containsEntry("state", "RUNNING");
    }

    @Test
    void aFailedTreeIsReportedAsFailed() throws Exception {
        node.tree().execute(() -> {
            throw new IllegalStateException("planted");
        });

        assertThat(errorOf("/zookeeper/node?path=/")).startsWith("409 the ZooKeeper tree has failed on this node");
        assertThat(object("/zookeeper")).isEqualTo(Map.of("state", "FAILED"));
    }

    @Test
    void aNodeThatStillReadsItsLogDoesNotCallItsTreeUnused() throws Exception {
        started = false;

        assertThat(errorOf("/zookeeper")).startsWith("503 this node is still reading its log");
    }

    @Test
    void aReadGivesUpWhileTheTreesThreadIsBusy() throws Exception {
        TreeView impatient = new TreeView(node.tree(), () -> true, Duration.ofMillis(1));
        CompletableFuture<Void> busy = new CompletableFuture<>();
        node.tree().execute(busy::join);
        try {
            assertThatThrownBy(impatient::status).hasMessageContaining("did not answer within");
        } finally {
            busy.complete(null);
        }
    }
}
