package io.nemcon.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.lock.LockingTransaction;
import io.nemcon.demo.TransferProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.ServerDatabases;
import io.nemcon.harness.group.AgentProcess;
import io.nemcon.harness.group.GroupLaunch;
import io.nemcon.harness.group.GroupLogin;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.harness.group.TmNodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Real nodes, databases, applications and agents, each with a credential that allows no more than it needs. */
class CredentialsEndToEndIT extends EndToEnd {

    private static final int ACCOUNTS = 200;
    private static final long BALANCE_EACH = 1_000;
    private static final int NODES = 3;
    private static final int KILLS_MAX = 10;

    private ServerDatabases databases;
    private TmGroup group;
    private int reloads;

    private Path secret(String name, String secret) throws IOException {
        return Files.writeString(folder.resolve(name + ".secret"), secret + "\n");
    }

    private Path credentials(String... changing) throws IOException {
        List<String> lines = new ArrayList<>(List.of(
                "shop.role=application",
                "shop.resources=bank-*",
                "shop.locks=shop/*",
                "shop.services=",
                "bank-a.role=application",
                "bank-a.resources=bank-a",
                "bank-a.secret=secret of bank-a",
                "bank-b.role=application",
                "bank-b.resources=bank-b",
                "bank-b.secret=secret of bank-b",
                "watcher.role=reader",
                "watcher.secret=secret of watcher"));
        lines.addAll(List.of(changing));
        return Files.write(folder.resolve("credentials.properties"), lines);
    }

    /** Waits until every node has taken over one more change. */
    private void awaitReload() {
        reloads++;
        for (TmNodeProcess node : group.nodes()) {
            Path log = node.log();
            eventually()
                    .untilAsserted(() -> assertThat(Files.readAllLines(log))
                            .filteredOn(line -> line.contains("reloaded the credentials"))
                            .hasSize(reloads));
        }
    }

    /** Each of these commits needs the group and an unbroken session, and the first that fails ends the loop. */
    private Future<Long> commitUntil(AtomicBoolean done, NemconConfig config) {
        LockingTransaction tx =
                teardown.add(Nemcon.open(config.requestTimeout(TIMEOUT))).userTransaction();
        FutureTask<Long> loop = new FutureTask<>(() -> {
            long commits = 0;
            for (; !done.get(); commits++) {
                tx.begin();
                tx.lock("shop/rotation");
                tx.commit();
            }
            return commits;
        });
        new Thread(loop).start();
        return loop;
    }

    private GroupLogin shopLogin() {
        return new GroupLogin(group.endpoints(), folder.resolve("shop.secret"), null, null, null);
    }

    private TransferProcess startShop(String name, DecidedBy decidedBy) throws Exception {
        TransferProcess app = startTransfers(name, shopLogin(), databases, ACCOUNTS, decidedBy);
        awaitMoreCommits(app);
        return app;
    }

    private static void awaitMoreCommits(TransferProcess app) {
        long before = app.counts().committed();
        eventually().until(() -> app.counts().committed() > before + 50);
    }

    @Test
    void secretsAreRotatedWithoutAFailedCommitAndAgentsOfOneDatabaseEachRecoverAKilledApplication() throws Exception {
        databases = startDatabases();
        databases.create(ACCOUNTS, BALANCE_EACH);
        Map<String, String> settings = Map.of(
                "security.secretFile", secret("nodes", "old secret of nodes").toString(),
                "security.credentialsFile",
                        credentials("shop.secret=old secret of shop").toString());
        secret("shop", "old secret of shop");
        group = teardown.add(TmGroup.start(
                folder,
                GroupLaunch.of(NODES)
                        .with(JvmLaunch.SMALL.with("-Dnemcon.log.level=INFO"))
                        .withSettings(node -> settings)));
        TransferProcess app = startShop("rotated", DecidedBy.GROUP);
        AtomicBoolean rotated = new AtomicBoolean();
        Future<Long> ofShop = commitUntil(rotated, shopLogin().client());
        Future<Long> withSharedSecret =
                commitUntil(rotated, NemconConfig.group(group.endpoints()).secret("old secret of nodes"));

        credentials(
                "shop.secret=new secret of shop",
                "shop.oldSecret=old secret of shop",
                "nodes.role=node",
                "nodes.secret=new secret of nodes",
                "nodes.oldSecret=old secret of nodes");
        awaitReload();
        secret("shop", "new secret of shop");
        secret("nodes", "new secret of nodes");
        awaitReload();
        credentials("shop.secret=new secret of shop", "shared.role=application", "shared.secret=old secret of nodes");
        awaitReload();
        awaitMoreCommits(app);

        rotated.set(true);
        assertThat(ofShop.get()).isPositive();
        assertThat(withSharedSecret.get()).isPositive();
        assertThat(app.counts().unknown()).isZero();
        NemconShell old = new NemconShell(
                "--nodes",
                group.endpoints(),
                "--secret-file",
                secret("old", "old secret of nodes").toString());
        old.expect(1, "incident", "list");

        for (BankLogin login : databases.logins("agent")) {
            List<String> own = List.of("security.secret=secret of " + login.database());
            teardown.add(AgentProcess.start(
                            "agent-" + login.database(), group.endpoints(), List.of(login), own, folder))
                    .awaitActive(List.of(login));
        }
        app.process().kill();
        int kills = 0;
        do {
            assertThat(++kills)
                    .as("applications that were killed until one left a prepared branch")
                    .isLessThanOrEqualTo(KILLS_MAX);
            startShop("killed-" + kills, DecidedBy.AUTO).process().kill();
        } while (databases.prepared() == 0);

        eventually().until(() -> databases.prepared() == 0);
        assertThat(databases.money()).isEqualTo(2L * ACCOUNTS * BALANCE_EACH);
        new NemconShell(
                        "--nodes",
                        group.endpoints(),
                        "--secret-file",
                        secret("watcher", "secret of watcher").toString())
                .expect(0, "incident", "list", "--check");
        for (TmNodeProcess node : group.nodes()) {
            assertThat(node.log()).content().doesNotContain("credential 'shop'", "credential 'bank-", "secret of");
        }
    }
}
