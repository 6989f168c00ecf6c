package io.nemcon.node;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.protocol.Enums;
import io.nemcon.node.budget.BudgetStatus;
import io.nemcon.node.budget.StateBudget;
import io.nemcon.node.log.LogState;
import io.nemcon.node.log.Role;
import io.nemcon.node.recent.CertificateWarning;
import io.nemcon.node.recent.ElectionSeen;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Status of one node, as it reports it from memory. It may be out of date, so nothing that decides an outcome may
 * depend on it.
 *
 * @param version the version of the node's software
 * @param leader {@code host:port} of the leader it knows; empty if none
 * @param appliedIndex the newest entry its ledger has applied
 * @param unfinished decided transactions with branches not yet reported finished, as far as this node has applied
 * @param ledgerVersion the version of the ledger that is in force, as far as this node has applied
 * @param ledgerVersionKnown the latest version of the ledger that this node knows
 * @param elections the newest ones that it has seen, the last one first; empty from a node of the first release
 * @param machine null from a node of the first release
 * @param budget null from a node that has no memory budget, as those of older releases
 */
public record NodeStatus(
        String version,
        Role role,
        long term,
        String leader,
        long appliedIndex,
        int sessionsAlive,
        int unfinished,
        long committed,
        int incidentsOpen,
        int ledgerVersion,
        int ledgerVersionKnown,
        List<ElectionSeen> elections,
        @Nullable Machine machine,
        @Nullable BudgetStatus budget) {

    private static final int ELECTIONS_MAX = 1_000;

    /**
     * What the node's process and machine say.
     *
     * @param upMs since the node was started
     * @param diskFree bytes that are free on the disk of its data folder; with {@code diskTotal} 0 if it did not answer
     * @param dataBytes size of its data folder
     * @param http address of its HTTP port; empty if it has none
     * @param faults what is wrong with parts of the node, which goes on working without them
     * @param certificates its certificates that are not valid, or not for long
     */
    public record Machine(
            long upMs,
            long diskFree,
            long diskTotal,
            long dataBytes,
            String http,
            Set<Fault> faults,
            List<CertificateWarning> certificates) {

        public Machine {
            faults = Set.copyOf(faults);
            certificates = List.copyOf(certificates);
        }
    }

    /** A fault that only the node itself can see. Constants are sent as bits, so new ones are added at the end. */
    public enum Fault {
        CREDENTIALS_REJECTED,
        TREE_FAILED,
        TREE_NEARLY_FULL,
        INSTANCES_SILENT,
        ZOOKEEPER_PORT_NEARLY_FULL,
        DISK_SLOW
    }

    public NodeStatus {
        elections = List.copyOf(elections);
    }

    static NodeStatus of(
            String version,
            LogState state,
            Ledger ledger,
            VersionGate versions,
            List<ElectionSeen> elections,
            StateBudget budget) {
        Ledger.Counts counts = ledger.counts();
        return new NodeStatus(
                version,
                state.role(),
                state.term(),
                state.leader(),
                ledger.index(),
                counts.sessionsAlive(),
                counts.unfinished(),
                counts.committed(),
                counts.incidentsOpen(),
                versions.inForce(),
                versions.newest(),
                elections,
                null,
                budget.isEnforced() ? budget.status() : null);
    }

    public NodeStatus on(Machine its) {
        return new NodeStatus(
                version,
                role,
                term,
                leader,
                appliedIndex,
                sessionsAlive,
                unfinished,
                committed,
                incidentsOpen,
                ledgerVersion,
                ledgerVersionKnown,
                elections,
                its,
                budget);
    }

    public byte[] toBytes() {
        ByteWriter out = new ByteWriter();
        out.writeString(version);
        Enums.write(out, role);
        out.writeVar(term).writeString(leader).writeVar(appliedIndex);
        out.writeVar(sessionsAlive).writeVar(unfinished).writeVar(committed).writeVar(incidentsOpen);
        out.writeVar(ledgerVersion).writeVar(ledgerVersionKnown);
        out.writeVar(elections.size());
        elections.forEach(one -> out.writeLong(one.atMs()).writeVar(one.term()).writeString(one.leader()));
        out.writeBoolean(machine != null);
        if (machine != null) {
            out.writeVar(machine.upMs).writeVar(machine.diskFree).writeVar(machine.diskTotal);
            out.writeVar(machine.dataBytes).writeString(machine.http);
            out.writeVar(machine.faults.stream()
                    .mapToLong(fault -> 1L << fault.ordinal())
                    .sum());
            CertificateWarning.write(out, machine.certificates);
        }
        out.writeBoolean(budget != null);
        if (budget != null) {
            budget.writeTo(out);
        }
        return out.toByteArray();
    }

    /**
     * Decodes a status. Fields that a later version adds at the end are ignored, and those that an older one does not
     * have may be missing, because nodes are asked while they are upgraded one by one.
     */
    public static NodeStatus fromBytes(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        return new NodeStatus(
                in.readString(),
                Enums.read(in, Role.values()),
                in.readVar(),
                in.readString(),
                in.readVar(),
                in.readCount(Integer.MAX_VALUE),
                in.readCount(Integer.MAX_VALUE),
                in.readVar(),
                in.readCount(Integer.MAX_VALUE),
                in.readCount(Integer.MAX_VALUE),
                in.readCount(Integer.MAX_VALUE),
                in.remaining() == 0 ? List.of() : readElections(in),
                in.remaining() == 0 ? null : readMachine(in),
                in.remaining() == 0 || !in.readBoolean() ? null : BudgetStatus.readFrom(in));
    }

    private static List<ElectionSeen> readElections(ByteReader in) {
        return in.readList(ELECTIONS_MAX, from -> new ElectionSeen(from.readLong(), from.readVar(), from.readString()));
    }

    private static @Nullable Machine readMachine(ByteReader in) {
        return in.readBoolean()
                ? new Machine(
                        in.readVar(),
                        in.readVar(),
                        in.readVar(),
                        in.readVar(),
                        in.readString(),
                        readFaults(in),
                        CertificateWarning.read(in))
                : null;
    }

    private static Set<Fault> readFaults(ByteReader in) {
        long bits = in.remaining() == 0 ? 0 : in.readVar();
        return Stream.of(Fault.values())
                .filter(fault -> (bits & 1L << fault.ordinal()) != 0)
                .collect(Collectors.toSet());
    }
}
