package io.nemcon.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.ResourceName;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.harness.CommandRun;
import io.nemcon.xa.doctor.Doctor;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.undo.Undo;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Output and exit codes of {@code nemcon doctor}. */
class DoctorCommandTest {

    private final CommandRun doctor = new CommandRun(() -> new CommandLine(new DoctorCommand()));

    @Test
    void aFitDatabaseEndsWithItsMode() {
        assertThat(doctor.run("--url", "jdbc:h2:mem:doctor;DB_CLOSE_DELAY=-1")).isZero();
        assertThat(doctor.out())
                .contains("ok       prepare")
                .contains("ok       read-only branch")
                .contains("SKIPPED  own session killed")
                .contains("no problem found, but 1 check was skipped (own session killed); commit mode: XAResource")
                .doesNotContain("ready to");
        assertThat(doctor.out().lines().mapToInt(String::length).max().orElse(0))
                .isLessThan(160);
    }

    @Test
    void jsonSaysTheSame() {
        assertThat(doctor.run(
                        "--url", "jdbc:h2:mem:doctor;DB_CLOSE_DELAY=-1", "--resource", "orders", "--output", "json"))
                .isZero();
        assertThat(doctor.out())
                .startsWith("{\"resource\":\"orders\",\"server\":\"H2 ")
                .contains("\"fit\":true", "\"mode\":\"XAResource\"", "{\"check\":\"prepare\",\"verdict\":\"ok\"");
    }

    @Test
    void aFindingNamesItsRiskAndLeavesTheExitCodeAlone(@TempDir Path folder) throws Exception {
        String file = "jdbc:h2:" + folder.resolve("orders");
        try (Connection connection = DriverManager.getConnection(file);
                Statement statement = connection.createStatement()) {
            statement.execute("create user app password ''");
            statement.execute("grant alter any schema to app");
        }
        String url = file + ";USER=app";

        assertThat(doctor.run("--url", url, "--mode", "local")).isZero();
        assertThat(doctor.out()).contains("risk: unforced-commits", "note: unnoticed-restore");
        assertThat(doctor.run("--url", url, "--mode", "local", "--output", "json"))
                .isZero();
        assertThat(doctor.out())
                .as("the commit counter is skipped, because this user does not see its table yet")
                .contains("\"risk\":\"unforced-commits\"", "\"skipped\":1");
    }

    @Test
    void undoModeNeedsAnUndoLog() throws Exception {
        String url = "jdbc:h2:mem:doctor_undo;DB_CLOSE_DELAY=-1";
        try (Connection connection = DriverManager.getConnection(url, "sa", "");
                Statement statement = connection.createStatement()) {
            statement.execute("create table if not exists accounts (id int primary key)");
        }
        assertThat(doctor.run("--url", url, "--user", "sa", "--mode", "undo")).isEqualTo(5);
        assertThat(doctor.out()).contains("PROBLEM  undo log", "nemcon undo install");

        Undo.in(url, "sa", "").installAll();
        assertThat(doctor.run("--url", url, "--user", "sa", "--mode", "undo"))
                .as(doctor.out())
                .isZero();
        assertThat(doctor.out())
                .contains(
                        "ok       undo log",
                        "ok       prepare",
                        "ready to take part in transactions; commit mode: undo/redo");
        assertThat(Undo.branches(new AdapterSettings(
                                new ResourceName("database"),
                                url,
                                "sa",
                                "",
                                Map.of(Mode.PROPERTY, "undo"),
                                Doctor.LIMIT,
                                Doctor.LIMIT,
                                false))
                        .prepared())
                .as("what an examination leaves")
                .isEmpty();
        assertThat(doctor.run("--url", url, "--mode", "nonsense")).isEqualTo(2);
    }

    @Test
    void aDatabaseThatDoesNotAnswerExitsWith3() throws IOException {
        int nobody = FreePorts.find(1).get(0);
        assertThat(doctor.run("--url", "jdbc:postgresql://127.0.0.1:" + nobody + "/orders", "--user", "app"))
                .isEqualTo(3);
        assertThat(doctor.out()).contains("PROBLEM  connection").contains("does not answer");
    }

    @Test
    void anUnknownDatabaseExitsWith5() {
        assertThat(doctor.run("--url", "jdbc:db2://db1/orders")).isEqualTo(5);
        assertThat(doctor.out()).contains("PROBLEM  adapter", "jdbc:db2://db1/orders");
    }

    @Test
    void wrongUsageExitsWith2AndNamesWhatIsWrong(@TempDir Path folder) {
        assertThat(doctor.run()).isEqualTo(2);
        assertThat(doctor.err()).contains("--url");
        Path missing = folder.resolve("secret");
        assertThat(doctor.run("--url", "jdbc:h2:mem:doctor", "--password-file", missing.toString()))
                .isEqualTo(2);
        assertThat(doctor.err()).contains(missing.toString());
    }
}
