package io.nemcon.protocols.consul;

import static java.util.Objects.requireNonNull;

import io.nemcon.node.host.Host;
import io.nemcon.protocols.http.Networks;
import io.nemcon.protocols.http.RefusedException;
import io.nemcon.protocols.http.Response;
import io.nemcon.protocols.registry.Location;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.wire.WireEndpoint;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the names of health checks, and applies the {@link CheckPolicy} to the result. A check connects to the address
 * that was approved here, so a name cannot be changed in between. Thread-safe.
 */
final class CheckTargets implements AutoCloseable {
    private static final int THREADS_MAX = 8;
    private static final int WAITING_MAX = 4 * ConsulLimits.RUNNING_CHECKS_MAX;
    private static final long POLICY_KEPT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Host.Workforce threads = Host.real().workforce("nemcon-check-names", THREADS_MAX, WAITING_MAX);
    private final NodeConfig config;

    /** This and the next field are guarded by this object's monitor. */
    private @Nullable CheckPolicy policy;

    private long policyNanos;

    CheckTargets(NodeConfig config) {
        this.config = config;
    }

    /** Completes with the address to call. Fails with a {@link RefusedException} if there is none that is allowed. */
    CompletableFuture<InetSocketAddress> approve(Location target, String caller) {
        CompletableFuture<InetSocketAddress> approved = new CompletableFuture<>();
        return approved.completeAsync(() -> resolve(target, requireNonNull(Networks.numeric(caller))), task -> {
            if (!threads.execute(task)) {
                approved.completeExceptionally(
                        RefusedException.limit(Response.UNAVAILABLE, "waitingLookupsMax", WAITING_MAX));
            }
        });
    }

    private InetSocketAddress resolve(Location target, InetAddress caller) {
        CheckPolicy rule = policy();
        String refusal = "";
        for (InetAddress address : addressesOf(target.host())) {
            String why = rule.refusalOf(address, target.port(), caller);
            if (why.isEmpty()) {
                return new InetSocketAddress(address, target.port());
            }
            refusal = refusal.isEmpty() ? why : refusal;
        }
        throw RefusedException.badRequest(
                refusal.isEmpty()
                        ? "the leader cannot resolve the check's host " + target.host() + ": register an IP address, as"
                                + " spring.cloud.consul.discovery.prefer-ip-address=true does, or use a TTL check"
                        : refusal);
    }

    private static List<InetAddress> addressesOf(String host) {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException unknown) {
            return List.of();
        }
    }

    private synchronized CheckPolicy policy() {
        if (policy == null || System.nanoTime() - policyNanos > POLICY_KEPT_NANOS) {
            policy = readPolicy();
            policyNanos = System.nanoTime();
        }
        return policy;
    }

    private CheckPolicy readPolicy() {
        List<WireEndpoint> nodes = Stream.of(List.of(config.address()), config.voters(), config.observers())
                .flatMap(List::stream)
                .toList();
        Stream<@Nullable WireEndpoint> own = Stream.of(
                config.listen(),
                config.http().listen(),
                config.http().probes(),
                config.zooKeeper().listen(),
                config.discovery().eureka().listen(),
                config.discovery().consul().listen());
        return new CheckPolicy(
                new Networks(config.discovery().checksAllow()),
                addressesOfThisMachine(),
                nodes.stream()
                        .flatMap(node -> addressesOf(node.host()).stream())
                        .collect(Collectors.toSet()),
                Stream.concat(nodes.stream(), own.filter(Objects::nonNull))
                        .map(WireEndpoint::port)
                        .collect(Collectors.toSet()));
    }

    private static Set<InetAddress> addressesOfThisMachine() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .collect(Collectors.toSet());
        } catch (SocketException unknown) {
            throw new RefusedException(
                    Response.UNAVAILABLE, "the leader cannot list its own addresses: " + unknown.getMessage());
        }
    }

    @Override
    public void close() {
        threads.close();
    }
}
