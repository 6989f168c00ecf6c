package io.nemcon.cli.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.cli.MainCommand;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.daemon.OperatedNode;
import io.nemcon.wire.WireSecurity;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The questions that {@code incident resume} asks in a terminal. The program {@code script} provides one. */
@Timeout(120)
class ResumeQuestionsIT {

    private static final String BRANCH = "-cea6b13840ee1f1d00000000";
    private static final String OPEN_LOSS = "\"kind\":\"RESOURCE_SET_BACK\"";

    @TempDir
    Path folder;

    private final Terminal terminal = new Terminal();
    private OperatedNode node;
    private Gtrid held;
    private long loss;
    private String said = "";

    @BeforeEach
    void loseCommits() throws Exception {
        node = new OperatedNode(folder.resolve("log"), WireSecurity.none());
        held = node.committed(1);
        loss = node.report(IncidentKind.RESOURCE_SET_BACK, "", "its log ends earlier");
        node.report(
                IncidentKind.FORGOTTEN_BRANCH,
                held + BRANCH,
                IncidentInfo.HELD + "prepared again" + IncidentInfo.EXAMINED + "no trace of it");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void theAnswersDecideTheHeldTransactionAndCloseTheLoss() throws Exception {
        assertThat(resume("perhaps", "several", "resume", "rollback"))
                .as(() -> said)
                .isZero();

        assertThat(said.split("Type 'only' or 'several'", -1))
                .as("an unknown answer repeats the question")
                .hasSize(3);
        assertThat(said).containsSubsequence("Type 'resume' or 'stop'", "Evidence:", "Type 'commit' or 'rollback'");
        assertThat(openIncidents()).doesNotContain(OPEN_LOSS);
        terminal.type(node.endpoint(), "audit", "list", "--long");
        assertThat(terminal.out).contains("several databases were restored", held.toString(), "rollback");
    }

    @Test
    void anOperatorWhoStopsLeavesTheLossOpen() throws Exception {
        assertThat(resume("only", "stop")).as(() -> said).isEqualTo(2);

        assertThat(said).contains("stopped; the incident stays open");
        assertThat(openIncidents()).contains(OPEN_LOSS);
    }

    private String openIncidents() {
        assertThat(terminal.type(node.endpoint(), "incident", "list", "--output", "json"))
                .isZero();
        return terminal.out;
    }

    /** Returns the exit code. */
    private int resume(String... answers) throws Exception {
        String command = "\"$JAVA\" -XX:TieredStopAtLevel=1 %s incident resume %d --nodes %s --reason restored"
                .formatted(MainCommand.class.getName(), loss, node.endpoint());
        ProcessBuilder script = new ProcessBuilder("script", "--quiet", "--return", "--command", command, "/dev/null");
        script.environment()
                .put(
                        "JAVA",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString());
        script.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        Process process = script.redirectErrorStream(true).start();
        try {
            process.getOutputStream().write((String.join("\n", answers) + "\n").getBytes(UTF_8));
            process.getOutputStream().flush();
            said = new String(process.getInputStream().readAllBytes(), UTF_8);
            return process.waitFor();
        } finally {
            process.destroyForcibly();
        }
    }
}
