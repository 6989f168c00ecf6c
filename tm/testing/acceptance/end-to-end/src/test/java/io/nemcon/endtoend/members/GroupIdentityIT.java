package io.nemcon.endtoend.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.nemcon.agent.ParticipantAgent;
import io.nemcon.agent.XaRecoverableResource;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.lock.DistributedLock;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.Query;
import io.nemcon.endtoend.EndToEnd;
import io.nemcon.endtoend.NemconShell;
import io.nemcon.fixtures.proxy.LinkState;
import io.nemcon.harness.TransactionCalls;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.LedgerNode;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.xa.twophase.BranchXid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.XAConnection;
import javax.sql.XADataSource;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes lose their disks. No second group may take the place of the first one unnoticed. */
class GroupIdentityIT extends EndToEnd {

    private static final String MANUAL = "group.founding=manual";
    private static final String NO_WAIT = "group.foundingTimeout=1ms";
    private static final String AT_ONCE = "group.foundingTimeout=0s";

    private ProxiedNodes nodes;

    private void createNodes(int count) throws IOException {
        nodes = teardown.add(new ProxiedNodes(folder, count));
    }

    /** Returns the configuration of a client that goes on in another group. */
    private NemconConfig following() {
        return NemconConfig.group(nodes.addresses()).acceptedRisks(RiskKind.CHANGED_GROUP.id());
    }

    private NemconShell operator() {
        return new NemconShell("--nodes", nodes.addresses(), "--timeout", "60s");
    }

    private String status() {
        NemconShell shell = new NemconShell("--nodes", nodes.addresses(), "--timeout", "3s");
        shell.run("status");
        return shell.said().replaceAll("\\s+", " ");
    }

    private static long nextToken(Nemcon client) {
        DistributedLock lock = client.locks().lock("report");
        lock.lock();
        try {
            return lock.token();
        } finally {
            lock.unlock();
        }
    }

    @Test
    void twoEmptyNodesWaitForTheVoterThatIsDownAndThenLearnOfItsGroup() throws Exception {
        createNodes(3);
        nodes.startAll();
        awaitRecordedGroup(2);
        nodes.stop(2);
        nodes.loseDisk(0);
        nodes.loseDisk(1);

        nodes.start(0, AT_ONCE);
        nodes.start(1, AT_ONCE);

        eventually()
                .untilAsserted(() -> assertThat(status())
                        .contains(
                                "The group has not been founded",
                                "Start " + nodes.address(2) + ", or correct group.nodes"));
        nodes.start(2);
        eventually().untilAsserted(() -> assertThat(status()).contains("from the data folder of " + nodes.address(2)));
        assertThat(List.of(nodes.node(0), nodes.node(1)))
                .allMatch(node -> node.state().term() == 0 && node.ledgerNode().groupId() == 0);
    }

    private void awaitRecordedGroup(int node) throws Exception {
        Path identity = nodes.config(node).folder().resolve("identity");
        eventually().until(() -> Files.readString(identity).contains("groupId="));
    }

    @Test
    void twoEmptyNodesFoundNoGroupAndTheSurvivorsFolderRebuildsIt() throws Exception {
        createNodes(3);
        nodes.startAll();
        nodes.awaitLeader();
        Nemcon shop = connect(nodes.addresses(), "shop");
        // The survivor's log also has the entries of changes of the members.
        int emptied = nodes.awaitLeader() == 0 ? 1 : 0;
        nodes.loseDisk(emptied);
        nodes.start(emptied);
        eventually().untilAsserted(() -> assertThat(status()).contains("nemcon member replace"));
        operator().expect(0, "member", "replace", nodes.address(emptied));
        long before = nextToken(shop);
        long index = nodes.node(nodes.awaitLeader()).ledgerNode().appliedIndex();
        eventually().until(() -> nodes.node(2).ledgerNode().appliedIndex() >= index);
        nodes.loseDisk(0);
        nodes.loseDisk(1);
        nodes.start(0);
        nodes.start(1);

        eventually()
                .untilAsserted(() -> assertThat(status())
                        .contains(
                                nodes.address(0) + " has lost its data folder",
                                nodes.address(1) + " has lost its data folder")
                        .contains("from the data folder of " + nodes.address(2), "--restore-from")
                        .doesNotContain("Nothing is lost", "Wait a few seconds"));
        assertThat(new NemconShell("--nodes", nodes.address(2), "--timeout", "2s").expect(3, "group", "found"))
                .contains("the group exists already");

        // They remember what the survivor has told them.
        Path survivor = nodes.loseDisk(2);
        for (int node : List.of(0, 1)) {
            nodes.stop(node);
            nodes.start(node, NO_WAIT);
        }
        assertThat(new NemconShell("--nodes", nodes.addresses(), "--timeout", "4s").expect(1, "group", "found"))
                .contains("no answer from", nodes.address(2));
        assertThat(List.of(nodes.node(0), nodes.node(1)))
                .allMatch(node -> node.state().term() == 0 && node.ledgerNode().groupId() == 0);

        nodes.loseDisk(0);
        nodes.loseDisk(1);
        String name = restore(survivor);
        nodes.startAll(name);
        nodes.awaitLeader();
        eventually().untilAsserted(() -> assertThat(nextToken(shop)).isGreaterThan(before));
        assertThat(shop.risks().list()).isEmpty();
    }

    /** Returns the setting with the name of the restored group. */
    private String restore(Path copy) throws Exception {
        NodeConfig unnamed = nodes.config(0);
        Matcher name = Pattern.compile("group\\.name=\\S+")
                .matcher(catchThrowable(() -> TmServer.restore(unnamed, copy)).getMessage());
        assertThat(name.find()).isTrue();
        for (int node = 0; node < 3; node++) {
            TmServer.restore(nodes.config(node, name.group()), copy);
        }
        return name.group();
    }

    @Test
    void aNewGroupIsFoundedOnceAndALostDiskIsReplacedByOneCommand() throws Exception {
        createNodes(3);
        nodes.startAll(MANUAL, NO_WAIT);
        eventually().untilAsserted(() -> assertThat(status()).contains("nemcon group found"));

        assertThat(operator().expect(0, "group", "found")).contains("the group is founded");
        assertThat(operator().expect(0, "group", "found")).contains("exists already");

        int leader = nodes.awaitLeader();
        int emptied = (leader + 1) % 3;
        String address = nodes.address(emptied);
        Nemcon shop = connect(nodes.addresses(), "shop");
        long before = nextToken(shop);
        nodes.loseDisk(emptied);
        eventually()
                .untilAsserted(() -> assertThat(operator().expect(1, "member", "replace", address))
                        .contains("start it with an empty"));
        nodes.start(emptied, MANUAL);
        eventually().untilAsserted(() -> assertThat(status()).contains("nemcon member replace " + address));

        assertThat(operator().expect(0, "member", "replace", address))
                .contains("Voters that can fail without losing the majority: 1");
        assertThat(operator().expect(0, "member", "replace", address)).contains("nothing was changed");
        eventually().untilAsserted(() -> operator().expect(0, "status", "--check"));
        nodes.stop(leader);
        assertThat(nextToken(shop)).isGreaterThan(before);
    }

    @Test
    @Tag("release")
    void aVoterThatLostItsDiskWithinTheLastElectionTimeoutIsReplaced() throws Exception {
        String longTimeout = "raft.electionTimeout=5s";
        createNodes(3);
        nodes.startAll(longTimeout);
        int emptied = (nodes.awaitLeader() + 1) % 3;
        String address = nodes.address(emptied);
        nodes.loseDisk(emptied);
        nodes.start(emptied, longTimeout);
        eventually().untilAsserted(() -> assertThat(status()).contains("nemcon member replace " + address));

        assertThat(operator().expect(0, "member", "replace", address)).contains("promoting " + address);

        eventually().until(() -> nodes.node(emptied).ledgerNode().groupId() != 0);
        assertThat(operator().expect(0, "member", "replace", address)).contains("nothing was changed");
    }

    @Test
    void anObserverThatLostItsDiskCatchesUpAndStaysAnObserver() throws Exception {
        createNodes(2);
        String[] members = {"group.nodes=" + nodes.address(0), "group.observers=" + nodes.address(1)};
        nodes.startAll(members);
        nodes.awaitLeader();

        nodes.loseDisk(1);
        nodes.start(1, members);

        eventually()
                .until(() -> nodes.node(1).ledgerNode().groupId()
                        == nodes.node(0).ledgerNode().groupId());
        assertThat(operator().expect(1, "member", "replace", nodes.address(1))).contains("is an observer");
    }

    @Test
    void twoGroupsThatMeetAreACriticalProblemInBoth() throws Exception {
        createNodes(3);
        nodes.startAll();
        awaitRecordedGroup(2);
        Path ofFirstGroup = nodes.loseDisk(2);
        nodes.loseDisk(0);
        nodes.loseDisk(1);
        nodes.startAll();
        awaitRecordedGroup(0);
        awaitRecordedGroup(1);
        nodes.loseDisk(2);
        nodes.awaitLeader();

        Files.move(ofFirstGroup, nodes.config(2).folder(), StandardCopyOption.REPLACE_EXISTING);
        nodes.start(2);

        for (int asked : List.of(0, 2)) {
            NemconShell shell = new NemconShell("--nodes", nodes.address(asked), "--timeout", "3s");
            eventually().untilAsserted(() -> {
                assertThat(shell.run("status", "--check")).isNotZero();
                assertThat(shell.said()).contains("The nodes belong to more than one group");
                assertThat(shell.said().replaceAll("\\s+", " ")).containsPattern("its log ends at entry [1-9]");
            });
        }
        assertThat(operator().expect(1, "member", "replace", nodes.address(2))).contains("more than one group");
        assertThat(nodes.node(2).state().leader()).isEmpty();
    }

    @Test
    void aSingleNodeGetsASecondVoterOnlyWhenItCanNoLongerFoundAGroupByItself() throws Exception {
        createNodes(3);
        String alone = "group.nodes=" + nodes.address(0);
        nodes.start(0, alone, AT_ONCE);
        nodes.start(1, alone, "group.join=true");
        Nemcon shop = connect(nodes.address(0), "shop");
        long before = nextToken(shop);
        operator().expect(0, "member", "add", nodes.address(1));

        assertThat(operator().expect(1, "member", "promote", nodes.address(1)))
                .contains("list all future voters in its group.nodes", MANUAL);
        nodes.stop(0);
        nodes.start(0);
        eventually().untilAsserted(() -> operator().expect(0, "member", "promote", nodes.address(1)));
        eventually().untilAsserted(() -> assertThat(nextToken(shop)).isGreaterThan(before));

        nodes.stop(1);
        nodes.loseDisk(0);
        nodes.start(0, AT_ONCE);
        eventually().untilAsserted(() -> assertThat(status()).contains("a new group needs an answer from every voter"));
        nodes.stop(0);
        nodes.start(0, alone, MANUAL, AT_ONCE);
        eventually().untilAsserted(() -> assertThat(status()).contains("nemcon group found"));
        assertThat(nodes.node(0).state().term()).isZero();
    }

    @Test
    void aClientThatKnowsOnlyTheLeaderKeepsItsLockWhenTheLeaderStops() throws Exception {
        createNodes(3);
        nodes.startAll();
        int leader = nodes.awaitLeader();
        Nemcon shop = connect(nodes.address(leader), "shop");
        DistributedLock lock = shop.locks().lock("report");
        lock.lock();
        awaitHeartbeats(lock, 3);

        nodes.stop(leader);

        awaitHeartbeats(lock, 2);
        assertThat(connect(nodes.addresses(), "other").locks().lock("report").tryLock())
                .isFalse();
    }

    /** A heartbeat extends the time for which the lock is valid. */
    private static void awaitHeartbeats(DistributedLock lock, int count) {
        Duration almostWholeLease = Duration.ofMillis(7_500);
        for (int i = 0; i < count; i++) {
            await().atMost(TIMEOUT).pollInSameThread().until(() -> !lock.isValid(almostWholeLease));
            await().atMost(TIMEOUT).pollInSameThread().until(() -> lock.isValid(almostWholeLease));
        }
    }

    /**
     * Grows a group of node 0 to three voters, and leaves node 0 with automatic founding, as earlier releases did. Returns
     * its setting.
     */
    private String growFromOneNode() throws Exception {
        createNodes(3);
        String alone = "group.nodes=" + nodes.address(0);
        nodes.start(0, alone, MANUAL);
        new NemconShell("--nodes", nodes.address(0), "--timeout", "60s").expect(0, "group", "found");
        for (int node : List.of(1, 2)) {
            nodes.start(node, alone, "group.join=true");
            operator().expect(0, "member", "add", nodes.address(node));
            operator().expect(0, "member", "promote", nodes.address(node));
        }
        nodes.stop(0);
        nodes.start(0, alone);
        nodes.awaitLeader();
        eventually().until(() -> nodes.node(0).ledgerNode().groupId() != 0);
        return alone;
    }

    @Test
    void theFirstNodeOfAGrownGroupFoundsNoSecondOneAfterItHasLostItsDisk() throws Exception {
        String alone = growFromOneNode();
        String first = nodes.address(0);
        eventually()
                .untilAsserted(() -> assertThat(status())
                        .contains(first + " is still configured as a group of its own", "group.founding=manual"));

        nodes.loseDisk(0);
        nodes.start(0, alone);

        eventually().untilAsserted(() -> assertThat(status()).contains("nemcon member replace " + first));
        NemconShell ofEmptyNode = new NemconShell("--nodes", first, "--timeout", "1s");
        eventually()
                .untilAsserted(() -> assertThat(ofEmptyNode.expect(3, "status").replaceAll("\\s+", " "))
                        .contains("name them all in --nodes")
                        .doesNotContain("The group has no leader"));
        assertThat(ofEmptyNode.expect(1, "group", "found")).contains("has known this node with another data folder");
        nodes.stop(0);
        nodes.start(0, alone, AT_ONCE); // it remembers that the group exists
        assertThat(nodes.node(0).state().term()).isZero();

        nodes.stop(0);
        nodes.start(0, alone, MANUAL);
        operator().expect(0, "member", "replace", first);
        eventually().untilAsserted(() -> operator().expect(0, "status", "--check"));
    }

    @Test
    void aSecondGroupAtTheAddressOfTheFirstNodeIsAProblemWhicheverNodesAreAsked() throws Exception {
        String alone = growFromOneNode();

        nodes.loseDisk(0);
        nodes.start(0, alone, AT_ONCE);

        eventually().until(() -> nodes.node(0).ledgerNode().groupId() != 0);
        for (String asked : List.of(nodes.addresses(), nodes.address(0), nodes.address(1))) {
            NemconShell shell = new NemconShell("--nodes", asked, "--timeout", "3s");
            eventually()
                    .untilAsserted(() -> assertThat(shell.expect(5, "status", "--check"))
                            .contains("The nodes belong to more than one group"));
        }
    }

    @Test
    void aSingleNodeThatNobodyKnowsHasFoundedItsGroupWhenItHasStarted() throws Exception {
        createNodes(1);

        nodes.start(0, NO_WAIT);

        assertThat(nodes.node(0).ledgerNode().groupId()).isNotZero();
        assertThat(status()).contains("Nothing is wrong");
    }

    /** Session ids are log indexes, and the commands that found a group are batched into a varying number of entries. */
    private void foundGroupWithLogOfFixedLength() throws Exception {
        nodes.start(0, AT_ONCE);
        LedgerNode node = nodes.node(0).ledgerNode();
        node.leading().get();
        try (GroupChannel channel = node.channel("test")) {
            while (node.status("").get().appliedIndex() < 10) {
                channel.propose(new Command.EndSession(new SessionId(1), EndReason.CLOSED, 0))
                        .get();
            }
        }
    }

    /** The logs of the two groups are equally long, so the second client gets the first one's session id. */
    @Test
    void aClientThatAcceptsAnotherGroupLosesItsLocksAndGoesOnThereWithHigherTokens() throws Exception {
        createNodes(1);
        foundGroupWithLogOfFixedLength();
        NemconConfig patient = following().sessionTtl(Duration.ofMinutes(10));
        Nemcon first = teardown.add(Nemcon.open(patient.name("first")));
        Gtrid before = TransactionCalls.newId(first);
        DistributedLock ofFirst = first.locks().lock("report");
        ofFirst.lock();
        long formerToken = ofFirst.token();
        nodes.link("first", 0).become(LinkState.CUT);
        nodes.loseDisk(0);
        foundGroupWithLogOfFixedLength();
        Nemcon second = teardown.add(Nemcon.open(patient.name("second")));
        assertThat(TransactionCalls.newId(second).session()).isEqualTo(before.session());
        DistributedLock ofSecond = second.locks().lock("report");
        ofSecond.lock();
        assertThat(ofSecond.token()).isGreaterThan(formerToken);

        nodes.link("first", 0).become(LinkState.CLEAR);

        eventually().until(() -> !TransactionCalls.newId(first).group().equals(before.group()));
        assertThatThrownBy(ofFirst::unlock).hasMessageContaining("lost");
        assertThat(first.locks().lock("report").tryLock()).isFalse();
        ofSecond.unlock();
        assertThat(nextToken(first)).isGreaterThan(formerToken);
        assertThat(first.risks().list())
                .extracting(Risk::kind, Risk::status)
                .containsExactly(tuple(RiskKind.CHANGED_GROUP, Risk.Status.ACCEPTED));
        assertThat(second.risks().list()).isEmpty();
        eventually().untilAsserted(() -> assertThat(status()).contains("first 1 accepted changed-group"));
    }

    @Test
    void aClientLosesItsLocksAndRefusesToGoOnInAnotherGroup() throws Exception {
        createNodes(1);
        nodes.start(0, AT_ONCE);
        nodes.awaitLeader();
        Nemcon shop = teardown.add(Nemcon.open(NemconConfig.group(nodes.addresses())
                .name("shop")
                .sessionTtl(Duration.ofMinutes(10))
                .requestTimeout(Duration.ofSeconds(3))));
        DistributedLock lock = shop.locks().lock("report");
        lock.lock();

        nodes.loseDisk(0);
        nodes.start(0, AT_ONCE);

        eventually().until(() -> !shop.risks().list().isEmpty() && !lock.isValid(Duration.ZERO));
        assertThat(shop.risks().list())
                .extracting(Risk::kind, Risk::status)
                .containsExactly(tuple(RiskKind.CHANGED_GROUP, Risk.Status.REFUSED));
        assertThatThrownBy(lock::unlock).hasMessageContaining("lost");
        String refusal = "refused risk changed-group";
        assertThatThrownBy(() -> nextToken(shop)).hasMessageContaining(refusal);
        assertThatThrownBy(() -> TransactionCalls.newId(shop)).hasMessageContaining(refusal);
        assertThatThrownBy(() -> shop.agentPort().query(new Query.Status()).join())
                .hasRootCauseInstanceOf(RiskRefusedException.class);
        assertThat(nodes.node(0).ledgerNode().status("").get().sessionsAlive()).isZero();
    }

    @Test
    void aClientAloneInANewGroupDoesNotGetTheIdOfItsFormerSession() throws Exception {
        createNodes(1);
        nodes.start(0, AT_ONCE);
        nodes.awaitLeader();
        Nemcon shop = teardown.add(Nemcon.open(following().name("shop").requestTimeout(TIMEOUT)));
        Gtrid before = TransactionCalls.newId(shop);

        nodes.loseDisk(0);
        nodes.start(0, AT_ONCE);

        eventually().until(() -> !TransactionCalls.newId(shop).group().equals(before.group()));
        assertThat(TransactionCalls.newId(shop).session()).isNotEqualTo(before.session());
        assertThat(nextToken(shop)).isPositive();
    }

    @Test
    void anAgentFollowsItsClientIntoANewGroupAndLeavesTheBranchesOfTheFormerOne() throws Exception {
        createNodes(1);
        nodes.start(0, AT_ONCE);
        nodes.awaitLeader();
        JdbcDataSource orders = new JdbcDataSource();
        orders.setURL("jdbc:h2:" + folder.resolve("orders"));
        Nemcon shop = teardown.add(Nemcon.open(following().name("shop").requestTimeout(TIMEOUT)));
        XaRecoverableResource resource = XaRecoverableResource.of("orders", orders);
        ParticipantAgent agent = ParticipantAgent.of(shop);
        agent.register(resource);
        eventually().until(() -> agent.vitals().get(0).work().rounds() > 0);
        Gtrid former = TransactionCalls.newId(shop);

        nodes.loseDisk(0);
        XAResource database = prepare(orders, BranchId.of(former, resource.name(), 0));
        nodes.start(0, AT_ONCE);
        nodes.awaitLeader();
        try (Nemcon ended = Nemcon.open(NemconConfig.group(nodes.addresses()))) {
            prepare(orders, BranchId.of(TransactionCalls.newId(ended), resource.name(), 0));
        }

        eventually().until(() -> agent.vitals().get(0).work().rolledBack() > 0);
        assertThat(database.recover(XAResource.TMSTARTRSCAN))
                .extracting(Xid::getGlobalTransactionId)
                .containsExactly(new BranchXid(BranchId.of(former, resource.name(), 0)).getGlobalTransactionId());
        eventually().untilAsserted(() -> assertThat(status()).contains("CRITICAL", "Left prepared by another group"));
        assertThat(agent.warnings().get(resource.name())).contains("has left a branch prepared");
    }

    private XAResource prepare(XADataSource database, BranchId branch) throws Exception {
        XAConnection connection = database.getXAConnection();
        teardown.<AutoCloseable>add(connection::close);
        Statement statement = connection.getConnection().createStatement();
        statement.execute("create table if not exists item (id int)");
        XAResource resource = connection.getXAResource();
        Xid xid = new BranchXid(branch);
        resource.start(xid, XAResource.TMNOFLAGS);
        statement.execute("insert into item values (1)");
        resource.end(xid, XAResource.TMSUCCESS);
        resource.prepare(xid);
        return resource;
    }
}
