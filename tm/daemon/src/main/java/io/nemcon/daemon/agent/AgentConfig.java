package io.nemcon.daemon.agent;

import io.nemcon.agent.ResourceAddress;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.id.ResourceName;
import io.nemcon.server.config.HttpConfig;
import io.nemcon.server.config.HttpKeys;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.config.ConfigException;
import io.nemcon.wire.config.ConfigReader;
import io.nemcon.wire.config.ConfigValues;
import io.nemcon.wire.config.KnownSettings;
import io.nemcon.wire.config.Setting;
import io.nemcon.wire.credentials.CredentialsFile;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The validated configuration of a standalone agent. Immutable.
 *
 * @param client its connection to the group
 * @param resources the databases to recover; at least one
 * @param health its health check
 * @param http its HTTP port
 * @param security the certificates, key and secret for its connections to the group, and the credentials of its HTTP port
 * @param described every key with its value, secrets masked
 */
public record AgentConfig(
        NemconConfig client,
        List<ResourceAddress> resources,
        HealthConfig health,
        HttpConfig http,
        WireSecurity security,
        String described) {

    private static final WireEndpoint HTTP_DEFAULT = new WireEndpoint("127.0.0.1", 7661);

    public AgentConfig {
        resources = List.copyOf(resources);
    }

    /** @throws ConfigException with every fault at once */
    public static AgentConfig read(@Nullable Path file, Map<String, String> environment, List<String> settings)
            throws ConfigException {
        return new Reader(new ConfigValues(AgentKey.known(), file, environment, settings)).read();
    }

    /** @param doubtful receives a sentence for each value that may not be what was meant, in place of the log */
    public static AgentConfig read(
            @Nullable Path file, Map<String, String> environment, List<String> settings, Consumer<String> doubtful)
            throws ConfigException {
        return new Reader(new ConfigValues(AgentKey.known(), file, environment, settings, doubtful)).read();
    }

    /** Returns all keys of an agent. */
    public static KnownSettings known() {
        return AgentKey.known();
    }

    private static final class Reader {

        private static final int PORT_MAX = 65_535;

        /** Prefix of properties that are for the adapter, and not for its driver. */
        private static final String OURS = "nemcon.";

        private static final List<String> MODES = List.of("two-phase", "local", "undo");

        private final ConfigValues values;
        private final ConfigReader read;

        /** Security of its connections to the group, once that is read. */
        private WireSecurity security = WireSecurity.none();

        Reader(ConfigValues values) {
            this.values = values;
            this.read = new ConfigReader(values);
        }

        AgentConfig read() throws ConfigException {
            List<ResourceAddress> resources = resources();
            if (resources.isEmpty()) {
                values.fault("no database is configured: set resource.NAME.url, .user and .passwordFile for each");
            }
            NemconConfig client = client();
            HealthConfig health = health();
            HttpConfig http = HttpKeys.read(values, read, HTTP_DEFAULT, security, wanted(client, health));
            values.check();
            return new AgentConfig(client, resources, health, http, security, values.describe());
        }

        private static List<WireEndpoint> wanted(NemconConfig client, HealthConfig health) {
            return Stream.concat(
                            client.endpoints().stream().map(WireEndpoint::parse),
                            Stream.ofNullable(health.listen())
                                    .map(one -> new WireEndpoint(one.getHostString(), one.getPort())))
                    .toList();
        }

        private HealthConfig health() {
            int warning = read.number(AgentKey.HEALTH_PREPARED_WARNING, 1, 100);
            InetSocketAddress listen = null;
            if (!values.get(AgentKey.HEALTH_PORT).isEmpty()) {
                String address = read.quotable(AgentKey.HEALTH_ADDRESS);
                listen = new InetSocketAddress(address, read.number(AgentKey.HEALTH_PORT, 1, PORT_MAX));
                if (listen.isUnresolved()) {
                    values.fault(AgentKey.HEALTH_ADDRESS, "unknown host");
                }
            }
            return new HealthConfig(listen, warning);
        }

        private NemconConfig client() {
            List<WireEndpoint> nodes = read.endpoints(AgentKey.GROUP_NODES);
            if (nodes.isEmpty()) {
                values.fault(AgentKey.GROUP_NODES, "name at least one node of the group");
                nodes.add(new WireEndpoint("127.0.0.1", 1));
            }
            NemconConfig config = NemconConfig.group(
                            nodes.stream().map(WireEndpoint::toString).collect(Collectors.joining(",")))
                    .standingAgent()
                    .acceptedRisks(RiskKind.CHANGED_GROUP.id()); // it leaves the former group's branches alone
            String name = read.text(AgentKey.AGENT_NAME, "");
            config = checked(AgentKey.AGENT_NAME, config, known -> known.name(name));
            Duration ttl = read.duration(AgentKey.SESSION_TTL);
            config = checked(AgentKey.SESSION_TTL, config, known -> known.sessionTtl(ttl));
            return secured(config);
        }

        /** Applies the value of a key, or records a fault if the client's configuration refuses it. */
        private NemconConfig checked(Setting setting, NemconConfig config, UnaryOperator<NemconConfig> change) {
            try {
                return change.apply(config);
            } catch (IllegalArgumentException refused) {
                values.fault(setting, String.valueOf(refused.getMessage()));
                return config;
            }
        }

        private NemconConfig secured(NemconConfig plain) {
            NemconConfig config = plain;
            String secret = read.secret(AgentKey.SECURITY_SECRET, AgentKey.SECURITY_SECRET_FILE);
            Path trust = read.file(AgentKey.SECURITY_TRUST);
            Path certificate = read.file(AgentKey.SECURITY_CERTIFICATE);
            Path privateKey = read.file(AgentKey.SECURITY_PRIVATE_KEY);
            boolean byCertificate = certificate != null && trust != null; // nodes may require it
            Path secretFile = secret == null ? null : read.secretFile(AgentKey.SECURITY_SECRET_FILE);
            security = read.security(certificate, privateKey, trust, byCertificate, secret)
                    .withFiles(secretFile, credentialsFile());
            if (secretFile != null) {
                config = config.secretFile(secretFile);
            } else if (secret != null) {
                config = config.secret(secret);
            }
            if (trust != null) {
                config = config.trust(trust);
            }
            if (certificate != null && privateKey != null) {
                config = config.clientCertificate(certificate, privateKey);
            }
            return config;
        }

        private @Nullable Path credentialsFile() {
            Path file = read.file(AgentKey.HTTP_CREDENTIALS_FILE);
            try {
                if (file != null && Files.isReadable(file)) {
                    CredentialsFile.read(file);
                }
            } catch (ConfigException unusable) {
                String.valueOf(unusable.getMessage()).lines().forEach(values::fault);
            }
            return file;
        }

        private List<ResourceAddress> resources() {
            List<ResourceAddress> resources = new ArrayList<>();
            for (String name : names()) {
                for (String field :
                        List.of(ResourceKey.URL, ResourceKey.USER, ResourceKey.PASSWORD, ResourceKey.PASSWORD_FILE)) {
                    values.admit(new ResourceKey(name, field));
                }
                ResourceKey.OF_ADAPTER.forEach(field -> values.admit(new ResourceKey(name, field)));
                address(name).ifPresent(resources::add);
            }
            return resources;
        }

        private Set<String> names() {
            return values.keys().stream()
                    .flatMap(key -> ResourceKey.parse(key).stream())
                    .map(ResourceKey::resource)
                    .collect(Collectors.toCollection(TreeSet::new));
        }

        private Optional<ResourceAddress> address(String name) {
            String url = read.quotable(new ResourceKey(name, ResourceKey.URL));
            String driverClass = read.text(new ResourceKey(name, ResourceKey.CLASS), "");
            if (url.isEmpty() && driverClass.isEmpty()) {
                values.fault(new ResourceKey(name, ResourceKey.URL).key() + " is not set: resource " + name
                        + " needs the JDBC URL of its database, or the class of its driver");
                return Optional.empty();
            }
            String user = read.text(new ResourceKey(name, ResourceKey.USER), "");
            String password = read.secret(
                    new ResourceKey(name, ResourceKey.PASSWORD), new ResourceKey(name, ResourceKey.PASSWORD_FILE));
            try {
                return Optional.of(new ResourceAddress(
                        new ResourceName(name), url, user.isEmpty() ? null : user, password, properties(name)));
            } catch (IllegalArgumentException badName) {
                values.fault("resource." + name + ": " + badName.getMessage());
                return Optional.empty();
            }
        }

        private Map<String, String> properties(String name) {
            Map<String, String> properties = new LinkedHashMap<>();
            for (String key : new TreeSet<>(values.keys())) {
                ResourceKey.parse(key)
                        .filter(of -> of.resource().equals(name) && of.field().startsWith(ResourceKey.PROPERTY))
                        .ifPresent(of ->
                                properties.put(of.field().substring(ResourceKey.PROPERTY.length()), read.text(of, "")));
                ResourceKey.parse(key)
                        .filter(of -> of.resource().equals(name) && of.field().startsWith(ResourceKey.OUTBOX_PROPERTY))
                        .ifPresent(of -> properties.put(OURS + of.field(), read.text(of, "")));
            }
            for (String field : ResourceKey.OF_ADAPTER) {
                ResourceKey key = new ResourceKey(name, field);
                String value = field.equals(ResourceKey.REDO_FOLDER)
                        ? Objects.toString(read.folder(key), "")
                        : read.text(key, "");
                if (!value.isEmpty()) {
                    properties.put(OURS + field, value);
                }
            }
            if (!MODES.contains(properties.getOrDefault(OURS + ResourceKey.MODE, MODES.get(0)))) {
                values.fault(new ResourceKey(name, ResourceKey.MODE), "the value must be two-phase, local or undo");
            }
            return properties;
        }
    }
}
