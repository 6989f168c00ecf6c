package io.nemcon.daemon.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.daemon.agent.AgentCommand;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.node.log.LogException;
import io.nemcon.node.log.RestartNeededException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A node that can't start prints one message, exits with a code other than 0, and writes nothing. */
class ServerCommandTest {

    @TempDir
    Path folder;

    private final StringWriter err = new StringWriter();

    private final StringWriter out = new StringWriter();

    private int run(String... settings) {
        return command(Stream.of(settings).flatMap(setting -> Stream.of("--set", setting)));
    }

    private int command(Stream<String> arguments) {
        CommandLine line = new CommandLine(new ServerCommand());
        line.getCommandSpec().version("test");
        line.setErr(new PrintWriter(err, true));
        line.setOut(new PrintWriter(out, true));
        return line.execute(arguments.toArray(String[]::new));
    }

    private String data() {
        return "data.folder=" + folder.resolve("data");
    }

    private void assertNothingWritten() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files).isEmpty();
        }
    }

    @Test
    void anUnknownKey() throws Exception {
        assertThat(run("data.fodler=x", data())).isEqualTo(2);
        assertThat(err.toString()).contains("unknown key 'data.fodler'");
        assertNothingWritten();
    }

    @Test
    void aConfigurationIsCheckedWithoutStartingAnything() throws Exception {
        assertThat(command(Stream.of("--check-config", "--set", data()))).isZero();
        assertThat(out.toString()).contains(data());

        String pem = "security.certificate=pom.xml";
        String key = "security.privateKey=pom.xml";
        assertThat(command(Stream.of("--check-config", "--set", data(), "--set", pem, "--set", key)))
                .isEqualTo(2);
        assertThat(err.toString()).contains("pom.xml is not usable: it is not in PEM format");
        assertNothingWritten();
    }

    @Test
    void anOccupiedPort() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(run("node.listen=127.0.0.1:" + taken.getLocalPort(), data()))
                    .isEqualTo(3);
            assertThat(err.toString()).contains("127.0.0.1").contains(String.valueOf(taken.getLocalPort()));
            assertThat(err.toString().lines()).hasSize(1);
            assertNothingWritten();
        }
    }

    @Test
    void systemdRestartsANodeOrAnAgentWhoseHttpPortIsTaken() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String http = "http.listen=127.0.0.1:" + taken.getLocalPort();
            assertRestarted("nemcon-node.service", run("node.listen=" + FreePorts.address(), http, data()));

            CommandLine agent = new CommandLine(new AgentCommand()).setErr(new PrintWriter(err, true));
            agent.getCommandSpec().version("test");
            String group = "group.nodes=127.0.0.1:" + taken.getLocalPort();
            assertRestarted(
                    "nemcon-agent.service",
                    agent.execute("--set", http, "--set", group, "--set", "resource.orders.url=jdbc:h2:mem:orders"));
        }
    }

    @Test
    void systemdRestartsANodeThatWasStuckButNotOneWhoseDiskFailed() throws IOException {
        String key = "RestartPreventExitStatus=";
        List<String> unit = Files.readAllLines(Path.of("../distribution/src/deploy/systemd/nemcon-node.service"));
        String start = unit.stream()
                .filter(line -> line.startsWith("ExecStart="))
                .findFirst()
                .orElseThrow();
        ServerCommand ofUnit = CommandLine.populateCommand(
                new ServerCommand(), start.substring(start.indexOf("--")).split(" "));
        List<Integer> notRestarted = unit.stream()
                .filter(line -> line.startsWith(key))
                .flatMap(line -> Stream.of(line.substring(key.length()).split(" ")))
                .map(Integer::valueOf)
                .toList();

        assertThat(new ServerCommand().exitCodeAfter(new RestartNeededException("stuck")))
                .isEqualTo(1);
        assertThat(ofUnit.exitCodeAfter(new ExecutionException(new RestartNeededException("stuck"))))
                .isEqualTo(4)
                .isNotIn(notRestarted);
        assertThat(ofUnit.exitCodeAfter(new ExecutionException(new LogException("the disk failed"))))
                .isEqualTo(1)
                .isIn(notRestarted);
    }

    private void assertRestarted(String unit, int exitCode) throws IOException {
        assertThat(exitCode).as(err.toString()).isEqualTo(3);
        assertThat(Files.readAllLines(Path.of("../distribution/src/deploy/systemd", unit)))
                .contains("Restart=on-failure", "RestartPreventExitStatus=1 2", "StartLimitIntervalSec=0");
    }

    @Test
    void aBindBeyondLoopbackWithoutTlsAndAuthentication() throws Exception {
        assertThat(run("node.listen=0.0.0.0:7659", "node.address=127.0.0.1:7659", data()))
                .isEqualTo(1);
        assertThat(err.toString()).contains("0.0.0.0").contains("TLS");
        assertNothingWritten();
    }

    @Test
    void aFolderThatIsAFile() throws Exception {
        Path file = Files.writeString(folder.resolve("data"), "a letter");
        assertThat(run("node.listen=" + FreePorts.address(), "data.folder=" + file))
                .isEqualTo(1);
        assertThat(err.toString()).contains(file.toString());
        assertThat(Files.readString(file)).isEqualTo("a letter");
    }

    @Test
    void theHelpListsEveryKey() {
        String help = new CommandLine(new ServerCommand()).getUsageMessage();
        assertThat(help)
                .contains("raft.electionTimeout")
                .contains("NEMCON_DATA_FOLDER")
                .contains("7d");
    }
}
