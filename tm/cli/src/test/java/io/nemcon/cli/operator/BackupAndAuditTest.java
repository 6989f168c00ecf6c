package io.nemcon.cli.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.cli.audit.AuditCommand;
import io.nemcon.cli.backup.BackupCommand;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.ResultCodec;
import io.nemcon.daemon.OperatedNode;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.Reply;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.WireStatus;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** An operator saves backups, looks into them, and sees who did what. */
class BackupAndAuditTest {

    @TempDir
    Path folder;

    private OperatedNode node;
    private String out = "";
    private String err = "";

    @BeforeEach
    void start() throws Exception {
        node = new OperatedNode(folder.resolve("log"), WireSecurity.none());
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private int run(Object command, Object... arguments) {
        StringWriter output = new StringWriter();
        StringWriter errors = new StringWriter();
        List<String> words = new ArrayList<>();
        for (Object argument : arguments) {
            words.add(argument.toString());
        }
        int code = new CommandLine(command)
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(errors))
                .execute(words.toArray(String[]::new));
        out = output.toString();
        err = errors.toString();

        return code;
    }

    private int save(Object... arguments) {
        List<Object> words = new ArrayList<>(List.of("save", "--nodes", node.endpoint()));
        words.addAll(List.of(arguments));
        return run(new BackupCommand(), words.toArray());
    }

    private int audit(Object... arguments) {
        List<Object> words = new ArrayList<>(List.of("list", "--nodes", node.endpoint()));
        words.addAll(List.of(arguments));
        return run(new AuditCommand(), words.toArray());
    }

    @Test
    void aBackupIsSavedShownAndNoted() throws Exception {
        Gtrid tx = node.committed(1);
        Path file = folder.resolve("monday");
        assertThat(save(file, "--who", "ann", "--reason", "daily")).as(err).isZero();
        assertThat(out).contains("1 committed transaction, 1 unfinished", "from " + node.endpoint());

        assertThat(run(new BackupCommand(), "show", file)).isZero();
        assertThat(out).contains("group", tx.group().toString(), "1 committed transaction, 1 unfinished");
        assertThat(run(new BackupCommand(), "show", file, "--output", "json")).isZero();
        assertThat(out).contains("\"whole\":true", "\"committed\":1", "\"resources\":[\"orders\"]");

        assertThat(audit()).isZero();
        assertThat(out.lines().skip(1))
                .singleElement()
                .asString()
                .contains("ann", "backup save", "yes")
                .endsWith("daily");
        assertThat(audit("--long")).isZero();
        assertThat(out).contains("backup save " + file, "entry ", "from " + node.endpoint());
    }

    @Test
    void aBackupWhoseAuditEntryIsRefusedIsSavedWithAWarning() {
        node.trick(LedgerProtocol.PROPOSE, call -> {
            call.reply(new Reply(0, ResultCodec.encode(new Result.Refused("upgrade tm3"))).toBytes());
            return true;
        });
        Path file = folder.resolve("monday");

        assertThat(save(file)).as(err).isZero();

        assertThat(err).contains("the backup is saved, but was not recorded in the audit log: upgrade tm3");
        assertThat(run(new BackupCommand(), "show", file)).isZero();
    }

    @Test
    void aNameThatEndsWithASlashIsAFolderAndNeverAFile() throws Exception {
        Path backups = folder.resolve("new");
        assertThat(save(backups + "/")).as(err).isZero();
        assertThat(backups.toFile().list()).singleElement().asString().endsWith(".backup");

        Path letter = Files.writeString(folder.resolve("letter"), "a letter");
        assertThat(save(letter + "/", "--force")).isEqualTo(1);
        assertThat(err).contains("letter is a file, not a folder");
        assertThat(letter).hasContent("a letter");
    }

    @Test
    void inAFolderItIsNamedAfterTheTimeAndAnotherFileIsNotReplaced() throws Exception {
        Path backups = Files.createDirectory(folder.resolve("backups"));
        assertThat(save(backups)).as(err).isZero();
        String[] names = backups.toFile().list();
        assertThat(names).singleElement().asString().matches("nemcon-\\d{8}T\\d{6}Z\\.backup");
        Path file = backups.resolve(names[0]);

        assertThat(save(file)).isEqualTo(1);
        assertThat(err).contains(file + " exists already; --force replaces it");
        assertThat(save(file, "--force")).as(err).isZero();
        assertThat(save(file, "--force", "--reason", "x".repeat(501))).isEqualTo(2);
        assertThat(err).contains("the reason has 501 characters");
        assertThat(save(backups, "--reason", " ")).as("and nothing is saved").isEqualTo(2);
        assertThat(save(folder.resolve("away/monday"))).isEqualTo(1);
        assertThat(err).contains("there is no folder");
        assertThat(backups.toFile().list()).hasSize(1);
    }

    @Test
    void whatIsNoWholeBackupIsSaidToBeNone() throws Exception {
        Path file = folder.resolve("monday");
        assertThat(save(file)).as(err).isZero();
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);
        assertThat(run(new BackupCommand(), "show", file, "--output", "json")).isEqualTo(1);
        assertThat(out).contains("\"whole\":false", "its checksum does not match");
        assertThat(err).contains("is damaged");
        assertThat(run(new BackupCommand(), "show", folder.resolve("none"))).isEqualTo(1);
        assertThat(err).contains("there is no file");
    }

    @Test
    void anOlderNodeAndASilentOneAreNamed() {
        node.trick(LedgerProtocol.BACKUP, call -> {
            call.fail(WireStatus.UNKNOWN_METHOD, "this node's ledger knows no method 22", "");
            return true;
        });
        assertThat(save(folder.resolve("monday"))).isEqualTo(1);
        assertThat(err)
                .contains(node.endpoint() + ": its release can't send backups: upgrade it, or copy its data folder");
        node.trick(LedgerProtocol.BACKUP, call -> true);
        assertThat(save(folder.resolve("monday"), "--timeout", "1s")).isEqualTo(3);
        assertThat(err)
                .contains("no node sent a backup", node.endpoint() + ": ")
                .doesNotContain("null");
        assertThat(folder.toFile().list()).containsExactly("log");
    }

    @Test
    void theAuditIsFilteredAndShownPageByPage() throws Exception {
        for (int i = 0; i < 3; i++) {
            new Terminal().type(node.endpoint(), "incident", "close", "" + i, "--who", "ann", "--reason", "mended");
        }
        new Terminal()
                .type(
                        node.endpoint(),
                        "tx",
                        "resolve",
                        node.committed(1).toString(),
                        "rollback",
                        "--who",
                        "bob",
                        "--reason",
                        "a guess");
        assertThat(audit("--what", "incident", "--limit", "2", "--output", "json"))
                .isZero();
        assertThat(out).contains("\"kept\":true", "\"subject\":\"2\"", "\"done\":false", "\"more\":true");
        String next = out.replaceAll("(?s).*\"next\":\"(\\d+)\".*", "$1");
        assertThat(audit("--what", "incident", "--after", next)).isZero();
        assertThat(out.lines()).hasSize(2);
        assertThat(audit("--who", "BOB", "--since", "1h", "--long")).isZero();
        assertThat(out).contains("tx resolve rollback", "refused: ", "a guess").doesNotContain("ann");
        assertThat(audit("--since", "2100-01-01T00:00:00Z")).isZero();
        assertThat(out.lines()).hasSize(1);
    }
}
