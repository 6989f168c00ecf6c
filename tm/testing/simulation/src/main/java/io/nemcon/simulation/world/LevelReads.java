package io.nemcon.simulation.world;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Query;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.ReadLevel;
import io.nemcon.node.host.Host;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Reads the outcomes of an application's transactions now and then, at any read level, one query after another. */
final class LevelReads {

    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);
    private static final int BOUND_MS_MAX = 2_000;

    private final World world;
    private final String app;
    private final Host host;
    private final GroupChannel group;
    private final SplittableRandom random;

    LevelReads(World world, String app, Host host, GroupChannel group, SplittableRandom random) {
        this.world = world;
        this.app = app;
        this.host = host;
        this.group = group;
        this.random = random;
    }

    void run() {
        try {
            while (world.isOpenForBusiness()) {
                host.sleep(random.nextLong(PAUSE_NS));
                read();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void read() throws InterruptedException {
        ReadLevel level = level();
        List<Gtrid> own = world.invariants().committedBy(app);
        long askedNs = world.scheduler().nowNs();
        CompletableFuture<Void> checked = group.read(
                        own.isEmpty() ? new Query.Status() : new Query.Outcomes(own), level)
                .thenAccept(answer ->
                        world.invariants().read(app, level, answer, askedNs)); // at the moment when it arrives
        try {
            host.await(checked, TIMEOUT_NS);
        } catch (ExecutionException | TimeoutException unanswered) {
            // no node could answer, which is allowed
        }
    }

    private ReadLevel level() {
        return switch (random.nextInt(5)) {
            case 0 -> ReadLevel.linearizable();
            case 1 -> ReadLevel.any();
            case 2 -> ReadLevel.bounded(1 + random.nextInt(BOUND_MS_MAX));
            default -> ReadLevel.session(0);
        };
    }
}
