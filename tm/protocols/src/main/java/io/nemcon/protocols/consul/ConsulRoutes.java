package io.nemcon.protocols.consul;

import io.nemcon.core.ledger.RegistryCopy;
import io.nemcon.core.protocol.Command.UpdateForeign.Source;
import io.nemcon.protocols.http.Body;
import io.nemcon.protocols.http.Json;
import io.nemcon.protocols.http.Networks;
import io.nemcon.protocols.http.RefusedException;
import io.nemcon.protocols.http.Request;
import io.nemcon.protocols.http.Response;
import io.nemcon.protocols.http.Routes;
import io.nemcon.protocols.http.Warnings;
import io.nemcon.protocols.registry.Forwarder;
import io.nemcon.protocols.registry.RegistryRights;
import io.nemcon.protocols.registry.RegistryView;
import io.nemcon.server.config.DiscoveryConfig;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.server.registry.InstanceDetails;
import io.nemcon.wire.WireEndpoint;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Answers the requests on the port for Consul's clients: reads from this node's copy, and writes through the leader. */
public final class ConsulRoutes implements Routes {
    /** Ignoring one of these would return instances that the client has excluded. */
    private static final List<String> UNSUPPORTED_PARAMETERS =
            List.of("filter", "node-meta", "ns", "partition", "peer");

    private static final Warnings WARNINGS = new Warnings(LoggerFactory.getLogger(ConsulRoutes.class));

    private final DiscoveryConfig config;
    private final RegistryRights rights;
    private final List<String> voters;
    private final Callers callers;
    private final RegistryView view;
    private final Forwarder leader;
    private final BlockingQueries blocking;
    private final Catalog catalog;

    /** What distinguishes the answers about one service. */
    private record ServiceQuery(String action, boolean passing, List<String> tags) {}

    public ConsulRoutes(
            NodeConfig node,
            RegistryRights rights,
            RegistryView view,
            Forwarder leader,
            ScheduledExecutorService loop) {
        this.config = node.discovery();
        this.voters = node.voters().stream().map(WireEndpoint::toString).toList();
        this.callers = new Callers(new Networks(config.proxies()));
        this.rights = rights;
        this.view = view;
        this.leader = leader;
        this.blocking = new BlockingQueries(loop);
        this.catalog = new Catalog(config.datacenter(), this::changed);
    }

    /** Returns the listener that the view has to be started with. */
    public RegistryView.Listener listener() {
        return catalog;
    }

    /** Describes an instance of this protocol for operators. */
    public static InstanceDetails describe(RegistryCopy.Row row) {
        ConsulInstance instance = ConsulInstance.fromDocument(row.document());
        return InstanceDetails.of(
                row.registered(),
                instance.credential(),
                instance.describeChecks(),
                instance.labels().omitted());
    }

    private void changed(String key) {
        blocking.changed(key, catalog.indexOf(key));
    }

    @Override
    public CompletableFuture<Response> answer(Request sent, Function<String, List<String>> headers) {
        List<String> tokens = tokensOf(sent, headers);
        Request direct = rights.admit(sent, config.consul(), tokens, rights.credentials()::withSecret);
        if (direct == null) {
            return CompletableFuture.completedFuture(withoutRights(sent, tokens));
        }
        String caller = callers.of(direct.caller(), headers.apply("X-Forwarded-For"));
        Request request = caller.equals(direct.caller()) ? direct : direct.from(caller);
        Route route = Route.of(request);
        requireSupportedParameters(request);
        if (route.isWrite()) {
            request.requireMethod("PUT");
            return route.isHeartbeat() ? leader.heartbeat(request) : leader.write(request);
        }
        if (!request.method().equals("GET")) {
            throw Route.unsupported(request.method() + " /v1/" + route.action());
        }
        view.requireReady();
        return read(route, request);
    }

    private static List<String> tokensOf(Request request, Function<String, List<String>> headers) {
        return Stream.of(
                        headers.apply("X-Consul-Token").stream(),
                        headers.apply("Authorization").stream().map(value -> value.replaceFirst("(?i)^Bearer +", "")),
                        Stream.ofNullable(request.parameter("token")))
                .flatMap(Function.identity())
                .filter(one -> !one.isEmpty())
                .toList();
    }

    /**
     * Spring's health indicator sends no token, and its instance would be critical if that were refused. So its two
     * requests get what Consul answers to a client without rights.
     */
    private Response withoutRights(Request request, List<String> sent) {
        return switch (sent.isEmpty() ? request.method() + " " + String.join("/", request.path()) : "") {
            case "GET v1/status/leader" -> Response.ok(Body.json(Json.write(view.leader())));
            case "GET v1/catalog/services" -> Response.ok(Body.json("{}")).with(indexHeaders(1));
            default ->
                Response.text(
                        Response.FORBIDDEN,
                        "Permission denied: the token has to be the secret of an application or a reader,"
                                + " or that of consul.tokenFile");
        };
    }

    private void requireSupportedParameters(Request request) {
        for (String name : UNSUPPORTED_PARAMETERS) {
            if (!values(request, name).isEmpty()) {
                throw RefusedException.badRequest("the parameter '" + name + "' is not supported");
            }
        }
        if (!values(request, "dc").stream().allMatch(config.datacenter()::equalsIgnoreCase)) {
            throw RefusedException.badRequest(
                    "there is only the data center of consul.datacenter, " + config.datacenter());
        }
    }

    private static List<String> values(Request request, String name) {
        return request.parameters().getOrDefault(name, List.of()).stream()
                .filter(value -> !value.isEmpty())
                .toList();
    }

    private CompletableFuture<Response> read(Route route, Request request) {
        return switch (route.action()) {
            case "catalog/services" -> whenChanged(request, Catalog.ALL_SERVICES, catalog::names);
            case "catalog/service", "health/service", "health/checks" -> readService(route, request);
            case "health/state" -> readChecks(route.argument(), request);
            case "catalog/nodes" -> whenChanged(request, Catalog.ALL_SERVICES, () -> Body.json(Json.write(nodes())));
            default ->
                CompletableFuture.completedFuture(
                        Response.ok(Body.json(Json.write(readAgent(route, request.caller())))));
        };
    }

    private CompletableFuture<Response> readChecks(String state, Request request) {
        if (!Set.of("any", "passing", "warning", "critical").contains(state)) {
            throw RefusedException.badRequest("the state must be any, passing, warning or critical");
        }
        return whenChanged(request, Catalog.ALL_CHECKS, () -> catalog.checks(state));
    }

    private CompletableFuture<Response> readService(Route route, Request request) {
        if (route.argument().isEmpty()) {
            throw RefusedException.badRequest("the path has no service name");
        }
        String key = Catalog.keyOf(route.argument());
        if (route.action().equals("health/checks")) { // Spring's client looks for its own maintenance in these
            return whenChanged(request, key, () -> Body.json(Json.write(checks(key, request.caller()))));
        }
        String passing = request.parameter("passing");
        ServiceQuery query = new ServiceQuery(
                route.action(),
                passing != null && !Set.of("false", "0").contains(passing.toLowerCase(Locale.ROOT)),
                values(request, "tag"));
        return whenChanged(request, key, () -> catalog.answer(key, query, entries -> rows(entries, query)));
    }

    private static Stream<Json> rows(List<Entry> entries, ServiceQuery query) {
        Stream<Entry> tagged = entries.stream()
                .filter(entry -> query.tags().stream()
                        .allMatch(tag -> entry.instance().tags().stream().anyMatch(tag::equalsIgnoreCase)));
        return query.action().equals("catalog/service")
                ? tagged.map(Entry::catalogService)
                : tagged.filter(entry -> !query.passing() || entry.isPassing()).map(Entry::health);
    }

    /** Leaves out the instances of other clients that have the same id as one of the caller's. */
    private List<Json> checks(String key, String caller) {
        Set<String> ownIds = catalog.entries(key)
                .filter(entry -> isOwn(entry, caller))
                .map(entry -> entry.instance().id())
                .collect(Collectors.toSet());
        return catalog.entries(key)
                .filter(entry -> isOwn(entry, caller)
                        || !ownIds.contains(entry.instance().id()))
                .flatMap(entry -> entry.checks().stream())
                .toList();
    }

    private static boolean isOwn(Entry entry, String caller) {
        return entry.from().isFrom(Source.CONSUL) && entry.instance().caller().equals(caller);
    }

    private List<Json> nodes() {
        return catalog.entries()
                .map(entry -> entry.instance().caller())
                .distinct()
                .sorted()
                .map(address -> Entry.node(address, config.datacenter()))
                .toList();
    }

    private Object readAgent(Route route, String caller) {
        Stream<Entry> own = catalog.entries().filter(entry -> isOwn(entry, caller));
        return switch (route.action()) {
            case "status/leader" -> view.leader();
            case "status/peers" -> voters;
            case "catalog/datacenters" -> List.of(config.datacenter());
            case "agent/self" -> AgentInfo.of(caller, config.datacenter());
            case "agent/services" -> byField("ID", own.map(Entry::service));
            case "agent/checks" -> byField("CheckID", own.flatMap(entry -> entry.checks().stream()));
            case "agent/service" ->
                own.filter(entry -> entry.instance().id().equals(route.argument()))
                        .findFirst()
                        .orElseThrow(() ->
                                new RefusedException(Response.NOT_FOUND, "unknown service ID: " + route.argument()))
                        .service();
            default -> throw Route.unsupported("GET /v1/" + route.action());
        };
    }

    private static Json byField(String name, Stream<Json> objects) {
        Json all = new Json();
        objects.forEach(object -> all.with(object.text(name), object));
        return all;
    }

    /** Answers at once, unless this is a blocking query whose client already has the present state. */
    private CompletableFuture<Response> whenChanged(Request request, String key, Supplier<Body> body) {
        long known = new Json().with("index", request.parameter("index")).number("index", 0, Long.MAX_VALUE);
        Duration wait = GoDurations.parse("wait", Objects.requireNonNullElse(request.parameter("wait"), ""));
        Supplier<Response> response = () -> Response.ok(body.get()).with(indexHeaders(catalog.indexOf(key)));
        if (known < catalog.indexOf(key)) {
            return CompletableFuture.completedFuture(response.get());
        }
        Duration wanted = wait.isZero() ? config.consulSettings().defaultQueryTime() : wait;
        Duration limited =
                Collections.min(List.of(wanted, config.consulSettings().maxQueryTime()));
        if (wait.compareTo(limited) > 0) {
            WARNINGS.warn("a blocking query of the client at " + request.caller() + " is cut to consul.maxQueryTime of "
                    + limited.toSeconds() + " s");
        }
        return blocking.await(key, known, limited, response);
    }

    private Map<String, String> indexHeaders(long index) {
        return Map.of(
                "X-Consul-Index", String.valueOf(index),
                "X-Consul-KnownLeader", String.valueOf(!view.leader().isEmpty()),
                "X-Consul-LastContact", String.valueOf(view.timeWithoutLeader().toMillis()));
    }
}
