package io.nemcon.seata.systems;

import io.nemcon.fixtures.process.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/** One Seata server, which keeps its transactions in a local file or in a {@link ReplicatedStore}. */
public final class SeataServer {

    private static final String MAIN = "io.seata.server.ServerApplication";

    private SeataServer() {}

    /** Returns the system properties of the server, except for ports and folders. */
    public static Map<String, String> settings(Setup setup) throws IOException {
        Properties file = PropertiesLoaderUtils.loadProperties(new ClassPathResource("seata-server.properties"));
        Map<String, String> settings = new TreeMap<>();
        file.stringPropertyNames().forEach(key -> settings.put(key, file.getProperty(key)));
        settings.putAll(setup.seataSettings());
        return settings;
    }

    /**
     * Starts a server, and returns the properties with which a service uses it in this mode, AT or XA.
     *
     * @param store the properties of another store than the file
     */
    static Map<String, String> start(BootLauncher launcher, Setup setup, String mode, Map<String, String> store)
            throws IOException {
        List<Integer> ports = FreePorts.find(2);
        int port = ports.get(0);
        Path folder = launcher.folder();
        Map<String, String> server = settings(setup);
        server.putAll(store);
        server.put("server.servicePort", String.valueOf(port));
        server.put("server.port", String.valueOf(ports.get(1))); // The web console cannot be switched off.
        server.put("seata.store.file.dir", folder.resolve("seata-store").toString());
        server.put("logging.file.path", folder.resolve("seata-logs").toString());
        ClassPath classPath = LoopbackBinding.applyTo(ClassPath.ofSeataServer(), folder.resolve("seata-classes"));
        launcher.start("seata-server", classPath, MAIN, server, port);

        Map<String, String> client = new HashMap<>(setup.seataSettings());
        client.put("seata.service.grouplist.default", "127.0.0.1:" + port);
        client.put("seata.data-source-proxy-mode", mode);
        return client;
    }
}
