package io.nemcon.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.lock.DistributedLock;
import io.nemcon.client.registry.Registration;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.protocol.Health;
import io.nemcon.demo.TransferProcess;
import io.nemcon.demo.app.TransferConfig;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.group.TmNodeProcess;
import io.nemcon.xa.NemconDataSource;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The console says only what the group knows, and acts only on what it has shown. */
class ConsoleOverHttpsIT extends LoggedInConsole {

    private static final int WAITERS = 60;
    private static final int ACCOUNTS = 10;

    private BankServer orders;
    private BankServer stock;

    @Override
    boolean usesTls() {
        return true;
    }

    @BeforeAll
    void startDatabases() throws Exception {
        orders = ofClass.add(DatabaseKind.POSTGRESQL.start("orders", folder, WAITERS));
        stock = ofClass.add(DatabaseKind.POSTGRESQL.start("stock", folder, WAITERS));
        orders.bank().create(ACCOUNTS, 1_000);
        stock.bank().create(ACCOUNTS, 1_000);
    }

    // ---- actions

    /** Lets a new application wait for the lock, and keep it once it has it. */
    private void queueFor(String lock, String application) throws Exception {
        DistributedLock wanted = connect(application).locks().lock(lock);
        Thread.startVirtualThread(wanted::lock);
        eventually().until(() -> browser.ask("locks/" + lock, "name").contains(application));
    }

    private List<String> holdersAndWaitersOf(String lock) throws Exception {
        return browser.ask("locks/" + lock, "name");
    }

    @Test
    void aReleaseIsRefusedIfTheLockHasPassedToAnotherHolder() throws Exception {
        DistributedLock first = connect("first").locks().lock("passed");
        first.lock();
        queueFor("passed", "second");
        open("locks/passed");
        begin("Force release", "it hangs");
        browser.see("first can no longer commit");

        first.unlock();
        eventually().until(() -> holdersAndWaitersOf("passed").equals(List.of("second")));
        browser.press("Enter");

        browser.see("the holders have changed since you looked: now lock passed is held by second");
        assertThat(holdersAndWaitersOf("passed")).containsExactly("second");
    }

    @Test
    void aReleaseWhoseAnswerIsLostCanBeSentAgain() throws Exception {
        connect("first").locks().lock("repeated").lock();
        queueFor("repeated", "second");
        open("locks/repeated");
        begin("Force release", "it hangs");

        browser.cut("locks/*/release", Browser.Cut.ANSWERS);
        browser.press("Enter");
        browser.see("The change may have been made anyway");
        browser.cut("locks/*/release", Browser.Cut.NOTHING);
        browser.fill("Reason", "it hangs");
        browser.press("Enter");

        browser.see("the holders have changed since you looked");
        assertThat(holdersAndWaitersOf("repeated")).containsExactly("second");
    }

    @Test
    void theDialogAndTheAuditNameAllHoldersAndAReleasedLockIsNoLongerShownAsHeld() throws Exception {
        String reason = "the reports of the last quarter have been stuck since the night, "
                .repeat(3)
                .strip();
        for (String name : List.of("daily", "weekly", "monthly")) {
            connect(name).locks().readWriteLock("prices").readLock().lock();
        }
        open("locks/prices");
        begin("Force release", reason);
        browser.see("daily, weekly and monthly can no longer commit");

        browser.press("Enter");

        browser.see("Nobody holds lock prices");
        browser.miss("Held");
        String outcome = browser.ask("audit?limit=1", "outcome").getFirst();
        assertThat(outcome).contains("daily", "weekly", "monthly");
        open("audit");
        browser.see(outcome);
        for (int width : List.of(1280, 320)) {
            browser.size(width, 800, "light");
            assertThat(browser.wholeTexts("td")).as("at %d px", width).contains(reason, outcome);
            assertThat(browser.overflow()).isZero();
        }
        browser.fill("Who", "nobody at all");
        browser.see("No entry matches these filters.");
    }

    @Test
    void anInstanceThatHasRegisteredAgainIsNotRemoved() throws Exception {
        Nemcon shop = connect("shop");
        Registration instance = Registration.of("cart", "10.0.0.7:80").id("one");
        var first = shop.registry().register(instance);
        open("services/cart?instance=one");
        begin("Remove the instance", "it is gone");

        first.close();
        shop.registry().register(instance);
        browser.press("Enter");

        browser.see("has registered again since you looked");
        assertThat(browser.ask("services/cart", "id")).containsExactly("one");
    }

    @Test
    void aDialogClosesWithItsPageAndASingleNodeOffersNoChangeThatIsAlwaysRefused() throws Exception {
        connect("first").locks().lock("left").lock();
        open("cluster");
        browser.see("Leader history");
        assertThat(browser.texts("main button")).containsExactly("Add…");
        open("locks/left");
        begin("Force release", "it hangs");

        browser.back();

        browser.miss("Forcibly release");
        assertThat(holdersAndWaitersOf("left")).containsExactly("first");
    }

    // ---- transactions

    private void search(String id) throws Exception {
        open("transactions");
        browser.fill("Id of a transaction", id);
        browser.press("Enter");
        browser.see("Id", "Transaction ");
    }

    @ParameterizedTest
    @EnumSource(DecidedBy.class)
    void aBranchInADatabaseThatNoAgentCanReachIsNotFinished(DecidedBy decidedBy) throws Exception {
        List<BankServer> servers = List.of(orders, stock);
        List<FaultProxy> ofAgent = new ArrayList<>();
        List<FaultProxy> ofApplication = new ArrayList<>();
        Nemcon agent = connect("agent");
        for (BankServer server : servers) {
            ofAgent.add(ofTest.add(FaultProxy.start(server.port())));
            ofTest.add(server.login("agent", ofAgent.getLast().port())
                    .dataSource(agent)
                    .build());
            ofApplication.add(ofTest.add(FaultProxy.start(server.port())));
        }
        String name = "transfers-" + decidedBy;
        TransferProcess killed = ofTest.add(TransferProcess.start(
                new TransferConfig(
                        name,
                        login,
                        orders.login(name, ofApplication.get(0).port()),
                        stock.login(name, ofApplication.get(1).port()),
                        1,
                        ACCOUNTS,
                        folder,
                        decidedBy),
                folder));
        killed.awaitReady(TIMEOUT);
        ofApplication.forEach(proxy -> proxy.strike("PREPARE TRANSACTION", FaultProxy.Fault.SWALLOW_ANSWER));
        killed.go();
        eventually()
                .until(() -> !orders.prepared().isEmpty() || !stock.prepared().isEmpty());
        int cut = orders.prepared().isEmpty() ? 1 : 0;
        BankServer unreachable = servers.get(cut);
        ofAgent.get(cut).unreachable(true);
        ofAgent.get(cut).cutAll();
        killed.process().kill();

        search(unreachable.prepared().getFirst());

        String cause = unreachable.bank().name() + " (its agent cannot reach it)";
        browser.see("Not finished", cause);
        assertThat(unreachable.prepared()).hasSize(1);
        eventually()
                .untilAsserted(() -> assertThat(browser.texts("main").getFirst())
                        .doesNotContain(servers.get(1 - cut).bank().name(), "Rolled back", "0 of 0"));
        assertThat(browser.texts("main button")).isEmpty();
        browser.back();
        browser.see("This list may be incomplete", cause);

        ofAgent.get(cut).unreachable(false);

        browser.miss("This list may be incomplete");
        eventually().until(() -> unreachable.prepared().isEmpty());
    }

    @ParameterizedTest
    @EnumSource(DecidedBy.class)
    void aTransactionOfWhichTheGroupHasNoRecordIsUnknownAndOffersNoDecision(DecidedBy decidedBy) throws Exception {
        String committed;
        try (Nemcon shop = Nemcon.open(login.client().name("shop").decidedBy(decidedBy));
                NemconDataSource source = orders.login("shop").dataSource(shop).build()) {
            shop.userTransaction().begin();
            PlainSql.execute(source, "UPDATE account SET balance = balance");
            committed = String.valueOf(shop.synchronizationRegistry().getTransactionKey());
            shop.userTransaction().commit();
        }

        for (String id : List.of(committed, committed.substring(0, 52) + "4711", "s7-1", "12".repeat(28))) {
            search(id);

            browser.see(
                    "Unknown",
                    browser.ask("transactions/" + id, "summary").getFirst().substring(0, 40));
            assertThat(browser.ask("transactions/" + id, "state")).containsExactly("UNKNOWN");
            assertThat(browser.texts("main button")).as(id).isEmpty();
        }
    }

    @Test
    void aTimelineKeepsTheCaseOfNames() throws Exception {
        Nemcon shop = connect("shop");
        Nemcon billing = connect("eBilling");
        shop.userTransaction().begin();
        try {
            String tx = String.valueOf(shop.synchronizationRegistry().getTransactionKey());
            billing.propagation().join(shop.propagation().require()).close();

            search(tx);

            browser.see("Active", "Begun by shop");
            assertThat(browser.texts(".line li")).anyMatch(step -> step.endsWith("eBilling joined it."));

            search(tx.substring(0, 52) + "4711");

            browser.see("Only its application knows");
            assertThat(browser.texts("main button")).isEmpty();
        } finally {
            shop.userTransaction().rollback();
        }
    }

    // ---- numbers and ages

    @Test
    void allInstancesAreCountedAndSearched() throws Exception {
        Nemcon shop = connect("shop");
        try (ExecutorService threads = Executors.newFixedThreadPool(16)) {
            IntStream.range(0, 2_000)
                    .mapToObj(number -> Registration.of("search", "10.0.%d.%d:80".formatted(number / 100, number % 100))
                            .id("i%04d".formatted(number))
                            .zone("zone-" + number / 700)
                            .health(number < 1_400 ? Health.UP : Health.DOWN))
                    .forEach(instance -> threads.execute(() -> shop.registry().register(instance)));
        }

        open("services/search");

        browser.see("zone-0: 700 of 700", "zone-1: 700 of 700", "zone-2: down, 0 of 600 instances up");
        assertThat(browser.ask("services?prefix=search", "up")).containsExactly("1400");
        browser.fill("Id or address", "I1999");
        browser.see("1 shown", "10.0.19.99:80");
        browser.fill("Id or address", "10.0.13.");
        browser.see("100 shown", "i1300");
        browser.choose("Health", "Down");
        browser.see("No instance matches these filters.");
        browser.fill("Id or address", "");
        browser.see("i1400");
    }

    @Test
    void aRemovedDatabaseIsNoLongerShownAsHealthy() throws Exception {
        try (Nemcon retired = Nemcon.open(login.client().name("retired"));
                NemconDataSource source = NemconDataSource.builder(retired, "archive")
                        .url("jdbc:h2:" + folder.resolve("archive"))
                        .build()) {
            source.getConnection().close();
            open("databases/archive");
            browser.see("Last recovery scan");
        }
        browser.see("No agent");
        begin("Remove the database", "it is retired");

        browser.press("Enter");

        browser.see("There is no resource archive");
        assertThat(browser.texts("main .state")).isEmpty();
        assertThat(browser.ask("resources", "resource")).doesNotContain("archive");
    }

    @Test
    void thePageOfAKilledNodeClaimsNothingAboutProblems() throws Exception {
        TmNodeProcess node = group.nodes().getFirst();
        browser.see("is the leader");

        node.process().kill();
        try {
            browser.see("This node does not answer.", "nothing is known of the group's problems");
            assertThat(browser.texts("body").getFirst()).doesNotContain("Nothing is wrong", "is the leader");
        } finally {
            browser.open("about:blank");
            node.startAgain();
            group.awaitLeader();
        }
    }

    // ---- sessions

    @Test
    void aLogoutThatDoesNotReachTheNodeSaysSoAndIsRepeated() throws Exception {
        browser.cut("**", Browser.Cut.REQUESTS);

        browser.click("button", "Log out");

        browser.see("your session has not ended yet");
        assertThat(browser.count("nav")).isZero();
        browser.reload();
        browser.see("your session has not ended yet");
        assertThat(browser.ask("session", "name")).containsExactly("anna");

        browser.cut("**", Browser.Cut.NOTHING);

        browser.see("Log in");
        assertThat(browser.ask("session", "person")).containsExactly("null");
    }

    @Test
    void whenASessionEndsNothingOfItStaysForTheNextUser() throws Exception {
        connect("payroll").locks().lock("salaries").lock();
        open("locks/salaries");
        begin("Force release", "it hangs");

        endSession();

        browser.see("Log in");
        assertThat(browser.count("dialog")).isZero();
        assertThat(browser.title()).isEqualTo("Nemcon");
        browser.cut("**/locks/**", Browser.Cut.REQUESTS);
        logIn("rita");
        assertThat(browser.texts("html").getFirst()).contains("(reader)").doesNotContain("salaries", "payroll");
        browser.cut("**/locks/**", Browser.Cut.NOTHING);
    }

    @Test
    void theNextUserNeverSeesAZnodeThatOnlyOperatorsMaySee() throws Exception {
        ZooKeeperSession client = ofTest.add(
                eventually().ignoreExceptions().until(() -> new ZooKeeperSession(zooKeeper), Objects::nonNull));
        client.logIn("anna:" + secretOf("anna"));
        client.createPrivate("/vault");
        client.createPrivate("/vault/salaries");
        open("zookeeper/%2Fvault");
        browser.see("salaries", "digest");

        endSession();

        browser.see("Log in");
        browser.cut("**/zookeeper/**", Browser.Cut.REQUESTS);
        logIn("rita");
        assertThat(browser.texts("html").getFirst()).contains("(reader)").doesNotContain("salaries", "digest");
        browser.cut("**/zookeeper/**", Browser.Cut.NOTHING);
        open("zookeeper/%2Fvault");
        String refusal = browser.ask("zookeeper/node?path=/vault", "error").getFirst();
        browser.see(refusal.substring(1));
        assertThat(browser.texts("html").getFirst()).doesNotContain("salaries", "digest");
    }

    // ---- under pressure

    @Test
    void aLongQueueIsOneProblemAndLeavesTheListOnTheScreenWhileItsAgeGrows() throws Exception {
        Nemcon shop = connect("shop");
        NemconDataSource source = ofTest.add(
                orders.login("shop").dataSource(shop).maximumPoolSize(WAITERS).build());
        DistributedLock contended = shop.locks().lock("contended");
        contended.lock();
        List<Future<?>> waiters = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                Connection holder = orders.bank().plain().getConnection();
                Statement statement = holder.createStatement()) {
            try {
                holder.setAutoCommit(false);
                statement.execute("UPDATE account SET balance = balance WHERE id = 1");
                for (int i = 0; i < WAITERS; i++) {
                    waiters.add(threads.submit(() -> updateTheFirstAccount(shop, source)));
                    waiters.add(threads.submit(() -> {
                        contended.lock();
                        contended.unlock();
                    }));
                }
                open("locks");
                browser.see("Who waits for whom", WAITERS + " waiting");
                assertThat(browser.top(".rows .row")).isLessThan(700);
                assertThat(browser.barriers()).isEmpty();

                open("locks/contended");
                eventually().ignoreExceptions().until(() -> shownAgeSeconds() > 12);
                long ageMs =
                        Long.parseLong(browser.ask("locks/contended", "ageMs").getFirst());
                assertThat(shownAgeSeconds() * 1_000).isBetween(ageMs - 3_000, ageMs + 3_000);

                open("now");
                browser.see(WAITERS + " transactions wait for rows in orders");
                assertThat(browser.ask("problems", "rule")).containsOnlyOnce("ROW_WAIT");
            } finally {
                holder.rollback();
                contended.unlock();
            }
        }
        for (Future<?> waiter : waiters) {
            waiter.get();
        }
    }

    private static Void updateTheFirstAccount(Nemcon shop, NemconDataSource source) throws Exception {
        shop.userTransaction().setTransactionTimeout(170);
        shop.userTransaction().begin();
        try {
            PlainSql.execute(source, "SET LOCAL lock_timeout = 0", "UPDATE account SET balance = balance WHERE id = 1");
        } finally {
            shop.userTransaction().rollback();
        }
        return null;
    }

    private long shownAgeSeconds() throws Exception {
        return Long.parseLong(browser.texts("td[data-name=Age]").getFirst().replace(" s", ""));
    }

    @Test
    void aRiskHasItsSentenceAndRemedy() throws Exception {
        RiskRegistry.of(connect("shop").risks()).report(RiskKind.UNDECLARED_SERVICE, "billing", "it was called");

        open("applications");

        browser.see(RiskKind.UNDECLARED_SERVICE.consequence(), RiskKind.UNDECLARED_SERVICE.remedy());
        assertThat(browser.ask("applications", "remedy")).contains(RiskKind.UNDECLARED_SERVICE.remedy());
    }

    @Test
    void backKeepsTheFilterAndThePositionAndTheSelectedRowStaysVisible() throws Exception {
        Nemcon shop = connect("shop");
        for (int first = 0; first < 640; first += 64) {
            shop.locks().all(seats("seat:5%03d", first)).lock();
        }
        shop.locks().lock("other").lock();
        open("locks");
        browser.fill("Name begins with", "seat:");
        browser.miss("other");
        browser.find("seat:5639");
        browser.click("link", "seat:5630");
        browser.see("Holders");

        browser.back();

        eventually().until(() -> browser.focused().equals("seat:5630") && browser.isFocusVisible());
        browser.see("640 shown");
        for (int up = 1; up <= 25; up++) {
            browser.press("k");
            assertThat(browser.isFocusVisible()).as("%d rows up", up).isTrue();
        }
        shop.locks().all(seats("seat:5600-%02d", 0)).lock();
        browser.see("704 shown");
        assertThat(browser.focused()).isEqualTo("seat:5605");
        assertThat(browser.isFocusVisible()).isTrue();

        browser.press("Enter");
        browser.see("Holders");
        browser.press("u");
        eventually().until(() -> browser.focused().equals("seat:5605") && browser.isFocusVisible());
        assertThat(browser.ask("locks?prefix=seat:&limit=1000", "lock")).hasSize(704);
    }

    private static String[] seats(String format, int first) {
        return IntStream.range(first, first + 64).mapToObj(format::formatted).toArray(String[]::new);
    }

    @ParameterizedTest
    @ValueSource(strings = {".", ".."})
    void aLockWhoseNameNoAddressCanHoldIsOpenedAndReleased(String name) throws Exception {
        connect("dotted").locks().lock(name).lock();
        open("locks?prefix=.");
        browser.see("1 shown");
        browser.press("j Enter");
        browser.see("Holders", "dotted");
        begin("Force release", "it hangs");

        browser.press("Enter");

        browser.see("The lock is released");
        assertThat(browser.ask("locks?prefix=.", "lock")).isEmpty();
    }
}
