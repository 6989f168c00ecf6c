package io.nemcon.harness.group;

import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.harness.database.BankLogin;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A standalone agent, started as an operator would: {@code nemcon agent --config FILE}. */
public record AgentProcess(String name, Path log, int healthPort, ChildProcess process) implements AutoCloseable {

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final long ASK_AGAIN_MS = 20;
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);

    /** @param logins for the databases that it recovers */
    public static AgentProcess start(String name, String endpoints, List<BankLogin> logins, Path folder)
            throws IOException {
        return start(name, endpoints, logins, List.of(), folder);
    }

    /** @param settings additional lines of its configuration */
    public static AgentProcess start(
            String name, String endpoints, List<BankLogin> logins, List<String> settings, Path folder)
            throws IOException {
        Path config = folder.resolve(name + ".properties");
        List<String> lines = new ArrayList<>(List.of("agent.name=" + name, "group.nodes=" + endpoints));
        int healthPort = FreePorts.port();
        lines.add("health.port=" + healthPort);
        lines.addAll(settings);
        for (BankLogin login : logins) {
            lines.add("resource." + login.database() + ".url=" + login.url());
            lines.add("resource." + login.database() + ".user=" + login.user());
        }
        Files.write(config, lines);
        Path log = folder.resolve(name + ".log");
        ChildProcess process = ChildProcess.start(
                name,
                log,
                JvmLaunch.SMALL.with("-Dnemcon.log.level=INFO"),
                GroupLaunch.COMMAND_LINE,
                List.of("agent", "--config", config.toString()));
        process.ignoreOutput();
        return new AgentProcess(name, log, healthPort, process);
    }

    /**
     * Waits until it is the active agent of these databases.
     *
     * @throws IOException if it ends before that, or is not after some minutes
     */
    public void awaitActive(List<BankLogin> logins) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (!isActive(logins)) {
            if (!process.isAlive() || System.nanoTime() > deadline) {
                throw new IOException("an agent did not start: " + process.obituary());
            }
            Thread.sleep(ASK_AGAIN_MS);
        }
    }

    private boolean isActive(List<BankLogin> logins) throws IOException, InterruptedException {
        try {
            List<String> resources = List.of(health().body().split("\\{\"resource\":"));
            return logins.stream()
                    .allMatch(login -> resources.stream()
                            .anyMatch(json ->
                                    json.startsWith('"' + login.database() + '"') && json.contains("\"active\":true")));
        } catch (ConnectException notListeningYet) {
            return false;
        }
    }

    /** Returns the response of its health check. */
    public HttpResponse<String> health() throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + healthPort + "/health");
        return HTTP.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Sends SIGKILL: an agent has nothing to save. */
    @Override
    public void close() {
        process.kill();
    }
}
