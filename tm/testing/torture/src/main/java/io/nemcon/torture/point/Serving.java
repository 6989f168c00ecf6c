package io.nemcon.torture.point;

import io.nemcon.client.registry.OwnInstance;
import io.nemcon.client.registry.Registration;
import io.nemcon.client.registry.Registry;
import io.nemcon.client.registry.ServiceDirectory;
import io.nemcon.core.protocol.RegisteredInstance;
import java.time.Duration;
import java.util.List;

/** An instance of the service that apps of the matrix offer, with its view of the others. Used by one thread. */
final class Serving implements AutoCloseable {

    private static final String SERVICE = "matrix";

    /** Longer than a silent session lives, and shorter than a transaction may take. */
    private static final Duration ALONE_TIMEOUT = Duration.ofSeconds(12);

    private static final long LOOK_EVERY_MS = 20;

    private final Registry registry;
    private final OwnInstance own;
    private final ServiceDirectory directory;

    /** Registers the instance, and starts to watch the service. */
    Serving(Registry registry, String id) {
        this.registry = registry;
        own = registry.register(Registration.of(SERVICE, id));
        directory = registry.directory(SERVICE, "");
    }

    /**
     * Waits until the watch shows this instance, and no usable one of another process. By then instances of dead
     * processes are removed or suspect.
     *
     * @throws IllegalStateException if they are not, or if the group does not know this instance
     */
    void awaitAlone() {
        RegisteredInstance registered = registry.instances(SERVICE).stream()
                .filter(one -> one.key().equals(own.key()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(own.key() + " was registered, and is not there"));
        long deadline = System.nanoTime() + ALONE_TIMEOUT.toNanos();
        List<RegisteredInstance> up;
        do {
            up = directory.instances().stream().filter(RegisteredInstance::isUp).toList();
            boolean there = up.stream().anyMatch(one -> one.key().equals(own.key()));
            if (there && up.stream().allMatch(one -> one.session().equals(registered.session()))) {
                return;
            }
            rest();
        } while (System.nanoTime() < deadline);
        throw new IllegalStateException(own.key() + " is not alone: " + up);
    }

    private static void rest() {
        try {
            Thread.sleep(LOOK_EVERY_MS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while others were to go", interrupted);
        }
    }

    @Override
    public void close() {
        directory.close();
        own.close();
    }
}
