package io.nemcon.core.ledger;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Duty;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Role;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Server;
import io.nemcon.core.protocol.Enums;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The database servers that were found under the name of one resource. {@link PrimaryRules} changes them. */
final class PrimaryBinding {

    /** In the order in which they got their roles. A former primary that is a candidate again is listed twice. */
    final List<Server> servers = new ArrayList<>();

    /** The registered agents that can tell which server they are connected to, by their sessions' indexes. */
    final TreeMap<Long, Duty> agents = new TreeMap<>();

    /** Counts the changes of the servers. */
    long version;

    /** Whether an operator has said that several primaries share the database. */
    boolean anyServer;

    @Nullable
    Server find(Predicate<Server> wanted) {
        return servers.stream().filter(wanted).findFirst().orElse(null);
    }

    @Nullable
    Server primary() {
        return find(server -> server.role() == Role.PRIMARY);
    }

    @Nullable
    Server candidate() {
        return find(PrimaryBinding::isCandidate);
    }

    static boolean isCandidate(Server server) {
        return server.role() == Role.CANDIDATE || server.role() == Role.CONTESTED;
    }

    boolean has(Role role, String id) {
        return find(server -> server.role() == role && server.id().equals(id)) != null;
    }

    /** Adds a server, and forgets the oldest one in the same role if there are too many. */
    void add(Server added) {
        servers.add(added);
        version++;
        List<Server> same =
                servers.stream().filter(server -> server.role() == added.role()).toList();
        if (same.size() > Limits.FORMER_SERVERS_MAX) {
            servers.remove(same.get(0));
        }
    }

    int agentsAwaited() {
        return (int) agents.values().stream().filter(duty -> duty != Duty.NONE).count();
    }

    boolean isEmpty() {
        return version == 0 && agents.isEmpty();
    }

    void writeTo(ByteWriter out) {
        out.writeVar(version).writeBoolean(anyServer).writeVar(servers.size());
        servers.forEach(server -> server.writeTo(out));
        out.writeVar(agents.size());
        agents.forEach((session, duty) -> Enums.write(out.writeVar(session), duty));
    }

    void readFrom(ByteReader in) {
        version = in.readVar();
        anyServer = in.readBoolean();
        for (int left = in.readCount(in.remaining()); left > 0; left--) {
            servers.add(Server.readFrom(in));
        }
        for (int left = in.readCount(in.remaining()); left > 0; left--) {
            agents.put(in.readVar(), Enums.read(in, Duty.values()));
        }
    }

    void hashInto(StateHash hash) {
        if (!isEmpty()) {
            ByteWriter out = new ByteWriter();
            writeTo(out);
            hash.add(out.toByteArray());
        }
    }
}
