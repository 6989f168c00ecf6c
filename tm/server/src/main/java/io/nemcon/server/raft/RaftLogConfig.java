package io.nemcon.server.raft;

import io.nemcon.server.config.FoundingConfig;
import io.nemcon.server.raft.rpc.PeerAddresses;
import io.nemcon.wire.WireEndpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The configuration of a node's log. Immutable.
 *
 * @param group name of the group: letters, digits, dashes and underscores, as in a group id in hex
 * @param self this node's one address, by which the others reach it
 * @param voters the voters when the group was formed, 1, 3 or 5; later changes are in the log
 * @param observers nodes that replicate and never vote
 * @param folder the folder of this node alone; created if it does not exist
 */
public record RaftLogConfig(
        String group,
        WireEndpoint self,
        List<WireEndpoint> voters,
        List<WireEndpoint> observers,
        Path folder,
        RaftTimings timings,
        SnapshotPolicy snapshots,
        RaftLimits limits,
        FoundingConfig foundingConfig) {

    private static final Pattern GROUP = Pattern.compile("[0-9A-Za-z_-]{1,64}");

    public RaftLogConfig {
        voters = List.copyOf(voters);
        observers = List.copyOf(observers);
        if (!GROUP.matcher(group).matches()) {
            throw new IllegalArgumentException(
                    "group name \"" + group + "\": use 1 to 64 letters, digits, dashes and underscores");
        }
        PeerAddresses.check(self);
        Set<WireEndpoint> members = new HashSet<>();
        for (List<WireEndpoint> kind : List.of(voters, observers)) {
            for (WireEndpoint member : kind) {
                PeerAddresses.check(member);
                if (!members.add(member)) {
                    throw new IllegalArgumentException("group " + group + " lists " + member
                            + " twice: voters " + voters
                            + ", observers " + observers);
                }
            }
        }
        if (voters.isEmpty()) {
            throw new IllegalArgumentException("group " + group + " has no voters");
        }
    }

    /** Returns a configuration with the standard timings, snapshots and limits. A single node waits for no peer. */
    public static RaftLogConfig of(
            String group, WireEndpoint self, List<WireEndpoint> voters, List<WireEndpoint> observers, Path folder) {
        return new RaftLogConfig(
                group,
                self,
                voters,
                observers,
                folder,
                RaftTimings.standard(),
                SnapshotPolicy.standard(),
                RaftLimits.standard(),
                voters.size() + observers.size() == 1
                        ? new FoundingConfig(false, Duration.ZERO)
                        : FoundingConfig.DEFAULT);
    }

    public RaftLogConfig with(RaftTimings other) {
        return new RaftLogConfig(group, self, voters, observers, folder, other, snapshots, limits, foundingConfig);
    }

    public RaftLogConfig with(SnapshotPolicy other) {
        return new RaftLogConfig(group, self, voters, observers, folder, timings, other, limits, foundingConfig);
    }

    public RaftLogConfig with(RaftLimits other) {
        return new RaftLogConfig(group, self, voters, observers, folder, timings, snapshots, other, foundingConfig);
    }

    public RaftLogConfig with(FoundingConfig other) {
        return new RaftLogConfig(group, self, voters, observers, folder, timings, snapshots, limits, other);
    }

    /** Whether this node is a founding member of the group; if not, it waits to be added. */
    boolean founding() {
        return voters.contains(self) || observers.contains(self);
    }
}
