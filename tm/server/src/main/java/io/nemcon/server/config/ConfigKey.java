package io.nemcon.server.config;

import io.nemcon.wire.config.KnownSettings;
import io.nemcon.wire.config.Setting;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The configuration keys of a node, with their defaults and meanings. */
public enum ConfigKey implements Setting {
    NODE_LISTEN("node.listen", "127.0.0.1:7650", "address and port this node listens on"),
    NODE_ADDRESS(
            "node.address",
            "",
            "host:port at which others reach this node; required if node.listen is 0.0.0.0 or IPv6 (default: node.listen)"),
    NODE_NAME("node.name", "", "name of this node in messages (default: its address)"),
    NODE_CONNECTIONS_MAX(
            "node.connectionsMax", "10000", "limit of connections at node.listen; each client has one to each node"),
    GROUP_NAME("group.name", "nemcon", "name of the group; a data folder belongs to one group"),
    GROUP_NODES("group.nodes", "", "voting nodes as host:port, comma-separated: 1, 3 or 5 (default: only this node)"),
    GROUP_OBSERVERS("group.observers", "", "observers, which replicate but do not vote: host:port, comma-separated"),
    GROUP_JOIN(
            "group.join",
            "false",
            "true if this node joins a running group; group.nodes then lists that" + " group's nodes"),
    GROUP_FOUNDING(
            "group.founding",
            "automatic",
            "manual if nodes with empty folders found the group only when 'nemcon group found' is run"),
    GROUP_FOUNDING_TIMEOUT(
            "group.foundingTimeout",
            "5s",
            "how long an empty single node listens for an existing group before it founds one; 5s at most"),
    DATA_FOLDER("data.folder", "", "folder for the log and snapshots of this node, used by no other node"),
    SECURITY_SECRET("security.secret", "", "shared secret that nodes and clients authenticate with"),
    SECURITY_SECRET_FILE("security.secretFile", "", "file with the shared secret on its first line"),
    SECURITY_CREDENTIALS_FILE(
            "security.credentialsFile", "", "file of named credentials with their roles, reloaded when it changes"),
    SECURITY_CERTIFICATE("security.certificate", "", "PEM file of this node's certificate chain; turns TLS on"),
    SECURITY_PRIVATE_KEY("security.privateKey", "", "PEM file of the private key for security.certificate"),
    SECURITY_TRUST("security.trust", "", "PEM file of CA certificates that verify nodes and clients"),
    SECURITY_CLIENT_CERTIFICATE(
            "security.clientCertificateRequired", "false", "whether nodes and clients must present a certificate"),
    HTTP_LISTEN(
            "http.listen",
            "",
            "address and port for console, API and metrics; off for none (default: 127.0.0.1:7660 if that is free)"),
    HTTP_PASSWORD_FILE(
            "http.passwordFile",
            "",
            "file with the password for the HTTP port on its first line (default: the shared secret)"),
    HTTP_CERTIFICATE(
            "http.certificate", "", "PEM file of the HTTP port's certificate chain (default: security.certificate)"),
    HTTP_PRIVATE_KEY("http.privateKey", "", "PEM file of the private key for http.certificate"),
    HTTP_NAMES("http.names", "", "additional host names by which browsers reach the HTTP port, comma-separated"),
    HTTP_PROBES(
            "http.probes",
            "",
            "address and port for /livez and /readyz only, without TLS and password (default: none)"),
    ZOOKEEPER_LISTEN("zookeeper.listen", "", "address and port for ZooKeeper's clients (default: none)"),
    ZOOKEEPER_ALLOW(
            "zookeeper.allow", "", "networks that may connect to that port, such as 10.1.0.0/16, comma-separated"),
    ZOOKEEPER_CERTIFICATE("zookeeper.certificate", "", "PEM file of that port's certificate chain; turns TLS on"),
    ZOOKEEPER_PRIVATE_KEY("zookeeper.privateKey", "", "PEM file of the private key for zookeeper.certificate"),
    ZOOKEEPER_LOGIN_FILE(
            "zookeeper.loginFile", "", "file with the user:password that every ZooKeeper client has to log in with"),
    ZOOKEEPER_REQUIRE_LOGIN(
            "zookeeper.requireLogin",
            "false",
            "whether clients have to log in even without that file, with a named credential"),
    ZOOKEEPER_MIN_SESSION_TIMEOUT(
            "zookeeper.minSessionTimeout", "4s", "shortest session timeout; a client that asks for less gets this one"),
    ZOOKEEPER_MAX_SESSION_TIMEOUT(
            "zookeeper.maxSessionTimeout", "40s", "longest session timeout; a client that asks for more gets this one"),
    ZOOKEEPER_MAX_REQUEST_BYTES(
            "zookeeper.maxRequestBytes", "1048575", "size of the largest request, like ZooKeeper's jute.maxbuffer"),
    ZOOKEEPER_MAX_CONNECTIONS(
            "zookeeper.maxConnections",
            "0",
            "connections to this node, like ZooKeeper's maxCnxns; 0 for as many as the memory budget allows"),
    ZOOKEEPER_SUPERUSER_FILE(
            "zookeeper.superuserFile", "", "file with the user:password of a ZooKeeper client that passes every ACL"),
    ZOOKEEPER_THROTTLE(
            "zookeeper.throttle", "true", "whether ZooKeeper's clients are slowed down while they delay transactions"),
    ZOOKEEPER_CLEAN_UP_INTERVAL(
            "zookeeper.cleanUpInterval", "1m", "how often empty containers and expired TTL nodes are removed"),
    EUREKA_LISTEN("eureka.listen", "", "address and port for Eureka's clients (default: none)"),
    EUREKA_ALLOW("eureka.allow", "", "networks that may connect to that port, such as 10.1.0.0/16, comma-separated"),
    EUREKA_CERTIFICATE("eureka.certificate", "", "PEM file of that port's certificate chain; turns TLS on"),
    EUREKA_PRIVATE_KEY("eureka.privateKey", "", "PEM file of the private key for eureka.certificate"),
    EUREKA_LOGIN_FILE("eureka.loginFile", "", "file with the user:password that every Eureka client has to send"),
    EUREKA_REQUIRE_LOGIN(
            "eureka.requireLogin",
            "false",
            "whether clients have to log in even without that file, with a named credential"),
    EUREKA_MAX_CONNECTIONS(
            "eureka.maxConnections",
            "0",
            "connections to that port; 0 for as many as open files and the memory budget allow"),
    EUREKA_MAX_HEADER_BYTES("eureka.maxHeaderBytes", "8192", "size of the headers of a request, and of its first line"),
    EUREKA_REQUEST_TIMEOUT("eureka.requestTimeout", "1m", "time for a request to arrive"),
    EUREKA_IDLE_TIMEOUT("eureka.idleTimeout", "2m", "time after which an idle connection is closed"),
    EUREKA_EXPIRY_PERCENT(
            "eureka.expiryPercent",
            "30",
            "share of a service's instances that are given up in a minute if they fall silent"),
    EUREKA_DELTA_RETENTION(
            "eureka.deltaRetention", "3m", "how long a change is listed for clients that fetch only the changes"),
    CONSUL_LISTEN("consul.listen", "", "address and port for Consul's clients (default: none)"),
    CONSUL_ALLOW("consul.allow", "", "networks that may connect to that port, such as 10.1.0.0/16, comma-separated"),
    CONSUL_CERTIFICATE("consul.certificate", "", "PEM file of that port's certificate chain; turns TLS on"),
    CONSUL_PRIVATE_KEY("consul.privateKey", "", "PEM file of the private key for consul.certificate"),
    CONSUL_TOKEN_FILE("consul.tokenFile", "", "file with the token that every Consul client has to send"),
    CONSUL_REQUIRE_LOGIN(
            "consul.requireLogin",
            "false",
            "whether clients have to log in even without that file, with a named credential"),
    CONSUL_MAX_CONNECTIONS(
            "consul.maxConnections",
            "0",
            "connections to that port; 0 for as many as open files and the memory budget allow"),
    CONSUL_MAX_HEADER_BYTES(
            "consul.maxHeaderBytes", "1048576", "size of the headers of a request, and of its first line"),
    CONSUL_REQUEST_TIMEOUT("consul.requestTimeout", "15m", "time for a request to arrive"),
    CONSUL_IDLE_TIMEOUT("consul.idleTimeout", "2m", "time after which an idle connection is closed"),
    CONSUL_EXPIRY_PERCENT(
            "consul.expiryPercent",
            "30",
            "share of a service's instances that are given up in a minute if they fall silent"),
    CONSUL_DEFAULT_QUERY_TIME("consul.defaultQueryTime", "5m", "how long a blocking query waits if it names no time"),
    CONSUL_MAX_QUERY_TIME("consul.maxQueryTime", "10m", "how long a blocking query waits at most"),
    CONSUL_DATACENTER("consul.datacenter", "dc1", "name of the only data center that Consul's clients can ask for"),
    CONSUL_PROXIES("consul.proxies", "", "networks of load balancers whose X-Forwarded-For header is trusted"),
    CONSUL_CHECKS_ALLOW(
            "consul.checks.allow",
            "",
            "networks that health checks may call, besides the registering client's address"),
    CONSUL_CHECKS_MAX_OUTPUT("consul.checks.maxOutput", "4096", "characters that are kept of a check's output"),
    CONSUL_CHECKS_UPDATE_INTERVAL(
            "consul.checks.updateInterval",
            "5m",
            "how often a check's new output is stored while its status stays the same"),
    CONSUL_CHECKS_CRITICAL_TIMEOUT(
            "consul.checks.criticalTimeout", "72h", "how long a critical instance stays if its check names no time"),
    RAFT_ELECTION_TIMEOUT(
            "raft.electionTimeout",
            "750ms",
            "time without the leader's heartbeat after which a follower starts an election"),
    RAFT_MAX_ELECTION_DELAY(
            "raft.maxElectionDelay", "250ms", "maximum of a random delay that is added to the election timeout"),
    RAFT_RPC_TIMEOUT("raft.rpcTimeout", "1s", "timeout of a request to another node"),
    SESSION_DISCONNECT_GRACE(
            "session.disconnectGrace", "1s", "how long a session stays alive after its connection is lost"),
    OUTCOMES_RETENTION("outcomes.retention", "7d", "how long outcomes of transactions are kept at least");

    private final String key;
    private final String byDefault;
    private final String meaning;

    ConfigKey(String key, String byDefault, String meaning) {
        this.key = key;
        this.byDefault = byDefault;
        this.meaning = meaning;
    }

    /** Returns all keys of a node. */
    public static KnownSettings known() {
        return new KnownSettings() {
            @Override
            public Collection<ConfigKey> fixed() {
                return List.of(values());
            }

            @Override
            public Optional<ConfigKey> find(String key) {
                return Arrays.stream(values())
                        .filter(known -> known.key.equals(key))
                        .findFirst();
            }

            @Override
            public String help() {
                return "nemcon server --help";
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
