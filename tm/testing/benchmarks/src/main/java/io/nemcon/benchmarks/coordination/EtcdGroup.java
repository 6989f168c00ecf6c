package io.nemcon.benchmarks.coordination;

import io.nemcon.fixtures.process.ChildProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Three etcd members with their defaults. There is no observer: a learner of this release answers no client, a follower
 * does.
 */
final class EtcdGroup implements PeerServers {

    private static final int MEMBERS = 3;
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(1);

    private final EtcdProgram program;
    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(ANSWER_TIMEOUT).build();

    /** @throws IOException if there is no etcd here */
    EtcdGroup() throws IOException {
        this.program = EtcdProgram.find().orElseThrow(() -> new IOException("there is no etcd on the PATH"));
    }

    @Override
    public Size size() {
        return new Size(MEMBERS, MEMBERS, 2, false);
    }

    @Override
    public ChildProcess start(int number, List<List<Integer>> ports, Path folder) throws IOException {
        String client = endpoint(ports.get(number));
        String peer = peer(ports, number);
        return ChildProcess.startProgram(
                name(number),
                folder.resolve("etcd.log"),
                List.of(
                        program.path().toString(),
                        "--name=" + name(number),
                        "--data-dir=" + folder.resolve("data"),
                        "--listen-client-urls=" + client,
                        "--advertise-client-urls=" + client,
                        "--listen-peer-urls=" + peer,
                        "--initial-advertise-peer-urls=" + peer,
                        "--initial-cluster="
                                + IntStream.range(0, MEMBERS)
                                        .mapToObj(i -> name(i) + "=" + peer(ports, i))
                                        .collect(Collectors.joining(",")),
                        "--logger=zap",
                        "--log-outputs=stderr"));
    }

    private static String name(int number) {
        return "etcd-" + (number + 1);
    }

    private static String peer(List<List<Integer>> ports, int number) {
        return "http://127.0.0.1:" + ports.get(number).get(1);
    }

    @Override
    public String endpoint(List<Integer> ports) {
        return "http://127.0.0.1:" + ports.get(0);
    }

    @Override
    public boolean serves(List<Integer> ports) throws InterruptedException {
        HttpRequest health = HttpRequest.newBuilder(URI.create(endpoint(ports) + "/health"))
                .timeout(ANSWER_TIMEOUT)
                .build();
        try {
            return http.send(health, HttpResponse.BodyHandlers.ofString()).statusCode() == 200;
        } catch (IOException e) {
            return false;
        }
    }
}
