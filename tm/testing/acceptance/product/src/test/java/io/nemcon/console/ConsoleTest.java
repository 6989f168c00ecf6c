package io.nemcon.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.registry.Registration;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Health;
import io.nemcon.core.protocol.Query;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.database.PlainSql;
import io.nemcon.harness.group.TmNodeProcess;
import io.nemcon.xa.NemconDataSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The console in a real browser, with a group of three nodes, an application and PostgreSQL. */
@Timeout(value = 180, unit = TimeUnit.SECONDS)
@Tag("long")
class ConsoleTest {

    /** Whatever may have a free name has this one, which would open a dialog if it were taken for markup. */
    private static final String MARKUP = "<img src=x onerror=alert(1)>";

    private static final List<String> PAGES = List.of(
            "now", "incidents", "transactions", "locks", "databases", "services", "cluster", "audit", "zookeeper");

    private static final int LOCKS = 3_008;

    @TempDir
    static Path folder;

    private static Browser browser;
    private static WatchedGroup group;
    private static BankServer postgres;
    private static Nemcon shop;
    private static Nemcon other;
    private static NemconDataSource orders;

    @BeforeAll
    static void start() throws Exception {
        browser = Browser.start(folder);
        group = WatchedGroup.start(folder);
        postgres = DatabaseKind.POSTGRESQL.start("orders", folder, 20);
        PlainSql.execute(postgres.bank().plain(), "CREATE TABLE booking (id INT PRIMARY KEY)");
        shop = Nemcon.open(NemconConfig.group(group.nodes().endpoints()).name("shop"));
        other = Nemcon.open(NemconConfig.group(group.nodes().endpoints()).name(MARKUP));
        orders = postgres.login("shop").dataSource(shop).build();
        orders.getConnection().close();
        other.locks().lock(MARKUP, Duration.ZERO, MARKUP).lock();
        shop.registry().register(Registration.of("shop", "10.0.0.7:8080").zone("eu-1"));
        other.registry().register(Registration.of(MARKUP, MARKUP).tags(MARKUP).health(Health.UP));
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable one : new AutoCloseable[] {browser, orders, shop, other, postgres, group}) {
            if (one != null) {
                one.close();
            }
        }
    }

    @AfterEach
    void noScriptHasFailedAndNoOtherHostWasAsked() throws Exception {
        assertThat(browser.complaints()).isEmpty();
    }

    @AfterEach
    void allNodesRunAgain() throws Exception {
        group.heal();
    }

    private static int count(String table) throws SQLException {
        return PlainSql.number(postgres.bank().plain(), "SELECT count(*) FROM " + table);
    }

    private static String console() throws Exception {
        return group.console(group.leader());
    }

    /** Prepares a branch that the group has never heard of, as one is after a long absence of its database. */
    private static Gtrid forgotten(int booking) throws Exception {
        Answer.Status status =
                (Answer.Status) shop.agentPort().query(new Query.Status()).get(30, TimeUnit.SECONDS);
        Gtrid tx = new Gtrid(status.group(), status.incarnation(), new SessionId(3), booking);
        PlainSql.execute(
                postgres.bank().plain(),
                "BEGIN; INSERT INTO booking VALUES (" + booking + "); PREPARE TRANSACTION 'nemcon:"
                        + BranchId.of(tx, new ResourceName("orders"), 0) + "'");
        return tx;
    }

    @Test
    void everyPageIsUsableByEverybodyAtEveryWidth() throws Exception {
        for (String page : PAGES) {
            browser.size(1280, 800, "light");
            browser.open(console() + "#/" + page);
            browser.see("Healthy");
            assertThat(browser.barriers()).as("%s, light", page).isEmpty();
            browser.size(390, 800, "dark");
            assertThat(browser.barriers()).as("%s, dark, on a phone", page).isEmpty();
            assertThat(browser.overflow()).as("%s on a phone", page).isZero();
            browser.size(820, 1100, "dark");
            assertThat(browser.overflow()).as("%s on a tablet", page).isZero();
        }
    }

    @Test
    void namesWithMarkupAreText() throws Exception {
        browser.size(1280, 800, "light");
        browser.open(console() + "#/locks");
        browser.see(MARKUP);
        browser.click("link", MARKUP);
        browser.see("Holders", "exclusive");
        browser.click("button", "Force release");
        browser.see("nemcon lock release '" + MARKUP + "' --force --reason");
        browser.press("Escape");
        browser.open(console() + "#/locks/100%");
        browser.see("Lock 100%");
        browser.open(console() + "#/services");
        browser.see(MARKUP);
        browser.click("link", MARKUP);
        browser.see("no zone: 1 of 1 instance up");
        assertThat(browser.count("img")).isZero();
    }

    @Test
    void theZooKeeperTreeIsBrowsedFromItsRootToASession() throws Exception {
        TmNodeProcess node = group.leader();
        String page = group.console(node) + "#/zookeeper";
        browser.size(390, 800, "dark");
        browser.open(page);
        browser.see("No ZooKeeper client has used this group.");
        try (ZooKeeperSession client = await().atMost(Duration.ofSeconds(60))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> new ZooKeeperSession(group.zooKeeper(node)), Objects::nonNull)) {
            client.create("/config", MARKUP.getBytes(StandardCharsets.UTF_8), false);
            client.create("/config/" + MARKUP, new byte[] {0, 'h', 'i'}, true);

            browser.click("link", "config");
            browser.see("read, write, create, delete, admin", "Children (1)");
            browser.click("link", MARKUP);
            browser.see("0000 00 68 69 .hi");
            browser.click("link", "0x");
            browser.see(client.address(), "40 s", "/config/" + MARKUP);
            browser.click("link", "Sessions");
            browser.see("ZooKeeper sessions", client.address());
        }
        browser.open(page + "/%2Fconfig");
        browser.see("read, write, create, delete, admin", MARKUP);
        assertThat(browser.count("img")).isZero();
        assertThat(browser.barriers()).isEmpty();
        assertThat(browser.overflow()).isZero();
        browser.open(page + "/%2Fnone");
        browser.see("The ZooKeeper tree has no node /none.");
        browser.pretend("zookeeper", "{\"state\":\"FAILED\"}");
        try {
            browser.open(page);
            browser.see("The tree has failed on this node");
        } finally {
            browser.pretend("zookeeper", "");
        }
    }

    @Test
    void aPersonSettlesAnIncidentByClicks() throws Exception {
        browser.size(1280, 800, "light");
        browser.open(console());
        browser.see("Nothing is wrong");
        forgotten(1);
        browser.see("1 problem", "A prepared branch whose outcome is unknown", "database orders");
        browser.click("link", "See the evidence");
        browser.see("Evidence", "What to do");
        browser.click("button", "Commit…");
        browser.see("It would be committed in orders.");
        assertThat(count("pg_prepared_xacts")).isEqualTo(1);
        browser.fill("Reason", "stock has it");
        browser.fill("Your name", "anna");
        browser.press("Enter");
        browser.see("The transaction is committed");
        await().atMost(Duration.ofSeconds(60)).until(() -> count("pg_prepared_xacts") == 0);
        assertThat(count("booking WHERE id = 1")).isEqualTo(1);
        browser.see("How it was resolved");
        browser.open(console() + "#/audit");
        browser.see("tx resolve commit", "anna", "stock has it");
        browser.open(console());
        browser.see("Nothing is wrong");
    }

    @Test
    void aKilledLeaderIsSeenAndItsSuccessorToo() throws Exception {
        TmNodeProcess killed = group.leader();
        TmNodeProcess witness = group.follower();
        browser.open(group.console(witness) + "#/cluster");
        browser.see("Healthy", "1 more node can fail");
        killed.process().kill();
        browser.see("No answer", "One more node failure would lose the quorum");
        browser.open(group.console(witness));
        browser.see("Node " + killed.endpoint() + " does not answer", "If one more fails");
        killed.startAgain();
        browser.see("Nothing is wrong");
    }

    @Test
    void aPageWhoseNodeIsGoneSaysSoAndComesBack() throws Exception {
        TmNodeProcess node = group.follower();
        browser.open(group.console(node) + "#/cluster");
        browser.see("Healthy");
        node.process().kill();
        browser.see("This node does not answer.", "What you see is from");
        node.startAgain();
        browser.miss("This node does not answer.");
        browser.see("Healthy");
    }

    @Test
    void thousandsOfLocksAreDrawnOnlyWhereTheWindowIs() throws Exception {
        for (int i = 0; i < LOCKS; i += 64) {
            shop.locks()
                    .all(IntStream.range(i, i + 64)
                            .mapToObj("seat:%05d"::formatted)
                            .toArray(String[]::new))
                    .lock();
        }
        browser.size(1280, 800, "light");
        browser.open(console() + "#/locks");
        browser.see("seat:00000");
        browser.find("seat:03007");
        assertThat(browser.count("[role=row]")).isLessThan(80);
        browser.fill("Name begins with", "seat:0123");
        browser.see("10 shown", "seat:01239");
    }

    @Test
    void aListThatIsOldestFirstIsReadNoFurtherThanItsAgeFilterGoes() throws Exception {
        String row =
                "{'tx':'%s','outcome':'COMMITTED','reason':'NONE','since':'%s','owner':{'name':'shop','alive':true},"
                        + "'branches':1,'unfinished':1,'resources':['orders']}";
        String rows = Stream.of("2020-01-01T00:00:00Z", "2020-01-02T00:00:00Z", "2999-01-01T00:00:00Z")
                .map(since -> row.formatted(since, since))
                .collect(Collectors.joining(","));
        browser.pretend("transactions", ("{'transactions':[" + rows + "],'more':true,'next':'3'}").replace('\'', '"'));
        try {
            browser.open(console() + "#/transactions?age=3600");
            browser.see("2 shown");
        } finally {
            browser.pretend("transactions", "");
        }
    }

    @Test
    void aDatabasesLastHourIsDrawnAndSaidInWords() throws Exception {
        String minute = "{'at':'%s','prepared':%d,'undecided':%d,'unclean':%d,'redoBehindMs':%d}";
        Instant now = Instant.now();
        String points = IntStream.rangeClosed(1, 50)
                .filter(place -> place < 26 || place > 31)
                .mapToObj(place -> minute.formatted(
                        now.minusSeconds(60L * (51 - place)), place % 18, place % 3, place * 7 % 40, place * 900))
                .collect(Collectors.joining(","));
        String row = "{'resource':'orders','activeAgent':null,'standbyAgents':[],'agents':0,'lastFullScanAt':null,"
                + "'scanWanted':false,'unfinished':0,'oldestUnfinishedSince':null,'incidentsOpen':0,"
                + "'report':{'at':'" + now + "','prepared':3,'preparedLimit':20,'oldestPreparedSince':null,"
                + "'undo':null,'redoCopiedAt':null,'committed':0,'rolledBack':0,'faults':[]},"
                + "'history':{'since':'" + now.minusSeconds(3_000) + "','points':[" + points + "]}}";
        browser.pretend("resources/orders", row.replace('\'', '"'));
        try {
            browser.size(1280, 800, "light");
            browser.open(console() + "#/databases/orders");
            browser.see("The history starts 50 min ago", "at most 17 of 20", "at most 2 undecided", "at most 45 s");
            assertThat(browser.barriers()).isEmpty();
            browser.size(390, 800, "dark");
            assertThat(browser.barriers()).as("dark, on a phone").isEmpty();
            assertThat(browser.overflow()).isZero();
        } finally {
            browser.pretend("resources/orders", "");
        }
    }

    /** A browser has six connections to a node, and a tab needs one for as long as somebody sees it. */
    @Test
    void itMayBeOpenInManyTabs() throws Exception {
        browser.openTabs(console(), 6);
        try {
            browser.open(console());
            browser.see("Healthy");
        } finally {
            browser.openTabs(console(), 0);
        }
    }

    @Test
    void allIsDoneWithoutAMouse() throws Exception {
        browser.size(1280, 800, "light");
        browser.open(console());
        browser.see("Healthy");
        browser.press("5"); // databases
        browser.see("orders");
        browser.press("j Enter");
        browser.see("Last recovery scan", "Prepared in the whole server", "The last hour", "0 of 60");
        browser.press("u ?");
        browser.see("next and previous row");
        assertThat(browser.focused()).isEqualTo("Close");
        browser.press("Tab Shift+Tab");
        assertThat(browser.focused()).as("a dialog keeps the focus").isEqualTo("Close");
        browser.press("Escape");
        browser.miss("next and previous row");
        browser.press("4");
        browser.see("Name begins with");
        browser.press("/");
        assertThat(browser.focused()).isEqualTo("prefix");
    }

    @Test
    void theManualHasPicturesOfThisConsole() throws Exception {
        Gtrid tx = forgotten(2);
        TmNodeProcess killed = group.follower();
        killed.process().kill();
        browser.size(1120, 560, "light");
        browser.open(console());
        browser.see("2 problems", "A prepared branch", "does not answer");
        browser.picture(folder.resolve("console-now.png"));
        browser.click("link", "See the evidence");
        browser.size(1120, 620, "dark");
        browser.click("button", "Roll back…");
        browser.see("It would be rolled back in orders.");
        browser.picture(folder.resolve("console-incident.png"));
        ManualPictures.take(folder, List.of("console-now.png", "console-incident.png"));
        browser.fill("Reason", "not in stock");
        browser.fill("Your name", "anna");
        browser.press("Enter");
        browser.see("The transaction is rolled back");
        killed.startAgain();
        await().atMost(Duration.ofSeconds(60)).until(() -> count("pg_prepared_xacts") == 0);
        browser.open(console() + "#/transactions/" + tx);
        browser.see("anna: not in stock");
    }
}
