package io.nemcon.daemon.agent;

import io.nemcon.wire.config.KnownSettings;
import io.nemcon.wire.config.Setting;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Configuration keys of a standalone agent. Those of its resources are {@link ResourceKey}s. */
enum AgentKey implements Setting {
    AGENT_NAME("agent.name", "agent", "name of this agent in listings and incidents"),
    GROUP_NODES("group.nodes", "127.0.0.1:7650", "nodes of the group, host:port, comma-separated; a subset is enough"),
    SESSION_TTL("session.ttl", "10s", "time without a heartbeat after which the group ends this agent's session"),
    SECURITY_SECRET("security.secret", "", "secret of this agent's credential"),
    SECURITY_SECRET_FILE("security.secretFile", "", "file with that secret; it can be replaced while the agent runs"),
    SECURITY_TRUST("security.trust", "", "PEM file of CA certificates that verify the nodes; turns TLS on"),
    SECURITY_CERTIFICATE(
            "security.certificate", "", "PEM file of this agent's certificate chain, if the nodes require one"),
    SECURITY_PRIVATE_KEY("security.privateKey", "", "PEM file of the private key of security.certificate"),
    HTTP_LISTEN(
            "http.listen",
            "",
            "address and port for metrics and probes; off for none (default: 127.0.0.1:7661 if that is free)"),
    HTTP_PASSWORD_FILE(
            "http.passwordFile",
            "",
            "file with the password for the HTTP port on its first line (default: the shared secret)"),
    HTTP_CREDENTIALS_FILE(
            "http.credentialsFile", "", "file of named credentials for the HTTP port, reloaded when it changes"),
    HTTP_CERTIFICATE(
            "http.certificate", "", "PEM file of the HTTP port's certificate chain (default: security.certificate)"),
    HTTP_PRIVATE_KEY("http.privateKey", "", "PEM file of the private key of http.certificate"),
    HTTP_NAMES("http.names", "", "more host names by which browsers reach the HTTP port, comma-separated"),
    HTTP_PROBES(
            "http.probes",
            "",
            "address and port for /livez and /readyz only, without TLS and password (default: none)"),
    HEALTH_PORT("health.port", "", "port of the health check, GET /health (default: none)"),
    HEALTH_ADDRESS("health.address", "127.0.0.1", "address that the health check listens on, without a password"),
    HEALTH_PREPARED_WARNING(
            "health.preparedWarning",
            "80",
            "percentage of a server's limit on prepared transactions at which the health check fails");

    private final String key;
    private final String byDefault;
    private final String meaning;

    AgentKey(String key, String byDefault, String meaning) {
        this.key = key;
        this.byDefault = byDefault;
        this.meaning = meaning;
    }

    /** Returns these keys together with those of resources. */
    static KnownSettings known() {
        return new KnownSettings() {
            @Override
            public Collection<AgentKey> fixed() {
                return List.of(values());
            }

            @Override
            public Optional<? extends Setting> find(String key) {
                return Arrays.<Setting>stream(values())
                        .filter(known -> known.key().equals(key))
                        .findFirst()
                        .or(() -> ResourceKey.parse(key));
            }

            @Override
            public Collection<ResourceKey> families() {
                return ResourceKey.all("NAME", "KEY");
            }

            @Override
            public String help() {
                return "nemcon agent --help";
            }
        };
    }

    @Override
    public String key() {
        return key;
    }

    @Override
    public String byDefault() {
        return byDefault;
    }

    @Override
    public String meaning() {
        return meaning;
    }

    @Override
    public boolean isSecret() {
        return this == SECURITY_SECRET;
    }
}
