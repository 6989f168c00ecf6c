package io.nemcon.protocols.consul;

import io.nemcon.protocols.http.Json;
import java.util.List;
import java.util.Map;

/** The description of the agent, which some clients read to find out whether it is there. */
final class AgentInfo {
    /** The version of Consul whose answers these are compared with. */
    private static final String VERSION = "1.7.3";

    private static final int ALIVE = 1;

    private AgentInfo() {}

    static Json of(String node, String datacenter) {
        Json config = new Json()
                .with("Datacenter", datacenter)
                .with("NodeName", node)
                .with("NodeID", Entry.node(node, datacenter).text("ID"))
                .with("Revision", "nemcon")
                .with("Server", false)
                .with("Version", VERSION);
        Json member = new Json()
                .with("Name", node)
                .with("Addr", node)
                .with("Port", 0)
                .with("Tags", Map.of())
                .with("Status", ALIVE);
        for (String version :
                List.of("ProtocolMin", "ProtocolMax", "ProtocolCur", "DelegateMin", "DelegateMax", "DelegateCur")) {
            member.with(version, 2);
        }
        return new Json().with("Config", config).with("Member", member).with("Meta", Map.of());
    }
}
