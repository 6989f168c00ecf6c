package io.nemcon.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.registry.Registration;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Health;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.demo.Launcher;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.harness.CommandRun;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.group.TmNodeProcess;
import io.nemcon.xa.NemconDataSource;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The console in a real browser, with a group of three nodes, an application and PostgreSQL. */
@Timeout(value = 180, unit = TimeUnit.SECONDS)
class ConsoleIT {

    /** Whatever may have a free name has this one, which would open a dialog if it were taken for markup. */
    private static final String MARKUP = "<img src=x onerror=alert(1)>";

    private static final List<String> PAGES = List.of(
            "now",
            "incidents",
            "transactions",
            "locks",
            "databases",
            "services",
            "applications",
            "cluster",
            "audit",
            "zookeeper");

    /** The character that makes all text after it run from right to left. */
    private static final String OVERRIDE = Character.toString(0x202E);

    private static final String REVERSING = "invoice" + OVERRIDE + "gnp";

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
            browser.size(320, 800, "dark");
            assertThat(browser.barriers()).as("%s, dark, on a phone", page).isEmpty();
            assertThat(browser.overflow()).as("%s on a phone", page).isZero();
            browser.size(820, 1100, "dark");
            assertThat(browser.overflow()).as("%s on a tablet", page).isZero();
        }
    }

    @Test
    void theTableOfNodesBreaksNoWordOnALaptop() throws Exception {
        browser.open(console() + "#/cluster");
        browser.see("Healthy", "Follower", "Make leader");
        for (int width : List.of(1150, 1300)) {
            browser.size(width, 800, "light");
            assertThat(browser.brokenWords()).as("at %d px", width).isEmpty();
            assertThat(browser.overflow()).as("at %d px", width).isZero();
        }
    }

    @Test
    void anApplicationIsShownWithItsHostCredentialAndVersion() throws Exception {
        browser.size(1300, 800, "light");
        browser.open(console() + "#/applications?name=shop");
        browser.see("Credential");

        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(browser.texts("[role=cell]"))
                        .contains("shop", "127.0.0.1", "shared")
                        .anyMatch(cell -> cell.matches("\\d+\\.\\d+\\.\\d+(-\\w+)?")));
    }

    @Test
    void theRisksOfAnApplicationAreShownAsTextAtEveryWidth() throws Exception {
        RiskRegistry risks = RiskRegistry.of(other.risks());
        browser.size(1300, 800, "light");
        browser.open(console() + "#/applications");
        browser.see("None found");
        String longSubject = "x".repeat(100);
        risks.report(RiskKind.UNDECLARED_SERVICE, MARKUP, "it was called");
        risks.notChecked(RiskKind.UNFORCED_COMMITS, longSubject, "no privilege");
        try {
            browser.see("1 refused", "undeclared-service", "Not checked");
            browser.see(RiskKind.UNDECLARED_SERVICE.consequence(), RiskKind.UNDECLARED_SERVICE.remedy());

            assertThat(browser.texts(".risks bdi")).contains(MARKUP, longSubject);
            assertThat(browser.count("img")).isZero();
            for (int width : List.of(1300, 820, 320)) {
                browser.size(width, 800, "light");
                assertThat(browser.barriers()).as("at %d px", width).isEmpty();
                assertThat(browser.overflow()).as("at %d px", width).isZero();
            }
        } finally {
            risks.withdraw(RiskKind.UNDECLARED_SERVICE, MARKUP);
            risks.withdraw(RiskKind.UNFORCED_COMMITS, longSubject);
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
        browser.see("nemcon lock release '" + MARKUP + "' --force --token");
        browser.press("Escape");
        browser.open(console() + "#/locks/100%");
        browser.see("Lock 100%");
        browser.open(console() + "#/services");
        browser.see(MARKUP);
        browser.click("link", MARKUP);
        browser.see("no zone: 1 of 1 instance up");
        assertThat(browser.count("img")).isZero();
    }

    /** Clicks a button, and runs the command that its dialog shows. Returns the exit code. */
    private static int runCommandOf(String button, PrintedCommands commands) throws Exception {
        browser.click("button", button);
        browser.see("Dry run:");
        assertThat(browser.overflow()).as("the dialog of %s on a phone", button).isZero();
        String command = browser.texts("dialog .command code").get(0);
        browser.press("Escape");
        return commands.run(command);
    }

    @Test
    void everyCommandThatTheConsolePrintsIsRun() throws Exception {
        PrintedCommands commands = new PrintedCommands(group.leader().endpoint().toString());
        String page = console();
        browser.size(320, 800, "light");
        Gtrid tx = forgotten(3);
        browser.open(page);
        browser.click("link", "See the evidence");
        browser.see("Databases of the transaction");
        assertThat(browser.overflow()).isZero();
        for (String command : browser.texts("main .command code")) {
            assertThat(commands.run(command)).as(commands::said).isZero();
        }
        for (String button : List.of("Commit…", "Roll back…", "Close without")) {
            assertThat(runCommandOf(button, commands)).as(commands::said).isZero();
        }

        browser.open(page + "#/transactions");
        browser.fill("Id of a transaction", tx.toString());
        browser.press("Enter");
        browser.see("Transaction s3-3", "Needs an operator");
        assertThat(browser.overflow()).isZero();
        assertThat(commands.run("nemcon tx show s3-3")).isZero();
        assertThat(commands.said()).contains(tx.toString());
        assertThat(commands.run("nemcon status")).isZero();
        assertThat(commands.said()).contains("CRITICAL    A prepared branch whose outcome is unknown");
        assertThat(commands.run("nemcon incident list")).isZero();
        new CommandRun(
                        Launcher::commandLine,
                        "--nodes",
                        group.leader().endpoint().toString())
                .expect(0, "tx", "resolve", "s3-3", "rollback", "--reason", "not in stock");

        for (String name : List.of("it's $HOME", "--all", "@pom.xml", "two  blanks", REVERSING, "x".repeat(200))) {
            var lock = shop.locks().lock(name);
            lock.lock();
            browser.open(page + "#/locks/"
                    + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20"));
            browser.see("Holders");
            assertThat(browser.overflow()).as(name).isZero();
            assertThat(runCommandOf("Force release", commands))
                    .as(commands::said)
                    .isZero();
            lock.unlock();
        }

        try (var instance =
                shop.registry().register(Registration.of("cart", "h:1").id("-it's"))) {
            browser.open(page + "#/services/cart");
            browser.click("link", instance.key().id());
            browser.see("All instances of", "Protocol", "Credential", "h:1");
            assertThat(runCommandOf("Remove the instance", commands))
                    .as(commands::said)
                    .isZero();
        }

        String served = group.read(group.leader(), "api/v1/resources/orders");
        browser.pretend("resources/orders", served.replaceFirst("\"activeAgent\":\\{[^}]*}", "\"activeAgent\":null"));
        try {
            browser.open(page + "#/databases/orders");
            assertThat(runCommandOf("Remove the database", commands)).isOne();
        } finally {
            browser.pretend("resources/orders", "");
        }
        assertThat(commands.said()).contains("would be refused: resource orders is in use");
        browser.open(page + "#/cluster");
        browser.see("Healthy");
        for (String button : List.of("Transfer leadership", "Make leader", "Remove 127")) {
            assertThat(runCommandOf(button, commands)).as(commands::said).isZero();
        }
        browser.fill("A new node", group.follower().endpoint().toString());
        assertThat(runCommandOf("Add…", commands)).as(commands::said).isZero();
        browser.pretend("status", group.read(group.leader(), "api/v1/status").replace("\"voter\"", "\"observer\""));
        try {
            browser.open("about:blank");
            browser.open(page + "#/cluster");
            assertThat(runCommandOf("Promote…", commands)).as(commands::said).isZero();
        } finally {
            browser.pretend("status", "");
            browser.open("about:blank");
        }
        await().atMost(Duration.ofSeconds(60)).until(() -> count("pg_prepared_xacts") == 0);
        runCommandsOfARestore(commands);
        assertThat(commands.notRun()).isEmpty();
    }

    private static void runCommandsOfARestore(PrintedCommands commands) throws Exception {
        Result opened = shop.agentPort()
                .request(SessionCommand.OpenIncident.of(
                        IncidentKind.RESOURCE_SET_BACK, new ResourceName("orders"), "", "it is older than before"))
                .get(30, TimeUnit.SECONDS);
        String incident = String.valueOf(((Result.IncidentOpened) opened).incident());
        browser.open(console() + "#/incidents/" + incident);
        browser.see("it is older than before", "Nothing in orders shows from when commits are missing");
        assertThat(commands.run("nemcon incident restored " + incident + " --several-databases --reason ..."))
                .as(commands::said)
                .isZero();
        browser.click("button", "Resume work");
        browser.see("waits for your answers");
        browser.click("radio", "Only orders");
        browser.see("Would close 1 incident: " + incident);
        assertThat(browser.overflow()).isZero();
        assertThat(commands.run(browser.texts("dialog .command code").get(0)))
                .as(commands::said)
                .isZero();
        browser.fill("Reason", "nothing is missing");
        browser.fill("Your name", "ann");
        browser.press("Enter");
        browser.see("applications can use orders");
        await().atMost(Duration.ofSeconds(60))
                .ignoreExceptions()
                .untilAsserted(() -> orders.getConnection().close());
    }

    @Test
    void aNameDoesNotReverseTheSentenceOfAConfirmation() throws Exception {
        var lock = shop.locks().lock(REVERSING);
        lock.lock();
        try {
            browser.size(1280, 800, "light");
            browser.open(console() + "#/locks?prefix=invoice");
            browser.click("link", "invoice");
            browser.click("button", "Force release");
            browser.see("shop can no longer commit under lock invoice[U+202E]gnp. The next waiter");
            assertThat(browser.texts("body").get(0)).doesNotContain(OVERRIDE);
            browser.press("Escape");
        } finally {
            lock.unlock();
        }
    }

    @Test
    void processesThatWaitForEachOtherAreNamedAndFitAPhone() throws Exception {
        String claimant = "[{'session':'%1$s','name':'%1$s','transaction':0,'ageMs':5000}]";
        String locks = Stream.of(
                        "stock shop billing", "invoices billing shop", "seats booking mailer", "mail mailer reports")
                .map(wait -> wait.split(" "))
                .map(wait -> "{'lock':'%s','holders':%s,'waiterCount':1,'waiters':%s}"
                        .formatted(wait[0], claimant.formatted(wait[1]), claimant.formatted(wait[2])))
                .collect(Collectors.joining(","));
        browser.pretend("waits", ("{'locks':[" + locks + "]}").replace('\'', '"'));
        try {
            browser.size(320, 800, "light");
            browser.open(console() + "#/locks");
            browser.see(
                    "shop and billing wait for each other", "for stock, held by shop", "for invoices, held by billing");
            assertThat(browser.texts(".cycle")).hasSize(1);
            assertThat(browser.texts(".holder")).containsExactly("shop holds stock", "booking holds seats");
            assertThat(browser.overflow()).isZero();
            assertThat(browser.barriers()).isEmpty();
        } finally {
            browser.pretend("waits", "");
        }
    }

    @Test
    void aTransactionThatWaitsForARowIsInTheGraph() throws Exception {
        CompletableFuture<Void> waiting;
        try (Connection foreign = postgres.bank().plain().getConnection();
                Statement statement = foreign.createStatement()) {
            foreign.setAutoCommit(false);
            statement.execute("INSERT INTO booking VALUES (77)");
            browser.size(320, 800, "light");
            browser.open(console() + "#/locks");
            waiting = CompletableFuture.runAsync(() -> assertThatCode(() -> {
                        shop.userTransaction().begin();
                        try {
                            PlainSql.execute(orders, "SET LOCAL lock_timeout = 0", "INSERT INTO booking VALUES (77)");
                        } finally {
                            shop.userTransaction().rollback();
                        }
                    })
                    .doesNotThrowAnyException());

            browser.see(
                    "of orders holds a lock in orders",
                    "shop (transaction",
                    "for a lock in orders, held by connection");
            assertThat(browser.overflow()).isZero();
            assertThat(browser.barriers()).isEmpty();
            foreign.rollback();
        }
        waiting.join();
    }

    @Test
    void aReaderSeesTheGroupAndItsApplicationsAndIsOfferedNoAction() throws Exception {
        String name = "the.reporting.team.of.the.accounts.department";
        browser.pretend(
                "session",
                "{'person':'%1$s','loginNeeded':true,'name':'%1$s','role':'reader'}"
                        .formatted(name)
                        .replace('\'', '"'));
        try {
            browser.size(320, 800, "light");
            browser.open("about:blank");
            browser.open(console() + "#/applications");
            browser.see("Healthy", name + " (reader)", "shop", MARKUP);
            assertThat(browser.texts("header .group")).containsExactly("demo");
            assertThat(browser.texts("nav").get(0)).doesNotContainPattern("\\d");
            assertThat(browser.overflow()).isZero();
            Map<String, String> pages = Map.of(
                    "cluster",
                    "Leader history",
                    "databases/orders",
                    "Last recovery scan",
                    "locks/" + MARKUP,
                    "Holders");
            for (Map.Entry<String, String> page : pages.entrySet()) {
                browser.open(console() + "#/" + page.getKey());
                browser.see(page.getValue());
                assertThat(browser.texts("main button")).as(page.getKey()).isEmpty();
            }
        } finally {
            browser.pretend("session", "");
            browser.open("about:blank");
        }
    }

    @Test
    void commitsAndRollbacksAreDrawnWithAxes() throws Exception {
        Instant now = Instant.now();
        String minutes = IntStream.range(0, 50)
                .mapToObj(place -> "{'at':'%s','commits':%d,'rollbacks':%d}"
                        .formatted(now.minusSeconds(60L * (49 - place)), 60 * place, 7 * (place % 5)))
                .collect(Collectors.joining(","));
        browser.pretend("decisions", ("{'minutes':[" + minutes + "]}").replace('\'', '"'));
        try {
            browser.size(320, 800, "light");
            browser.open(console());
            browser.see("73,500 commits and 700 rollbacks since");
            assertThat(browser.texts(".axis.y span")).containsExactly("4,000", "2,000", "0");
            assertThat(browser.texts(".axis.x span")).hasSize(5).allMatch(time -> time.matches("\\d\\d:\\d\\d"));
            assertThat(browser.overflow()).isZero();
        } finally {
            browser.pretend("decisions", "");
            browser.open("about:blank");
        }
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
    void aDatabaseThatIsDownIsCriticalInTheConsoleAndInTheChecks() throws Exception {
        CommandRun shell = new CommandRun(
                Launcher::commandLine, "--nodes", group.leader().endpoint().toString());
        browser.size(1280, 800, "light");
        browser.open(console());

        postgres.lives().crash();
        try {
            browser.see("Critical: Database orders is unreachable");

            assertThat(shell.expect(5, "resource", "show", "orders", "--check"))
                    .contains("CRITICAL    Database orders is unreachable");
            browser.click("link", "Start the database");
            browser.see("Unreachable", "Last recovery scan");
        } finally {
            postgres.startAgain();
        }

        await().atMost(Duration.ofSeconds(60)).until(() -> shell.run("resource", "show", "orders", "--check") == 0);
    }

    @Test
    void aDatabaseThatRefusesWorkIsMarkedUntilItsIncidentIsClosed() throws Exception {
        CommandRun shell = new CommandRun(
                Launcher::commandLine, "--nodes", group.leader().endpoint().toString());
        browser.size(1280, 800, "light");
        browser.open(console());

        Result.IncidentOpened opened = (Result.IncidentOpened) shop.agentPort()
                .request(SessionCommand.OpenIncident.of(
                        IncidentKind.RESOURCE_SET_BACK, new ResourceName("orders"), "", "its log ends earlier"))
                .get(30, TimeUnit.SECONDS);
        try {
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThatThrownBy(
                                    () -> orders.getConnection().close())
                            .hasMessageContaining("restored to an earlier state"));
            browser.see("Database orders refuses new work", "until this incident is closed");
            browser.open(console() + "#/databases");
            browser.see("Refuses work");
            browser.click("link", "orders");
            browser.see("Refuses work", "restored to an earlier state", "Last recovery scan");
        } finally {
            shell.expect(
                    0,
                    "incident",
                    "close",
                    String.valueOf(opened.incident()),
                    "--reason",
                    "nothing is missing",
                    "--who",
                    "anna");
        }

        await().atMost(Duration.ofSeconds(60))
                .ignoreExceptionsInstanceOf(SQLException.class)
                .untilAsserted(() -> orders.getConnection().close());
        browser.open(console());
        browser.see("Nothing is wrong");
    }

    @Test
    void aSlowDiskIsMarkedInTheListOfNodes() throws Exception {
        String problems = "{'severity':'CRITICAL','problemCount':1,'problems':[{'rule':'DISK_SLOW',"
                + "'severity':'CRITICAL','area':'CLUSTER','subject':'"
                + group.leader().address() + "','resource':null,"
                + "'summary':'','detail':'','since':null,'affects':'','advice':''}],'areas':[]}";
        browser.pretend("problems", problems.replace('\'', '"'));
        try {
            browser.size(1280, 800, "light");
            browser.open(console() + "#/cluster");
            browser.see("Slow");
        } finally {
            browser.pretend("problems", "");
        }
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
        TmNodeProcess successor = group.leader();
        CommandRun follower = new CommandRun(
                Launcher::commandLine,
                "--nodes",
                group.nodes().nodes().stream()
                        .filter(node -> !node.equals(killed) && !node.equals(successor))
                        .findFirst()
                        .orElseThrow()
                        .endpoint()
                        .toString());
        assertThat(follower.expect(0, "status")).contains("CRITICAL    Node " + killed.endpoint() + " does not answer");
        follower.expect(5, "status", "--check");
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(group.read(successor, "metrics"))
                        .containsPattern("nemcon_problems.*rule=\"quorum_at_risk\",severity=\"critical\"} 1"));

        killed.startAgain();
        browser.see("Nothing is wrong");
        await().atMost(Duration.ofSeconds(60)).until(() -> follower.run("status", "--check") == 0);
        assertThat(follower.out()).contains("follower", "Nothing is wrong.");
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
                "{'tx':'%s','state':'COMMITTING','reason':'NONE','since':'%s','owner':{'name':'shop','alive':true},"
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
        browser.see("In each database, one agent finishes", "orders");
        browser.press("j Enter");
        browser.see("Last recovery scan", "Prepared in the whole server", "The last hour", "0 of 60");
        browser.press("u");
        browser.see("In each database, one agent finishes"); // A change of page closes any dialog.
        browser.press("?");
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

    /** Writes into a temporary folder, unless {@code src/test/take-screenshots} names another one. */
    private static void screenshot(String name) throws Exception {
        Path file = Path.of(System.getProperty("console.screenshots", folder.toString()), name);
        browser.picture(file);
        assertThat(Files.size(file)).isBetween(5_000L, 150_000L);
    }

    @Test
    void anIncidentIsResolvedAsTheManualShows() throws Exception {
        Gtrid tx = forgotten(2);
        TmNodeProcess killed = group.follower();
        killed.process().kill();
        browser.size(1120, 560, "light");
        browser.open(console());
        browser.see("2 problems", "A prepared branch", "does not answer");
        screenshot("console-now.png");
        browser.click("link", "See the evidence");
        browser.size(1120, 620, "dark");
        browser.click("button", "Roll back…");
        browser.see("It would be rolled back in orders.");
        screenshot("console-incident.png");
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
