package io.nemcon.protocols.zookeeper;

import io.nemcon.server.config.ZooKeeperConfig;
import io.nemcon.server.raft.RaftMembers;
import io.nemcon.server.tree.Nodes;
import io.nemcon.server.tree.TreeSession;
import io.nemcon.server.tree.service.TreeService;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Answers the commands by which monitoring asks a ZooKeeper server about itself, in the formats that such tools parse.
 * Used on the tree's thread.
 */
record FourLetterWords(
        TreeService tree,
        Connections connections,
        Supplier<List<RaftMembers.Member>> members,
        int port,
        boolean loginRequired) {

    /** The release of ZooKeeper whose protocol the port speaks. Tools expect a version of this form. */
    private static final String VERSION = "3.9.0-nemcon";

    private static final String NOT_SERVING = "This ZooKeeper instance is not currently serving requests\n";

    /** The commands that show no addresses and no paths. Only these are answered if clients have to log in. */
    private static final Set<String> HARMLESS = Set.of("ruok", "isro", "srvr", "mntr", "envi", "conf");

    /** Ephemeral nodes that {@code dump} lists. */
    private static final int DUMPED_MAX = 10_000;

    /** Whether a connection's first four bytes are a command. As a packet's length they would be far too large. */
    static boolean isWord(String bytes) {
        return bytes.chars().allMatch(letter -> letter >= 'a' && letter <= 'z');
    }

    String answer(String word) {
        if (word.equals("ruok")) {
            return "imok";
        }
        if (loginRequired && !HARMLESS.contains(word)) {
            return word + " is not answered on a port that requires a login.\n";
        }
        if (!tree.isAvailable()) {
            return word.equals("isro") ? "null" : NOT_SERVING;
        }
        return switch (word) {
            case "isro" -> "rw";
            case "srvr" -> "Zookeeper version: " + VERSION + "\n" + server();
            case "stat" -> "Zookeeper version: " + VERSION + "\nClients:\n" + clients(false) + "\n" + server();
            case "cons" -> clients(true) + "\n";
            case "mntr" -> monitor();
            case "conf" -> configuration();
            case "envi" -> "Environment:\nzookeeper.version=" + VERSION + "\n";
            case "wchs" -> watches();
            case "dump" -> dump();
            default ->
                word
                        + " is not supported. The commands are conf, cons, dump, envi, isro, mntr, ruok, srvr, stat and wchs.\n";
        };
    }

    private String mode() {
        return tree.role().name().toLowerCase(Locale.ROOT);
    }

    private String server() {
        Traffic traffic = connections.traffic();
        return "Received: " + traffic.received
                + "\nSent: " + traffic.sent
                + "\nConnections: " + traffic.connections
                + "\nOutstanding: " + traffic.unanswered
                + "\nZxid: 0x" + Long.toHexString(tree.tree().zxid())
                + "\nMode: " + mode()
                + "\nNode count: " + tree.tree().nodes().count() + "\n";
    }

    private String clients(boolean withSessions) {
        return connections.attached().stream()
                .map(connection -> connection.describe(withSessions) + "\n")
                .collect(Collectors.joining());
    }

    private String monitor() {
        Traffic traffic = connections.traffic();
        Nodes nodes = tree.tree().nodes();
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("version", VERSION);
        values.put("server_state", mode());
        values.put("packets_received", traffic.received);
        values.put("packets_sent", traffic.sent);
        values.put("num_alive_connections", traffic.connections);
        values.put("outstanding_requests", traffic.unanswered);
        values.put("znode_count", nodes.count());
        values.put("ephemerals_count", nodes.ephemeralCount());
        values.put("watch_count", connections.watches().count());
        values.put("approximate_data_size", nodes.bytes());
        values.put("global_sessions", tree.tree().sessions().size());
        addMembers(values);
        return values.entrySet().stream()
                .map(value -> "zk_" + value.getKey() + "\t" + value.getValue() + "\n")
                .collect(Collectors.joining());
    }

    /** As in ZooKeeper, only the leader reports these. */
    private void addMembers(Map<String, Object> values) {
        List<RaftMembers.Member> all = members.get();
        if (all.isEmpty()) {
            return;
        }
        long followers = Math.max(
                0, all.stream().filter(one -> one.voter() && one.answers()).count() - 1);
        long observers =
                all.stream().filter(one -> !one.voter() && one.answers()).count();
        values.put("quorum_size", all.stream().filter(RaftMembers.Member::voter).count());
        values.put("learners", followers + observers);
        values.put("synced_followers", followers);
        values.put("synced_observers", observers);
    }

    private String configuration() {
        ZooKeeperConfig.Limits limits = connections.traffic().limits.configured();
        return "clientPort=" + port
                + "\nminSessionTimeout=" + limits.minSessionTimeoutMs()
                + "\nmaxSessionTimeout=" + limits.maxSessionTimeoutMs() + "\n";
    }

    private String watches() {
        Watches<Connection> watches = connections.watches();
        return watches.connections() + " connections watching " + watches.paths() + " paths\nTotal watches:"
                + watches.count() + "\n";
    }

    private String dump() {
        StringBuilder text = new StringBuilder("ephemeral nodes dump:\n");
        int left = DUMPED_MAX;
        for (TreeSession session : tree.tree().sessions()) {
            text.append("0x").append(Long.toHexString(session.id())).append(":\n");
            for (String path : tree.tree().nodes().ephemeralOf(session.id())) {
                if (left-- == 0) {
                    return text + Traffic.limit("dumpedMax", DUMPED_MAX) + "\n";
                }
                text.append('\t').append(path).append('\n');
            }
        }
        return text.toString();
    }
}
