package io.nemcon.cli.group;

import com.fasterxml.jackson.core.JsonGenerator;
import io.nemcon.node.NodeStatus;
import io.nemcon.node.NodeStatus.Machine;
import io.nemcon.node.recent.ElectionSeen;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;

/** Writes the status of nodes as JSON. Fields may be added, but never removed or changed. */
public final class NodeJson {

    private NodeJson() {}

    public static void fields(JsonGenerator json, NodeStatus status) throws IOException {
        json.writeStringField("version", status.version());
        json.writeStringField("role", status.role().toString().toLowerCase(Locale.ROOT));
        json.writeNumberField("term", status.term());
        json.writeStringField("leader", status.leader());
        json.writeNumberField("appliedIndex", status.appliedIndex());
        json.writeNumberField("sessionsAlive", status.sessionsAlive());
        json.writeNumberField("unfinished", status.unfinished());
        json.writeNumberField("committed", status.committed());
        json.writeNumberField("incidentsOpen", status.incidentsOpen());
        json.writeNumberField("ledgerVersion", status.ledgerVersion());
        json.writeNumberField("ledgerVersionKnown", status.ledgerVersionKnown());
        Machine machine = status.machine();
        Machine disk = machine == null || machine.diskTotal() == 0 ? null : machine;
        JsonText.number(json, "upMs", machine == null ? null : machine.upMs());
        JsonText.number(json, "diskFree", disk == null ? null : disk.diskFree());
        JsonText.number(json, "diskTotal", disk == null ? null : disk.diskTotal());
        JsonText.number(json, "dataBytes", disk == null ? null : disk.dataBytes());
        json.writeStringField("http", machine == null || machine.http().isEmpty() ? null : machine.http());
    }

    /** Writes the elections that any of these nodes has seen, the newest first. */
    public static void elections(JsonGenerator json, Collection<NodeStatus> seenBy) throws IOException {
        TreeMap<Long, ElectionSeen> byTerm = new TreeMap<>(Comparator.reverseOrder());
        for (NodeStatus status : seenBy) {
            for (ElectionSeen one : status.elections()) {
                byTerm.merge(one.term(), one, (known, other) -> known.atMs() <= other.atMs() ? known : other);
            }
        }
        JsonText.list(json, "elections", List.copyOf(byTerm.values()), (to, one) -> {
            to.writeStartObject();
            JsonText.moment(to, "at", one.atMs());
            to.writeNumberField("term", one.term());
            to.writeStringField("leader", one.leader());
            to.writeEndObject();
        });
    }
}
