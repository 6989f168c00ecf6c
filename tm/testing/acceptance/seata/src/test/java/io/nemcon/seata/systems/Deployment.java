package io.nemcon.seata.systems;

import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.fixtures.process.Parallel;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.seata.service.BankService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A running system: three databases, the coordinator and three services. It shares no process with another system.
 *
 * @param url of the first service
 */
public record Deployment(SystemName system, Databases databases, String url) {

    private static final List<String> SERVICES = List.of("first", "second", "third");
    private static final int NODES = 3;

    public static Deployment start(SystemName system, Setup setup, Path parent, Teardown teardown) throws Exception {
        Path folder = Files.createDirectory(parent.resolve(system.toString()));
        BootLauncher launcher = new BootLauncher(folder, setup.jvmOptions(), teardown);
        Databases databases = Databases.start(SERVICES, folder, setup.connections(), teardown);
        Map<String, String> common = new HashMap<>(startCoordinator(system, setup, launcher));
        if (system == SystemName.NEMCON_UNDO) {
            databases.useUndoLog();
            common.put("spring.datasource.mode", "undo");
        }
        List<Integer> ports = FreePorts.find(SERVICES.size());
        common.put("spring.profiles.active", system.profile());
        common.put("bank.connections", String.valueOf(setup.connections()));
        common.put("bank.second", url(ports.get(1)));
        common.put("bank.third", url(ports.get(2)));
        Parallel.run(SERVICES.size(), service -> {
            String name = SERVICES.get(service);
            int port = ports.get(service);
            BankLogin login = databases.login(service, name);
            Map<String, String> properties = new HashMap<>(common);
            properties.put("spring.application.name", name);
            properties.put("server.port", String.valueOf(port));
            properties.put("spring.datasource.url", login.url());
            properties.put("spring.datasource.username", login.user());
            launcher.start(name, ClassPath.ofServices(system), BankService.class.getName(), properties, port);
        });
        return new Deployment(system, databases, url(ports.get(0)));
    }

    /** Returns the properties with which the services use the coordinator. */
    private static Map<String, String> startCoordinator(SystemName system, Setup setup, BootLauncher launcher)
            throws IOException, InterruptedException, SQLException {
        return switch (system) {
            case NEMCON_3NODES, NEMCON_UNDO -> {
                JvmLaunch jvm = JvmLaunch.plain(setup.jvmOptions());
                TmGroup group = launcher.teardown().add(TmGroup.start(launcher.folder(), NODES, jvm));
                yield Map.of("nemcon.group", group.endpoints());
            }
            case SEATA_AT -> SeataServer.start(launcher, setup, "AT", Map.of());
            case SEATA_XA -> SeataServer.start(launcher, setup, "XA", Map.of());
            case SEATA_AT_HA -> SeataServer.start(launcher, setup, "AT", ReplicatedStore.start(launcher, setup));
            case SEATA_XA_HA -> SeataServer.start(launcher, setup, "XA", ReplicatedStore.start(launcher, setup));
            case LOCAL -> Map.of();
        };
    }

    private static String url(int port) {
        return "http://127.0.0.1:" + port;
    }
}
