package io.nemcon.boot;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.lock.LockingTransaction;
import io.nemcon.client.registry.Registration;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A node and its client in one process, which ask each other for a bit of everything. A program too, for a JVM with
 * other options.
 */
final class NodeAndClient {

    private NodeAndClient() {}

    /** @param arguments the folder that the node is to write into */
    public static void main(String[] arguments) throws Exception {
        System.out.println(work(Path.of(arguments[0])));
        System.exit(0); // whatever threads there are
    }

    /** The address that the client found in the registry. */
    static String work(Path folder) throws Exception {
        String address = FreePorts.address();
        NodeConfig config = NodeConfig.read(null, Map.of(), List.of("node.listen=" + address, "data.folder=" + folder));
        try (TmServer node = new TmServer(config, "test")) {
            node.start();
            try (Nemcon nemcon =
                    Nemcon.open(NemconConfig.group(address).name("shop").requestTimeout(Duration.ofSeconds(60)))) {
                LockingTransaction transaction = nemcon.userTransaction();
                transaction.begin();
                transaction.lock("account");
                transaction.commit();
                nemcon.registry().register(Registration.of("orders", "10.0.0.7:8080"));
                return nemcon.registry().choose("orders").instance().address();
            }
        }
    }
}
