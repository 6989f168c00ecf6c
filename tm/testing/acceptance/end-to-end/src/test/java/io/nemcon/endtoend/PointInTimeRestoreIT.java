package io.nemcon.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.Nemcon;
import io.nemcon.fixtures.database.BaseBackup;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.ServerDatabases;
import io.nemcon.torture.indoubt.Balances;
import io.nemcon.torture.indoubt.InDoubtConfig;
import io.nemcon.torture.indoubt.InDoubtProcess;
import io.nemcon.xa.NemconDataSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Follows docs/operations/restore.md on two PostgreSQL servers, with the page's own statements, settings and commands. */
@Tag("release")
class PointInTimeRestoreIT extends EndToEnd {

    private static final Path PAGE = Path.of("../../../../docs/operations/restore.md");
    private static final int ACCOUNTS = 10;
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|(\\S+)");
    private static final Pattern RESTORE = Pattern.compile("\"incident\":(\\d+),\"kind\":\"RESOURCE_SET_BACK\"");
    private static final Pattern HELD = Pattern.compile("\"tx\":\"(\\w+)\"");

    private final List<BaseBackup> backups = new ArrayList<>();
    private final NemconShell shell = new NemconShell("--output", "json");
    private ServerDatabases databases;
    private String node;

    @BeforeEach
    void takeBaseBackups() throws Exception {
        databases = startDatabases();
        databases.create(ACCOUNTS, Balances.EACH);
        node = startNode("node");
        for (BankServer server : databases.servers()) {
            PlainSql.execute(
                    server.admin(),
                    "ALTER SYSTEM SET archive_mode = on",
                    "ALTER SYSTEM SET archive_command = 'cp %p " + Files.createDirectory(archive(server)) + "/%f'");
            server.lives().stop();
            server.startAgain();
            backups.add(BaseBackup.take(server.postgres()));
        }
    }

    @Test
    void databasesThatAreRestoredToARecordedPointAgreeAndHoldNothing() throws Exception {
        transfer(3);
        eventually().until(() -> asWritten("nemcon tx list", "").contains("\"transactions\":[]"));
        for (BankServer server : databases.servers()) {
            assertThat(PlainSql.number(server.admin(), shown("SELECT count(*)")))
                    .isZero();
            PlainSql.execute(server.admin(), shown("SELECT pg_create_restore_point"), shown("SELECT pg_switch_wal"));
        }
        transfer(20);

        restoreAll(setting -> setting);
        OneByOne banks = application();
        List<String> restores = declareRestores();
        assertThat(found(HELD)).isEmpty();
        assertTransferred(3);

        restores.forEach(incident -> asWritten("nemcon incident close", incident));
        eventually().until(banks::transferred);
        assertTransferred(4);
        assertThat(asWritten("nemcon incident list", "")).contains("\"incidents\":[]");
    }

    /** Of two transactions that are prepared in both databases at that time, one commits afterwards. */
    @Test
    void databasesThatAreRestoredToATimeHoldTheCommittedBranchesUntilAnOperatorDecides() throws Exception {
        InDoubtProcess inDoubt =
                teardown.add(InDoubtProcess.start(new InDoubtConfig("app", node, databases.logins("app"), 4), folder));
        String time = PlainSql.text(databases.servers().get(0).admin(), "SELECT now()");
        inDoubt.decide();
        inDoubt.kill();
        transfer(20);
        eventually().until(() -> asWritten("nemcon tx list", "").contains("\"transactions\":[]"));

        restoreAll(setting -> setting.replace("_name = 'before_migration'", "_time = '" + time + "'"));
        application();
        List<String> restores = declareRestores();
        eventually().until(() -> found(HELD).size() == 2 && databases.prepared() == 2);
        assertTransferred(0);
        assertThat(PlainSql.texts(databases.both().get(0).plain(), shown("SELECT gid"), 2))
                .as("the account that the held branch has changed")
                .containsExactly("1");

        asWritten("nemcon tx resolve", found(HELD).get(0));
        eventually().until(() -> found(HELD).isEmpty());
        restores.forEach(incident -> asWritten("nemcon incident close", incident));
        assertThat(Balances.areAsDecided(databases, 4)).isTrue();
        assertThat(databases.prepared()).isZero();
    }

    private Path archive(BankServer server) {
        return folder.resolve("archive-" + server.port());
    }

    private OneByOne application() throws SQLException {
        Nemcon nemcon = connect(node, "shop");
        List<NemconDataSource> sources = new ArrayList<>();
        for (BankLogin login : databases.logins("shop")) {
            sources.add(teardown.add(login.dataSource(nemcon).maximumPoolSize(2).build()));
        }
        return new OneByOne(nemcon, sources.get(0), sources.get(1));
    }

    /** Starts an application that makes so many transfers, and stops it. */
    private void transfer(int times) throws Exception {
        OneByOne banks = application();
        banks.transfer(times);
        eventually()
                .until(() -> databases.prepared() == 0
                        && asWritten("nemcon tx list", "").contains("\"transactions\":[]"));
        banks.from().close();
        banks.to().close();
        banks.nemcon().close();
    }

    private void restoreAll(UnaryOperator<String> adapt) throws Exception {
        for (BankServer server : databases.servers()) {
            String last = PlainSql.text(server.admin(), "SELECT pg_walfile_name(pg_switch_wal())");
            eventually()
                    .until(() -> last.equals(
                            PlainSql.text(server.admin(), "SELECT last_archived_wal FROM pg_stat_archiver")));
            List<String> settings = List.of(
                    shown("restore_command")
                            .replace("/var/lib/wal-archive", archive(server).toString()),
                    adapt.apply(shown("recovery_target_name")),
                    shown("recovery_target_action"));
            backups.remove(0).restoreFromArchive(settings);
            eventually()
                    .until(() -> PlainSql.text(server.admin(), "SELECT pg_is_in_recovery()")
                            .equals("f"));
        }
    }

    private List<String> declareRestores() {
        eventually().until(() -> found(RESTORE).size() == 2);
        List<String> restores = found(RESTORE);
        restores.forEach(incident -> asWritten("nemcon incident restored", incident));
        return restores;
    }

    private void assertTransferred(int amount) throws SQLException {
        assertThat(databases.both().get(0).money()).isEqualTo(ACCOUNTS * Balances.EACH - amount);
        assertThat(databases.both().get(1).money()).isEqualTo(ACCOUNTS * Balances.EACH + amount);
    }

    private List<String> found(Pattern inOpenIncidents) {
        return inOpenIncidents
                .matcher(asWritten("nemcon incident list", ""))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    /** Runs the page's command that begins like this, about this incident or transaction. */
    private String asWritten(String beginning, String subject) {
        String command = shown(beginning)
                .replaceFirst(" (7|s12-345) ", " " + subject + " ")
                .replace("--context nemcon", "--nodes " + node);
        return shell.expect(
                0,
                WORD.matcher(command)
                        .results()
                        .skip(1)
                        .map(word -> word.group(1) == null ? word.group(2) : word.group(1))
                        .toArray(String[]::new));
    }

    private static String shown(String beginning) {
        try {
            return Files.readAllLines(PAGE).stream()
                    .map(String::strip)
                    .filter(line -> line.startsWith(beginning))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(PAGE + " has no line that begins with " + beginning));
        } catch (IOException e) {
            throw new AssertionError(PAGE + " cannot be read", e);
        }
    }
}
