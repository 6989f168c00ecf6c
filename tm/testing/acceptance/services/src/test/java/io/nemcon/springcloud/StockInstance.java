package io.nemcon.springcloud;

import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.springframework.http.MediaType;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

/** A running {@link StockService}, which is called here by its address and not through the load balancer. */
record StockInstance(ChildProcess process, int port, int managementPort) {

    private static final RestClient HTTP = RestClient.builder()
            .requestFactory(new SimpleClientHttpRequestFactory())
            .build();

    /** The instance's disk space indicator is down while the folder {@code FOLDER/NAME} does not exist. */
    static ChildProcess launch(Path folder, String name, String... properties) throws IOException {
        Path disk = Files.createDirectory(folder.resolve(name));
        String[] arguments = Stream.concat(
                        Stream.of("instance=" + name, "management.health.diskspace.path=" + disk),
                        Stream.of(properties))
                .map(property -> "--" + property)
                .toArray(String[]::new);
        return ChildProcess.start(name, folder, JvmLaunch.SMALL, StockService.class, arguments);
    }

    static StockInstance awaitStart(ChildProcess process) throws IOException {
        String[] ports = process.awaitRestOfLine(StockService.PORTS).split(" ");
        return new StockInstance(process, Integer.parseInt(ports[0]), Integer.parseInt(ports[1]));
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    String get(String path) {
        return HTTP.get().uri("http://" + address() + path).retrieve().body(String.class);
    }

    /** Returns the body of an actuator endpoint's response, whatever its status. */
    String actuator(String endpoint) {
        return HTTP.get()
                .uri(actuatorUrl(endpoint))
                .retrieve()
                .onStatus(status -> true, (request, response) -> {})
                .body(String.class);
    }

    void setStatus(String status) {
        HTTP.post()
                .uri(actuatorUrl("serviceregistry"))
                .contentType(MediaType.APPLICATION_JSON)
                .body("{\"status\": \"" + status + "\"}")
                .retrieve()
                .toBodilessEntity();
    }

    private String actuatorUrl(String endpoint) {
        return "http://127.0.0.1:" + managementPort + "/actuator/" + endpoint;
    }

    boolean acceptsConnections() throws IOException {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            return socket.isConnected();
        } catch (SocketException refused) {
            return false;
        }
    }
}
