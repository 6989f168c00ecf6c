package io.nemcon.simulation.world;

import io.nemcon.client.Nemcon;
import io.nemcon.client.registry.OwnInstance;
import io.nemcon.client.registry.Registration;
import io.nemcon.core.protocol.Health;
import io.nemcon.node.GroupException;
import io.nemcon.node.host.Host;
import io.nemcon.simulation.check.WatchCheck;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** An application's instance of the service that all of them offer, and its watch of the others. */
final class OwnService {

    static final String NAME = "transfers";

    private static final long PAUSE_NS = 3_000_000_000L;
    private static final long RETRY_NS = 500_000_000L;

    private final World world;
    private final String app;
    private final Host host;
    private final Nemcon client;
    private final SplittableRandom random;
    private final WatchCheck watching;
    private @Nullable OwnInstance own;

    OwnService(World world, String app, Host host, Nemcon client, SplittableRandom random) {
        this.world = world;
        this.app = app;
        this.host = host;
        this.client = client;
        this.random = random;
        this.watching = world.invariants().watching(app);
    }

    /** Returns what its watch was told. */
    WatchCheck watching() {
        return watching;
    }

    /** Whether its instance is in the registry, as far as it knows. */
    boolean isRegistered() {
        return own != null && own.isRegistered();
    }

    /** Changes the instance's health, deregisters it and registers it again. At the end it is registered. */
    void run() {
        client.registry().watch(NAME, watching);
        try {
            own = register();
            while (world.isOpenForBusiness()) {
                host.sleep(random.nextLong(PAUSE_NS));
                if (random.nextInt(3) > 0) {
                    own.setHealth(random.nextBoolean() ? Health.UP : Health.DRAINING);
                } else {
                    own.close();
                    own = register();
                }
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private OwnInstance register() throws InterruptedException {
        while (true) {
            try {
                return client.registry().register(Registration.of(NAME, app));
            } catch (GroupException notNow) {
                host.sleep(RETRY_NS);
            }
        }
    }
}
