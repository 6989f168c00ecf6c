package io.nemcon.wire;

import java.util.Map;

/** Names of requests for messages and logs, in place of their numbers on the wire. */
public final class WireRequest {

    private static final Map<Integer, String> OF_LEDGER = Map.ofEntries(
            Map.entry(1, "PROPOSE"),
            Map.entry(2, "QUERY"),
            Map.entry(3, "HEARTBEAT"),
            Map.entry(4, "INQUIRE"),
            Map.entry(5, "NODE_STATUS"),
            Map.entry(6, "COMMIT_JOINED"),
            Map.entry(7, "VOTE"),
            Map.entry(8, "AWAIT_PHASE_TWO"),
            Map.entry(9, "ACKNOWLEDGE"),
            Map.entry(10, "REQUEST_VOTES"),
            Map.entry(11, "CALLS"),
            Map.entry(16, "READ"),
            Map.entry(17, "MEMBERS"),
            Map.entry(18, "EVENTS"),
            Map.entry(19, "MEMBERS_BY"),
            Map.entry(22, "BACKUP"),
            Map.entry(23, "REPORT"),
            Map.entry(24, "REPORTS"),
            Map.entry(25, "REPORT_HISTORY"),
            Map.entry(26, "REPORT_WAITS"),
            Map.entry(27, "ROW_WAITS"),
            Map.entry(28, "REPORT_OUTBOX"),
            Map.entry(29, "OUTBOX_PROBLEMS"),
            Map.entry(40, "CLIENT_VERSION"),
            Map.entry(41, "SESSION_CLIENTS"),
            Map.entry(42, "INSTANCE_DETAILS"),
            Map.entry(43, "REMOVE_INSTANCE"),
            Map.entry(20, "WATCH"),
            Map.entry(21, "UNWATCH"));

    private static final Map<Integer, String> OF_RAFT = Map.of(
            1, "GREETING",
            2, "REQUEST_VOTE",
            3, "APPEND_ENTRIES",
            4, "INSTALL_SNAPSHOT",
            5, "GET_FILE",
            6, "TIMEOUT_NOW",
            7, "READ_INDEX");

    private static final Map<Integer, String> OF_LOGGING = Map.of(1, "LOG_LEVELS");
    private static final Map<Integer, String> OF_PEERS = Map.of(1, "PEER_REPORT", 2, "FOUND");
    private static final Map<Integer, Map<Integer, String>> NAMES =
            Map.of(1, OF_LEDGER, 2, OF_RAFT, 3, OF_LOGGING, 1003, OF_PEERS);

    private WireRequest() {}

    /** The name of a request, as in {@code request MEMBERS}; its numbers if this version knows no name for them. */
    public static String nameOf(int service, int method) {
        String name = NAMES.getOrDefault(service, Map.of()).get(method);
        return name == null ? "method " + method + " of service " + service : "request " + name;
    }
}
