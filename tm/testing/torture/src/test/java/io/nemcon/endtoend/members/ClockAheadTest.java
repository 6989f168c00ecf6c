package io.nemcon.endtoend.members;

import static io.nemcon.endtoend.members.CommittingClient.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.group.RemoteGroup;
import io.nemcon.core.protocol.Query;
import io.nemcon.endtoend.NemconShell;
import io.nemcon.node.ReadLevel;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.Role;
import io.nemcon.torture.clock.JumpingHost;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes start with a clock that is a month ahead, and one of them leads. */
@Timeout(value = 400, unit = TimeUnit.SECONDS)
@Tag("long")
class ClockAheadTest {

    private static final Duration MONTH = Duration.ofDays(30);

    /** That the leader writes for a node that came back. */
    private static final int ENTRIES = 4;

    private static final Pattern AT = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[0-9:.]+Z");

    @TempDir
    Path folder;

    @Test
    void itGoesOnFromTheGroupsTimeThoughThereWasNoWork() throws Exception {
        try (OwnNodes group = new OwnNodes(folder, 3, 0)) {
            String leader = group.awaitLeader();
            RemoteGroup client = group.client();
            new CommittingClient(client).commit();
            JumpingHost machine = new JumpingHost(Host.real());
            machine.hear(JumpingHost.command(MONTH.toMillis()));
            for (String follower : group.founders()) {
                if (!follower.equals(leader)) {
                    group.stop(follower);
                    group.start(follower, machine);
                    group.awaitRole(follower, Role.FOLLOWER);
                    long before = index(client);
                    await().atMost(OwnNodes.TIMEOUT).until(() -> index(client) >= before + ENTRIES);
                }
            }

            group.stop(leader);
            String ahead = group.awaitLeader();
            group.start(leader);
            group.awaitRole(leader, Role.FOLLOWER);
            NemconShell shell = new NemconShell("--nodes", ahead, "--timeout", "60000");
            shell.expect(0, "transfer-leader", "--to", leader);

            String audit = shell.expect(0, "audit", "list");
            Matcher at = AT.matcher(audit);
            assertThat(at.find()).as(audit).isTrue();
            assertThat(Duration.between(Instant.now(), Instant.parse(at.group()))
                            .abs())
                    .isLessThan(Duration.ofHours(1));
        }
    }

    private static long index(RemoteGroup client) {
        return get(client.read(new Query.Status(), ReadLevel.linearizable())).index();
    }
}
