package io.nemcon.torture.world;

import io.nemcon.admin.ReplaceAction;
import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.MemberAction;
import io.nemcon.admin.group.Operator;
import io.nemcon.server.members.MemberRequest;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireSecurity;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Runs {@code nemcon member replace} until it succeeds, because other faults may interrupt it. */
final class NodeReplacement {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration RETRY_DELAY = Duration.ofMillis(500);

    private NodeReplacement() {}

    /** @param endpoints of the nodes, comma-separated */
    static void run(String endpoints, WireEndpoint node) throws IOException, InterruptedException {
        List<WireEndpoint> nodes =
                Stream.of(endpoints.split(",")).map(WireEndpoint::parse).toList();
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        try (GroupClient client = new GroupClient(nodes, WireSecurity.none(), REQUEST_TIMEOUT)) {
            while (true) {
                try {
                    replace(client, node);
                    return;
                } catch (AskFailedException failed) {
                    if (System.nanoTime() - deadline > 0) {
                        throw new IOException(node + " could not be replaced: " + failed.getMessage(), failed);
                    }
                    Thread.sleep(RETRY_DELAY.toMillis());
                }
            }
        }
    }

    private static void replace(GroupClient client, WireEndpoint node) throws AskFailedException, InterruptedException {
        Operator operator = new Operator("operator", "torture");
        boolean interrupted = client.members(MemberRequest.list()).members().stream()
                .anyMatch(member -> member.node().equals(node) && !member.voter());
        if (interrupted) {
            MemberAction.run(client, operator, MemberRequest.Verb.PROMOTE, node, false);
        } else {
            ReplaceAction.run(client, operator, node, false, step -> {});
        }
    }
}
